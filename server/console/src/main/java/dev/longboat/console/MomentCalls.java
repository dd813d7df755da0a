package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.View;
import dev.longboat.api.internal.Activity;
import dev.longboat.survey.Timeline;
import dev.longboat.text.PastTimes;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Answers what the slider asks: where a moment lies, how much has changed, and when. Safe for
/// concurrent use.
record MomentCalls(CommitTimes times, GuardedStore whole, LiveCopies copies) {
    private static final int PARTS = 240;
    private static final int LARGE = 5;
    private static final int LARGE_MAX = 200;
    private static final Pattern REVISION = Pattern.compile("[rR][1-9]\\d{0,17}");

    /// A point in time.
    ///
    /// @param oldest the oldest revision that can be read
    private record Moment(
            long revision,
            Optional<Long> stampMs,
            Optional<Long> asOfMs,
            long newest,
            long oldest,
            Optional<List<ShownGap>> gaps,
            Optional<ShownGap> outage,
            Optional<List<LiveCopies.Shown>> copies,
            Optional<List<Horizon>> horizons) {}

    /// A prefix whose history is shorter than the store's.
    ///
    /// @param ageMs empty if its rule has been removed
    private record Horizon(@JsonUnwrapped PrefixName name, Optional<Long> ageMs, long oldest) {}

    private static Optional<List<Horizon>> horizons(GuardedStore store) {
        return Json.ifAny(store.prefixHorizons().all().stream()
                .map(it -> new Horizon(
                        PrefixName.of(it.prefix().bytes()), it.age().map(Duration::toMillis), it.oldestRevision())));
    }

    Object moment(Question question) {
        GuardedStore store = question.store();
        long asked = question.at();
        long revision;
        try (GuardedSnapshot snapshot = store.snapshot(View.at(asked))) {
            revision = snapshot.revision();
        }
        long newest = asked == 0 ? revision : store.revision();
        Optional<String> step = question.text("step");
        if (step.isPresent()) {
            revision = new Timeline(store)
                    .step(question.keys(), revision, isForward(step.get()))
                    .orElse(revision);
            newest = Math.max(newest, revision);
        }
        return new Moment(
                revision,
                times.of(store, revision),
                question.point().map(it -> it.time().toEpochMilli()),
                newest,
                store.oldestRevision(),
                ShownGap.all(whole),
                ShownGap.outage(question, whole),
                copies.shown(),
                horizons(store));
    }

    /// What a typed text means.
    ///
    /// @param at empty if it is no moment of the past, or is ambiguous
    private record Parsed(Optional<String> at) {}

    static Object parse(Question question) {
        String text = question.text("text").orElse("").strip();
        if (REVISION.matcher(text).matches()) {
            return new Parsed(Optional.of(text.toLowerCase(Locale.ROOT)));
        }
        ZoneId zone;
        try {
            zone = ZoneId.of(question.text("zone").orElse("UTC"));
        } catch (DateTimeException _) {
            throw Json.malformed("zone must be a time zone such as Europe/Madrid or +01:00");
        }
        Instant now = question.store().clock().now();
        return new Parsed(PastTimes.parse(text, now.atZone(zone))
                .filter(time -> !time.isAfter(now) && !time.isBefore(Instant.EPOCH))
                .map(Instant::toString));
    }

    private static boolean isForward(String step) {
        return switch (step) {
            case "next" -> true;
            case "previous" -> false;
            default -> throw Json.malformed("step must be next or previous");
        };
    }

    /// How much changed in equal parts of a time.
    ///
    /// @param parts how many puts and how many deletes there were in each part
    private record Changes(
            long fromMs,
            long toMs,
            List<List<Long>> parts,
            Optional<Boolean> estimated,
            List<ShownLargeChange> large) {}

    Object timeline(Question question) {
        long from = question.number("from_ms", 0, 0, Timeline.MILLIS_MAX - 1);
        long to = question.number("to_ms", 0, from + 1, Timeline.MILLIS_MAX);
        int parts = (int) question.number("parts", PARTS, 1, Timeline.PARTS_MAX);
        Activity activity = new Timeline(question.store()).activity(question.keys(), from, to, parts);
        return new Changes(
                from,
                to,
                activity.parts().stream()
                        .map(part -> List.of(part.puts(), part.deletes()))
                        .toList(),
                Json.ifTrue(!activity.isExact()),
                activity.large().stream().map(ShownLargeChange::of).toList());
    }

    /// The newest large changes, newest first.
    private record LargeChanges(List<ShownLargeChange> large) {}

    Object largeChanges(Question question) {
        int limit = (int) question.number("limit", LARGE, 1, LARGE_MAX);
        return new LargeChanges(new Timeline(question.store())
                .largest(limit).stream().map(ShownLargeChange::of).toList());
    }
}

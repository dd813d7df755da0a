package dev.longboat.console;

import dev.longboat.access.GuardedStore;
import dev.longboat.web.Answer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Tells a program that the moment which it reads lies in a gap or an outage of a live copy, so
/// that etcd may have had other values then, or that an earlier time is read. Immutable.
///
/// @param interval the times of the gap or the outage, as `FROM/TO`, or the time that is read
record GapHeader(String name, String interval) {
    private GapHeader(String name, long fromMs, long toMs) {
        this(name, Instant.ofEpochMilli(fromMs) + "/" + Instant.ofEpochMilli(toMs));
    }

    /// Returns the header for the parameter `at`, if that needs one. May block on disk.
    ///
    /// @param whole the store, with the right to read everything
    static Optional<GapHeader> of(Question question, GuardedStore whole) {
        return ofGap(question, whole)
                .or(() -> ShownGap.outage(question, whole)
                        .map(it -> new GapHeader("Longboat-Outage", it.fromMs(), it.toMs())));
    }

    /// Returns the header that names the time that is read, if that is not the one of `at`.
    static Optional<GapHeader> ofCoarseTime(Question question) {
        return question.point()
                .filter(it -> !it.isExact())
                .map(it -> new GapHeader("Longboat-As-Of", it.time().toString()));
    }

    private static Optional<GapHeader> ofGap(Question question, GuardedStore whole) {
        List<ShownGap> gaps =
                question.text("at").flatMap(_ -> ShownGap.all(whole)).orElse(List.of());
        if (gaps.isEmpty()) {
            return Optional.empty();
        }
        long revision = question.at();
        Optional<Instant> time = question.isAtTime() ? Optional.of(question.time()) : Optional.empty();
        return gaps.stream()
                .filter(gap -> gap.hides(revision, time))
                .findFirst()
                .map(gap -> new GapHeader("Longboat-Gap", gap.fromMs(), gap.toMs()));
    }

    Answer addTo(Answer answer) {
        return switch (answer) {
            case Answer.Bytes it -> new Answer.Bytes(it.status(), it.type(), it.body(), addTo(it.headers()));
            case Answer.Download it -> new Answer.Download(output -> it.writer().write(addTo(output)));
            case Answer.Events _ -> answer;
        };
    }

    private Answer.Output addTo(Answer.Output output) {
        return new Answer.Output() {
            @Override
            public void begin(String type, Map<String, String> headers) {
                output.begin(type, addTo(headers));
            }

            @Override
            public boolean write(byte[] part, BooleanSupplier mustEnd) {
                return output.write(part, mustEnd);
            }
        };
    }

    private Map<String, String> addTo(Map<String, String> headers) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(name, interval);
        return all;
    }
}

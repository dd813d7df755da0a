package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.protobuf.ByteString;
import dev.longboat.api.internal.Conflict;
import dev.longboat.calls.ConflictResolution;
import dev.longboat.calls.Sites;
import dev.longboat.proto.v1.BringBackRequest;
import dev.longboat.proto.v1.OtherSite;
import dev.longboat.proto.v1.SiteStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/// Answers how a site is in step with others and what was in conflict, and brings a loser back.
/// Immutable; holds no state.
final class SiteCalls {
    private static final int CONFLICTS_MAX = 100;

    private SiteCalls() {}

    /// The site that the server is.
    ///
    /// @param health "healthy", "degraded", "cut_off" or "elsewhere"
    /// @param verdict the same in English, with the reason
    record Here(
            String name,
            String health,
            String verdict,
            String broker,
            int conflicts,
            List<Other> others,
            List<Stranger> strangers) {}

    /// Another site. What is not known of it is missing.
    record Other(
            String name,
            String state,
            long waiting,
            Optional<Long> behind,
            Optional<Long> silentMs,
            List<String> prefixes) {}

    /// Somebody on the topic who is ignored.
    record Stranger(Optional<String> name, String why) {}

    /// Returns how the site is; empty if the store belongs to no site. Without `--site`, a site is
    /// cut off. May block on disk.
    static Optional<Here> site(Sites sites) {
        SiteStatus status = sites.status();
        if (status.getName().isEmpty()) {
            return Optional.empty();
        }
        boolean isStarted = status.getHealth() != SiteStatus.Health.NO_SITE;
        return Optional.of(new Here(
                status.getName(),
                Json.word(isStarted ? status.getHealth() : SiteStatus.Health.CUT_OFF),
                status.getVerdict(),
                status.getBroker(),
                status.getConflicts(),
                status.getSitesList().stream().map(SiteCalls::other).toList(),
                status.getStrangersList().stream()
                        .map(it -> new Stranger(Json.ifText(it.getName()), it.getWhy()))
                        .toList()));
    }

    private static Other other(OtherSite site) {
        return new Other(
                site.getName(),
                Json.word(site.getState()),
                site.getWaiting(),
                Json.ifKnown(site.getBehind()),
                Json.ifKnown(site.getSilentMs()),
                site.getShareList());
    }

    private record Conflicts(Rows conflicts, Optional<Boolean> more) {}

    /// @param rivals the winner comes first
    private record ShownConflict(
            @JsonUnwrapped KeyName name, long ordinal, Optional<Boolean> replaced, List<ShownRival> rivals) {}

    private record ShownRival(
            String site,
            long stampMs,
            Optional<String> by,
            long valueBytes,
            @JsonUnwrapped ShownValue shown) {}

    static Object conflicts(Question question) {
        ValueReading values = ValueReading.cut();
        Rows rows = Rows.main();
        AtomicBoolean more = new AtomicBoolean();
        question.store().conflicts(question.keys(), conflict -> {
            more.set(rows.size() == CONFLICTS_MAX || !rows.add(shown(conflict, values)));
            return !more.get();
        });
        return new Conflicts(rows, Json.ifTrue(more.get()));
    }

    private static ShownConflict shown(Conflict conflict, ValueReading values) {
        return new ShownConflict(
                KeyName.of(conflict.key()),
                conflict.ordinal(),
                Json.ifTrue(conflict.isReplaced()),
                conflict.rivals().stream()
                        .map(rival -> new ShownRival(
                                rival.rank().site(),
                                rival.rank().stampMs(),
                                Json.ifText(rival.author()),
                                rival.value().size(),
                                values.show(rival.value())))
                        .toList());
    }

    private record Written(long revision) {}

    static Object bringBack(Question question) {
        BringBackRequest request = BringBackRequest.newBuilder()
                .setKey(ByteString.copyFrom(question.key().bytes()))
                .setSite(question.required("site"))
                .setOrdinal(question.number("ordinal", 0, 0, Long.MAX_VALUE))
                .build();
        OptionalLong stampMs = question.text("stamp_ms").isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(question.number("stamp_ms", 0, 0, Long.MAX_VALUE));
        return new Written(
                ConflictResolution.bringBack(question.store(), request, stampMs).getRevision());
    }
}

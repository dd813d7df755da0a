package dev.longboat.console;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Order;
import dev.longboat.etcdproto.internal.copy.Outage;
import dev.longboat.kube.CopyGap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A [CopyGap] or an [Outage] as the page gets it. Immutable.
///
/// @param until empty while the copy catches up
record ShownGap(String prefix, long after, Optional<Long> until, long fromMs, long toMs) {
    private static final int SHOWN_MAX = 50;

    /// Returns the newest gaps within the history; empty if there are none.
    ///
    /// @param whole the store, with the right to read everything
    static Optional<List<ShownGap>> all(GuardedStore whole) {
        return Json.ifAny(LiveCopies.records(whole, CopyGap.FOLDER, Order.DESCENDING, SHOWN_MAX).stream()
                .flatMap(stored -> CopyGap.decode(stored).stream())
                .filter(gap -> gap.until() > whole.oldestRevision())
                .map(ShownGap::of));
    }

    /// Returns the outage in which the time of the parameter `at` lies. May block on disk.
    ///
    /// @param whole the store, with the right to read everything
    static Optional<ShownGap> outage(Question question, GuardedStore whole) {
        if (!question.isAtTime()) {
            return Optional.empty();
        }
        return Json.ifAny(LiveCopies.records(whole, Outage.FOLDER, Order.ASCENDING, Integer.MAX_VALUE).stream()
                        .flatMap(stored -> Outage.decode(stored).stream()))
                .flatMap(all -> Outage.at(all, question.time(), question.at()))
                .map(ShownGap::of);
    }

    /// Whether a moment lies in this gap. A time in it stands for a revision from before it.
    boolean hides(long revision, Optional<Instant> time) {
        return revision < until.orElse(Long.MAX_VALUE)
                && (revision >= after
                        || time.filter(Instant.ofEpochMilli(fromMs)::isBefore).isPresent());
    }

    private static ShownGap of(CopyGap gap) {
        return new ShownGap(
                gap.prefix(),
                gap.after(),
                Optional.of(gap.until()).filter(it -> it != Long.MAX_VALUE),
                gap.from().toEpochMilli(),
                gap.to().toEpochMilli());
    }

    private static ShownGap of(Outage it) {
        return new ShownGap(
                it.prefix().toStringUtf8(),
                it.after(),
                Optional.of(it.until()).filter(until -> until != Outage.OPEN),
                it.from().toEpochMilli(),
                it.to().toEpochMilli());
    }
}

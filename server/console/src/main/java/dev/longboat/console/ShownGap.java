package dev.longboat.console;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Order;
import dev.longboat.kube.CopyGap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A [CopyGap] as the page gets it. Immutable.
///
/// @param until empty while the copy catches up
record ShownGap(String prefix, long after, Optional<Long> until, long fromMs, long toMs) {
    private static final int SHOWN_MAX = 50;

    /// Returns the newest gaps within the history; empty if there are none.
    ///
    /// @param whole the store, with the right to read everything
    static Optional<List<ShownGap>> all(GuardedStore whole) {
        List<ShownGap> gaps = LiveCopies.records(whole, CopyGap.FOLDER, Order.DESCENDING, SHOWN_MAX).stream()
                .flatMap(stored -> CopyGap.decode(stored).stream())
                .filter(gap -> gap.until() > whole.oldestRevision())
                .map(ShownGap::of)
                .toList();
        return Optional.of(gaps).filter(found -> !found.isEmpty());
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
}

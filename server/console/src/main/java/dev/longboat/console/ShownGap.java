package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Order;
import dev.longboat.kube.CopyGap;
import dev.longboat.kube.Version;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A [CopyGap] as the page gets it. Immutable.
///
/// @param until empty while the copy catches up
record ShownGap(String prefix, long after, Optional<Long> until, long fromMs, long toMs) {
    private static final int SHOWN_MAX = 50;
    private static final int LINE_BYTES_MAX = 1000;

    /// Returns the newest gaps within the history; empty if there are none.
    ///
    /// @param whole the store, with the right to read everything
    static Optional<List<ShownGap>> all(GuardedStore whole) {
        List<ShownGap> gaps = new ArrayList<>();
        try (GuardedSnapshot now = whole.snapshot();
                KeyCursor keys = now.range(KeyRange.prefix(CopyGap.FOLDER), Order.DESCENDING)) {
            for (int read = 0; read < SHOWN_MAX && keys.next(); read++) {
                KeyVersion it = keys.current().version();
                byte[] line = it.valueBytes() > LINE_BYTES_MAX
                        ? new byte[0]
                        : keys.current().value().bytes();
                CopyGap.decode(new Version(
                                new String(it.key().bytes(), UTF_8),
                                it.revision(),
                                it.createRevision(),
                                it.ordinal(),
                                it.stampMs(),
                                line))
                        .filter(gap -> gap.until() > whole.oldestRevision())
                        .map(ShownGap::of)
                        .ifPresent(gaps::add);
            }
        }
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

package dev.longboat.console;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.RevisionException;
import dev.longboat.calls.CallStatistics;
import dev.longboat.survey.Timeline;
import java.time.Instant;
import java.util.Optional;

/// Tells when revisions were committed. The store only knows which revision was the newest at a
/// time, so this searches: backwards from now in growing steps, because most revisions that are
/// asked for are new, and then by bisection. Safe for concurrent use.
///
/// @param statistics tell the time
record CommitTimes(CallStatistics statistics) {
    private static final long MILLIS = 1000;

    /// The time, in milliseconds since 1970. It never jumps, so commits may have later ones.
    long nowMillis() {
        return statistics.startMillis() + statistics.uptimeMillis();
    }

    /// Returns the beginning of the second in which a revision was committed, in milliseconds since
    /// 1970. For the oldest one that can be read, this is when the next one was committed, because
    /// the store has forgotten more. Empty if there is no next one. May block on disk.
    Optional<Long> of(GuardedStore store, long revision) {
        long sought = Math.max(revision, store.oldestRevision() + 1);
        if (sought > store.revision()) {
            return Optional.empty();
        }
        long before = nowMillis() / MILLIS + 1; // When this second began, the revision did not exist.
        long after = Timeline.MILLIS_MAX / MILLIS; // When this one begins, it exists.
        for (long step = 1; before > 0 && existed(store, sought, before); step *= 4) {
            after = before;
            before = Math.max(0, before - step);
        }
        while (after - before > 1) {
            long middle = (before + after) / 2;
            if (existed(store, sought, middle)) {
                after = middle;
            } else {
                before = middle;
            }
        }
        return Optional.of(before * MILLIS);
    }

    private static boolean existed(GuardedStore store, long revision, long second) {
        try {
            return store.findRevision(Instant.ofEpochSecond(second).minusMillis(1))
                            .revision()
                    >= revision;
        } catch (RevisionException e) { // The revision of that time has been trimmed, or lost by a restore.
            return revision < e.limit();
        }
    }
}

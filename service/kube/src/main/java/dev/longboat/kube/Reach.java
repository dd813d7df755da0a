package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/// How far back a question about the past can be answered. Immutable.
///
/// @param after the revision that was asked for, or the one at which history begins
/// @param limit says when history begins, if that is later than what was asked for
public record Reach(long after, Optional<Notice> limit) {
    /// Reaches back to a time, or as far as possible.
    public static Reach since(Storage storage, Instant time, Instant now) {
        return toRevision(storage, storage.revisionAt(time).orElse(0), now);
    }

    /// Reaches back to a revision, or as far as possible.
    public static Reach toRevision(Storage storage, long revision, Instant now) {
        if (revision > storage.revision()) {
            throw new KubeException(Reason.FUTURE.of(revision));
        }
        long asked = Math.max(1, revision);
        long oldest = CopyState.completeSince(storage, Math.max(asked, storage.oldestRevision()));
        if (oldest == asked) {
            if (storage.mayRead("")) {
                var _ = storage.get("", asked); // Refuses a revision whose meaning a restore has lost.
            }
            return new Reach(asked, Optional.empty());
        }
        if (storage.isBackup()) {
            return new Reach(oldest, Optional.of(Reason.BACKUP_BEGINS.of(oldest)));
        }
        long second = first(
                0,
                now.getEpochSecond(),
                each -> storage.revisionAt(Instant.ofEpochSecond(each)).orElse(0) >= oldest);
        return new Reach(oldest, Optional.of(Reason.HISTORY_BEGINS.of(Instant.ofEpochSecond(second), oldest)));
    }

    /// Returns the last revision before a time, or 0 if it is forgotten. The store may know only
    /// the second, so the rest of its writes are read.
    public static long revisionBefore(Storage storage, Instant time) {
        long start = storage.revisionAt(time.minusMillis(1)).orElse(0);
        TreeSet<Long> earlier = new TreeSet<>(Set.of(start));
        long end = storage.revisionAt(Instant.ofEpochSecond(time.getEpochSecond() + 1))
                .orElse(0);
        if (start > 0 && end > start) {
            storage.forEachWrite("", "~", start, end, (_, version) -> {
                if (version.stampMs() < time.toEpochMilli()) {
                    earlier.add(version.revision());
                }
            });
        }
        return earlier.last();
    }

    /// Returns the first number from which on a test holds, or `high` if there is none before it.
    static long first(long low, long high, LongPredicate holds) {
        if (low >= high || holds.test(low)) {
            return low;
        }
        long fails = low;
        long passes = high;
        while (passes - fails > 1) {
            long middle = fails + (passes - fails) / 2;
            if (holds.test(middle)) {
                passes = middle;
            } else {
                fails = middle;
            }
        }
        return passes;
    }
}

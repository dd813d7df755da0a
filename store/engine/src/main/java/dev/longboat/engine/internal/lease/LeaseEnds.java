package dev.longboat.engine.internal.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.Commit;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// The recent revisions that have only ended a lease: one that was due, or one under which this
/// process held a lock or a job. A store that is restored from an earlier backup ends those leases
/// by itself, so it loses nothing without these revisions. Safe for concurrent use.
public final class LeaseEnds {
    /// Only the newest range is asked for. The others wait for commits that are answered late.
    private static final int RANGES_MAX = 1024;

    private static final long ANSWER_SECONDS = 1;

    private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();

    /// The last revision of each range, by its first.
    @GuardedBy("this")
    private final NavigableMap<Long, Long> ranges = new TreeMap<>();

    /// Notes a revocation. It must not have been proposed yet.
    @SuppressWarnings("CollectionUndefinedEquality") // A future equals only itself.
    public void expect(CompletableFuture<Commit> revocation) {
        CompletableFuture<?> noted = revocation.thenAccept(this::add).exceptionally(_ -> null);
        pending.add(noted);
        var _ = noted.thenRun(() -> pending.remove(noted));
    }

    private synchronized void add(Commit commit) {
        if (commit.changed()) {
            long revision = commit.storeRevision();
            Long last = ranges.remove(revision + 1);
            ranges.put(lastOther(revision - 1) + 1, last == null ? revision : last);
            if (ranges.size() > RANGES_MAX) {
                ranges.pollFirstEntry();
            }
        }
    }

    /// Returns the newest revision up to this one that may have done more than end a lease. A
    /// revision can be read before its commit is answered, so this waits briefly for the answers.
    public long lastWriteUpTo(long revision) {
        CompletableFuture.allOf(pending.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> true)
                .completeOnTimeout(false, ANSWER_SECONDS, TimeUnit.SECONDS)
                .join();
        return lastOther(revision);
    }

    private synchronized long lastOther(long revision) {
        Map.Entry<Long, Long> range = ranges.floorEntry(revision);
        return range != null && range.getValue() >= revision ? range.getKey() - 1 : revision;
    }
}

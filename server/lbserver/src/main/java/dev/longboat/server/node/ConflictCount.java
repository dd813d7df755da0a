package dev.longboat.server.node;

import dev.longboat.api.StoreException;
import dev.longboat.disk.Clock;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;

/// How many conflicts a store has, for its status. Counting also walks those that a retention has
/// forgotten, and so may take long. One caller counts at a time, and the others get the last count.
/// Safe for concurrent use.
final class ConflictCount {
    private static final long QUICK_NANOS = Duration.ofMillis(250).toNanos();

    /// A count that was not quick stands for so many times as long as it took.
    private static final int REST_FACTOR = 20;

    private final IntSupplier counter;
    private final Clock clock;

    /// Guards the two fields after it.
    private final Lock counting = new ReentrantLock();

    private long countedRevision;
    private long dueNanos;
    private volatile int count;

    ConflictCount(IntSupplier counter, Clock clock) {
        this.counter = counter;
        this.clock = clock;
        this.dueNanos = clock.monotonicNanos();
    }

    /// May block on disk.
    ///
    /// @param revision the present one of the store
    int at(long revision) {
        if (counting.tryLock()) {
            try {
                if (revision != countedRevision && clock.monotonicNanos() - dueNanos >= 0) {
                    recount(revision);
                }
            } finally {
                counting.unlock();
            }
        }
        return count;
    }

    /// If the conflicts cannot be read, the last count stands, so that the rest is still told.
    private void recount(long revision) {
        long begunNanos = clock.monotonicNanos();
        try {
            count = counter.getAsInt();
            countedRevision = revision;
        } catch (StoreException _) {
            // Whoever lists them is told why.
        }
        long tookNanos = clock.monotonicNanos() - begunNanos;
        dueNanos = begunNanos + (tookNanos > QUICK_NANOS ? REST_FACTOR * tookNanos : 0);
    }
}

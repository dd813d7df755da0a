package dev.longboat.engine.internal.compaction;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DiskFullException;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.base.WorkerDriver;
import dev.longboat.engine.internal.commit.Background;
import dev.longboat.table.SlabCache;
import java.util.function.BooleanSupplier;

/// Flushes on the store-flush thread and compacts on the store-compaction thread, so that no merge
/// holds up writers who wait for room in memory. The store-cache thread gives the memory of an
/// idle value cache back.
///
/// Safe for concurrent use.
public final class BackgroundDriver implements Background {
    private static final long WAIT_MILLIS = 500;

    /// How often the store-compaction thread looks at horizons and segments when nothing is
    /// flushed.
    private static final long COMPACT_EVERY_MILLIS = 1000;

    /// For how long the value cache must have been idle.
    private static final long IDLE_MILLIS = 120_000;

    private final StoreHealth health;
    private final WorkerDriver flush;
    private final WorkerDriver compaction;
    private final WorkerDriver cache;

    @GuardedBy("this")
    private boolean closing;

    /// @param bytesPerSecond how many bytes of rows and values a compaction may read in a second
    public BackgroundDriver(
            Flush flush, Compactor compactor, SlabCache values, Clock clock, StoreHealth health, long bytesPerSecond) {
        this.health = health;
        this.compaction = new WorkerDriver(
                "store-compaction", compactor, clock, health, this::signal, COMPACT_EVERY_MILLIS, bytesPerSecond);
        this.flush = new WorkerDriver("store-flush", flush, clock, health, this::flushed, 0, Long.MAX_VALUE);
        WorkerDriver.Work releasing = _ -> {
            values.releaseIfIdle();
            return false;
        };
        this.cache = new WorkerDriver("store-cache", releasing, clock, health, () -> {}, IDLE_MILLIS, Long.MAX_VALUE);
    }

    public void start() {
        flush.start();
        compaction.start();
        cache.start();
    }

    @Override
    public void wake() {
        flush.wake();
        compaction.wakeIfUrgent();
    }

    private void flushed() {
        signal();
        compaction.wake();
    }

    private synchronized void signal() {
        notifyAll();
    }

    @Override
    public synchronized void await(BooleanSupplier reached) throws DiskFullException {
        boolean interrupted = false;
        try {
            while (!closing && !health.hasFailed() && !reached.getAsBoolean()) {
                if (flush.isStuck()) {
                    throw new DiskFullException("memtables cannot be flushed");
                }
                try {
                    wait(WAIT_MILLIS);
                } catch (InterruptedException _) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void stopCompacting() {
        compaction.close();
    }

    @Override
    public void close() {
        synchronized (this) {
            closing = true;
            notifyAll();
        }
        flush.close();
        cache.close();
    }
}

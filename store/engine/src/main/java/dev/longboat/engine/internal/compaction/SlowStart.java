package dev.longboat.engine.internal.compaction;

import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.base.Pace;
import dev.longboat.engine.internal.base.WorkerDriver;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// Slows merges down in the first half minute after a store opens. A merge that the last run left
/// unfinished would take a core just when cold code and the JIT need all of them. That ends early
/// if the merges are needed, or if writers add tables quickly. Confined to the store-compaction
/// thread, except for [#noteFlush()] and [#isUrgent()].
final class SlowStart implements WorkerDriver.Work {
    static final Duration LENGTH = Duration.ofSeconds(30);

    /// A start may cause two flushes by itself: of what it has replayed, and for the ballast.
    static final int FLUSHES_MAX = 2;

    private static final long SLOW_BYTES_PER_SECOND = 1 << 20;
    private static final int SLOWER_MAX = 128;

    /// Bytes are passed on in steps, because a look at the need costs more than a row.
    private static final int STEP_BYTES = 64 << 10;

    private final WorkerDriver.Work merges;
    private final BooleanSupplier needsRoom;
    private final Clock clock;
    private final long endNanos;
    private final int slower;
    private final AtomicLong flushes = new AtomicLong();
    private long unreportedBytes;
    private boolean isOver;

    /// @param bytesPerSecond the usual pace of the merges
    SlowStart(WorkerDriver.Work merges, BooleanSupplier needsRoom, Clock clock, long bytesPerSecond) {
        this.merges = merges;
        this.needsRoom = needsRoom;
        this.clock = clock;
        this.endNanos = clock.monotonicNanos() + LENGTH.toNanos();
        this.slower = Math.clamp(bytesPerSecond / SLOW_BYTES_PER_SECOND, 1, SLOWER_MAX);
    }

    void noteFlush() {
        flushes.incrementAndGet();
    }

    @Override
    public boolean step(Pace pace) throws IOException {
        return merges.step(isOver ? pace : bytes -> spend(pace, bytes));
    }

    private void spend(Pace pace, long bytes) throws IOException {
        for (unreportedBytes += bytes; unreportedBytes >= STEP_BYTES; unreportedBytes -= STEP_BYTES) {
            isOver = isOver
                    || clock.monotonicNanos() - endNanos >= 0
                    || flushes.get() > FLUSHES_MAX
                    || merges.isUrgent()
                    || needsRoom.getAsBoolean();
            pace.spend((long) STEP_BYTES * (isOver ? 1 : slower));
        }
    }

    @Override
    public boolean isUrgent() {
        return merges.isUrgent();
    }
}

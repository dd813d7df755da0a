package dev.longboat.engine.internal.space;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.disk.Clock;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Limits how many bytes a store's live files may take. The quota is exceeded from when they take
/// more until they take 5 % less than it allows, or have fitted again for a moment. What was
/// admitted before may exceed it by one step of the journal. Safe for concurrent use.
///
/// Beyond it lies a *reserve* for the workers of queues, who must write before they free anything.
/// What they write is counted, and not what the files take, because flushes and moves of values
/// make those swell for a while. Space that is freed goes back to the reserve. The count is not
/// stored, so a ceiling keeps restarts and new leaders from adding one reserve to another for ever.
public final class Quota {
    private static final int RESERVE_SHARE = 4;
    private static final long RESERVE_BYTES_MIN = 4 << 20;
    private static final int HYSTERESIS = 20;

    /// How long the files must fit again. They may have exceeded the quota only for a while, as
    /// during a move of values, and waiting for 5 % less would then be in vain.
    private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final long bytes;
    private final LongSupplier usedBytes;
    private final Clock clock;
    private volatile boolean exceeded;

    @GuardedBy("this")
    private OptionalLong fitsSinceNanos = OptionalLong.empty();

    /// How much of the reserve is in use.
    @GuardedBy("this")
    private long drawnBytes;

    @GuardedBy("this")
    private long lookedAtBytes;

    /// @param bytes the quota; 0 for none
    /// @param usedBytes counts the bytes of live files; called often
    public Quota(long bytes, LongSupplier usedBytes, Clock clock) {
        this.bytes = bytes;
        this.usedBytes = usedBytes;
        this.clock = clock;
    }

    /// The quota in bytes; 0 for none.
    long bytes() {
        return bytes;
    }

    long usedBytes() {
        return usedBytes.getAsLong();
    }

    /// Returns how many more bytes the files may take.
    long bytesLeft() {
        return bytes == 0 ? Long.MAX_VALUE : Math.max(0, bytes - usedBytes());
    }

    boolean isExceeded() {
        if (bytes == 0) {
            return false;
        }
        if (exceeded || usedBytes() > bytes) {
            look();
        }
        return exceeded;
    }

    private synchronized void look() {
        long used = usedBytes();
        long now = clock.monotonicNanos();
        if (used != lookedAtBytes) { // Until then, the last writes are counted but in no file.
            lookedAtBytes = used;
            drawnBytes = Math.clamp(used - bytes, 0, drawnBytes);
        }
        if (used > bytes) {
            exceeded = true;
            fitsSinceNanos = OptionalLong.empty();
        } else {
            long since = fitsSinceNanos.orElse(now);
            fitsSinceNanos = OptionalLong.of(since);
            exceeded &= used > bytesToReturn() && now - since < CALM_NANOS;
        }
    }

    /// Takes a write from the reserve, unless that is spent. Claims leave the last quarter, so that
    /// the jobs which run can finish.
    synchronized boolean tryDraw(JobStep step, long writtenBytes) {
        long reserve = Math.max(bytes / RESERVE_SHARE, RESERVE_BYTES_MIN);
        long allowed = switch (step) {
            case NONE -> 0;
            case CLAIM -> reserve / 4 * 3;
            case FINISH -> reserve;
        };
        if (Math.max(drawnBytes, usedBytes() - 2 * bytes) >= allowed) {
            return false;
        }
        drawnBytes += writtenBytes;
        return true;
    }

    /// Whether the files take more than they must go back to when the quota is exceeded.
    boolean isNear() {
        return bytes > 0 && usedBytes() > bytesToReturn();
    }

    /// Returns the exception for new values while the quota is exceeded.
    ResourceExhaustedException refusal() {
        return ResourceExhaustedException.overQuota(usedBytes(), bytes);
    }

    /// Returns the exception for a write that [#tryDraw] has refused.
    ResourceExhaustedException refusalOfWorkers() {
        ResourceExhaustedException plain = refusal();
        return new ResourceExhaustedException(
                plain.reason(),
                plain.getMessage() + "; the reserve for leases and the workers of queues is used up too:"
                        + " a short retention for a queue's prefix frees the space of its finished jobs",
                plain.actual(),
                plain.limit());
    }

    private long bytesToReturn() {
        return bytes - bytes / HYSTERESIS;
    }
}

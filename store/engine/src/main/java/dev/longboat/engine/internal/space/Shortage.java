package dev.longboat.engine.internal.space;

import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.lsm.AppliedState;
import java.util.concurrent.TimeUnit;

/// Says when a store that keeps compacted history must free space, and when writers wait for that.
/// Safe for concurrent use.
///
/// The *capacity* is what the store's files take, and what the quota and the disk leave. Space is
/// *short* in its last quarter, and *critical* from just before new values are refused. The work
/// that frees it is called *relief*. While relief is under way and space is critical, writes stall
/// instead of being refused.
public final class Shortage {
    private static final long MARGIN_BYTES_MAX = 16 << 20;

    /// The longest stall. It is shorter than the timeouts of usual clients.
    private static final long STALL_NANOS_MAX = TimeUnit.SECONDS.toNanos(4);

    private final SpaceGuard space;
    private final AppliedState state;
    private final Clock clock;

    /// The capacity when it was last measured, which spares writers a question to the disk.
    private volatile long capacityBytes;

    /// The most that has been left since relief came to rest.
    private volatile long leftAtRestBytes = Long.MAX_VALUE;

    /// The compacted revision with which relief has left space critical; -1 if it has not.
    private volatile long compactedAtRest = -1;

    private volatile boolean isReclaiming;

    /// Only store-journal uses these two.
    private boolean isStalling;

    private long stallNanos;

    public Shortage(SpaceGuard space, AppliedState state, Clock clock) {
        this.space = space;
        this.state = state;
        this.clock = clock;
    }

    /// Whether the settings of the store let compacted history go.
    public boolean mayTrim() {
        return state.trimState().settings().compactedHistory().isPresent();
    }

    /// Measures the capacity, and returns it.
    public long measure() {
        long left = space.headroomBytes();
        leftAtRestBytes = Math.max(leftAtRestBytes, left);
        capacityBytes = Math.max(1, space.usedBytes() + left);
        return capacityBytes;
    }

    public boolean isShort() {
        long capacity = capacityBytes == 0 ? measure() : capacityBytes;
        return space.isPressed() || space.usedBytes() > capacity / 4 * 3;
    }

    public boolean isCritical() {
        return space.isPressed() || space.headroomBytes() < Math.min(capacityBytes / 32, MARGIN_BYTES_MAX);
    }

    /// Whether relief should begin. If the last one has left space short, the next waits until a
    /// good part of the rest is used up, or a store that is simply large would merge all the time.
    public boolean isReliefDue() {
        if (!mayTrim() || !isShort()) {
            return false;
        }
        long atRest = leftAtRestBytes;
        return space.headroomBytes() < atRest - Math.max(Math.abs(atRest) / 4, capacityBytes / 64)
                || (state.compactedRevision() != compactedAtRest && isCritical());
    }

    /// Notes that relief has done what it could with the history below a compacted revision.
    public void noteRest(long compacted) {
        leftAtRestBytes = space.headroomBytes();
        compactedAtRest = isCritical() ? compacted : -1;
    }

    /// Notes whether work is under way that will soon free space.
    public void noteReclaiming(boolean isSo) {
        isReclaiming = isSo;
    }

    /// Whether the writes of callers must wait now. For the store-journal thread.
    public boolean stallsWrites() {
        boolean wasStalling = isStalling;
        isStalling = (isReclaiming || isReliefDue()) && isCritical();
        if (isStalling && !wasStalling) {
            stallNanos = clock.monotonicNanos();
        }
        return isStalling && clock.monotonicNanos() - stallNanos < STALL_NANOS_MAX;
    }

    /// Adds to a refusal that history is kept for ever, if that is so.
    public ResourceExhaustedException explain(ResourceExhaustedException refusal) {
        long compacted = state.trimState().compacted();
        boolean hasCompacted = compacted > state.reach().horizon();
        if (mayTrim() || !(hasCompacted || state.settings().retention() instanceof Retention.All)) {
            return refusal;
        }
        String advice = hasCompacted
                ? "--etcd-history all keeps what clients have compacted: run lbclient retention --etcd-history 1h, or lbclient horizon "
                        + compacted
                : "all history is kept: lbclient health tells its share, and lbclient retention bounds it";
        return new ResourceExhaustedException(
                refusal.reason(), refusal.getMessage() + "; " + advice, refusal.actual(), refusal.limit());
    }
}

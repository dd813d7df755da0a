package dev.longboat.engine.internal.base;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Clock;
import java.util.concurrent.TimeUnit;

/// The clock of granted leases: for how long the store has been running, over all its starts and
/// leaders. Each of them goes on from the last stored reading, and adds what its monotonic clock
/// tells. So the uptime never advances faster than real time, whatever the wall clock does, and a
/// deadline in it is never reached early. Safe for concurrent use.
public final class Uptime {
    private static final long RESOLUTION_MILLIS_MIN = 1000;
    private static final long RESOLUTION_MILLIS_MAX = 60_000;

    /// Between these limits, a crash loses at most one part in this many of the run.
    private static final int PARTS = 8;

    private final Clock clock;
    private final RealTime real;

    /// How much time has not counted.
    @GuardedBy("this")
    private long excusedNanos;

    /// The reading from which this run goes on.
    @GuardedBy("this")
    private long resumedMillis;

    /// When this run began, by [#nanos()].
    @GuardedBy("this")
    private long resumedNanos;

    /// @param startIndex that of the last entry in the journal
    public Uptime(Clock clock, long startIndex) {
        this.clock = clock;
        this.real = new RealTime(clock, startIndex);
        this.resumedNanos = clock.monotonicNanos();
    }

    /// The time that counts the stops too, and is stored together with this one.
    public RealTime real() {
        return real;
    }

    /// The time by which leases are counted down in this process. It may begin anywhere.
    public synchronized long nanos() {
        return clock.monotonicNanos() - excusedNanos;
    }

    /// Takes back time that has passed, so that it counts against no lease.
    public synchronized void excuse(long nanos) {
        excusedNanos += Math.max(0, nanos);
    }

    /// Begins a run, at a start or after an election.
    public synchronized void resume(long storedMillis) {
        resumedMillis = storedMillis;
        resumedNanos = nanos();
    }

    public synchronized long millis() {
        return resumedMillis + runMillis();
    }

    /// How coarsely times are stored now. This grows with the run, so that short runs count and a
    /// long one seldom writes.
    public synchronized long resolutionMillis() {
        return Math.clamp(runMillis() / PARTS, RESOLUTION_MILLIS_MIN, RESOLUTION_MILLIS_MAX);
    }

    /// For how long this run has counted.
    public synchronized long runMillis() {
        return TimeUnit.NANOSECONDS.toMillis(Math.max(0, nanos() - resumedNanos));
    }
}

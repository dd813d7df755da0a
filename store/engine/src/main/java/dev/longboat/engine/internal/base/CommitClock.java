package dev.longboat.engine.internal.base;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Clock;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// Tells the time with which commits are stamped. It follows small corrections of the wall clock at
/// once, but accepts a jump only after it has lasted for a minute. Until then, time goes on by the
/// monotonic clock.
///
/// So a clock that is wrong for some seconds spoils no stamp. A machine that starts in 1970 and
/// learns the date later has the right time one minute after that.
///
/// Safe for concurrent use.
public final class CommitClock {
    private static final long CORRECTION_MILLIS = 1000;
    private static final long PROOF_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private final Clock clock;

    /// How far the wall clock was ahead of the monotonic clock when they were last read.
    @GuardedBy("this")
    private long said;

    /// When the wall clock last jumped, or was first read, by the monotonic clock.
    @GuardedBy("this")
    private long saidSince;

    /// How far the wall clock is believed to be ahead of the monotonic clock.
    @GuardedBy("this")
    private long believed;

    public CommitClock(Clock clock) {
        this.clock = clock;
        this.saidSince = monotonicMillis();
        this.said = clock.wallMillis() - saidSince;
        this.believed = said;
    }

    /// Returns the time in milliseconds since the epoch. A jump of the wall clock is noticed only
    /// by this method, so it should also be called now and then while there are no commits.
    public synchronized long millis() {
        long monotonic = monotonicMillis();
        long saying = clock.wallMillis() - monotonic;
        if (isJump(said, saying)) {
            saidSince = monotonic;
        }
        said = saying;
        if (monotonic - saidSince >= PROOF_MILLIS || !isJump(believed, saying)) {
            believed = saying;
        }
        return monotonic + believed;
    }

    /// Returns what the wall clock says, believed or not.
    public long wallMillis() {
        return clock.wallMillis();
    }

    /// Accepts the wall clock at once, because somebody vouches for it, and returns its time.
    public synchronized long accept() {
        var _ = millis();
        believed = said;
        return millis();
    }

    /// Returns the time like [#millis], but only if the wall clock has been steady for a minute.
    public synchronized OptionalLong provenMillis() {
        long now = millis();
        return monotonicMillis() - saidSince >= PROOF_MILLIS ? OptionalLong.of(now) : OptionalLong.empty();
    }

    private static boolean isJump(long before, long now) {
        return Math.abs(now - before) > CORRECTION_MILLIS;
    }

    /// Returns the time of the monotonic clock in milliseconds. It never goes back.
    public long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    }
}

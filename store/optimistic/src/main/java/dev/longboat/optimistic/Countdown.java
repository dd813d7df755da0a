package dev.longboat.optimistic;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// The rest of a timeout, by the machine's monotonic clock. Immutable.
public final class Countdown {
    static final Duration ENDLESS = Duration.ofNanos(Long.MAX_VALUE);
    private static final Pacing CLOCK = new PacingDriver();
    private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    private final long beganNanos = CLOCK.nanos();
    private final long timeoutNanos;

    /// Begins now. A negative timeout counts as zero.
    public Countdown(Duration timeout) {
        this.timeoutNanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
    }

    public long leftNanos() {
        return Math.max(0, timeoutNanos - (CLOCK.nanos() - beganNanos));
    }

    Duration elapsed() {
        return Duration.ofNanos(CLOCK.nanos() - beganNanos);
    }

    /// Returns a countdown that ends with this one, or after a time from now if that is earlier.
    Countdown atMost(Duration time) {
        return TimeUnit.NANOSECONDS.convert(time) < leftNanos() ? new Countdown(time) : this;
    }

    public boolean isEndless() {
        return timeoutNanos == Long.MAX_VALUE;
    }

    public boolean isOver() {
        return leftNanos() == 0;
    }

    /// Sleeps after a failure, so that its repetition does not spin.
    void pause() throws InterruptedException {
        CLOCK.pause(Math.clamp(leftNanos(), 1, PAUSE_NANOS_MAX));
    }
}

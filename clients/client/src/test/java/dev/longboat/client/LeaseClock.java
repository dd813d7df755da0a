package dev.longboat.client;

import static org.awaitility.Awaitility.await;

import dev.longboat.testkit.SimClock;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A simulated clock for one kept lease. Safe for concurrent use.
final class LeaseClock {
    private final SimClock clock = new SimClock();
    private volatile @Nullable Thread renewer;
    private volatile long seenNanos = Long.MIN_VALUE;

    LeaseTimer.Moment now() {
        long nanos = clock.monotonicNanos();
        if (Thread.currentThread().getName().startsWith("lb-lease-")) {
            renewer = Thread.currentThread();
            seenNanos = nanos;
        }
        return new LeaseTimer.Moment(nanos, clock.wallMillis());
    }

    /// Lets time pass without waking anybody.
    void skip(Duration time) {
        clock.advance(time);
    }

    /// Lets time pass, and wakes the thread that renews the lease until it has seen that.
    void advance(Duration time) {
        skip(time);
        long nanos = clock.monotonicNanos();
        await().until(() -> {
            Thread thread = renewer;
            LockSupport.unpark(thread);
            return seenNanos >= nanos || (thread != null && !thread.isAlive());
        });
    }

    /// Returns whether a lease would still be held after this time without a renewal.
    boolean isHeldAfter(RenewalDriver kept, Duration time) {
        LeaseTimer.Moment now = now();
        return kept.isHeld(new LeaseTimer.Moment(now.nanos() + time.toNanos(), now.wallMillis()));
    }
}

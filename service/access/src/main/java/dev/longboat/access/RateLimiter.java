package dev.longboat.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Lets everybody do something a few times at once, and after that once in each pause. Safe for
/// concurrent use.
final class RateLimiter {
    private static final int REMEMBERED_MAX = 10_000;

    private final Clock clock;
    private final long pauseNanos;
    private final long aheadNanos;

    /// Until when each of them has used up their pauses, by the monotonic clock.
    @GuardedBy("this")
    private final SequencedMap<String, Long> usedUntil = new LinkedHashMap<>();

    /// @param atOnce how often somebody may do it without a pause, from 1
    RateLimiter(Clock clock, int atOnce, Duration pause) {
        this.clock = clock;
        this.pauseNanos = pause.toNanos();
        this.aheadNanos = (atOnce - 1) * pauseNanos;
    }

    /// Returns whether somebody may do it now. If so, it counts as done.
    synchronized boolean tryUse(String who) {
        long now = clock.monotonicNanos();
        long used = Math.max(0, usedUntil.getOrDefault(who, now) - now);
        if (used > aheadNanos) {
            return false;
        }
        usedUntil.putLast(who, now + used + pauseNanos);
        if (usedUntil.size() > REMEMBERED_MAX) {
            usedUntil.pollFirstEntry();
        }
        return true;
    }
}

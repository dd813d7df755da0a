package dev.longboat.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Slows down whoever tries passwords. After some failures for a user in one [Lane], the next
/// attempts there must wait, each longer than the one before, but never longer than some seconds.
/// The same user in another lane does not notice.
///
/// An attempt counts as failed from its beginning until it succeeds, so attempts made at the same
/// time gain nothing over attempts made one by one. Users who do not exist are treated in the same
/// way. Safe for concurrent use.
final class Attempts {
    static final int WITHOUT_DELAY = 3;
    static final Duration DELAY_MIN = Duration.ofMillis(500);
    static final Duration DELAY_MAX = Duration.ofSeconds(8);

    /// After this time without an attempt, the failures are forgotten.
    static final Duration MEMORY = Duration.ofMinutes(15);

    private static final int REMEMBERED_MAX = 10_000;

    private final Clock clock;

    /// The failures, those with the oldest last attempt first.
    @GuardedBy("this")
    private final SequencedMap<Target, Failures> failing = new LinkedHashMap<>();

    Attempts(Clock clock) {
        this.clock = clock;
    }

    /// For whom passwords are tried, and in which lane.
    private record Target(String user, Lane lane) {}

    /// @param nextNanos when the next attempt may begin, by the monotonic clock
    private record Failures(int count, long nextNanos) {}

    /// Begins an attempt.
    ///
    /// @throws UnauthenticatedException when it comes too early; it tells how long to wait
    synchronized void begin(String user, Lane lane) {
        long now = clock.monotonicNanos();
        Target target = new Target(user, lane);
        Failures before = failing.getOrDefault(target, new Failures(0, now));
        long early = before.nextNanos() - now;
        if (early > 0) {
            throw UnauthenticatedException.tooEarly(Duration.ofNanos(early).toMillis() + 1);
        }
        int count = -early > MEMORY.toNanos() ? 1 : before.count() + 1;
        failing.putLast(target, new Failures(count, now + delay(count).toNanos()));
        if (failing.size() > REMEMBERED_MAX) {
            failing.pollFirstEntry();
        }
    }

    private static Duration delay(int failures) {
        if (failures < WITHOUT_DELAY) {
            return Duration.ZERO;
        }
        Duration delay = DELAY_MIN.multipliedBy(1L << Math.min(failures - WITHOUT_DELAY, 10));
        return delay.compareTo(DELAY_MAX) < 0 ? delay : DELAY_MAX;
    }

    /// Forgets the failures of somebody who knew the password.
    synchronized void succeed(String user, Lane lane) {
        failing.remove(new Target(user, lane));
    }
}

package dev.longboat.s3.schedule;

import dev.longboat.disk.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/// Says when each object of a destination is read back: once in every period, because a bucket
/// charges for each byte that leaves it. Confined to one thread.
///
/// The name of an object gives its time within the period, by the wall clock. That spreads the
/// reads, and a restart misses only those that fall due while the server is down.
final class ReadSchedule<T> {
    private final long periodMillis;
    private final Clock clock;
    private final Map<T, Long> dueNanos = new HashMap<>();

    ReadSchedule(Duration period, Clock clock) {
        this.periodMillis = period.toMillis();
        this.clock = clock;
    }

    /// Returns those of the objects that are due, the longest overdue first. It forgets any others.
    List<T> due(Set<T> objects) {
        long now = clock.monotonicNanos();
        dueNanos.keySet().retainAll(objects);
        objects.forEach(object -> dueNanos.computeIfAbsent(object, this::nextNanos));
        return dueNanos.entrySet().stream()
                .filter(due -> now - due.getValue() >= 0)
                .sorted(Comparator.comparingLong(due -> due.getValue() - now))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Makes an object due at once.
    void expedite(T object) {
        dueNanos.put(object, clock.monotonicNanos());
    }

    void noteRead(T object) {
        dueNanos.put(object, nextNanos(object));
    }

    private long nextNanos(T object) {
        long phaseMillis = new SplittableRandom(object.toString().hashCode()).nextLong(periodMillis);
        long leftMillis = periodMillis - Math.floorMod(clock.wallMillis() - phaseMillis, periodMillis);
        return clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(leftMillis);
    }
}

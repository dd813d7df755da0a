package dev.longboat.s3.schedule;

import dev.longboat.disk.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/// Says when each object of a destination is read back: once in every period, because a bucket
/// charges for each byte that leaves it. Confined to one thread.
///
/// Each object has a random time within the period. That spreads the reads, and lets a server that
/// often restarts reach all objects in the end.
final class ReadSchedule<T> {
    private final long periodNanos;
    private final Clock clock;
    private final Random random;
    private final Map<T, Long> dueNanos = new HashMap<>();

    ReadSchedule(Duration period, Clock clock) {
        this.periodNanos = period.toNanos();
        this.clock = clock;
        this.random = new Random(clock.wallMillis());
    }

    /// Returns those of the objects that are due, the longest overdue first. It forgets any others.
    List<T> due(Set<T> objects) {
        long now = clock.monotonicNanos();
        dueNanos.keySet().retainAll(objects);
        objects.forEach(object -> dueNanos.computeIfAbsent(object, _ -> now + random.nextLong(periodNanos)));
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
        long now = clock.monotonicNanos();
        dueNanos.computeIfPresent(object, (_, due) -> now + periodNanos - (now - due) % periodNanos);
    }
}

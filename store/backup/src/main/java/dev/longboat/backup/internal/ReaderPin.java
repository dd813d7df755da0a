package dev.longboat.backup.internal;

import dev.longboat.disk.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Keeps the pieces of a backup while it is read, even if a writer prunes its index. The pin is an
/// object `pieces/reader-NUMBER-MILLIS`, which is renewed as the reader goes on. A reader that may
/// not write goes without. Confined to one thread at a time. Lifetime: owns the pin until closed.
public final class ReaderPin implements AutoCloseable {
    private static final Pattern NAME = Pattern.compile("reader-([0-9]{10})-([0-9]{1,18})");
    private static final Duration RENEWAL = Duration.ofMinutes(5);

    /// A pin counts for this long, which leaves room for clocks that differ.
    private static final Duration LIFE = Duration.ofHours(1);

    private final ObjectStore objects;
    private final long number;
    private final Clock clock;
    private Optional<String> place = Optional.empty();
    private long dueNanos;

    public ReaderPin(ObjectStore objects, long number, Clock clock) {
        this.objects = objects;
        this.number = number;
        this.clock = clock;
        this.dueNanos = clock.monotonicNanos();
    }

    /// Returns the highest backup that is pinned, or 0, and deletes the pins of dead readers.
    static long highest(ObjectStore objects, Set<String> names, long nowMillis) throws IOException {
        long highest = 0;
        for (String name : names) {
            Matcher pin = NAME.matcher(name);
            if (!pin.matches()) {
                continue;
            }
            if (Math.abs(nowMillis - Long.parseLong(pin.group(2))) < LIFE.toMillis()) {
                highest = Math.max(highest, Long.parseLong(pin.group(1)));
            } else {
                objects.delete(Piece.FOLDER + "/" + name);
            }
        }
        return highest;
    }

    /// Sets or renews the pin, if that is due.
    public void renew() {
        if (clock.monotonicNanos() - dueNanos < 0) {
            return;
        }
        dueNanos = clock.monotonicNanos() + RENEWAL.toNanos();
        String next = Piece.FOLDER + "/reader-" + BackupIndex.digits(number) + "-" + clock.wallMillis();
        try {
            var _ = objects.create(next, new byte[1]);
            close();
            place = Optional.of(next);
        } catch (IOException _) {
            // The place is read-only. Any other fault shows in the reads.
        }
    }

    @Override
    public void close() {
        try {
            if (place.isPresent()) {
                objects.delete(place.get());
            }
        } catch (IOException _) {
            // It expires.
        }
        place = Optional.empty();
    }
}

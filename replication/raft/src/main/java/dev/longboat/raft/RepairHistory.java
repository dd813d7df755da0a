package dev.longboat.raft;

import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Counts the repairs of a node in its file `REPAIRS`, and tells when its disk keeps failing. The
/// file is only a hint: without it, the counts begin anew. Safe for concurrent use; only those who
/// count wait for the disk.
///
/// ```
/// Longboat repairs
/// format 1
/// values 2 files 1 stores 0
/// series 1 until 1767225600000
/// crc32c (eight hexadecimal digits)
/// ```
final class RepairHistory {
    static final String NAME = "REPAIRS";

    /// After so many repairs without a quiet week between them, no more are made.
    static final int SERIES_MAX = 40;

    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");
    private static final long QUIET_MILLIS = TimeUnit.DAYS.toMillis(7);
    private static final int BYTES_MAX = 4096;
    private static final String FORM = "Longboat repairs\nformat 1\nvalues %s files %s stores %s\nseries %s until %s\n";
    private static final Pattern FIELDS = Pattern.compile(FORM.replace("%s", "(-?\\d{1,18})"));

    private final Disk disk;
    private final Clock clock;
    private volatile Counts counts;

    /// @param series how many repairs there have been since the last quiet week
    /// @param lastMillis when the last one was made, by the wall clock
    record Counts(long values, long files, long stores, long series, long lastMillis) {}

    RepairHistory(Disk disk, Clock clock) {
        this.disk = disk;
        this.clock = clock;
        this.counts = read(disk).orElse(new Counts(0, 0, 0, 0, 0));
    }

    private static Optional<Counts> read(Disk disk) {
        try {
            byte[] bytes = disk.exists(NAME) ? SealedText.read(disk, NAME, BYTES_MAX) : new byte[0];
            Matcher fields = FIELDS.matcher(SealedText.bodyOf(bytes).orElse(""));
            if (!fields.matches()) {
                return Optional.empty();
            }
            long[] numbers = IntStream.rangeClosed(1, fields.groupCount())
                    .mapToLong(group -> Long.parseLong(fields.group(group)))
                    .toArray();
            return Optional.of(new Counts(numbers[0], numbers[1], numbers[2], numbers[3], numbers[4]));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    Counts counts() {
        return counts;
    }

    boolean isDiskFailing() {
        return counts.series() >= SERIES_MAX;
    }

    /// Counts values that have got a good copy. They are stored with the repair of their file.
    synchronized void addValues(long values) {
        Counts old = counts;
        counts = new Counts(old.values() + values, old.files(), old.stores(), old.series(), old.lastMillis());
    }

    /// Counts a snapshot that was sound when it was sent, and damaged on this disk.
    void addSpoiltSnapshot() {
        addRepair(0, 0);
    }

    /// Counts one repair, which has mended this much.
    synchronized void addRepair(long files, long stores) {
        Counts old = counts;
        boolean hasBeenQuiet = clock.wallMillis() - old.lastMillis() >= QUIET_MILLIS;
        long series = hasBeenQuiet && !isDiskFailing() ? 1 : old.series() + 1;
        Counts next = new Counts(old.values(), old.files() + files, old.stores() + stores, series, clock.wallMillis());
        counts = next;
        if (next.series() == SERIES_MAX) {
            LOGGER.log(
                    System.Logger.Level.ERROR,
                    "this disk has needed " + SERIES_MAX + " repairs, and gets no more: replace it");
        }
        try {
            String body = FORM.formatted(next.values(), next.files(), next.stores(), next.series(), next.lastMillis());
            SealedText.write(disk, NAME, SealedText.of(body));
        } catch (IOException e) {
            LOGGER.log(System.Logger.Level.WARNING, "the count of repairs cannot be stored: " + e.getMessage());
        }
    }
}

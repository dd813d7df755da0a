package dev.longboat.engine.internal.base;

import dev.longboat.disk.Disk;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// A file of the data directory in which background work remembers a few numbers. The work can do
/// without it, so a failure is only logged. Confined to one thread at a time.
///
/// ```
/// Longboat vacuum
/// format 1
/// 4711
/// crc32c (eight hexadecimal digits)
/// ```
public record NumbersFile(Disk disk, String name) {
    /// The file that says up to which revision purged values have left the other files.
    public static final String VACUUM = "VACUUM";

    /// The file that has the time by which history is aged, while the wall clock is ahead of it.
    public static final String AGEING = "AGEING";

    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");
    private static final int BYTES_MAX = 512;

    /// Returns nothing if the file is missing or damaged, or has another count of numbers.
    public Optional<long[]> read(int count) {
        try {
            return disk.exists(name)
                    ? SealedText.bodyOf(SealedText.read(disk, name, BYTES_MAX))
                            .filter(body -> body.startsWith(head()))
                            .map(body -> body.lines()
                                    .skip(2)
                                    .mapToLong(Long::parseLong)
                                    .toArray())
                            .filter(numbers -> numbers.length == count)
                    : Optional.empty();
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// Replaces the file durably, or deletes it if there are no numbers.
    public void write(long... numbers) {
        try {
            if (numbers.length > 0) {
                String lines = Arrays.stream(numbers).mapToObj(it -> it + "\n").collect(Collectors.joining());
                SealedText.write(disk, name, SealedText.of(head() + lines));
                disk.syncDirectory("");
            } else if (disk.exists(name)) {
                disk.delete(name);
            }
        } catch (IOException e) {
            LOGGER.log(Level.DEBUG, name + " cannot be written: " + FileErrors.describe(e));
        }
    }

    private String head() {
        return "Longboat " + name.toLowerCase(Locale.ROOT) + "\nformat 1\n";
    }
}

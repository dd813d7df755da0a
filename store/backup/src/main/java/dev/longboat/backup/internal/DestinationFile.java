package dev.longboat.backup.internal;

import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The file by which a data directory remembers that it has scheduled backups, until they are
/// turned off. A store that is restored, recovered or salvaged inherits it. It has the destination
/// in UTF-8, for messages only. Immutable; holds no state.
///
/// A store that is given no schedule does not go on with that destination, because then any copy of
/// the directory would write there.
public final class DestinationFile {
    private static final System.Logger LOGGER = new ShutdownLogger("dev.longboat.engine");
    private static final String NAME = DataDirectory.BACKUP_TO;
    private static final int BYTES_MAX = 4096;

    private DestinationFile() {}

    /// Returns the destination; empty if the directory is not known to be backed up.
    public static Optional<String> read(Disk disk) {
        boolean exists = false;
        try {
            exists = disk.exists(NAME);
            return exists
                    ? Optional.of(new String(SealedText.read(disk, NAME, BYTES_MAX), StandardCharsets.UTF_8).strip())
                    : Optional.empty();
        } catch (IOException _) {
            return exists ? Optional.of("a destination whose name cannot be read") : Optional.empty();
        }
    }

    /// Stores a destination durably, or forgets it if that is empty.
    public static void write(Disk disk, Optional<String> destination) throws IOException {
        if (!destination.equals(read(disk))) {
            if (destination.isPresent()) {
                SealedText.write(disk, NAME, (destination.get() + "\n").getBytes(StandardCharsets.UTF_8));
            } else {
                disk.delete(NAME);
            }
            disk.syncDirectory("");
        }
    }

    /// Like [#write], but it only logs a failure, because a full disk must stop no backups.
    public static void tryWrite(Disk disk, Optional<String> destination) {
        try {
            write(disk, destination);
        } catch (IOException e) {
            LOGGER.log(System.Logger.Level.WARNING, NAME + " cannot be written: " + FileErrors.describe(e));
        }
    }
}

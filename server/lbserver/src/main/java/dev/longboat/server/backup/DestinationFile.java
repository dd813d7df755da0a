package dev.longboat.server.backup;

import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.SealedText;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The file by which a data directory remembers that it is backed up, until `--backup-to off`. It
/// has the destination in UTF-8, for messages only. Immutable; holds no state.
///
/// A start without the option does not go on with that destination, because then any copy of the
/// directory would write there.
final class DestinationFile {
    private static final String NAME = DataDirectory.BACKUP_TO;
    private static final int BYTES_MAX = 4096;

    private DestinationFile() {}

    /// Brings the file in line with the options.
    ///
    /// @return the former destination if the options say nothing about backups
    static Optional<String> update(ServerConfig config) {
        Disk disk = LinuxDisk.at(config.data());
        try {
            Optional<String> former = disk.exists(NAME)
                    ? Optional.of(new String(SealedText.read(disk, NAME, BYTES_MAX), StandardCharsets.UTF_8).strip())
                    : Optional.empty();
            if (!config.given().containsKey(Setting.BACKUP_TO)) {
                return former;
            }
            Optional<String> now = config.backups().to().map(Object::toString);
            if (!now.equals(former)) {
                if (now.isPresent()) {
                    SealedText.write(disk, NAME, (now.get() + "\n").getBytes(StandardCharsets.UTF_8));
                } else {
                    disk.delete(NAME);
                }
                disk.syncDirectory("");
            }
        } catch (IOException e) {
            BackupLog.LOGGER.log(Level.WARNING, "--backup-to cannot be remembered: " + FileErrors.describe(e));
        }
        return Optional.empty();
    }
}

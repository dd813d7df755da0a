package dev.longboat.server.backup;

import dev.longboat.api.Key;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.disk.internal.Platform;
import dev.longboat.s3.BackupLocation;
import dev.longboat.server.config.BackupConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Writes the commands that are advised after damage, so that a shell can run them as they are, in
/// any directory. Immutable.
public record RecoveryCommands(BackupConfig backups) {
    /// Returns the command that salvages a directory into a new one beside it.
    public String recover(Path data) {
        return "lbserver recover --data " + word(data) + " --to " + word(unusedBeside(data, ".recovered"))
                + (backups.to().isPresent() ? " --backup-to " + word(place()) + access() : "");
    }

    /// Returns the command that restores a backup beside a directory.
    public String restore(long backup, Path data) {
        return "lbclient restore --from " + select(backup) + " --data " + word(unusedBeside(data, ".restored"));
    }

    /// Returns the command that brings a missing key back; empty if the key cannot be typed.
    public Optional<String> revert(long backup, Key key) {
        return Optional.of(key)
                .filter(Key::isText)
                .map(Key::text)
                .filter(text -> text.chars().noneMatch(Character::isISOControl))
                .map(text -> "lbclient revert --only-missing --yes --backup " + select(backup)
                        + (text.startsWith("-") ? " -- " : " ") + word(text));
    }

    private String select(long backup) {
        return word(place() + "/" + BackupIndex.placeOf(backup)) + access();
    }

    private String place() {
        BackupLocation location = backups.to().orElseThrow();
        return location.path()
                .map(RecoveryCommands::absolute)
                .orElse(location.toString().replaceFirst("/$", ""));
    }

    private String access() {
        return backups.keyFile().map(file -> " --backup-key-file " + word(file)).orElse("")
                + backups.s3()
                        .endpoint()
                        .map(url -> " --s3-endpoint " + word(url.toString()))
                        .orElse("")
                + (backups.s3().instanceRole() ? " --s3-instance-role" : "");
    }

    private static Path unusedBeside(Path directory, String ending) {
        String name = absolute(directory) + ending;
        Path path = Path.of(name);
        for (int number = 2; Files.exists(path); number++) {
            path = Path.of(name + "-" + number);
        }
        return path;
    }

    private static String absolute(Path path) {
        return path.toAbsolutePath().normalize().toString();
    }

    private static String word(Path path) {
        return word(absolute(path));
    }

    private static String word(String text) {
        return Platform.here().quoted(text);
    }
}

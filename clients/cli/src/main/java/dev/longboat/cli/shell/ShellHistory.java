package dev.longboat.cli.shell;

import dev.longboat.cli.process.Host;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.internal.Platform;
import dev.longboat.text.TypedPath;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Finds the file in which a [Shell] keeps earlier lines. LB_HISTORY names it; otherwise it is
/// below XDG_STATE_HOME or `~/.local/state`, or LOCALAPPDATA on Windows. Immutable; holds nothing.
final class ShellHistory {
    private ShellHistory() {}

    /// Returns the file, and creates it if necessary. If it cannot be written, reports this and
    /// returns empty, and the shell then keeps no history.
    static Optional<Path> of(ProcessEnvironment here) {
        Optional<Path> file = named(here);
        try {
            if (file.isPresent()) {
                makePrivate(file.get());
            }
            return file;
        } catch (IOException e) {
            here.say("earlier lines are not kept: %s", FileErrors.describe(e));
            return Optional.empty();
        }
    }

    private static Optional<Path> named(ProcessEnvironment here) {
        String named = here.env().get("LB_HISTORY");
        if (named != null) {
            return named.isEmpty() ? Optional.empty() : Optional.of(new TypedPath(named, here.env()).path());
        }
        return Host.ownFile(here.env(), "XDG_STATE_HOME", ".local/state", "shell-history");
    }

    /// Creates the file so that only its owner can read it, because lines contain values.
    private static void makePrivate(Path history) throws IOException {
        Path directory = history.toAbsolutePath().getParent();
        if (directory != null) {
            Files.createDirectories(directory);
        }
        if (Files.notExists(history)) {
            Platform.here().createPrivateFile(history);
        }
        if (!Files.isRegularFile(history) || !Files.isWritable(history)) {
            throw new FileSystemException(history.toString(), null, "no file that may be written");
        }
    }
}

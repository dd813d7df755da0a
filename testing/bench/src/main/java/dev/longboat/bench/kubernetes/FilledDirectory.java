package dev.longboat.bench.kubernetes;

import dev.longboat.bench.load.LiveLine;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/// The directory of one system, which says what it was filled with, so that a later run can use it
/// again. Immutable.
record FilledDirectory(Path path, History history) {
    private Path marker() {
        return path.resolve("filled");
    }

    /// Returns whether it has the history already.
    ///
    /// @throws IllegalArgumentException if it has other data
    boolean isFilled() throws IOException {
        if (!Files.exists(ServerSettings.below(path).data())) {
            return false;
        }
        String found = Files.exists(marker()) ? Files.readString(marker()) : "no finished filling";
        if (!found.equals(history.toString())) {
            throw new IllegalArgumentException("--keep: " + path + " has the data of " + found + ", but this run needs "
                    + history + "; remove it, or name another directory");
        }
        return true;
    }

    /// Writes the history to the server that runs in this directory.
    void fill(int port) throws IOException {
        Files.deleteIfExists(marker());
        long startNanos = System.nanoTime();
        long bytesTotal = history.valueBytes();
        LiveLine line = LiveLine.here();
        line.begin("filling " + path.getFileName() + ", bytes");
        history.fill(port, bytes -> line.show(bytes, bytesTotal));
        line.end();
        Files.writeString(marker(), history.toString());
        System.err.printf(
                Locale.ROOT,
                "%s: filled with %,d bytes of values in %.0f s%n",
                path.getFileName(),
                bytesTotal,
                (System.nanoTime() - startNanos) / 1e9);
    }
}

package dev.longboat.rig;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/// A directory for one measurement, removed when closed or when the process ends. Confined to the
/// thread that made it.
///
/// It lies below the directory named by `-Dlongboat.bench.directory`, because the disk of that
/// directory is to be measured. Without that property, it lies below the system's temporary
/// directory.
public final class Scratch implements Closeable {
    private static final int REMOVALS_MAX = 100;

    private final Path directory;
    private boolean kept;

    public Scratch() {
        try {
            directory = ExitCleanup.open(
                    () -> Files.createTempDirectory(parent(), "longboat-bench-"), made -> () -> removeInUse(made));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the directory below which all such directories lie.
    public static Path parent() {
        return Path.of(System.getProperty("longboat.bench.directory", System.getProperty("java.io.tmpdir")));
    }

    public Path directory() {
        return directory;
    }

    /// Keeps the directory when this is closed, so that its files can be examined.
    public void keep() {
        ExitCleanup.forget(directory);
        kept = true;
    }

    @Override
    public void close() throws IOException {
        if (!kept) {
            removeInUse(directory);
        }
        ExitCleanup.forget(directory);
    }

    /// During a shutdown, an embedded store may still add and delete files.
    private static void removeInUse(Path directory) throws IOException {
        for (int attempt = 1; Files.exists(directory); attempt++) {
            try {
                remove(directory);
            } catch (IOException | UncheckedIOException e) {
                if (attempt == REMOVALS_MAX) {
                    throw e;
                }
            }
        }
    }

    /// Removes a directory and everything in it, if it exists.
    public static void remove(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> paths = Files.walk(directory)) {
                for (Path deepest : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(deepest);
                }
            }
        }
    }
}

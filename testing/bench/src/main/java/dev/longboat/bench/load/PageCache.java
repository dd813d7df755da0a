package dev.longboat.bench.load;

import dev.longboat.rig.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Fills and empties the operating system's page cache. How much of a store is there after a load
/// depends on how the store writes and on what ran beside it, so reads compare only once all files
/// are there, or none. Immutable; holds no state.
public final class PageCache {
    private PageCache() {}

    /// Reads every file below a directory, in which stores may be at work.
    ///
    /// @return the number of bytes read
    public static long fill(Path directory) throws IOException {
        long bytes = 0;
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                bytes += Files.isDirectory(entry) ? fill(entry) : read(entry);
            }
        }
        return bytes;
    }

    /// Removes the files of a stopped store from the cache. This needs no privilege, and leaves
    /// the files of other programs there.
    public static void evict(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                try (FileChannel channel = FileChannel.open(file)) {
                    channel.force(false); // Linux keeps the pages that are not written yet.
                }
                Tool.of("dd", "if=" + file, "iflag=nocache", "count=0").run();
            }
        }
    }

    private static long read(Path file) throws IOException {
        if (file.endsWith("LOCK")) {
            return 0; // Closing it would release the lock that our process holds on it.
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.transferTo(OutputStream.nullOutputStream());
        } catch (NoSuchFileException _) {
            return 0; // A compaction has removed it.
        }
    }
}

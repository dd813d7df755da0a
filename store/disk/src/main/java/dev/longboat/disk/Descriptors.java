package dev.longboat.disk;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The file descriptors of a process, as `/proc` shows them. Each is a link that leads to its file
/// wherever that has been moved. A process that has ended, or that this one may not look at, has
/// none. Immutable.
///
/// @param process the directory of the process in `/proc`
record Descriptors(Path process) {
    /// The descriptors of this process.
    static final Descriptors OWN = new Descriptors(Path.of("/proc/self"));

    static Descriptors of(long pid) {
        return new Descriptors(Path.of("/proc/" + pid));
    }

    /// Whether the process has a thread with this id. Threads and processes draw their ids from one
    /// range, and `/proc` shows the same descriptors under each of them.
    boolean hasThread(long id) {
        return Files.exists(process.resolve("task/" + id));
    }

    /// Whether the process has `file` open for writing.
    boolean writeTo(Path file) throws IOException {
        return !on(
                        file,
                        link -> Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                                .contains(PosixFilePermission.OWNER_WRITE))
                .isEmpty();
    }

    /// Returns the descriptors of `file` that stand at `position`.
    List<Path> at(Path file, long position) throws IOException {
        return on(
                file,
                link -> Files.readAllLines(process.resolve("fdinfo").resolve(link.getFileName()))
                        .contains("pos:\t" + position));
    }

    /// A question about one descriptor.
    private interface Filter {
        boolean accepts(Path link) throws IOException;
    }

    private List<Path> on(Path file, Filter filter) throws IOException {
        Path real = file.toRealPath();
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> links = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path link : links) {
                if (matches(link, real, filter)) {
                    found.add(link);
                }
            }
        } catch (IOException | DirectoryIteratorException _) {
            // The process has ended, or belongs to another user.
        }
        return found;
    }

    /// Compares the names first, so that files on other file systems, which may hang, are not
    /// touched.
    private static boolean matches(Path link, Path real, Filter filter) {
        try {
            return Objects.equals(Files.readSymbolicLink(link).getFileName(), real.getFileName())
                    && Files.isSameFile(link, real)
                    && filter.accepts(link);
        } catch (IOException _) {
            return false; // It was closed meanwhile.
        }
    }
}

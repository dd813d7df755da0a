package dev.longboat.disk;

import dev.longboat.disk.internal.Platform;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;

/// Adds the file's name to failures of the operating system. A full disk and too many open files
/// also get an exception type of their own.
///
/// The JDK reports error numbers only as text, in the language of the process, so the [Platform]
/// says which texts mean a full disk. One that is not recognized counts as an ordinary failure,
/// which callers treat more strictly, never less. Immutable.
final class LinuxErrors {
    private static final List<String> FULL = Platform.here().fullDiskReasons();

    private LinuxErrors() {}

    /// Returns the exception to throw for `cause`. This is `cause` itself if it already names the
    /// file and has a suitable type.
    ///
    /// @param file the file's name
    /// @param action what was tried: `"write of 4096 bytes at 8192"`
    static IOException named(String file, String action, IOException cause) {
        if (cause instanceof ExhaustedException) {
            return cause;
        }
        String reason = reasonOf(cause);
        if (isFull(reason)) {
            return new DiskFullException(file + ": " + action + ": " + reason, cause);
        }
        if (isTooManyFiles(cause)) {
            return new TooManyFilesException(file + ": " + action + ": " + reason, cause);
        }
        if (cause instanceof FileSystemException) {
            return cause;
        }
        return new IOException(file + ": " + action + ": " + reason, cause);
    }

    static boolean isFull(String reason) {
        return FULL.stream().anyMatch(reason::contains);
    }

    /// Whether a file could not be opened because the process, or the machine, has too many open
    /// files.
    static boolean isTooManyFiles(IOException cause) {
        return cause instanceof TooManyFilesException || reasonOf(cause).contains("Too many open files");
    }

    /// Returns the exception to throw for a failed sync. It is never a [DiskFullException], because
    /// that would tell the caller that the earlier bytes are safe.
    static IOException ofSync(String file, IOException cause) {
        return new IOException(file + ": sync: " + reasonOf(cause), cause);
    }

    private static String reasonOf(IOException cause) {
        String reason = cause instanceof FileSystemException named ? named.getReason() : cause.getMessage();
        return reason == null ? cause.getClass().getSimpleName() : reason;
    }
}

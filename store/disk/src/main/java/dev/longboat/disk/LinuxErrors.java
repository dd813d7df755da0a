package dev.longboat.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/// Adds the file's name to failures of the operating system. A full disk and too many open files
/// also get an exception type of their own.
///
/// The JDK reports error numbers only as text, in the language of the process. How it reports a
/// full disk is learnt from a device that is always full, so this case is recognized in every
/// language. An exhausted quota is only recognized in English, which the launcher chooses. In other
/// languages it counts as an ordinary failure, which callers treat more strictly, never less.
/// Immutable.
final class LinuxErrors {
    private static final String ENGLISH = "No space left on device";

    /// macOS spells it "Disc".
    private static final List<String> FULL =
            List.of(ENGLISH, "Disk quota exceeded", "Disc quota exceeded", toldBy(Path.of("/dev/full")));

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
        if (FULL.stream().anyMatch(reason::contains)) {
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

    /// Returns the words with which the JDK reports a full disk in the language of this process.
    /// They come from a failed write to `device`, which is always full. If the write does not fail,
    /// the words are English.
    static String toldBy(Path device) {
        try (FileChannel full = FileChannel.open(device, StandardOpenOption.WRITE)) {
            return reasonOfWrite(full);
        } catch (IOException _) {
            return ENGLISH; // The device does not exist here, or may not be opened.
        }
    }

    private static String reasonOfWrite(FileChannel full) {
        try {
            full.write(ByteBuffer.allocate(1));
            return ENGLISH;
        } catch (IOException e) {
            return reasonOf(e);
        }
    }

    private static String reasonOf(IOException cause) {
        String reason = cause instanceof FileSystemException named ? named.getReason() : cause.getMessage();
        return reason == null ? cause.getClass().getSimpleName() : reason;
    }
}

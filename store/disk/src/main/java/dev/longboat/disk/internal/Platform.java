package dev.longboat.disk.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

/// What the operating systems do differently with files. `docs/durability.md` gives the reasons.
///
/// | system | a durable write | a sync of a file or directory |
/// |---|---|---|
/// | Linux | `O_DIRECT` and `O_DSYNC` | `fdatasync` or `fsync` |
/// | macOS | a buffered write and a sync | `fcntl(F_FULLFSYNC)` |
/// | Windows | a buffered write and a sync | `FlushFileBuffers` |
///
/// The default methods are those of Linux and macOS. Immutable.
public interface Platform {
    /// Returns the system on which this process runs.
    static Platform here() {
        return named(System.getProperty("os.name"));
    }

    /// Returns the system that has this name in the property `os.name`.
    static Platform named(String name) {
        return name.startsWith("Windows") ? new Windows() : new Unix(name);
    }

    /// Is for what has nothing to do with files, such as signals and shells.
    default boolean isWindows() {
        return false;
    }

    /// Returns a path or another text as one word of the user's shell, for advice.
    default String quoted(String text) {
        return text.matches("[\\w./:@,+=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /// Throws unless files and their names can be made durable here.
    void requireSupported() throws IOException;

    /// Whether `O_DSYNC`, and `FileDescriptor.sync` on a handle for reading, flush the drive's
    /// cache. Otherwise only `force` of a channel that may write does.
    boolean fsyncIsDurable();

    /// Makes a file or a directory durable: its bytes, or the names in it. A
    /// `FileSystemException` means that it could not be opened, and any other that the sync failed.
    void sync(Path path) throws IOException;

    /// Is called when a file has got a new name, for systems on which a sync of its directory may
    /// not be enough.
    default void syncNewName(Path file) throws IOException {}

    /// Whether a name can be given to another file while its present file is open.
    default boolean replacesOpenFiles() {
        return true;
    }

    /// Whether an entry of a directory is a file that was deleted, and that somebody still has
    /// open.
    default boolean isDeletePending(Path entry) {
        return false;
    }

    /// The position from which a lock file is locked.
    default long lockPosition() {
        return 0;
    }

    /// What tells a file from all others, and how many names it has.
    record FileNumbers(long device, long inode, int links) {}

    FileNumbers numbersOf(Path path, LinkOption... options) throws IOException;

    /// Returns the words by which the JDK reports a full disk here, in the language of the process.
    List<String> fullDiskReasons();

    /// Says why a file system may not keep what was synced, and what helps.
    ///
    /// @param fileSystem as `FileStore.type` names it
    Optional<String> riskOf(String fileSystem);

    /// Decides whether a call that has failed is made again, and waits a moment if so. That is when
    /// another program, such as a virus scanner, may be holding the file.
    ///
    /// @param retries how often the call was repeated already
    default boolean awaitRetry(IOException failure, int retries) {
        return false;
    }

    /// A call that has no effect if it fails.
    interface FileCall<T> {
        T run() throws IOException;
    }

    /// Makes a call, and repeats it as long as [#awaitRetry] says.
    default <T> T retrying(FileCall<T> call) throws IOException {
        for (int retries = 0; ; retries++) {
            try {
                return call.run();
            } catch (IOException e) {
                if (!awaitRetry(e, retries)) {
                    throw e;
                }
            }
        }
    }

    /// Renames a file atomically, over another if there is one. It is durable after a [#sync] of
    /// the directory.
    default void replace(Path source, Path target) throws IOException {
        syncNewName(retrying(() -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE)));
    }

    /// Gives a file the access rights of another, which it is going to replace.
    void copyAccessRights(Path from, Path to) throws IOException;

    /// Does what `Files.createFile` does, for this user alone.
    default Path createPrivateFile(Path file) throws IOException {
        return Files.createFile(file, permissions("rw-------"));
    }

    /// Does what `Files.createTempFile` does, for this user alone. This is for keys and tokens.
    default Path createPrivateTempFile(Path directory, String prefix, String suffix) throws IOException {
        return Files.createTempFile(directory, prefix, suffix, permissions("rw-------"));
    }

    /// Does what `Files.createDirectory` does, for this user alone.
    default Path createPrivateDirectory(Path directory) throws IOException {
        return Files.createDirectory(directory, permissions("rwx------"));
    }

    private static FileAttribute<?> permissions(String letters) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(letters));
    }
}

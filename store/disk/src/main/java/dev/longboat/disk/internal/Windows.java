package dev.longboat.disk.internal;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Windows 10 or later. Immutable.
final class Windows implements Platform {
    /// The pauses double up to this. Together they take about ten seconds, as in PostgreSQL.
    private static final long PAUSE_MILLIS_MAX = 128;

    private static final int RETRIES_MAX = 85;

    /// `ERROR_HANDLE_DISK_FULL`, `ERROR_DISK_FULL` and `ERROR_DISK_QUOTA_EXCEEDED`.
    private static final List<Integer> FULL = List.of(39, 112, 1295);

    /// `ERROR_SHARING_VIOLATION`, `ERROR_LOCK_VIOLATION`, `ERROR_DELETE_PENDING` and
    /// `ERROR_USER_MAPPED_FILE`.
    private static final List<Integer> HELD = List.of(32, 33, 303, 1224);

    @Override
    public boolean isWindows() {
        return true;
    }

    @Override
    public String quoted(String text) {
        return WindowsCommandLine.quotedForShell(text);
    }

    @Override
    public void requireSupported() throws IOException {
        var _ = Kernel32.linked();
    }

    @Override
    public boolean fsyncIsDurable() {
        return false;
    }

    @Override
    public void sync(Path path) throws IOException {
        var _ = retrying(() -> {
            Kernel32.linked().flush(path);
            return path;
        });
    }

    /// A name is metadata of its file, and Windows documents a flush of the file as the way to
    /// store that.
    @Override
    public void syncNewName(Path file) throws IOException {
        sync(file);
    }

    @Override
    public boolean replacesOpenFiles() {
        return false;
    }

    /// Whoever may list a directory may see the attributes of all other entries.
    @Override
    public boolean isDeletePending(Path entry) {
        try {
            Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return false;
        } catch (IOException e) {
            return e instanceof AccessDeniedException || e instanceof NoSuchFileException;
        }
    }

    /// Nobody else could read bytes that are locked, so the lock lies far behind the file's end.
    @Override
    public long lockPosition() {
        return 1L << 62;
    }

    @Override
    public FileNumbers numbersOf(Path path, LinkOption... options) throws IOException {
        return Kernel32.linked().numbersOf(path, options.length == 0);
    }

    @Override
    public List<String> fullDiskReasons() {
        return reasons(FULL);
    }

    private static List<String> reasons(List<Integer> errors) {
        try {
            return errors.stream().map(Kernel32.linked()::reason).toList();
        } catch (IOException _) {
            return List.of(); // Without native access there is no store either.
        }
    }

    @Override
    public Optional<String> riskOf(String fileSystem) {
        return fileSystem.equals("NTFS")
                ? Optional.empty()
                : Optional.of("is on " + fileSystem + ", where Windows does not promise that new files survive a power"
                        + " cut: choose a directory on a local NTFS volume");
    }

    @Override
    public boolean awaitRetry(IOException failure, int retries) {
        if (retries >= RETRIES_MAX || !mayBeHeld(failure)) {
            return false;
        }
        boolean interrupted = Thread.interrupted();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(Math.min(1L << Math.min(retries, 30), PAUSE_MILLIS_MAX)));
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    /// Windows also denies access to a file that is open and about to be replaced, or that was
    /// deleted while it is open. The latter cannot be seen, but still fills its directory.
    private boolean mayBeHeld(IOException failure) {
        return switch (failure) {
            case AccessDeniedException denied -> mayWrite(denied.getFile()) && mayWrite(denied.getOtherFile());
            case DirectoryNotEmptyException filled -> looksEmpty(Path.of(filled.getFile()));
            default -> reasons(HELD).stream().anyMatch(String.valueOf(failure.getMessage())::contains);
        };
    }

    private static boolean mayWrite(@Nullable String file) {
        Path visible = file == null ? null : Path.of(file).toAbsolutePath();
        while (visible != null && !Files.exists(visible)) {
            visible = visible.getParent();
        }
        return visible == null || Files.isWritable(visible);
    }

    private boolean looksEmpty(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.allMatch(this::isDeletePending);
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void copyAccessRights(Path from, Path to) throws IOException {
        if (Files.getFileStore(to).supportsFileAttributeView(AclFileAttributeView.class)) {
            var _ = retrying(() -> {
                Kernel32.linked().copyRights(from, to);
                return to;
            });
        }
    }

    @Override
    public Path createPrivateFile(Path file) throws IOException {
        return Kernel32.linked().createPrivate(file, false);
    }

    @Override
    public Path createPrivateDirectory(Path directory) throws IOException {
        return Kernel32.linked().createPrivate(directory, true);
    }

    @Override
    public Path createPrivateTempFile(Path directory, String prefix, String suffix) throws IOException {
        return createPrivateFile(directory.resolve(prefix + UUID.randomUUID() + suffix));
    }
}

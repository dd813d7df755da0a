package dev.longboat.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.NotLinkException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Puts errors of files into words. For the most common ones the JDK gives only the path, and the
/// reason is in the type of the exception. Immutable.
///
/// ```
/// /srv/data/IDENTITY: permission denied: it belongs to root (rw-------), and this process runs as
/// longboat; run it as root, use another place, or give longboat access (to a store: chown -R …)
/// ```
public final class FileErrors {
    private static final Path PROCESS = Path.of("/proc/self");
    private static final String DENIED = "permission denied";
    private static final String READ_ONLY = "Read-only file system";
    private static final String NOT_PERMITTED = "Operation not permitted";
    private static final String PROTECTED =
            "systemd may forbid this service to write there, so add the directory to ReadWritePaths= (systemctl edit). Otherwise ";

    private FileErrors() {}

    /// Returns the message of an exception. That of a file error has the path and the reason. If
    /// access was denied, here or in the cause, it also has the owner, the user of this process
    /// and the remedy.
    public static String describe(Throwable failure) {
        if (failure instanceof UncheckedIOException unchecked && unchecked.getCause() != null) {
            return describe(unchecked.getCause());
        }
        if (failure instanceof FileSystemException named) {
            String reason = reason(named, named.getFile(), named.getOtherFile());
            return String.valueOf(new FileSystemException(named.getFile(), named.getOtherFile(), reason).getMessage());
        }
        String message = failure.getMessage() == null ? failure.toString() : failure.getMessage();
        return failure.getCause() instanceof AccessDeniedException denied && !message.contains(DENIED)
                ? message + ": " + reason(denied, denied.getFile(), denied.getOtherFile())
                : message;
    }

    /// Returns the user to whom a directory belongs, or the place where it would be made, if this
    /// process runs as root and that is somebody else. That user could not use the new files.
    public static Optional<String> ownerOtherThanRoot(Path directory) {
        try {
            Path place = nearestVisible(directory);
            return runsAsRoot() && !isRoots(place)
                    ? Optional.of(Files.getOwner(place).getName())
                    : Optional.empty();
        } catch (IOException | UnsupportedOperationException _) {
            return Optional.empty();
        }
    }

    private static boolean runsAsRoot() throws IOException {
        return Files.exists(PROCESS) ? isRoots(PROCESS) : user().equals("root");
    }

    /// Returns the user of this process. `/proc` also names one who has no account.
    private static String user() throws IOException {
        return Files.exists(PROCESS) ? Files.getOwner(PROCESS).getName() : System.getProperty("user.name");
    }

    private static boolean isRoots(Path path) throws IOException {
        return Files.getAttribute(path, "unix:uid").equals(0);
    }

    /// Returns an exception of the same type whose message is complete, as far as the type allows.
    ///
    /// @param shown turns a path of the exception into the one that a reader knows
    static FileSystemException explained(FileSystemException cause, UnaryOperator<String> shown) {
        String file = cause.getFile() == null ? null : shown.apply(cause.getFile());
        String other = cause.getOtherFile() == null ? null : shown.apply(cause.getOtherFile());
        String reason = reason(cause, file, other);
        FileSystemException explained = switch (cause) {
            case AccessDeniedException _ -> new AccessDeniedException(file, other, reason);
            case NoSuchFileException _ -> new NoSuchFileException(file, other, reason);
            case FileAlreadyExistsException _ -> new FileAlreadyExistsException(file, other, reason);
            case AtomicMoveNotSupportedException _ -> new AtomicMoveNotSupportedException(file, other, reason);
            case NotDirectoryException _ -> new NotDirectoryException(file);
            case DirectoryNotEmptyException _ -> new DirectoryNotEmptyException(file);
            default -> new FileSystemException(file, other, reason);
        };
        explained.setStackTrace(cause.getStackTrace());
        return explained;
    }

    private static String reason(FileSystemException failure, @Nullable String file, @Nullable String other) {
        String given = failure.getReason();
        if (given != null) {
            return switch (given) {
                case READ_ONLY ->
                    given + ": " + (isUnderSystemd() ? PROTECTED : "") + "mount it for writing, or use another place";
                case NOT_PERMITTED -> given + access(file, other);
                default -> given;
            };
        }
        return switch (failure) {
            case AccessDeniedException _ -> DENIED + access(file, other);
            case NoSuchFileException _ -> "no such file or directory";
            case FileAlreadyExistsException _ -> "something else has this name already: move it, or use another name";
            case NotDirectoryException _ -> "not a directory: name a directory instead";
            case DirectoryNotEmptyException _ -> "the directory is not empty: empty it, or use another";
            case NotLinkException _ -> "not a symbolic link";
            case FileSystemLoopException _ -> "symbolic links lead in a circle";
            default -> "the file cannot be used";
        };
    }

    /// systemd gives this variable to the processes of each unit.
    private static boolean isUnderSystemd() {
        return System.getenv("INVOCATION_ID") != null;
    }

    /// Says whose file or directory is in the way, and what helps.
    private static String access(@Nullable String file, @Nullable String other) {
        if (file == null) {
            return "";
        }
        try {
            Path path = Path.of(file).toAbsolutePath();
            Path obstacle = obstacle(path)
                    .or(() -> other == null ? Optional.empty() : obstacle(Path.of(other)))
                    .orElse(path);
            PosixFileAttributes attributes = Files.readAttributes(obstacle, PosixFileAttributes.class);
            String owner = attributes.owner().getName();
            String user = user();
            if (isUnderSystemd() && attributes.permissions().isEmpty() && !owner.equals(user)) {
                return ": systemd may hide " + obstacle + " from this service; use another place, or change"
                        + " ProtectHome= or InaccessiblePaths= (systemctl edit)";
            }
            String remedy = owner.equals(user)
                    ? "allow its owner to use it (chmod u+rw%s)".formatted(attributes.isDirectory() ? "x" : "")
                    : "run it as %s, use another place, or give %s access (to a store: chown -R %s DATA_DIRECTORY)"
                            .formatted(owner, user, user);
            return ": %s belongs to %s (%s), and this process runs as %s; %s"
                    .formatted(
                            obstacle.equals(path) ? "it" : obstacle,
                            owner,
                            PosixFilePermissions.toString(attributes.permissions()),
                            user,
                            remedy);
        } catch (IOException | InvalidPathException | UnsupportedOperationException _) {
            return "";
        }
    }

    /// Returns the file, or the directory above it, that this process may not use in full.
    private static Optional<Path> obstacle(Path path) {
        Path visible = nearestVisible(path);
        Path parent = visible.getParent();
        if (!isUsable(visible)) {
            return Optional.of(visible);
        }
        return parent == null || isUsable(parent) ? Optional.empty() : Optional.of(parent);
    }

    private static boolean isUsable(Path path) {
        return Files.isReadable(path)
                && Files.isWritable(path)
                && (!Files.isDirectory(path) || Files.isExecutable(path));
    }

    static Path nearestVisible(Path path) {
        Path visible = path.toAbsolutePath();
        for (Path up = visible.getParent(); up != null && !Files.exists(visible); up = up.getParent()) {
            visible = up;
        }
        return visible;
    }
}

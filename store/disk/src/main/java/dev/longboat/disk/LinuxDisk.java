package dev.longboat.disk;

import dev.longboat.disk.internal.Platform;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A [Disk] in a directory of a machine with Linux, macOS or Windows. On other systems, every
/// call that would use a file is refused. Windows needs native access, and there a call waits about
/// ten seconds for a file that another program holds.
///
/// Files that are opened with [WriteMode#DURABLE] or by [#openToRead] bypass the operating system's
/// cache if the file system allows it. If not, and always on macOS and Windows, a durable write is
/// a buffered write followed by a sync. Files and directories are created for their owner alone
/// (0600 and 0700, or an access control list that says the same).
///
/// While files are open, names in a directory must only be changed through the same `LinuxDisk`,
/// because an interrupted thread opens its file again by name. The lock of a [DataDirectory] makes
/// sure of this (D4). While the disk holds a lock, it follows its root if that is moved (D5).
///
/// ```java
/// LinuxDisk disk = LinuxDisk.at(Path.of("data"));
/// try (DiskFile file = disk.create("notes", WriteMode.BUFFERED)) {
///     file.writeFully(bytes, 0);
///     file.sync(SyncKind.FULL);
/// }
/// disk.syncDirectory("");
/// ```
///
/// Safe for concurrent use.
public final class LinuxDisk implements Disk {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.disk");

    private final Platform platform;
    private final RootDirectory root;
    private final boolean directWanted;
    private final OpenFiles openFiles;
    private final Ownership ownership;
    private final ScratchBuffers scratch = new ScratchBuffers();
    private final SpareHandles spareHandles;
    private final RootReserve rootReserve = RootReserve.ofThisProcess();

    /// @param directWanted whether to bypass the operating system's cache where possible
    LinuxDisk(Path root, boolean directWanted) {
        this(root, directWanted, Platform.here());
    }

    LinuxDisk(Path root, boolean directWanted, Platform platform) {
        this.platform = platform;
        this.root = new RootDirectory(resolved(root.toAbsolutePath()));
        this.openFiles = new OpenFiles(this.root, platform);
        this.ownership = new Ownership(this.root, openFiles);
        this.spareHandles = new SpareHandles(this.root);
        this.directWanted = directWanted
                && platform.fsyncIsDurable()
                && DirectAccess.option().isPresent();
    }

    /// Removes `.` and `..` from a path. As in the operating system, `..` after a symbolic link is
    /// the parent of the directory to which the link points, not of the link itself.
    private static Path resolved(Path path) {
        Path resolved = path.getRoot();
        for (Path name : path) {
            resolved = switch (name.toString()) {
                case "." -> resolved;
                case ".." -> parent(resolved);
                default -> resolved.resolve(name);
            };
        }
        return resolved;
    }

    private static Path parent(Path path) {
        Path real = path;
        try {
            real = path.toRealPath();
        } catch (IOException _) {
            // The path does not exist, so it is not a symbolic link.
        }
        Path parent = real.getParent();
        return parent == null ? real : parent;
    }

    /// Returns the disk below `root`, which need not exist yet. Changes nothing.
    public static LinuxDisk at(Path root) {
        return new LinuxDisk(root, true);
    }

    /// The absolute path of the root.
    public Path root() {
        return root.given();
    }

    /// Returns where the root is now. That is [#root()], unless it was moved while it was locked.
    public Path location() {
        return root.location();
    }

    /// Whether the root is an existing directory.
    public boolean exists() {
        return Files.isDirectory(root.path(""));
    }

    /// Creates the root and missing directories above it. Afterwards the root's own name is
    /// durable, even if an earlier process created the root and ended before syncing its parent.
    public void createRoot() throws IOException {
        platform.requireSupported();
        try {
            if (exists()) {
                syncNameOfRoot();
            } else {
                createDurably(root());
            }
        } catch (FileSystemException e) {
            throw root.failure(toString(), "create directory", e);
        }
    }

    private void syncNameOfRoot() throws IOException {
        Path parent = root().getParent();
        if (parent == null) {
            return;
        }
        try {
            DirectorySync.of(parent, parent, platform);
        } catch (AccessDeniedException _) {
            // A process that may not read the parent did not create the root in it.
        }
    }

    private void createDurably(Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent == null || Files.isDirectory(directory)) {
            return;
        }
        createDurably(parent);
        createDirectory(directory);
        DirectorySync.of(parent, parent, platform);
    }

    /// A call that reaches a file by its path.
    private interface Call<T> {
        T at(Path path) throws IOException;
    }

    /// Makes a call, and puts its failure into words.
    private <T> T call(String name, String action, Call<T> call) throws IOException {
        platform.requireSupported();
        Path path = root.path(name);
        try {
            return platform.retrying(() -> call.at(path));
        } catch (LockedException e) {
            throw e;
        } catch (IOException e) {
            throw root.failure(name, action, e);
        }
    }

    /// A call that changes a file or a name.
    private interface Change {
        void at(Path path) throws IOException;
    }

    /// Makes a change unless the disk is lost. It may use the handles in reserve.
    private void change(String name, String action, Change change) throws IOException {
        ownership.requireOwned();
        Call<Path> made = path -> {
            change.at(path);
            return path;
        };
        var _ = call(name, action, path -> spareHandles.open(() -> made.at(path)));
    }

    @Override
    public DiskFile create(String name, WriteMode mode) throws IOException {
        // The file is created separately from the opening below. If direct access is refused, Linux
        // has already created the file by then.
        change(name, "create", platform::createPrivateFile);
        try {
            return openToWrite(name, mode);
        } catch (IOException e) {
            try {
                Files.delete(root.path(name));
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    @Override
    public DiskFile openToWrite(String name, WriteMode mode) throws IOException {
        ownership.requireOwned();
        boolean durable = mode == WriteMode.DURABLE;
        return spareHandles.open(() -> open(name, new Opening(true, durable, durable)));
    }

    @Override
    public DiskFile openToReadCached(String name) throws IOException {
        return open(name, new Opening(false, false, false));
    }

    @Override
    public DiskFile openToRead(String name) throws IOException {
        return open(name, new Opening(false, false, true));
    }

    @Override
    public void readWithReserve(String name, ByteBuffer target, long position) throws IOException {
        var _ = spareHandles.open(() -> {
            Disk.super.readWithReserve(name, target, position);
            return target;
        });
    }

    private LinuxFile open(String name, Opening wanted) throws IOException {
        return call(name, "open", _ -> new LinuxFile(openAsPossible(name, wanted), scratch, ownership));
    }

    private SteadyChannel openAsPossible(String name, Opening wanted) throws IOException {
        if (wanted.direct()
                && directWanted
                && Disk.BLOCK_BYTES % root.fileStore().getBlockSize() == 0) {
            try {
                return SteadyChannel.open(name, wanted, openFiles);
            } catch (UnsupportedOperationException _) {
                return SteadyChannel.open(name, wanted.indirect(), openFiles);
            } catch (FileSystemException e) {
                if (e.getClass() != FileSystemException.class || LinuxErrors.isTooManyFiles(e)) {
                    throw e;
                }
            }
        }
        return SteadyChannel.open(name, wanted.indirect(), openFiles);
    }

    @Override
    public boolean exists(String name) throws IOException {
        return call(name, "look up", path -> {
            try {
                Files.readAttributes(path, BasicFileAttributes.class);
                return true;
            } catch (NoSuchFileException _) {
                return false;
            }
        });
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return call(
                directory,
                "list",
                path -> spareHandles.open(() -> {
                    try (Stream<Path> entries = Files.list(path)) {
                        return entries.filter(entry -> !platform.isDeletePending(entry))
                                .map(entry -> entry.getFileName().toString())
                                .sorted()
                                .toList();
                    }
                }));
    }

    @Override
    public void createDirectory(String name) throws IOException {
        change(name, "create directory", this::createDirectory);
    }

    private void createDirectory(Path path) throws IOException {
        try {
            var _ = platform.createPrivateDirectory(path);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(path)) {
                throw e;
            }
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Path target = root.path(to);
        change(
                from,
                "rename to " + to,
                source -> openFiles.rename(from, to, () -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE)));
        syncNewName(to);
    }

    @Override
    public void replaceByCopy(String name, String copy) throws IOException {
        if (platform.replacesOpenFiles()) {
            rename(copy, name);
            return;
        }
        Path target = root.path(name);
        change(
                copy,
                "rename to " + name,
                source -> openFiles.renameBeneathReaders(
                        copy, name, () -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE)));
        syncNewName(name);
    }

    private void syncNewName(String name) throws IOException {
        try {
            platform.syncNewName(root.path(name));
        } catch (IOException e) {
            throw LinuxErrors.ofSync(name, e);
        }
    }

    @Override
    public void link(String existing, String name) throws IOException {
        link(existing, this, name);
    }

    /// Gives the file `existing` of this disk a second name on another disk, which must be on the
    /// same file system.
    public void link(String existing, LinuxDisk other, String name) throws IOException {
        other.ownership.requireOwned();
        Path link = other.root.path(name);
        change(name, "link to " + existing, _ -> Files.createLink(link, root.path(existing)));
        other.syncNewName(name);
    }

    @Override
    public int linkCount(String name) throws IOException {
        return call(
                name,
                "look up",
                path -> platform.numbersOf(path, LinkOption.NOFOLLOW_LINKS).links());
    }

    @Override
    public void delete(String name) throws IOException {
        // The name is removed while the lock over all files is held. Freeing the blocks may take
        // long, so it happens outside of the lock, when this handle is closed.
        try (Closeable _ = lastHandle(root.path(name))) {
            change(name, "delete", path -> openFiles.delete(name, () -> Files.delete(path)));
        }
    }

    /// Returns a handle on the file, or none if it cannot be opened. Then its blocks are freed with
    /// its name.
    private Closeable lastHandle(Path path) {
        try {
            return Anchor.open(path, false, platform);
        } catch (IOException _) {
            return () -> {};
        }
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        platform.requireSupported();
        ownership.requireOwned();
        Path path = root.path(directory);
        try {
            spareHandles.open(() -> {
                DirectorySync.of(path, root().resolve(directory), platform);
                return path;
            });
        } catch (FileSystemException e) { // Opening failed. A failed sync throws another type.
            throw root.failure(directory, "open", e);
        }
    }

    @Override
    public long usableBytes() throws IOException {
        return call("", "look up the free space", _ -> rootReserve.usableBytes(root.fileStore()));
    }

    @Override
    public Closeable lock(String name) throws IOException {
        return lock(name, _ -> {});
    }

    @Override
    public Closeable lock(String name, Consumer<IOException> onLoss) throws IOException {
        platform.requireSupported();
        return ownership.lock(name, onLoss);
    }

    @Override
    public Closeable lockToRead(String name) throws IOException {
        return call(name, "lock", path -> LockFile.shared(path, location().resolve(name)));
    }

    /// Logs a warning if this process runs as root, and the root directory or the place where it
    /// would be made belongs to another user. Whoever is about to write there calls this.
    public void warnIfOfAnotherUser() {
        FileErrors.ownerOtherThanRoot(root())
                .ifPresent(owner -> LOGGER.log(
                        System.Logger.Level.WARNING,
                        "this process runs as root in a directory of " + owner
                                + ", who cannot use the files that it makes:"
                                + " run it as %s, or afterwards run chown -R %s %s".formatted(owner, owner, this)));
    }

    /// Logs a warning if the root directory lies in memory, as `/tmp` does on many systems, or on
    /// Windows outside of NTFS. A sync may make nothing durable there.
    public void warnIfInMemory() {
        try {
            String type = Files.getFileStore(FileErrors.nearestVisible(root())).type();
            platform.riskOf(type).ifPresent(risk -> LOGGER.log(System.Logger.Level.WARNING, this + " " + risk));
        } catch (IOException _) {
            // Some sandboxes hide their mounts.
        }
    }

    /// The path of the root, for error messages.
    @Override
    public String toString() {
        return root().toString();
    }

    /// Keeps some file handles in reserve until the result is closed, so that files can be written
    /// while the process has no others. This is for whoever owns the directory.
    public Closeable holdSpareHandles() {
        spareHandles.hold();
        return spareHandles;
    }

    /// The handles in reserve. None are held before [#holdSpareHandles()].
    SpareHandles spareHandles() {
        return spareHandles;
    }

    /// The number of open files. Tests use it to find leaks.
    int openFileCount() {
        return openFiles.count();
    }
}

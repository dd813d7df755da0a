package dev.longboat.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The root directory of one store. One process owns it for as long as this object is open (D4).
///
/// ```java
/// try (DataDirectory directory = DataDirectory.open(Path.of("data"))) {
///     Disk disk = directory.disk();
/// }
/// ```
///
/// A directory that cannot be opened is refused with an error that names the file and says what to
/// do, and nothing on the disk is changed. So `IDENTITY` is checked twice: before the lock is
/// taken, because taking it may create `LOCK`, and again while the lock is held, when no other
/// process can change anything.
///
/// A directory without `IDENTITY` is given to a new store, if it contains only files that an
/// interrupted creation may have left, that a file system puts there, or a server. `IDENTITY` gets
/// its name when its bytes are durable. The directory is synced at every opening, because the last
/// one may have ended between the rename and its sync. Safe for concurrent use.
public final class DataDirectory implements Closeable {
    /// The name of the file that the owner of a directory locks.
    public static final String LOCK = "LOCK";

    /// The name of the file that says to which store a directory belongs.
    public static final String IDENTITY = IdentityFile.NAME;

    /// The name of a directory for the certificates of a server. It is no part of the store, which
    /// leaves it alone.
    public static final String TLS = "tls";

    /// The name of the file in which a server leaves a random password. No program reads it.
    public static final String ROOT_PASSWORD = "root-password";

    /// The name of the file in which a salvage tells people what it has lost. No program reads it.
    public static final String LOSSES = "LOSSES";

    /// The name of the file by which a store knows its own backups.
    public static final String RUNS = "RUNS";

    /// The name of the file by which a store remembers that it has scheduled backups.
    public static final String BACKUP_TO = "BACKUP_TO";

    /// The name of the file that says how far the journal was synced.
    public static final String END = "END";

    /// The list of the files that are known to be damaged.
    public static final String DAMAGE = "DAMAGE";

    static final String IDENTITY_BEING_MADE = SealedText.beingMade(IdentityFile.NAME);

    private static final Set<String> IN_NO_STORE = Set.of(LOCK, IDENTITY_BEING_MADE, TLS);
    private static final Pattern OF_THE_SYSTEM = Pattern.compile(
            "lost\\+found|[.~#]snapshots?|\\.snap|\\.zfs|\\.nfs\\p{XDigit}+|\\.Trash.*|#recycle|@eaDir|\\.directory"
                    + "|\\.DS_Store|\\._.*|\\.fseventsd|\\.Spotlight-V100|\\.TemporaryItems"
                    + "|Thumbs\\.db|desktop\\.ini|\\$RECYCLE\\.BIN|System Volume Information");
    private static final Set<String> IN_EVERY_STORE = Set.of("journal", "manifest");

    private final Disk disk;
    private final Identity identity;
    private final Closeable lock;
    private final CompletableFuture<IOException> loss;

    private DataDirectory(Disk disk, Identity identity, Closeable lock, CompletableFuture<IOException> loss) {
        this.disk = disk;
        this.identity = identity;
        this.lock = lock;
        this.loss = loss;
    }

    /// Opens the directory at `root`. A new store gets its identity from this machine's clock and
    /// randomness.
    ///
    /// @throws IOException for the same reasons as [#open(Disk, Clock, Randomness)]
    public static DataDirectory open(Path root) throws IOException {
        LinuxDisk disk = LinuxDisk.at(root);
        disk.warnIfOfAnotherUser();
        disk.warnIfInMemory();
        try {
            disk.createRoot();
        } catch (FileAlreadyExistsException e) {
            throw new ForeignFormatException(e.getFile() + " is not a directory: name another place for the data");
        }
        DataDirectory opened = open(disk, Clock.system(), Randomness.system());
        Closeable spareHandles = disk.holdSpareHandles();
        Closeable both = () -> {
            try (Closeable _ = opened.lock) {
                spareHandles.close();
            }
        };
        return new DataDirectory(disk, opened.identity, both, opened.loss);
    }

    /// Opens the root of `disk`, and creates a new store's identity there if it is empty.
    ///
    /// @param clock gives a new store its time of creation
    /// @param randomness gives a new store its ids
    /// @throws LockedException when another process, or another part of this one, has it open
    /// @throws ForeignFormatException when it contains something else, or a store of a newer format
    /// @throws DamagedFileException when `IDENTITY` is not as it was written
    public static DataDirectory open(Disk disk, Clock clock, Randomness randomness) throws IOException {
        identityOn(disk);
        CompletableFuture<IOException> loss = new CompletableFuture<>();
        Closeable lock = disk.lock(LOCK, loss::complete);
        boolean opened = false;
        try {
            Optional<Identity> found = identityOn(disk);
            Identity identity = found.isPresent() && isInUse(disk)
                    ? found.get()
                    : make(disk, found.orElseGet(() -> Identity.draw(clock, randomness)));
            disk.syncDirectory("");
            opened = true;
            return new DataDirectory(disk, identity, lock, loss);
        } finally {
            if (!opened) {
                lock.close();
            }
        }
    }

    /// Returns the identity of the store at the root of `disk`, or nothing when the directory is
    /// still empty. This takes no lock and changes nothing, so tools can use it to look at a
    /// directory.
    ///
    /// @throws IOException for the same reasons as [#open(Disk, Clock, Randomness)]
    public static Optional<Identity> identityOn(Disk disk) throws IOException {
        List<String> names = disk.list("");
        if (names.contains(IdentityFile.NAME)) {
            return Optional.of(IdentityFile.read(disk));
        }
        if (names.containsAll(IN_EVERY_STORE)) {
            throw new ForeignFormatException(
                    "%s: %s is missing, but other files of a store are there:".formatted(disk, IdentityFile.NAME)
                            + " bring back that file alone from a backup of the same store, or restore the backup. If a restore"
                            + " or a copy into this directory was interrupted, repeat it into an empty one",
                    true);
        }
        Optional<String> stranger =
                names.stream().filter(name -> !isInNoStore(name)).findFirst();
        if (stranger.isPresent()) {
            throw new ForeignFormatException(
                    "%s: no %s, but \"%s\" is there: this is not a Longboat data directory;"
                                    .formatted(disk, IdentityFile.NAME, stranger.get())
                            + " use an empty one",
                    names.contains("tables") || names.stream().anyMatch(IN_EVERY_STORE::contains));
        }
        return Optional.empty();
    }

    /// Writes the identity of a store whose other files are all in place, which makes the root of
    /// `disk` its data directory. The bytes of `IDENTITY` are durable when this returns, and its
    /// name after the next sync of the root.
    public static void settle(Disk disk, Identity identity) throws IOException {
        make(disk, identity);
    }

    /// Whether a store has files here besides its identity. Until it has, `IDENTITY` is written and
    /// renamed again at every opening: the sync of its name may have failed, and repeating a failed
    /// sync proves nothing.
    private static boolean isInUse(Disk disk) throws IOException {
        return disk.list("").stream().anyMatch(name -> !isInNoStore(name) && !name.equals(IdentityFile.NAME));
    }

    private static boolean isInNoStore(String name) {
        return IN_NO_STORE.contains(name) || isOfTheSystem(name);
    }

    /// Whether file systems or desktops put this name into directories, which still count as empty.
    public static boolean isOfTheSystem(String name) {
        return OF_THE_SYSTEM.matcher(name).matches();
    }

    private static Identity make(Disk disk, Identity identity) throws IOException {
        SealedText.write(disk, IdentityFile.NAME, IdentityFile.encode(identity).array());
        return identity;
    }

    /// The disk with the files below the root.
    public Disk disk() {
        return disk;
    }

    /// The identity of the store that owns the directory.
    public Identity identity() {
        return identity;
    }

    /// Calls `listener` when the directory is lost (D5), or at once if it is lost already. The
    /// listener must not block.
    public void onLoss(Consumer<IOException> listener) {
        var _ = loss.thenAccept(listener);
    }

    /// Releases the directory. All files that were opened in it must be closed before.
    ///
    /// @throws IOException when the directory is lost; it is released all the same
    @Override
    public void close() throws IOException {
        lock.close();
    }
}

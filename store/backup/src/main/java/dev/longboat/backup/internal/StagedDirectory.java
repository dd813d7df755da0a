package dev.longboat.backup.internal;

import dev.longboat.api.BackupException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SealedText;
import dev.longboat.disk.Subtree;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NotDirectoryException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// A directory that is filled under a temporary name, and becomes the directory of a store when
/// everything in it is durable. After a power cut there is either the whole store or none.
///
/// ```
///     mkdir .NAME.making → files, each synced → syncdir of each directory → syncdir .NAME.making
///       → rename to NAME → syncdir of the parent
/// ```
///
/// If the target directory already exists, it may be a separate volume, and the files may not fit
/// outside of it. In that case the store is made inside it:
///
/// ```
///     mkdir NAME/.making → files and syncs as above → its directories move up → syncdir NAME
///       → NAME/IDENTITY moves up: now it is a store → syncdir NAME → rmdir .making
/// ```
///
/// If an attempt was cut short, the next one removes what it left under the temporary name.
/// Confined to one thread. Lifetime: if the directory was not finished, closing removes it.
public final class StagedDirectory implements Closeable {
    /// The temporary name inside a directory that already exists.
    static final String WITHIN = ".making";

    /// Where a store that is restored from a backup of an older format is upgraded.
    private static final String UPGRADING = ".upgrading";

    /// Where a salvage keeps the files that it has mended from backups.
    private static final String MENDING = ".mending";

    private static final Set<String> DIRECTORIES = Set.of("journal", "tables", "manifest", UPGRADING, MENDING);

    /// The names that an attempt which was cut short may have left in a directory.
    private static final Set<String> OURS = Set.of(
            "journal",
            "tables",
            "manifest",
            WITHIN,
            UPGRADING,
            MENDING,
            DataDirectory.LOSSES,
            DataDirectory.BACKUP_TO,
            SealedText.beingMade(DataDirectory.BACKUP_TO),
            DataDirectory.LOCK,
            DataDirectory.END,
            DataDirectory.DAMAGE,
            SealedText.beingMade(DataDirectory.DAMAGE),
            DataDirectory.IDENTITY,
            DataDirectory.IDENTITY + ".new");

    /// The names that may be in a directory that counts as empty. A start that was refused may have
    /// left the first, and a server its certificates.
    private static final Set<String> IN_AN_EMPTY_ONE = Set.of(DataDirectory.LOCK, DataDirectory.TLS);

    private final Disk parent;
    private final String name;
    private final boolean within;
    private final String stagedName;
    private final Disk disk;
    private final Set<String> directories = new LinkedHashSet<>();
    private boolean finished;

    private StagedDirectory(Disk parent, String name, boolean within) {
        this.parent = parent;
        this.name = name;
        this.within = within;
        this.stagedName = within ? name + "/" + WITHIN : "." + name + ".making";
        this.disk = new Subtree(parent, stagedName);
    }

    /// Begins to make a directory.
    ///
    /// @param parent the disk in whose root the directory will be; this root must exist
    /// @throws BackupException when something other than an empty directory has this name
    public static StagedDirectory begin(Disk parent, String name) throws IOException {
        StagedDirectory staged = new StagedDirectory(parent, name, parent.exists(name));
        if (staged.within) {
            staged.clearPlace();
        }
        if (parent.exists(staged.stagedName)) {
            staged.checkOurs(parent.list(staged.stagedName), staged.stagedName);
            staged.remove(staged.stagedName);
        }
        parent.createDirectory(staged.stagedName);
        return staged;
    }

    /// Makes sure that the existing directory is empty. Removes what an attempt that was cut short
    /// has already moved up.
    private void clearPlace() throws IOException {
        List<String> found = found();
        if (found.contains(WITHIN) && !found.contains(DataDirectory.IDENTITY)) {
            checkOurs(found, name);
            for (String entry : found) {
                if (!entry.equals(WITHIN)) {
                    removeEntry(name + "/" + entry);
                }
            }
        } else if (!found.isEmpty()) {
            throw taken();
        }
    }

    private List<String> found() throws IOException {
        try {
            return parent.list(name).stream()
                    .filter(entry -> !IN_AN_EMPTY_ONE.contains(entry) && !DataDirectory.isOfTheSystem(entry))
                    .toList();
        } catch (NotDirectoryException _) {
            throw taken();
        }
    }

    private BackupException taken() {
        return new BackupException(parent + "/" + name + " is there already: name a place that is new or empty");
    }

    private void checkOurs(List<String> found, String place) {
        if (!OURS.containsAll(found)) {
            throw new BackupException(
                    parent + "/" + place + " is in the way, and not what an earlier attempt left: it holds " + found);
        }
    }

    /// The disk whose root is the temporary directory.
    public Disk disk() {
        return disk;
    }

    /// Returns the present path of a file, relative to the parent disk.
    String nameInParent(String file) throws IOException {
        directoryOf(file);
        return stagedName + "/" + file;
    }

    /// Creates a file. The caller must sync it before [#finish].
    DiskFile create(String file) throws IOException {
        directoryOf(file);
        return disk.create(file, WriteMode.BUFFERED);
    }

    /// Writes a whole file and syncs it.
    void put(String file, ByteBuffer bytes) throws IOException {
        try (DiskFile target = create(file)) {
            target.writeFully(bytes.duplicate(), 0);
            target.sync(SyncKind.FULL);
        }
    }

    private void directoryOf(String file) throws IOException {
        int slash = file.lastIndexOf('/');
        if (slash > 0 && directories.add(file.substring(0, slash))) {
            disk.createDirectory(file.substring(0, slash));
        }
    }

    /// Makes all names in the directory durable, and then gives it its final name.
    public void finish() throws IOException {
        for (String directory : directories) {
            disk.syncDirectory(directory);
        }
        disk.syncDirectory("");
        if (within) {
            moveUp();
        } else {
            parent.rename(stagedName, name);
            finished = true;
            parent.syncDirectory("");
        }
    }

    private void moveUp() throws IOException {
        for (String entry : disk.list("")) {
            if (!entry.equals(DataDirectory.IDENTITY)) {
                parent.rename(stagedName + "/" + entry, name + "/" + entry);
            }
        }
        parent.syncDirectory(name);
        parent.rename(stagedName + "/" + DataDirectory.IDENTITY, name + "/" + DataDirectory.IDENTITY);
        finished = true;
        parent.syncDirectory(name);
        parent.delete(stagedName);
        parent.syncDirectory(name);
    }

    private void remove(String directory) throws IOException {
        for (String entry : parent.list(directory)) {
            removeEntry(directory + "/" + entry);
        }
        parent.delete(directory);
    }

    private void removeEntry(String entry) throws IOException {
        if (DIRECTORIES.contains(entry.substring(entry.lastIndexOf('/') + 1))) {
            remove(entry);
        } else {
            parent.delete(entry);
        }
    }

    @Override
    public void close() throws IOException {
        if (!finished) {
            finished = true;
            if (within) {
                clearPlace();
            }
            remove(stagedName);
        }
    }
}

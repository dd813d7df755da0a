package dev.longboat.engine.internal.repair;

import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.IndexCodec;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.DurableDirectory;
import dev.longboat.disk.WriteMode;
import dev.longboat.engine.internal.check.StoreFiles;
import dev.longboat.engine.internal.commit.DamagedFiles;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.journal.JournalFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/// Replaces the damaged tables and segments of a single store by good copies from its backups. A
/// [FileCopy] is written beside the file, passes the [CopyCheck], and is then renamed. So a failure
/// at any moment leaves the old file or the good one. Confined to one thread, but for [#close].
public final class FileRepair implements Closeable {
    /// The name of a copy in the directory of its file. Those of `ScratchFiles` begin with 1.
    private static final String COPY = "/scratch-0";

    private final Disk disk;
    private final UUID store;
    private final RepairTarget target;

    /// Guarded by this, like every change of a name, so that none follows the close.
    private boolean isClosed;

    private FileRepair(Disk disk, UUID store, RepairTarget target) {
        this.disk = disk;
        this.store = store;
        this.target = target;
    }

    /// Returns the repair of an open store. It must be closed before the store.
    public static FileRepair of(StoreFiles store, SegmentPins pins, Writer writer) {
        return new FileRepair(
                store.directory().disk(), store.directory().identity().store(), new OpenTarget(store, pins, writer));
    }

    /// Locks a stopped store for a repair.
    ///
    /// @param met the files in which a start has met damage
    public static FileRepair open(Disk disk, List<String> met) throws IOException {
        UUID store = DataDirectory.identityOn(disk)
                .orElseThrow(() -> new NoSuchFileException(DataDirectory.IDENTITY))
                .store();
        return new FileRepair(disk, store, new StoppedTarget(disk, store, disk.lock(DataDirectory.LOCK), met));
    }

    /// Whether a finding is one of an earlier run, which nothing has met since the opening.
    public static boolean isRemembered(ScrubFinding finding) {
        return DamagedFiles.isRemembered(finding);
    }

    /// Returns the tables and segments that are known or suspected to be damaged.
    public List<String> suspects() throws IOException {
        return target.suspects();
    }

    /// Clears a suspect if it is sound after all, or no longer needed. A reader may report damage
    /// that has been repaired meanwhile.
    public boolean clearIfSound(String file) throws IOException {
        if (!new CopyCheck(disk, store, target.seal(file), file).isSound(file)) {
            return false;
        }
        synchronized (this) {
            checkOpen();
            target.noteSound(file);
        }
        return true;
    }

    /// Replaces a file from the newest backup that has good bytes of it, of whichever line.
    ///
    /// @return the number of that backup; empty if there is none
    /// @throws IOException when the backups or the disk fail, so that another attempt may succeed
    public OptionalLong repair(String file, ObjectStore backups) throws IOException {
        CopyCheck check = new CopyCheck(disk, store, target.seal(file), file);
        FileCopy copy = new FileCopy(disk, file, check.bytes().orElse(0));
        IndexCodec codec = new IndexCodec(backups);
        Set<List<FileCopy.Placed>> tried = new HashSet<>();
        for (long number : BackupListing.numbersAfter(backups, 0).reversed()) {
            Optional<BackupIndex> backup =
                    codec.readIfWhole(number).filter(it -> it.header().store().equals(store));
            List<FileCopy.Placed> differences = backup.isPresent() ? copy.differences(backup.get()) : List.of();
            if (!differences.isEmpty()
                    && tried.add(differences)
                    && attempt(check, copy, differences, backup.orElseThrow().header(), backups)) {
                return OptionalLong.of(number);
            }
        }
        return OptionalLong.empty();
    }

    private boolean attempt(
            CopyCheck check, FileCopy copy, List<FileCopy.Placed> differences, IndexHeader backup, ObjectStore backups)
            throws IOException {
        String directory = check.file().substring(0, check.file().indexOf('/'));
        String name = directory + COPY;
        try (Closeable _ = this::deleteCopies) {
            try (DiskFile written = create(directory, check.bytes().orElse(0))) {
                if (!copy.write(differences, backups, written)) {
                    return false;
                }
            }
            if (!check.isSound(name) || !check.isSameFile(name, backup)) {
                return false;
            }
            synchronized (this) {
                checkOpen();
                target.replace(check.file(), name);
                disk.syncDirectory(directory);
            }
            return true;
        }
    }

    private synchronized DiskFile create(String directory, long bytes) throws IOException {
        checkOpen();
        deleteCopies();
        if (disk.usableBytes() < bytes) {
            throw new DiskFullException("the disk has no room for a copy of " + bytes + " bytes");
        }
        if (!disk.exists(directory)) {
            DurableDirectory.create(disk, directory);
        }
        return disk.create(directory + COPY, WriteMode.BUFFERED);
    }

    private synchronized void deleteCopies() throws IOException {
        for (String directory : List.of(TableFiles.DIRECTORY, JournalFiles.DIRECTORY)) {
            if (!isClosed && disk.exists(directory + COPY)) {
                disk.delete(directory + COPY);
            }
        }
    }

    private void checkOpen() throws IOException {
        if (isClosed) {
            throw new IOException("the repair has been given up");
        }
    }

    /// Lets go of the store, without waiting for the backups.
    @Override
    public synchronized void close() throws IOException {
        if (!isClosed) {
            try (RepairTarget _ = target) {
                deleteCopies();
            } finally {
                isClosed = true;
            }
        }
    }
}

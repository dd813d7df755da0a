package dev.longboat.engine.internal.repair;

import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.ImageUpload;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.Piece;
import dev.longboat.backup.internal.StoreBackups;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.WriteMode;
import dev.longboat.engine.internal.base.ReadingDisk;
import dev.longboat.journal.JournalFiles;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Makes good copies of the damaged tables and segments of a stopped store from its backups, on
/// another disk. Unlike a [FileRepair], it needs no manifest, only reads the store, and also mends
/// a file of which the backups have only the beginning. Confined to one thread. Lifetime: owns the
/// copies until it is closed.
///
/// Clones and restored stores give the same names to other files. So a backup counts for a file
/// only if this directory has given it out, or if the file has the fingerprint that it names.
@SuppressWarnings("exports") // It is for the salvage alone.
public final class MendedFiles implements Closeable {
    /// A `StagedDirectory` knows this name, and removes what a crash has left there.
    private static final String DIRECTORY = ".mending";

    private final Disk source;
    private final Disk scratch;
    private final Consumer<String> out;
    private final Map<String, String> copies = new TreeMap<>();

    /// The copies whose last block from a backup was not in the file.
    private final Set<String> withLostEnd = new HashSet<>();

    /// @param out is told of each copy
    public MendedFiles(Disk source, Disk scratch, Consumer<String> out) {
        this.source = source;
        this.scratch = scratch;
        this.out = out;
    }

    /// Copies each of these files that differs from the newest backup with good bytes of it.
    public void mend(Set<String> files, StoreBackups backups, ReadingDisk.Throttle throttle) throws IOException {
        Disk disk = ReadingDisk.pastBadBlocks(source, throttle);
        Set<String> left = new TreeSet<>(files);
        for (IndexHeader header : backups.headers()) {
            Optional<BackupIndex> index = left.isEmpty() ? Optional.empty() : backups.index(header);
            for (String file : List.copyOf(left)) {
                if (index.isPresent() && mend(disk, file, index.get(), backups)) {
                    left.remove(file);
                }
            }
        }
    }

    /// @return false if another backup should be tried
    private boolean mend(Disk disk, String file, BackupIndex backup, StoreBackups backups) throws IOException {
        long held = backup.pieces().getOrDefault(file, List.of()).stream()
                .mapToLong(Piece::bytes)
                .sum();
        boolean isOwn = backups.isOwn(backup.header());
        // Each backup ends with a made segment that has only a header.
        if (held <= JournalFiles.FIRST_FRAME_OFFSET
                || backup.catalogue().damaged().contains(file)
                || !(isOwn || hasFingerprint(file, held, backup))) {
            return false;
        }
        // What another directory has added to a segment is not this store's history.
        long bytes = ReplicaDamage.isTable(file) ? held : Math.max(isOwn ? held : 0, FileCopy.sizeOf(disk, file));
        FileCopy copy = new FileCopy(disk, file, bytes);
        List<FileCopy.Placed> differences = copy.differences(backup);
        if (differences.isEmpty()) {
            return true;
        }
        String name = DIRECTORY + "/" + file.replace('/', '-');
        try (DiskFile target = create(name)) {
            if (!copy.write(differences, backups.objects(), target)) {
                return false;
            }
        }
        long last = Math.min(held, bytes) - Disk.BLOCK_BYTES;
        if (!CopyCheck.passes(() -> Arrays.equals(block(source, file, last), block(scratch, name, last)))) {
            withLostEnd.add(file);
        }
        copies.put(file, name);
        out.accept("took    good bytes of " + file + " from backup " + backup.number());
        return true;
    }

    private boolean hasFingerprint(String file, long held, BackupIndex backup) throws IOException {
        long offset = ReplicaDamage.isTable(file) ? held - Disk.BLOCK_BYTES : 0;
        return CopyCheck.passes(() -> ImageUpload.fingerprintOf(block(source, file, offset))
                .equals(backup.fingerprints().get(file)));
    }

    private static byte[] block(Disk disk, String file, long offset) throws IOException {
        return FileCopy.read(disk, file, offset, Disk.BLOCK_BYTES);
    }

    private DiskFile create(String name) throws IOException {
        if (!scratch.exists(DIRECTORY)) {
            scratch.createDirectory(DIRECTORY);
        } else if (scratch.exists(name)) {
            scratch.delete(name);
        }
        return scratch.create(name, WriteMode.BUFFERED);
    }

    /// Whether a copy may hide that its file went on after the backup.
    public boolean mayHideEndOf(String file) {
        return withLostEnd.contains(file);
    }

    /// Returns the store's directory with the copies so far in place of their files.
    public Disk view(ReadingDisk.Throttle throttle) {
        return ReadingDisk.withCopies(source, throttle, scratch, copies);
    }

    @Override
    public void close() throws IOException {
        if (scratch.exists(DIRECTORY)) {
            for (String name : scratch.list(DIRECTORY)) {
                scratch.delete(DIRECTORY + "/" + name);
            }
            scratch.syncDirectory(DIRECTORY);
            scratch.delete(DIRECTORY);
        }
    }
}

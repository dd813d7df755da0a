package dev.longboat.backup.internal;

import dev.longboat.api.BackupException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.Subtree;
import dev.longboat.disk.SyncKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;

/// A backup that has its catalogue, and can be verified or copied. Neither changes it. Immutable.
public final class FinishedBackup {
    private static final int READ_BYTES = 1 << 20;

    /// Takes the bytes of a file as they are read.
    private interface Taker {
        void take(ByteBuffer bytes, long offset) throws IOException;
    }

    private final Disk disk;
    private final BackupCatalogue catalogue;

    /// The one file of the disk that holds everything; empty for a directory.
    private final Optional<String> archive;

    private FinishedBackup(Disk disk, BackupCatalogue catalogue, Optional<String> archive) {
        this.archive = archive;
        this.disk = disk;
        this.catalogue = catalogue;
    }

    /// Returns the backup in a directory, or in the file of an archive.
    ///
    /// @throws BackupException when the directory holds no backup
    /// @throws StoreFormatException when the backup has a newer format
    /// @throws CorruptionException when its catalogue is damaged
    public static FinishedBackup at(Path directory) {
        LinuxDisk disk = LinuxDisk.at(directory);
        Path place = directory.toAbsolutePath();
        if (disk.exists() || place.getParent() == null) {
            return on(disk);
        }
        LinuxDisk parent = LinuxDisk.at(place.getParent());
        String name = place.getFileName().toString();
        try {
            if (!parent.exists(name)) {
                throw new BackupException(disk + " holds no backup: it does not exist");
            }
            return new FinishedBackup(parent, Archive.catalogue(parent, name), Optional.of(name));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Returns the backup in the root of a disk, or throws what [#at] throws.
    public static FinishedBackup on(Disk disk) {
        try {
            return BackupDirectory.catalogueOn(disk)
                    .map(catalogue -> new FinishedBackup(disk, catalogue, Optional.empty()))
                    .orElseThrow(() -> new BackupException(
                            disk + " holds no backup, or one that was never finished: it has no CATALOGUE"));
        } catch (ForeignFormatException e) {
            throw new StoreFormatException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Returns the destination if a schedule has taken this backup.
    public Optional<String> scheduledTo() {
        return disk instanceof RepositoryDisk repository ? repository.scheduledTo() : Optional.empty();
    }

    /// The list of the backup's files.
    public BackupCatalogue catalogue() {
        return catalogue;
    }

    /// Returns a warning for people if the store had damage when this backup was taken. It names
    /// the files, and the last sound backup of the same place, for which a repository is listed.
    public Optional<String> damageWarning() {
        if (catalogue.damaged().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("the backup " + disk
                + archive.map(name -> "/" + name).orElse("")
                + " was taken from a damaged store, and has its damage in "
                + String.join(", ", catalogue.damaged()) + ". "
                + (disk instanceof RepositoryDisk repository ? repository.lastSound() : lastSoundInDirectory()));
    }

    private String lastSoundInDirectory() {
        try {
            Optional<BackupCatalogue> kept = archive.isEmpty() && disk.exists(LastSoundBackup.DIRECTORY)
                    ? BackupDirectory.catalogueOn(new Subtree(disk, LastSoundBackup.DIRECTORY))
                    : Optional.empty();
            return kept.map(sound -> "The last intact backup has revision " + sound.revision() + ", and is in " + disk
                            + "/" + LastSoundBackup.DIRECTORY)
                    .orElse("That place holds no other backup");
        } catch (IOException e) {
            return "The last intact backup cannot be read: " + FileErrors.describe(e);
        }
    }

    /// Compares every file with the catalogue, and returns the catalogue.
    ///
    /// @throws CorruptionException when a file is missing or damaged
    public BackupCatalogue verify() {
        try {
            for (HeldFile file : catalogue.files()) {
                read(file, (_, _) -> {});
            }
            return catalogue;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Returns the bytes of the manifest, which tell the format of the store; none if the catalogue
    /// lists no manifest.
    ///
    /// @throws CorruptionException when the file is missing or damaged
    public ByteBuffer manifest() {
        try {
            for (HeldFile file : catalogue.files()) {
                if (file.name().startsWith("manifest/")) {
                    ByteBuffer manifest = ByteBuffer.allocate(Math.toIntExact(file.bytes()));
                    read(file, (bytes, _) -> manifest.put(bytes));
                    return manifest.flip();
                }
            }
            return ByteBuffer.allocate(0);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Copies every file durably, under the name that it has in a store.
    ///
    /// @throws DamagedFileException when a file is missing or damaged
    public void copyTo(StagedDirectory staged) throws IOException {
        long longest =
                catalogue.files().stream().mapToLong(HeldFile::bytes).max().orElse(0);
        // The JDK would copy a buffer on the heap twice, but a short one is cheaper to get there.
        ByteBuffer buffer =
                longest < READ_BYTES ? ByteBuffer.allocate((int) longest) : ByteBuffer.allocateDirect(READ_BYTES);
        for (HeldFile file : catalogue.files()) {
            if (BackupMark.in(file).isPresent()) {
                read(file, (_, _) -> {}); // It is checked like the others, but is no part of a store.
                continue;
            }
            try (DiskFile target = staged.create(file.name())) {
                read(file, buffer, true, target::writeFully);
                target.sync(SyncKind.FULL);
            }
        }
    }

    private void read(HeldFile file, Taker taker) throws IOException {
        read(file, ByteBuffer.allocate((int) Math.min(READ_BYTES, file.bytes())), false, taker);
    }

    /// @param mayUseCache whether any right bytes will do, even if the device has others
    private void read(HeldFile file, ByteBuffer buffer, boolean mayUseCache, Taker taker) throws IOException {
        String place = archive.orElseGet(() -> RepositoryDisk.storedName(file));
        long start = archive.isPresent() ? Archive.offset(catalogue, file) : 0;
        if (!disk.exists(place)) {
            throw new DamagedFileException(place, 0, "the file is missing");
        }
        CRC32C crc = new CRC32C();
        try (DiskFile source = mayUseCache ? disk.openToReadCached(place) : disk.openToRead(place)) {
            if (archive.isEmpty() && source.size() != file.bytes()) {
                throw new DamagedFileException(place, source.size(), "it should have " + file.bytes() + " bytes");
            }
            for (long at = 0; at < file.bytes(); at += buffer.limit()) {
                buffer.clear().limit((int) Math.min(buffer.capacity(), file.bytes() - at));
                source.readFully(buffer, start + at);
                crc.update(buffer.flip());
                taker.take(buffer.rewind(), at);
            }
        }
        if ((int) crc.getValue() != file.crc32c()) {
            throw new DamagedFileException(
                    place,
                    start,
                    "it sums to " + HexFormat.of().toHexDigits((int) crc.getValue()) + ", the catalogue says "
                            + HexFormat.of().toHexDigits(file.crc32c()));
        }
    }

    /// Translates a failure to read or to copy a backup into the exception for callers.
    public static StoreException failure(IOException e) {
        return switch (e) {
            case DiskFullException full ->
                new ResourceExhaustedException(
                        ResourceExhaustedException.Reason.DISK_FULL,
                        "not enough disk space for the restored store: " + full.getMessage(),
                        full);
            case DamagedFileException damaged ->
                new CorruptionException("the backup is damaged: " + damaged.getMessage(), damaged);
            case ForeignFormatException foreign ->
                new StoreFormatException("the backup cannot be read: " + foreign.getMessage(), foreign);
            case NoSuchFileException missing ->
                new BackupException("there is no backup: " + missing.getFile() + " does not exist", missing);
            default -> new BackupException("the backup could not be read or restored: " + FileErrors.describe(e), e);
        };
    }
}

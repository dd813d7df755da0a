package dev.longboat.backup.internal;

import dev.longboat.api.BackupException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreException;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.SealedText;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A directory that holds one backup of a store, and receives the next one.
///
/// ```
/// backup/                        0700, files in it 0600
///   LOCK  CATALOGUE              who works on it now; what belongs to the backup, written last
///   files/tables-00000042.tbl.89abcdef     a file of the store, under its name and its checksum
///   files/journal-00000017.seg.part        a file that has not been received completely
/// ```
///
/// A file that the catalogue lists is never written again. A new backup adds its files beside the
/// old ones and then replaces the catalogue by one rename. Before the rename the old backup is
/// complete, and after it the new one is. Then the files that belonged only to the old backup are
/// deleted. If an attempt is interrupted, the next one continues with what was received.
///
/// If a file is damaged in the store, the bytes that the old backup has of it stay. So the only
/// good copy survives, even if the new backup comes from a restored store or a checkpoint. If the
/// new backup is damaged all the same, a sound old one stays in `last-sound` until the next sound
/// one.
///
/// Confined to one thread. Lifetime: owns the directory's lock and the file that is being received
/// until closed.
public final class BackupDirectory implements Closeable {
    static final String FILES = "files";
    private static final String LOCK = "LOCK";
    private static final Set<String> NAMES = Set.of(
            FILES, LOCK, BackupCatalogue.NAME, SealedText.beingMade(BackupCatalogue.NAME), LastSoundBackup.DIRECTORY);

    private final Disk disk;
    private final Closeable lock;
    private final Optional<BackupCatalogue> before;

    /// The files of the last backup whose bytes are whole, by their names.
    private final TreeMap<String, StoredFile> stored = new TreeMap<>();

    /// For each name, the longest file that an attempt has left, if it is longer than the stored
    /// one. It may be the same segment, which has grown since the last backup.
    private final TreeMap<String, StoredFile> left = new TreeMap<>();

    private final List<HeldFile> received = new ArrayList<>();
    private final Set<String> damaged = new LinkedHashSet<>();

    private BackupPart.@Nullable Begin begin;
    private @Nullable IncomingFile incoming;
    private Optional<BackupCatalogue> finished = Optional.empty();

    /// When the directory was ready. The image is taken afterwards, and so has all earlier changes.
    private long takenMillis;

    private BackupDirectory(Disk disk, Closeable lock, Optional<BackupCatalogue> before) {
        this.disk = disk;
        this.lock = lock;
        this.before = before;
    }

    /// Opens a directory to receive a backup, and creates the directory if it does not exist.
    ///
    /// @throws BackupException when the directory holds something else, or is in use
    /// @throws CorruptionException when its catalogue is damaged
    public static BackupDirectory open(Path path) {
        LinuxDisk disk = LinuxDisk.at(path);
        disk.warnIfOfAnotherUser();
        try {
            disk.createRoot();
            return open(disk, Clock.system());
        } catch (FileAlreadyExistsException e) {
            throw new BackupException(path + " is not a directory", e);
        } catch (IOException e) {
            throw failure("the backup directory cannot be opened", e);
        }
    }

    /// Opens the root of a disk to receive a backup.
    public static BackupDirectory open(Disk disk, Clock clock) throws IOException {
        for (String name : disk.list("")) {
            if (!NAMES.contains(name) && !DataDirectory.isOfTheSystem(name)) {
                throw new BackupException(disk + " holds \"" + name
                        + "\", which belongs to no backup: name a directory that is new," + " empty, or a backup's");
            }
        }
        Closeable lock = disk.lock(LOCK);
        boolean opened = false;
        try {
            BackupDirectory directory = new BackupDirectory(disk, lock, catalogueOn(disk));
            disk.createDirectory(FILES);
            disk.syncDirectory("");
            directory.takeStock();
            directory.takenMillis = clock.wallMillis();
            opened = true;
            return directory;
        } finally {
            if (!opened) {
                lock.close();
            }
        }
    }

    /// Returns the catalogue on a disk; empty when there is none.
    static Optional<BackupCatalogue> catalogueOn(Disk disk) throws IOException {
        if (!disk.exists(BackupCatalogue.NAME)) {
            return Optional.empty();
        }
        return Optional.of(
                BackupCatalogue.decode(BackupCatalogue.NAME, SealedText.read(disk, BackupCatalogue.NAME, 1 << 30)));
    }

    /// Reads every file that is here. A complete file counts as absent if its checksum is not the
    /// one in its name. A file that was received in part counts as far as it goes.
    private void takeStock() throws IOException {
        Set<HeldFile> listed = new HashSet<>(before.map(BackupCatalogue::files).orElse(List.of()));
        for (String name : disk.list(FILES)) {
            StoredFile.at(disk, FILES + "/" + name).ifPresent(each -> {
                if (listed.contains(each.held())) {
                    stored.put(each.held().name(), each);
                } else {
                    left.merge(each.held().name(), each.unlisted(), StoredFile::longer);
                }
            });
        }
        stored.forEach((name, whole) -> left.computeIfPresent(
                name, (_, part) -> part.held().bytes() > whole.held().bytes() ? part : null));
    }

    /// Returns the catalogue of the backup that was here at the opening; empty when there was none.
    public Optional<BackupCatalogue> catalogue() {
        return before;
    }

    /// Returns the undamaged files and parts of files that are here. The sender can leave them out.
    /// A name may occur twice, with different lengths. Then the file of the last backup comes last.
    public List<HeldFile> held() {
        return Stream.concat(left.values().stream(), stored.values().stream())
                .map(StoredFile::held)
                .toList();
    }

    /// Accepts the next part of the backup.
    ///
    /// @throws BackupException when the parts are out of order, or belong to another store
    /// @throws CorruptionException when bytes do not match their checksum
    /// @throws ResourceExhaustedException when the disk is full; the next attempt continues with
    ///     what was received
    public void accept(BackupPart part) {
        try {
            switch (part) {
                case BackupPart.Begin started -> begin(started);
                case BackupPart.FileBegin file -> begin(file);
                case BackupPart.Chunk chunk -> current().append(chunk);
                case BackupPart.FileEnd end -> end(end);
                case BackupPart.End _ -> finish();
            }
        } catch (IOException e) {
            throw failure("the backup could not be written", e);
        }
    }

    private void begin(BackupPart.Begin started) {
        UUID here = before.map(BackupCatalogue::store).orElse(started.store());
        if (!here.equals(started.store())) {
            throw new BackupException(disk + " is a backup of store " + here + ", not of " + started.store()
                    + ": name another directory");
        }
        begin = started;
    }

    private void begin(BackupPart.FileBegin file) throws IOException {
        if (begin == null
                || incoming != null
                || received.size() >= begin.files().size()) {
            throw new BackupException("the parts of the backup are out of order at " + file);
        }
        BackupPart.Listed expected = begin.files().get(received.size());
        StoredFile here = stored.get(file.name());
        if (here == null || here.held().bytes() != file.from()) {
            here = left.get(file.name());
        }
        boolean fits = expected.name().equals(file.name())
                && expected.bytes() == file.bytes()
                && (file.from() == 0 || (here != null && here.held().bytes() == file.from()));
        if (!fits) {
            throw new BackupException(
                    "the parts of the backup do not fit: " + file + " where " + expected + " was due");
        }
        incoming = new IncomingFile(disk, file, here);
        if (file.from() > 0 && here != null && here.held().listed() && wasDamaged(file.name())) {
            damaged.add(file.name());
        }
    }

    private boolean wasDamaged(String name) {
        return before.filter(backup -> backup.damaged().contains(name)).isPresent();
    }

    private IncomingFile current() {
        if (incoming == null) {
            throw new BackupException("the parts of the backup are out of order: bytes of no file");
        }
        return incoming;
    }

    private void end(BackupPart.FileEnd end) throws IOException {
        HeldFile file = current().finish(end.crc32c());
        incoming = null;
        boolean isDamaged = end.damage().isPresent();
        StoredFile older = stored.get(file.name());
        if (isDamaged && older != null && older.isOfSameFile(disk, file)) {
            // What has been added since may be damaged too.
            isDamaged = older.held().bytes() < file.bytes() || wasDamaged(file.name());
            file = mended(file, older);
        }
        received.add(file);
        if (isDamaged) {
            damaged.add(file.name());
        }
    }

    /// Returns a file with the bytes that the last backup has of it. What has been added to it
    /// since stays as it was received.
    private HeldFile mended(HeldFile file, StoredFile older) throws IOException {
        if (older.held().bytes() == file.bytes()) {
            return older.held();
        }
        BackupPart.FileBegin whole = new BackupPart.FileBegin(file.name(), file.bytes(), 0);
        try (IncomingFile mended = new IncomingFile(disk, whole, null)) {
            mended.append(older.place(), Math.min(older.held().bytes(), file.bytes()));
            mended.append(RepositoryDisk.storedName(file), file.bytes());
            return mended.finish(mended.sum());
        }
    }

    private void finish() throws IOException {
        BackupPart.Begin started = begin;
        if (started == null
                || incoming != null
                || received.size() != started.files().size()) {
            throw new BackupException("the backup ended before it was whole");
        }
        BackupCatalogue catalogue =
                new BackupCatalogue(started.store(), started.revision(), takenMillis, received, List.copyOf(damaged));
        disk.syncDirectory(FILES);
        LastSoundBackup lastSound = new LastSoundBackup(disk);
        Optional<BackupCatalogue> sound =
                before.filter(last -> last.damaged().isEmpty() && last.files().size() == stored.size());
        if (!damaged.isEmpty() && sound.isPresent()) {
            lastSound.keep(sound.get());
        }
        SealedText.write(disk, BackupCatalogue.NAME, catalogue.encode());
        disk.syncDirectory("");
        finished = Optional.of(catalogue);
        deleteOthers();
        if (damaged.isEmpty()) {
            lastSound.delete();
        }
    }

    private void deleteOthers() throws IOException {
        Set<String> listed = new HashSet<>();
        received.forEach(file -> listed.add(RepositoryDisk.storedName(file)));
        for (String name : disk.list(FILES)) {
            if (!listed.contains(FILES + "/" + name)) {
                disk.delete(FILES + "/" + name);
            }
        }
    }

    /// Adds all parts of a backup, and returns its catalogue.
    public BackupCatalogue acceptAll(BackupSource source) {
        for (Optional<BackupPart> part = source.next(); part.isPresent(); part = source.next()) {
            accept(part.get());
        }
        return received().orElseThrow();
    }

    /// Returns the catalogue of the backup that was received; empty until its last part has come.
    public Optional<BackupCatalogue> received() {
        return finished;
    }

    private static StoreException failure(String what, IOException e) {
        return switch (e) {
            case DiskFullException full ->
                new ResourceExhaustedException(
                        ResourceExhaustedException.Reason.DISK_FULL, what + ": " + full.getMessage(), full);
            case DamagedFileException damaged -> new CorruptionException(what + ": " + damaged.getMessage(), damaged);
            default -> new BackupException(what + ": " + FileErrors.describe(e), e);
        };
    }

    /// Releases the directory. A file that was received in part stays for the next attempt.
    @Override
    public void close() {
        try (Closeable _ = lock) {
            if (incoming != null) {
                incoming.close();
            }
        } catch (IOException e) {
            throw failure("the backup directory could not be closed", e);
        }
    }
}

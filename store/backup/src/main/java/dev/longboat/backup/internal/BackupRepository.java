package dev.longboat.backup.internal;

import dev.longboat.api.BackupException;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Several backups of one store in an [ObjectStore], which share what they have in common. Confined
/// to one thread at a time. Lifetime: borrows the objects.
///
/// ```
/// backups/0000000012                an index: a catalogue, and the pieces of its files
/// pieces/0000000009-9f86d081…0a08   a part of a file, which backup 9 has sent
/// owner/0000000077                  the lease of the store whose schedule writes here
/// ```
///
/// Writers need no lock. A writer that has seen backup N as the newest uses only the pieces of that
/// backup or of the newest of its own series, and pieces with the number N + 1. It publishes by
/// creating the index N + 1, which only one can do. So whoever has published M may delete every
/// piece with a number up to M that no index lists: no later backup can come to need it (BK2).
///
/// A store and those restored from it have the same id. The *series* of a backup tells them apart,
/// and a writer prunes only its own.
public final class BackupRepository {
    /// The folder of the lease. Its object 0 only says that the place is initialised.
    public static final String OWNER = "owner";

    private static final List<String> FOLDERS = List.of(OWNER, BackupIndex.FOLDER, Piece.FOLDER);

    private final ObjectStore objects;

    public BackupRepository(ObjectStore objects) {
        this.objects = objects;
    }

    /// Whether the root of a disk is a repository, or has begun to become one.
    public static boolean isOn(Disk disk) throws IOException {
        return !disk.exists(BackupCatalogue.NAME)
                && (disk.exists(BackupIndex.FOLDER) || disk.exists(Piece.FOLDER) || disk.exists(OWNER));
    }

    /// Makes the place a destination of scheduled backups.
    ///
    /// @return false if it was one already
    public boolean initialise() throws IOException {
        return !isInitialised() && objects.create(OWNER + "/" + BackupIndex.digits(0), new byte[1]);
    }

    /// Refuses a place that may be a wrong name or an empty mount point, by a [BackupException].
    public void requireInitialised() throws IOException {
        if (!isInitialised()) {
            throw new BackupException(objects + " is not initialised for backups. If it should have some, check its"
                    + " name and mount its volume. If it is new, run lbserver init-backups with this --backup-to"
                    + " (in Java, ScheduledBackups.init)");
        }
    }

    private boolean isInitialised() throws IOException {
        for (String folder : FOLDERS) {
            if (!objects.list(folder).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /// Begins the next backup. It counts as taken now, so the image must be taken afterwards.
    ///
    /// @param series who takes it, in lower-case letters, digits and dashes
    public RepositoryUpload upload(String series, Clock clock) throws IOException {
        if (!BackupIndex.SERIES.matcher(series).matches()) {
            throw new IllegalArgumentException("no series can be called " + series);
        }
        return new RepositoryUpload(this, objects, series, clock);
    }

    /// Returns the newest backup as the read-only disk of a [FinishedBackup].
    ///
    /// @throws BackupException when there is none
    public Disk open() throws IOException {
        long newest = newestNumber();
        if (newest == 0) {
            throw new BackupException(objects + " holds no backup, or one that was never finished");
        }
        return open(newest);
    }

    /// Returns a certain backup, as [#open()] does.
    public Disk open(long number) throws IOException {
        try {
            return new RepositoryDisk(objects, new IndexCodec(objects).read(number), () -> {});
        } catch (NoSuchFileException e) {
            throw new BackupException(objects + " has no backup " + number + ", or has it no longer", e);
        }
    }

    /// Returns the numbers of all backups, the newest first.
    private List<Long> numbers() throws IOException {
        return BackupListing.numbersAfter(objects, 0).reversed();
    }

    long newestNumber() throws IOException {
        return numbers().stream().findFirst().orElse(0L);
    }

    Optional<BackupIndex> newestWholeBefore(long end) throws IOException {
        for (long number : numbers()) {
            Optional<BackupIndex> index = new IndexCodec(objects).readIfWhole(number);
            if (index.isPresent() && number < end) {
                return index;
            }
        }
        return Optional.empty();
    }

    /// Makes a backup the newest one.
    ///
    /// @param permit runs as late as possible before that, and throws to prevent it
    /// @throws BackupException when another writer has published one since this one began
    void publish(BackupIndex index, Runnable permit) throws IOException {

        if (newestNumber() == index.number() - 1) {
            permit.run();
            if (BackupListing.publish(objects, index)) {
                return;
            }
        }
        throw new BackupException("somebody else has put a backup into " + objects + " meanwhile; try again");
    }

    /// Deletes the older backups of a series, and then the pieces that no backup needs. The newest
    /// backup without damage stays in any case, and so does all that a damaged index may list.
    ///
    /// A manual backup of another data directory stays too, since it may be of another history.
    ///
    /// @param published has just been published by the caller
    /// @param keep how many backups of its series stay
    void prune(BackupIndex published, int keep, long nowMillis) throws IOException {
        IndexHeader own = published.header();
        List<IndexHeader> line = BackupListing.of(objects).lines().of(own.series()).stream()
                .filter(other -> other.number() <= own.number() && other.store().equals(own.store()))
                .filter(other -> !own.isManual() || other.identity() == own.identity())
                .toList();
        for (IndexHeader expired : new KeepPolicy(Math.max(1, keep), Duration.ZERO).expired(line, nowMillis)) {
            objects.delete(BackupIndex.placeOf(expired.number()));
        }
        for (String piece :
                new PieceSweep().run(objects, own.number(), nowMillis).garbage()) {
            objects.delete(piece);
        }
    }
}

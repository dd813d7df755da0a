package dev.longboat.s3;

import dev.longboat.api.BackupException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.BackupOffers;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.IndexCodec;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.MomentLostException;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.Piece;
import dev.longboat.backup.internal.ReaderPin;
import dev.longboat.backup.internal.RepositoryDisk;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the backup of a repository that a user means, and keeps it readable. It never takes older
/// data than was asked for: if that is all there is, its refusal has the command. Confined to one
/// thread at a time. Lifetime: owns the objects, and a pin, until closed.
public final class BackupReader implements AutoCloseable {
    /// How many backups are tried if they are pruned before they are read.
    private static final int ATTEMPTS_MAX = 5;

    private final BackupLocation location;
    private final ObjectStore objects;
    private final Optional<String> line;
    private final BackupOffers offers;
    private final BackupListing listing = new BackupListing();
    private Optional<ReaderPin> pin = Optional.empty();

    /// The number of the backup that was opened last.
    private long chosen;

    private long pinFromNanos = Clock.system().monotonicNanos();

    /// Restores a backup.
    public interface Restorer<T> {
        /// Does so with the keys of a time; with all that it has if that is empty.
        T restore(Disk backup, Optional<Instant> time);
    }

    /// @param line chooses among overlapping histories
    /// @param command returns what a user types to use a backup, from it and its name
    public BackupReader(
            BackupLocation location,
            ObjectStore objects,
            Optional<String> line,
            BiFunction<IndexHeader, String, String> command) {
        this.location = location;
        this.objects = objects;
        this.line = line;
        this.offers = new BackupOffers(objects, listing, command);
    }

    /// Writes no pin for a while, so that a short read writes nothing at all. A schedule keeps the
    /// pieces of a pruned backup for ten minutes anyway.
    public void deferPin(Duration time) {
        pinFromNanos = Clock.system().monotonicNanos() + time.toNanos();
    }

    /// Opens the backup that the location names, or else the first since a time, or the newest.
    public Disk open(Optional<Instant> since) {
        return open(BackupMoment.of(since));
    }

    private Disk open(BackupMoment since) {
        for (int attempt = 1; ; attempt++) {
            try {
                return openNumber(
                        location.number().isPresent() ? location.number().getAsLong() : choose(since));
            } catch (NoSuchFileException e) {
                if (location.number().isPresent() || attempt == ATTEMPTS_MAX) {
                    throw new BackupException(objects + " has no backup " + chosen + ", or has it no longer", e);
                }
            } catch (IOException e) {
                throw advised(FinishedBackup.failure(e));
            }
        }
    }

    private long choose(BackupMoment since) throws IOException {
        listing.refresh(objects);
        if (listing.isEmpty()) {
            throw new BackupException(objects + " holds no backup, or one that was never finished");
        }
        List<IndexHeader> current = line.isPresent()
                ? listing.lines().newestOf(line.get()).stream().toList()
                : listing.lines().current();
        if (line.isPresent() && current.isEmpty()) {
            throw new BackupException(objects + " has no line " + line.get() + "; lbclient backups lists them");
        }
        if (current.size() > 1) {
            throw new BackupException(
                    objects + " has histories that overlap, as when a copy has run beside its original. Choose one:"
                            + current.stream().map(end -> "\n  " + offer(end)).collect(Collectors.joining()));
        }
        long newest = Math.max(
                current.isEmpty() ? 0 : current.getFirst().number(),
                listing.damaged().isEmpty() ? 0 : listing.damaged().lastKey());
        return firstSince(since).map(IndexHeader::number).orElse(newest);
    }

    /// A store that was rolled back gives out its revisions again, and their last use counts.
    private Optional<IndexHeader> firstSince(BackupMoment moment) {
        return moment.revision() != 0
                ? candidates().reversed().stream()
                        .takeWhile(moment::isReachedBy)
                        .reduce((_, earlier) -> earlier)
                : candidates().stream()
                        .filter(it -> moment.isPast() && moment.isReachedBy(it))
                        .findFirst();
    }

    /// Returns the backups before the one that was opened last, the oldest first.
    public List<IndexHeader> earlier() throws IOException {
        listing.refresh(objects);
        return (listing.lines().current().size() > 1 ? sameLine() : candidates())
                .stream().filter(other -> other.number() < chosen).toList();
    }

    private List<IndexHeader> candidates() {
        return line.map(listing.lines()::of).orElseGet(listing::headers);
    }

    /// A directory that only earlier releases write is left as it is, since they know no pins.
    private Disk openNumber(long number) throws IOException {
        chosen = number;
        BackupIndex index = new IndexCodec(objects).read(number);
        pin.ifPresent(ReaderPin::close);
        boolean isPinned =
                location.path().isEmpty() || index.header().provenance().isPresent() || location.isEncrypted();
        pin = Optional.of(new ReaderPin(objects, number, Clock.system())).filter(_ -> isPinned);
        return new RepositoryDisk(
                offers,
                index,
                () -> pin.filter(_ -> Clock.system().monotonicNanos() - pinFromNanos >= 0)
                        .ifPresent(ReaderPin::renew));
    }

    /// Says so if the backup that was chosen may be of a clone of the disk that began its line.
    public Optional<String> warning() {
        return chosenHeader()
                .flatMap(listing.lines()::beforeHandover)
                .map(before -> "this line went on after a reboot, or from another machine or directory."
                        + " If that was a clone of the disk, the original's last is " + offer(before));
    }

    /// Restores the newest state, or that of a moment from whichever backup has it.
    ///
    /// @param notes is told the [#warning], and when another backup is tried
    public <T> T restore(BackupMoment moment, Restorer<T> restorer, Consumer<String> notes) throws IOException {
        Disk backup = open(moment);
        warning().ifPresent(notes);
        for (int attempt = 1; ; attempt++) {
            try {
                return restorer.restore(backup, moment.time());
            } catch (CorruptionException e) {
                List<IndexHeader> later = sameLine().stream()
                        .filter(other -> other.number() > chosen)
                        .toList();
                if (!moment.isPast() || later.isEmpty() || location.number().isPresent()) {
                    throw advised(e);
                }
                IndexHeader next = attempt == 1 ? later.getFirst() : later.getLast();
                notes.accept(e.getMessage() + "; trying " + next.describe());
                backup = openNumber(next.number());
            } catch (RevisionException e) {
                if (e.reason() != RevisionException.Reason.FUTURE) {
                    lastBefore(moment)
                            .ifPresent(
                                    before -> notes.accept("the last backup before that moment is " + offer(before)));
                }
                throw e;
            } catch (BackupException e) {
                IndexHeader earlier = earlierWithMoment(moment, e);
                notes.accept("backup " + chosen + " no longer has that moment, but " + earlier.describe() + " has");
                try {
                    return restorer.restore(openNumber(earlier.number()), Optional.empty());
                } catch (CorruptionException damage) {
                    throw advised(damage);
                }
            }
        }
    }

    /// Returns a backup that was taken at the very revision of a moment, or throws the refusal.
    private IndexHeader earlierWithMoment(BackupMoment moment, BackupException refusal) throws IOException {
        if (!moment.isPast() || refusal.getCause() instanceof IOException) {
            throw refusal;
        }
        IndexHeader before = lastBefore(moment).orElseThrow(() -> refusal);
        if (refusal.getCause() instanceof MomentLostException lost) {
            if (before.revision() == lost.revision() && sameLine().contains(before)) {
                return before;
            }
        } else if (before.number() != chosen) {
            throw refusal;
        }
        throw new BackupException(
                refusal.getMessage() + ". The last one before that moment is " + offer(before), refusal);
    }

    private Optional<IndexHeader> lastBefore(BackupMoment moment) throws IOException {
        if (listing.isEmpty()) {
            listing.refresh(objects);
        }
        return nearestFirst()
                .filter(other -> moment.isReachedBy(other)
                        ? other.number() < chosen && other.revision() == moment.revision()
                        : other.number() <= chosen)
                .findFirst();
    }

    /// Returns the backups of the chosen one's line and then the others, each the newest first.
    private Stream<IndexHeader> nearestFirst() {
        return Stream.concat(sameLine().reversed().stream(), candidates().reversed().stream())
                .distinct();
    }

    /// Returns the backups of the chosen one's line; all if that is unknown.
    private List<IndexHeader> sameLine() {
        return chosenHeader().map(header -> listing.lines().of(header.series())).orElseGet(this::candidates);
    }

    private Optional<IndexHeader> chosenHeader() {
        return listing.headers().stream()
                .filter(header -> header.number() == chosen)
                .findAny();
    }

    /// Adds to a report of damage the newest earlier backup that does not have the damaged object.
    public StoreException advised(StoreException failure) {
        if (!(failure.getCause() instanceof DamagedFileException damage)) {
            return failure;
        }
        try {
            listing.refresh(objects);
            IndexCodec codec = new IndexCodec(objects);
            for (IndexHeader other : nearestFirst().toList()) {
                if (other.number() < chosen && isSpared(codec, other, damage)) {
                    return new CorruptionException(
                            failure.getMessage() + ". The newest one before it without that damage is " + offer(other),
                            damage);
                }
            }
            return new CorruptionException(failure.getMessage() + ". No earlier backup is without that damage", damage);
        } catch (IOException | BackupException e) {
            failure.addSuppressed(e);
            return failure;
        }
    }

    private boolean isSpared(IndexCodec codec, IndexHeader backup, DamagedFileException damage) throws IOException {
        try {
            BackupIndex index = codec.read(backup.number());
            if (index.catalogue().damaged().stream().anyMatch(damage.file()::endsWith)) {
                return false;
            }
            for (Piece piece : index.storedPieces().toList()) {
                String place = objects instanceof EncryptedObjects encrypted
                        ? encrypted.storedName(piece.place())
                        : piece.place();
                if (damage.file().endsWith(place)) {
                    return false;
                }
            }
            return true;
        } catch (DamagedFileException | NoSuchFileException _) {
            return false;
        }
    }

    /// Describes a backup, and ends with the words that select it.
    public String offer(IndexHeader backup) {
        return offers.of(backup);
    }

    @Override
    public void close() {
        pin.ifPresent(ReaderPin::close);
        objects.close();
    }
}

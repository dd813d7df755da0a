package dev.longboat.s3.schedule;

import dev.longboat.backup.internal.BackupMark;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.LastWrite;
import dev.longboat.backup.internal.Lines;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.core.StoreImages;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/// Decides to which line of a place a store adds its backups, and what that line replaces. The
/// store must have passed a barrier since the place was listed. Confined to one thread.
///
/// A store that lacks changes of its line's last backup was rolled back, or a clone of its disk has
/// written there. Nothing tells which, so it begins a *fork*: a line that replaces no other.
final class Lineage {
    private static final String FORK = "-fork";
    private static final String RIVAL = "is of a copy or a successor of this store";

    /// An original counts as living for this long after its last backup.
    private static final Duration LIVING = Duration.ofHours(1);

    private final BackupOrigin origin;
    private final StoreImages images;
    private final ObjectStore place;
    private final BackupLog log;
    private final LastWrite lastWrite;
    private final Successors successors;

    /// The backups that the store lacks. That verdict outlasts the trimming of its evidence.
    private final Set<IndexHeader> lacked = new HashSet<>();

    private final Set<String> reportedRivals = new HashSet<>();
    private Optional<IndexHeader> lastContained = Optional.empty();
    private Optional<String> chosen = Optional.empty();

    /// Whether this run has seen its line before anything replaced it.
    private boolean wasCurrent;

    private volatile Optional<String> rival = Optional.empty();
    private volatile boolean hasRivalWrites;

    Lineage(BackupOrigin origin, StoreImages images, ObjectStore place, BackupLog log, Clock clock) {
        this.origin = origin;
        this.images = images;
        this.place = place;
        this.log = log;
        this.lastWrite = images.unwrap(LastWrite.class);
        this.successors = new Successors(clock);
    }

    /// Returns the name of the store's line.
    String series() throws IOException {
        return chosen.isPresent() ? chosen.get() : origin.series();
    }

    /// Chooses the line, and returns why this store must not write now; empty if it may.
    Optional<String> objection(Lines lines, long nowMillis) throws IOException {
        UUID id = origin.store().id();
        if (!lines.headers().isEmpty() && !lines.headers().getLast().store().equals(id)) {
            return Optional.of(place + " holds backups of store "
                    + lines.headers().getLast().store() + ", not of " + id + ": restore them, or name another place");
        }
        chosen = Optional.of(choose(lines));
        if (series().contains(FORK)) {
            return Optional.empty();
        }
        Optional<IndexHeader> own = lines.newestOf(series());
        Optional<IndexHeader> original = own.isPresent() ? Optional.empty() : original(lines);
        if (original.isPresent() && !has(original.get())) {
            return Optional.of(conflict(original.get(), "has changes that this copy of its store lacks"));
        }
        long first = own.map(lines::first).orElse(Long.MAX_VALUE);
        long follows = own.map(lines::follows).orElse(0L);
        return lines.ends().stream()
                .filter(end -> lines.first(end) < first && end.number() > first && !lines.hasEndedBy(end, follows))
                .filter(end -> nowMillis - end.takenMillis() < LIVING.toMillis())
                .findFirst()
                .map(end -> conflict(end, "shows that the original of this store has gone on within the last hour"));
    }

    /// Keeps to the line of this run, or else takes the youngest one that the store continues. A
    /// node keeps only to one that it sends, so that it follows a sender that has begun a fork.
    private String choose(Lines lines) throws IOException {
        String trunk = origin.series();
        List<IndexHeader> ends = lines.ends().stream()
                .filter(end -> end.series().equals(trunk) || end.series().startsWith(trunk + FORK))
                .sorted(Comparator.comparing((IndexHeader end) -> chosen.equals(Optional.of(end.series()))
                                && end.writer().equals(origin.name()))
                        .thenComparingLong(lines::first))
                .toList();
        for (IndexHeader end : ends.reversed()) {
            if (has(end) && has(lines.tip(end))) {
                return end.series();
            }
        }
        return ends.isEmpty() ? trunk : trunk + FORK + lines.headers().getLast().number();
    }

    private String conflict(IndexHeader other, String fault) {
        return "in " + place + ", " + other.describe() + " " + fault
                + ". Stop the store that is not wanted there, or give it another --backup-to (in Java, BackupPlan.to)."
                + " Then delete its line; lbclient backups " + place + " lists them";
    }

    /// Returns the newest backup of the directory of which this one is a plain copy.
    private Optional<IndexHeader> original(Lines lines) throws IOException {
        String stem = origin.series().replaceFirst("^(server-[0-9a-f]+)-.*", "$1");
        return lines.ends().reversed().stream()
                .filter(end -> end.series().startsWith(stem))
                .findFirst()
                .map(lines::tip);
    }

    private boolean has(IndexHeader backup) throws IOException {
        if (lastContained.equals(Optional.of(backup))) {
            return true;
        }
        BackupMark mark = backup.mark();
        if (lacked.contains(backup)
                || !images.descendsFrom(mark.identity(), mark.run(), mark.revision(), mark.commitMillis())) {
            lacked.removeIf(other -> other.series().equals(backup.series()));
            lacked.add(backup);
            return false;
        }
        lastContained = Optional.of(backup);
        return true;
    }

    /// Whether the store is known to have the newest backup's changes, so that [#objection] needs
    /// no barrier.
    boolean isSettled(Lines lines) {
        return !lines.headers().isEmpty()
                && lastContained.equals(Optional.of(lines.headers().getLast()));
    }

    /// Notes a backup that was taken from this store.
    void published(IndexHeader backup) {
        lastContained = Optional.of(backup);
        wasCurrent = true;
    }

    /// Reports a younger line that has been written since the last backup of this one.
    ///
    /// @param isRetired what [#isRetired] says
    /// @return whether a backup must show that this store lives: because that line has replaced
    ///     this one while this server ran, or because this one can now replace that line
    boolean reportRival(Lines lines, IndexHeader own, boolean isRetired) {
        IndexHeader newest = lines.ends().getLast();
        hasRivalWrites = successors.haveWrites();
        rival = lines.first(newest) > lines.first(own) && (isRetired || !replacesSuccessors())
                ? Optional.of(isRetired ? succession(newest) : conflict(newest, RIVAL))
                : Optional.empty();
        if (rival.isPresent() && reportedRivals.add(newest.series() + " " + isRetired)) {
            log.failure(isRetired ? Level.WARNING : Level.ERROR, rival.get());
        }
        boolean isReplaced = lines.hasEndedBy(own, lines.replacedUpTo());
        wasCurrent |= !isReplaced;
        return (isReplaced && wasCurrent) || replacesSuccessors();
    }

    /// Nothing is lost with the line of an update that has failed before its first write.
    private boolean replacesSuccessors() {
        return successors.areOutlived() && !successors.haveWrites();
    }

    private String succession(IndexHeader other) {
        return "in " + place + ", " + other.describe() + " " + RIVAL + ", and restores now use that line."
                + " This store has no later writes, so it takes no backup for now. If it is being replaced, stop it before it"
                + " writes again. Otherwise give the copy another --backup-to (in Java, BackupPlan.to), and delete the"
                + " copy's line; lbclient backups " + place + " lists them";
    }

    /// Leaves it to the node that sends the backups now to report a rival.
    void forgetRival() {
        rival = Optional.empty();
    }

    /// Describes the rival that was found last. Any thread may call this.
    Optional<String> rival() {
        return rival;
    }

    /// Like [#rival], but only if that may have writes which this store lacks.
    Optional<String> rivalWithWrites() {
        return rival.filter(_ -> hasRivalWrites);
    }

    /// Returns the newest revision of the store that may be a write. Any thread may call this.
    long lastWrite() {
        return lastWrite.upTo(origin.store().revision());
    }

    /// Looks at the other lines. This comes before each call of [#isRetired].
    void watchSuccessors(Lines lines, IndexHeader last) {
        successors.look(lines, last);
    }

    /// Whether the line was replaced, and nobody has written to the store since its last backup. So
    /// neither the old instance of a rolling update nor a lost machine that merely boots again
    /// disturbs its successor. But a store that outlives a successor with writes was not replaced.
    boolean isRetired(Lines lines, IndexHeader last) {
        return lines.hasEndedBy(last, lines.replacedUpTo())
                && lastWrite() <= last.revision()
                && !(wasCurrent && successors.areOutlived() && successors.haveWrites());
    }

    /// Returns the note for a backup; empty if it would say nothing.
    Optional<IndexHeader.Note> note(long revision, long follows, boolean isStopping) {
        return Optional.of(new IndexHeader.Note(lastWrite.upTo(revision), saysStopped(follows, isStopping)))
                .filter(note ->
                        !origin.store().core().isReplica() && (note.lastWrite() < revision || note.isStopped()));
    }

    /// Whether a backup is needed to tell an original that this store has stopped, or runs again.
    boolean hasStaleNote(Lines lines, IndexHeader own, boolean isStopping) {
        return own.isStopped() != saysStopped(lines.follows(own), isStopping);
    }

    /// Only a line that has replaced another can have an original that waits for its stop.
    private boolean saysStopped(long follows, boolean isStopping) {
        return isStopping && follows > 0 && !origin.store().core().isReplica();
    }

    /// Returns the number up to which the line replaces others with its next backup.
    ///
    /// @param last the newest backup of the line
    long follows(Lines lines, IndexHeader last, long number) {
        if (replacesSuccessors()) {
            return number - 1;
        }
        return lines.hasEndedBy(last, lines.replacedUpTo()) ? lines.replacedUpTo() : lines.follows(last);
    }

    /// Returns the number up to which a new line replaces others. It replaces none that took writes
    /// after this store was made.
    long follows(Lines lines, long first) throws IOException {
        Optional<IndexHeader> original = original(lines);
        for (IndexHeader end : lines.current()) {
            if (series().contains(FORK) || !replaces(end, original)) {
                log.failure(
                        Level.ERROR,
                        "this store begins the line " + series() + ", and a restore now needs a choice: "
                                + conflict(
                                        end, "may have changes that it lacks, as after a rollback or beside a copy"));
                return lines.replacedUpTo();
            }
        }
        return first - 1;
    }

    private boolean replaces(IndexHeader end, Optional<IndexHeader> original) throws IOException {
        if (original.isPresent()) {
            return original.get().equals(end);
        }
        return images.replaces(end.revision(), end.takenMillis())
                || images.replaces(end.lastWrite(), Long.MAX_VALUE)
                || (end.isManual() && has(end));
    }
}

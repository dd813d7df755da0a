package dev.longboat.rows;

import dev.longboat.api.Key;
import dev.longboat.api.RevisionException;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Steps through the changes of one key, newest first. Skips those that were removed or are
/// beyond reach. Confined to one thread.
final class KeyWalk {
    /// The number of removed rows that are stepped over before the cursor seeks the next row
    /// that may be left.
    private static final int STEPS_MAX = 8;

    private final RowCursor cursor;
    private final byte[] storedKey;
    private final Reach reach;
    private final Sight sight;
    private final Removals removals = new Removals();

    /// The moment of the key's newest change.
    private Moment newest = Moment.NEVER;

    private boolean ended;

    /// Whether a change has been found that was not removed.
    private boolean begun;

    private int removedSteps;

    /// The change in the last row that was read.
    private @Nullable Change current;

    /// The oldest change so far that merges do not leave out.
    private @Nullable Change oldest;

    /// The newest removal that has taken all changes up to some revision.
    private Change.@Nullable Removal cut;

    KeyWalk(RowCursor cursor, byte[] storedKey, Reach reach, Sight sight) {
        this.cursor = cursor;
        this.storedKey = storedKey;
        this.reach = reach.of(storedKey);
        this.sight = sight;
    }

    byte[] storedKey() {
        return storedKey;
    }

    Moment newest() {
        return newest;
    }

    Optional<Change> next() throws IOException {
        while (!ended && step()) {
            Change change = VersionReader.changeAt(cursor);
            current = change;
            if (newest.revision() == 0) {
                newest = change.at();
                oldest = change;
            }
            if (change instanceof Change.Removal removal) {
                removals.add(removal);
                cut = cut == null && removal.from() <= 1 ? removal : cut;
            } else if (!removals.cover(change.at().revision())) {
                ended = reach.endsAt(change);
                if (begun && reach.isBeyond(change.at(), newest.ordinal())) {
                    return Optional.empty();
                }
                begun = true;
                if (!reach.leavesOut(change)) {
                    oldest = change;
                }
                return Optional.of(change);
            } else if (++removedSteps >= STEPS_MAX) {
                removedSteps = 0;
                skipRemoved(change.at());
            }
        }
        return Optional.empty();
    }

    /// Returns the next change that the view sees at or below `revision`. If there are many
    /// newer ones, leaps over them, so that an old version does not cost a step for each of
    /// them. Changes that the view does not see may still be returned before it.
    Optional<Change> nextFrom(long revision) throws IOException {
        Optional<Change> next = next();
        for (int steps = 1; next.isPresent() && !ended && !isSeen(next.get().at(), revision); steps++) {
            if (steps == STEPS_MAX) {
                return nextFrom(next.get(), revision);
            }
            next = next();
        }
        return next;
    }

    private boolean isSeen(Moment at, long revision) {
        return at.revision() <= revision && sight.sees(at);
    }

    /// Like [#nextFrom(long)], when the walk is at a change that is newer than `revision`.
    Optional<Change> nextFrom(Change newer, long revision) throws IOException {
        leap(newer, revision);
        return next();
    }

    /// Moves the cursor from a change to the first one that the view sees at or below
    /// `revision`. It stops earlier at a change that ends the walk, which is at the horizon or
    /// where the key was created. Of the rows in between only the removals matter, and each row
    /// names the removal before it.
    private void leap(Change from, long revision) throws IOException {
        cursor.seekAtMost(storedKey, revision, sight.ordinalMax(), sight.stampMax());
        if (sight.isBounded() && mayBeMisled()) {
            cursor.seek(storedKey, Math.min(revision, from.at().revision()));
        }
        long created = reach.limitsVersions() && from instanceof Change.Put put ? put.createRevision() : 0;
        long to = Math.max(isOnKey() ? cursor.revision() : 0, Math.max(created, reach.horizon()));
        long removal = from.at().openRemoval();
        while (removal > to) {
            if (!isOnKey() || cursor.revision() != removal) {
                cursor.seek(storedKey, removal);
            }
            if (isOnKey() && VersionReader.changeAt(cursor) instanceof Change.Removal found) {
                removals.add(found);
                cursor.next();
            }
            removal = isOnKey() ? VersionReader.changeAt(cursor).at().openRemoval() : 0;
        }
        if ((isOnKey() ? cursor.revision() : 0) != to) {
            cursor.seek(storedKey, Math.min(to, from.at().revision()));
        }
    }

    /// Whether a search by ordinal or stamp may have passed its row, because it has met the
    /// higher clocks of an earlier life of the key. It has then ended among these rows, or
    /// behind them.
    private boolean mayBeMisled() {
        return (isOnKey() ? cursor.revision() : 0) < reach.droppedBelow();
    }

    /// Skips the versions that were removed together with this one, down to the next removal.
    private void skipRemoved(Moment at) throws IOException {
        long next = Math.max(removals.firstWith(at.revision()) - 1, at.openRemoval());
        if (next < at.revision() - 1) {
            cursor.seek(storedKey, next);
        }
    }

    /// Makes sure that no version has been forgotten. Call this when the walk has found nothing,
    /// and has not leapt.
    ///
    /// @param byRetention whether the horizon or the retention may hide what the read looks for
    void checkRemembered(boolean byRetention) {
        boolean byTrim = !sight.skipsForgotten()
                && trim().filter(it -> sight.isBounded() || it.at().revision() > sight.revisionMax())
                        .isPresent();
        if ((byRetention || byTrim) && oldest != null && isForgotten(oldest)) {
            throw RevisionException.forgotten(
                    Key.ofStored(storedKey), sight.revisionMax(), oldest.at().revision());
        }
    }

    /// Returns the trim behind the oldest change of a finished walk. One of an earlier release
    /// looks like a purge, except that it ends just before a version.
    private Optional<Change.Removal> trim() {
        return Optional.ofNullable(cut)
                .filter(it -> StoredKeys.isData(storedKey))
                .filter(it -> it.from() == Change.Removal.FROM_OF_TRIM
                        || (it.mayBeTrim()
                                && it.to() > reach.horizon()
                                && oldest instanceof Change.Put put
                                && put.at().revision() == it.to() + 1));
    }

    /// Walks to the end, and returns what a trim or the retention has removed from a revision on.
    Optional<VersionReader.Gap> gapFrom(long from) throws IOException {
        for (Optional<Change> next = next(); next.isPresent(); next = next()) {
            if (next.get() instanceof Change.Put && next.get().at().revision() <= from) {
                return Optional.empty();
            }
        }
        if (oldest == null) {
            return Optional.empty();
        }
        Moment at = oldest.at();
        long last = at.previousRevision() - (at.previousRevision() == at.removalRevision() ? 1 : 0);
        if (!reach.limitsVersions()) {
            last = Math.min(last, trim().map(Change.Removal::to).orElse(0L));
        } else if (at.isOfRemoval()) {
            last = 0; // All its versions were purged or erased.
        } else if (oldest instanceof Change.Delete && at.revision() < newest.revision()) {
            last = at.revision(); // It has only stayed for reads at the horizon.
        }
        long first = oldest instanceof Change.Put put && put.version() == at.ordinal() ? put.createRevision() : 0;
        return last >= from ? Optional.of(new VersionReader.Gap(first, last, at.revision())) : Optional.empty();
    }

    /// Whether the read may be looking for a version that was older than the oldest remaining
    /// change.
    ///
    /// A change is missing because it was removed on purpose, or because the horizon or the
    /// retention hides it. The reason cannot be known: behind a version that was removed on purpose
    /// there may have been one that is hidden.
    private boolean isForgotten(Change oldest) {
        Moment at = oldest.at();
        boolean isDropped = !(oldest instanceof Change.Put) && reach.drops(storedKey, at);
        if (isDropped || sight.sees(at) || at.previousRevision() == 0 || sight.ordinalMax() < 1) {
            return false;
        }
        return !(oldest instanceof Change.Put put && sight.endsBefore(put));
    }

    /// Moves to the next row, unless the cursor has been moved since the last one was read.
    private boolean step() throws IOException {
        Change last = current;
        if (last != null && isOnKey() && cursor.revision() == last.at().revision()) {
            cursor.next();
        }
        return isOnKey();
    }

    private boolean isOnKey() {
        return cursor.valid() && Arrays.equals(cursor.key(), storedKey);
    }
}

package dev.longboat.engine.internal.txn;

import dev.longboat.api.Revisions;
import dev.longboat.api.View;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.read.Notes;
import dev.longboat.engine.internal.read.WrittenKeys;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Tells whether others have changed a key since the revisions that an undo takes back. Their
/// changes do not count if an undo or a revert has brought back what the revisions wrote, if they
/// only wrote the same value again, or if the key has merely expired. Confined to one thread.
/// Lifetime: borrows the read.
final class LaterChanges {
    private final ReadState read;
    private final Notes notes;
    private final OldValues values;
    private final OldLeases leases;
    private final Revisions revisions;
    private final boolean keepsNotes;

    /// Whether the key that is being judged has had a removal since the revisions began.
    private boolean hasRemoval;

    /// The last revision of which it was asked what it takes back, and the answer.
    private long asked;

    private NoteRow.Purpose answer = NoteRow.Purpose.NONE;

    /// All revisions that it undoes, once these have been needed.
    private Optional<Revisions> undone = Optional.empty();

    /// @param keepsNotes if not, any change that brings a value back counts as an undo
    LaterChanges(ReadState read, OldValues values, OldLeases leases, Revisions revisions, boolean keepsNotes) {
        this.read = read;
        this.notes = new Notes(read.set(), read.reach(), read.revision());
        this.values = values;
        this.leases = leases;
        this.revisions = revisions;
        this.keepsNotes = keepsNotes;
    }

    /// Returns the newest change of a key that stands in the way. A removal does only if it is
    /// itself to be undone, since reads pass over it.
    Optional<Moment> conflict(WrittenKeys.Written key, Change newest) throws IOException {
        byte[] storedKey = key.storedKey();
        long first = revisions.spanOf(key.first()).orElseThrow().first();
        hasRemoval = newest.at().removalRevision() >= first;
        Optional<Change> seen = hasRemoval ? find(storedKey, read.revision()) : Optional.of(newest);
        if (seen.isEmpty() || (hasRemoval && ownUpTo(storedKey, seen.get()).isEmpty())) {
            return Optional.of(newest.at());
        }
        for (Change change = seen.get(); ; ) {
            Optional<Change> own = ownUpTo(storedKey, change);
            if (own.isEmpty() || (!own.get().equals(change) && !isAsWritten(storedKey, change, own.get()))) {
                return Optional.of(change.at());
            }
            long begin =
                    revisions.spanOf(own.get().at().revision()).orElseThrow().first();
            Optional<Change> older = begin == first ? Optional.empty() : find(storedKey, begin - 1);
            if (older.isEmpty()) {
                return begin == first ? Optional.empty() : Optional.of(change.at());
            }
            change = older.get();
        }
    }

    /// Returns the newest change of the revisions that is not newer than a given change.
    private Optional<Change> ownUpTo(byte[] storedKey, Change change) throws IOException {
        Optional<Change> found = Optional.of(change);
        while (found.isPresent()
                && revisions.spanOf(found.get().at().revision()).isEmpty()) {
            long last = revisions.lastUpTo(found.get().at().revision());
            found = last == 0 ? Optional.empty() : find(storedKey, last);
        }
        return found;
    }

    /// Whether the changes of others up to `later` have left a key as `own` has written it.
    private boolean isAsWritten(byte[] storedKey, Change later, Change own) throws IOException {
        boolean hasRunOut = own instanceof Change.Put put && leases.hasEnded(put);
        for (Change change = later; change.at().revision() > own.at().revision(); ) {
            Cancellation.check();
            boolean isExpiry = hasRunOut
                    && change instanceof Change.Delete
                    && find(storedKey, change.at().revision() - 1).orElse(null) instanceof Change.Put ended
                    && leases.hasEnded(ended);
            if (isExpiry) {
                return true;
            } else if (!isSame(storedKey, change, own)) {
                return false;
            } else if (!keepsNotes) {
                return true;
            }
            long source = sourceOf(change.at().revision(), own.at().revision());
            Optional<Change> earlier = source < own.at().revision() ? Optional.empty() : find(storedKey, source);
            if (earlier.isEmpty()) {
                return false;
            }
            change = earlier.get();
        }
        return true;
    }

    /// Returns the revision whose state a later one has passed on: that before what it undoes, that
    /// to which it reverts, or else the one just before it.
    ///
    /// @param own no older revision is looked for among those that it undoes
    private long sourceOf(long revision, long own) throws IOException {
        NoteRow.Purpose purpose = purposeOf(revision);
        if (purpose.undoes().isEmpty()) {
            return purpose.revertsTo() == 0 ? revision - 1 : purpose.revertsTo();
        }
        undone = undone.isPresent()
                ? undone
                : Optional.of(notes.whole(purpose.undoes().get()));
        return undone.get().spans().stream()
                .filter(span -> span.last() > own)
                .mapToLong(span -> Math.min(Math.max(span.first() - 1, own), revision - 1))
                .findFirst()
                .orElse(0);
    }

    private boolean isSame(byte[] storedKey, Change one, Change other) throws IOException {
        return (one instanceof Change.Put put && other instanceof Change.Put written)
                ? (put.lease() == 0) == (written.lease() == 0) && values.isSame(storedKey, put, written)
                : one instanceof Change.Delete && other instanceof Change.Delete;
    }

    private NoteRow.Purpose purposeOf(long revision) throws IOException {
        if (revision != asked) {
            asked = revision;
            undone = Optional.empty();
            answer = notes.of(revision).map(NoteRow::purpose).orElse(NoteRow.Purpose.NONE);
        }
        return answer;
    }

    /// Returns the newest put or delete of the key that is being judged, up to a revision.
    private Optional<Change> find(byte[] storedKey, long revision) throws IOException {
        return hasRemoval
                ? read.reader(View.at(revision)).newestSeen(storedKey)
                : read.set().find(storedKey, revision);
    }

    /// Whether the revisions have written a key.
    boolean isOwn(byte[] storedKey) throws IOException {
        hasRemoval = false;
        Optional<Change> change = read.set().find(storedKey, revisions.last());
        return change.isPresent() && ownUpTo(storedKey, change.get()).isPresent();
    }

    /// Returns the writes by which others have changed the value of a key since the revisions,
    /// newest first. The list ends at one that has taken them back on purpose.
    List<Moment> writes(WrittenKeys.Written key, Change newest) throws IOException {
        List<Moment> writes = new ArrayList<>();
        for (Change change = find(key.storedKey(), read.revision()).orElse(newest);
                keepsNotes && change.at().revision() > key.last(); ) {
            Cancellation.check();
            Optional<Change> previous = purposeOf(change.at().revision()).takesBack(revisions.first())
                    ? Optional.empty()
                    : find(key.storedKey(), change.at().revision() - 1);
            if (previous.isEmpty()) {
                break;
            } else if (!isSame(key.storedKey(), change, previous.get())) {
                writes.add(change.at());
            }
            change = previous.get();
        }
        return writes;
    }
}

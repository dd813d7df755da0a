package dev.longboat.engine.internal.txn;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.internal.Deleted;
import dev.longboat.api.internal.Rank;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.read.CatchUp;
import dev.longboat.engine.internal.read.Notes;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.read.WrittenKeys;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Finds out what must happen to some keys, so that they become what they were at an earlier
/// revision. A key is compared as it is when the read begins with what a read of the earlier
/// revision sees.
///
/// [OldLeases] decides about versions that had a lease, [OldValues] about damaged ones, and
/// [LaterChanges] about the conflicts of an undo.
///
/// All of this ends by a [java.util.concurrent.CancellationException] when the thread is
/// interrupted.
///
/// Confined to one thread. Lifetime: borrows the table set, which also keeps the old values.
public final class Reversal {
    /// How many keys that are left alone are gathered before they are added up.
    private static final int LEFT_KEYS_MAX = 1024;

    private final ReadState read;
    private final ValueReader values;
    private final OldValues oldValues;
    private final OldLeases oldLeases;
    private final VersionReader now;
    private final Author author;
    private final Sink sink;
    private final BooleanSupplier isFull;
    /// The earlier revision. In an undo, each key has its own.
    private long revision;

    private VersionReader then;
    private boolean isUndo;
    private long created;
    private long changed;
    private long deleted;
    private long unchanged;
    private LeftAlone left = LeftAlone.NONE;
    private final List<LeftKey> leftKeys = new ArrayList<>();
    private NoteRow.Keys changedKeys = NoteRow.Keys.NONE;

    /// The first key that is left for a further revision.
    private Optional<Key> next = Optional.empty();

    /// The newest revision that has given one of the keys its old value again.
    private long restoredBy;

    /// What a reversal needs besides the read.
    ///
    /// @param known what earlier attempts of the same revert have left
    /// @param author who makes the changes
    /// @param realMillis the time by which deadlines are judged
    /// @param isFull whether the sink should take no further key
    public record Setting(
            ValueReader values, KnownValues known, Author author, long realMillis, Sink sink, BooleanSupplier isFull) {}

    /// Receives the changes, in the order of their keys.
    @FunctionalInterface
    public interface Sink {
        /// Receives the change of a key.
        ///
        /// @param keysDelta as in [dev.longboat.rows.DraftRow], like `valueRevision`
        void change(byte[] storedKey, int keysDelta, long valueRevision, Change change) throws IOException;
    }

    /// @param read begun with a view of the earlier revision
    public Reversal(ReadState read, long revision, Setting setting) {
        this.read = read;
        this.values = setting.values();
        this.oldValues = new OldValues(values, setting.known());
        this.oldLeases = new OldLeases(read, setting.realMillis());
        this.now = read.reader(View.NEWEST);
        this.then = read.reader(View.at(revision));
        this.revision = revision;
        this.author = setting.author();
        this.sink = setting.sink();
        this.isFull = setting.isFull();
    }

    /// Goes through the keys of a range, but for those under some prefixes.
    ///
    /// @throws InvalidRequestException when one has changed after [Revert#unchangedSince]
    public void run(Revert revert, KeyRange range) throws IOException {
        List<KeyRange> parts = range.without(revert.leftOut());
        for (KeyRange keys : parts) {
            checkKept(keys, revision);
            checkKept(keys, revert.unchangedSince());
        }
        for (KeyRange keys : parts) {
            walk(keys, (storedKey, rows) -> {
                if (!isUnfinishedPart(rows.revision(), revert)) {
                    checkUnchanged(storedKey, rows.revision(), revert.unchangedSince());
                }
                look(storedKey, VersionReader.changeAt(rows), rows, revert.keepsNewer());
            });
        }
    }

    /// Whether a later revision is what the same revert has written before it stopped.
    private boolean isUnfinishedPart(long newest, Revert revert) throws IOException {
        if (revert.unchangedSince() == 0 || newest <= revert.unchangedSince()) {
            return false;
        }
        NoteRow.Purpose stopped = NoteRow.Purpose.reverting(revert.revision()).unfinished(true);
        return newest == restoredBy
                || new Notes(read.set(), read.reach(), read.revision())
                        .lastOf(newest)
                        .filter(last -> last.purpose().equals(stopped))
                        .isPresent();
    }

    /// @param at a revision; 0 stands for none
    private void checkKept(KeyRange keys, long at) {
        if (at != 0) {
            read.reach().checkKept(keys, at);
        }
    }

    /// Deletes the keys of a range, whatever they were at the earlier revision.
    public void deleteAll(KeyRange keys) throws IOException {
        walk(keys, (storedKey, rows) -> {
            Change newest = VersionReader.changeAt(rows);
            if (!isLastRank(newest.at()) && live(storedKey, newest).isPresent()) {
                delete(storedKey, newest.at());
            }
        });
    }

    /// Refuses to go on if a key of a range has changed after a revision.
    public void requireUnchanged(KeyRange keys, long seen) throws IOException {
        checkKept(keys, seen);
        walk(keys, (storedKey, rows) -> checkUnchanged(storedKey, rows.revision(), seen));
    }

    /// Puts a new value, which stays in its row.
    public void putInline(Key key, byte[] value, long lease) throws IOException {
        if (lease != 0
                && LeaseRows.find(read.set(), lease, read.revision())
                        .filter(row -> row.createRevision() <= revision)
                        .isEmpty()) {
            throw LeaseEvaluation.notFound(lease);
        }
        byte[] storedKey = key.stored();
        Optional<Change.Put> live = now.find(storedKey);
        Moment last = now.newestChange(storedKey)
                .map(Change::at)
                .filter(at -> live.isPresent() || !read.reach().drops(storedKey, at))
                .orElse(Moment.NEVER);
        var _ = Evaluation.ranked(key, following(last, last.ordinal() + 1));
        put(storedKey, last, live, new Change.Put(Moment.NEVER, 0, 0, 0, new Stored.Inline(value)), lease);
    }

    /// Looks at one key.
    @FunctionalInterface
    private interface Visitor {
        /// @param rows at the newest change of the key
        void visit(byte[] storedKey, RowCursor rows) throws IOException;
    }

    private void walk(KeyRange keys, Visitor visitor) throws IOException {
        byte[] to = keys.storedTo();
        try (RowCursor rows = read.set().cursor()) {
            rows.seek(keys.storedFrom(), Long.MAX_VALUE);
            while (next.isEmpty() && rows.valid() && Arrays.compareUnsigned(rows.key(), to) < 0) {
                Cancellation.check();
                byte[] storedKey = rows.key().clone();
                if (rows.revision() > read.revision()) {
                    rows.seek(storedKey, read.revision());
                }
                if (isAt(rows, storedKey)) {
                    visitor.visit(storedKey, rows);
                }
                ScanCursor.skipRowsOf(storedKey, rows);
            }
        }
    }

    private static void checkUnchanged(byte[] storedKey, long newest, long seen) {
        if (seen > 0 && newest > seen) {
            throw InvalidRequestException.changed(Key.ofStored(storedKey), newest, seen);
        }
    }

    /// Goes through keys that some revisions have written. A removal cannot be taken back.
    ///
    /// @param keepsNotes whether the store marks its undos
    public void undo(Undo undo, UndoKeys keys, boolean keepsNotes) throws IOException {
        isUndo = true;
        Revisions revisions = undo.revisions();
        LaterChanges later = new LaterChanges(read, oldValues, oldLeases, revisions, keepsNotes);
        Coincidences coincidences = new Coincidences(read, later);
        boolean mayBeForgotten = read.reach().horizonMax() >= revisions.first();
        try (RowCursor rows = read.set().cursor()) {
            for (int i = 0; i < keys.all().size() && next.isEmpty(); i++) {
                WrittenKeys.Written key = keys.all().get(i);
                byte[] storedKey = key.storedKey();
                Cancellation.check();
                if (mayBeForgotten) {
                    checkKept(KeyRange.only(Key.ofStored(storedKey)), revisions.first() - 1);
                }
                if (rows.valid()) {
                    CatchUp.skip(rows, storedKey, read.revision());
                } else {
                    rows.seek(storedKey, read.revision());
                }
                goBackTo(revisions.spanOf(key.first()).orElseThrow().first() - 1);
                long written = created + changed + deleted;
                if (isAt(rows, storedKey) && StoredKeys.isData(storedKey)) {
                    Change newest = VersionReader.changeAt(rows);
                    Optional<Moment> conflict = later.conflict(key, newest);
                    if (conflict.isEmpty() && !keys.isGivenUp(i)) {
                        look(storedKey, newest, rows, false);
                    } else if (lookAtConflict(key, newest, conflict.orElse(newest.at()), rows)
                            && !undo.skipsConflicts()) {
                        coincidences.add(storedKey, later.writes(key, newest));
                    }
                } else {
                    leave(storedKey, LeftKey.Reason.LOST);
                }
                if (created + changed + deleted == written && next.isEmpty()) {
                    keys.giveUp(i);
                }
            }
        }
        for (LeftKey key : isEmpty() ? List.<LeftKey>of() : coincidences.find(values)) {
            unchanged--;
            leave(key);
        }
    }

    /// A key that has changed since is no conflict if it has the wanted value, or if its old
    /// version would not return in any case.
    ///
    /// @return whether it has the wanted value
    private boolean lookAtConflict(WrittenKeys.Written key, Change newest, Moment other, RowCursor rows)
            throws IOException {
        byte[] storedKey = key.storedKey();
        Optional<Change.Put> live = live(storedKey, newest);
        Optional<Change.Put> old = then.seen(rows, storedKey);
        if (newest.at().removalRevision() > revision) {
            checkNotTrimmed(key);
        }
        if (old.isPresent() && old.get().lease() != 0 && oldLeases.leaseOf(old.get(), live) == 0) {
            leave(storedKey, oldLeases.whyNot(old.get()));
        } else if (other.isOfRemoval() && other.revision() <= key.last()) {
            leave(storedKey, LeftKey.Reason.LOST);
        } else if (isBack(storedKey, newest, live, old)) {
            keep(newest);
            return true;
        } else {
            leave(new LeftKey(Key.ofStored(storedKey), LeftKey.Reason.CHANGED, other.revision(), values.author(other)));
        }
        return false;
    }

    /// Refuses an undo if only a trim has come after it, which has taken the version to bring back.
    private void checkNotTrimmed(WrittenKeys.Written key) throws IOException {
        if (now.newestSeen(key.storedKey())
                .filter(it -> it.at().revision() == key.last())
                .isPresent()) {
            then.checkRemembered(key.storedKey());
        }
    }

    private void goBackTo(long earlier) {
        if (earlier != revision) {
            revision = earlier;
            then = read.reader(View.at(earlier));
        }
    }

    /// Whether a key is again what it was at the earlier revision.
    private boolean isBack(byte[] storedKey, Change newest, Optional<Change.Put> live, Optional<Change.Put> old)
            throws IOException {
        if (live.isEmpty()) {
            return old.isEmpty() && !then.mayHaveLost(storedKey, newest);
        }
        return old.isPresent()
                && (live.get().lease() == 0) == (old.get().lease() == 0)
                && oldValues.isWanted(
                        storedKey, live.get(), old.get(), newest.at().removalRevision() <= revision);
    }

    private static boolean isAt(RowCursor rows, byte[] storedKey) {
        return rows.valid() && Arrays.equals(rows.key(), storedKey);
    }

    /// @param rows at the newest change of the key
    /// @param keepsNewer whether the key stays if it did not exist at the earlier revision
    private void look(byte[] storedKey, Change newest, RowCursor rows, boolean keepsNewer) throws IOException {
        Optional<Change.Put> live = live(storedKey, newest);
        Optional<Change.Put> old = newest.at().revision() <= revision ? live : then.seen(rows, storedKey);
        if (newest.at().revision() > revision && isLastRank(newest.at())) {
            leave(storedKey, LeftKey.Reason.LOST);
        } else if (old.isPresent()) {
            bringBack(storedKey, newest, live, old.get());
        } else if (newest.at().revision() > revision && then.mayHaveLost(storedKey, newest)) {
            then.checkRemembered(storedKey);
            leave(storedKey, LeftKey.Reason.LOST);
        } else if (live.isPresent() && keepsNewer) {
            unchanged++;
        } else if (live.isPresent()) {
            delete(storedKey, newest.at());
        } else {
            noteRestorer(newest);
        }
    }

    private void keep(Change newest) {
        unchanged++;
        noteRestorer(newest);
    }

    private void noteRestorer(Change newest) {
        restoredBy = newest.at().revision() > revision
                ? Math.max(restoredBy, newest.at().revision())
                : restoredBy;
    }

    private void delete(byte[] storedKey, Moment last) throws IOException {
        if (hasRoomFor(storedKey)) {
            sink.change(storedKey, -1, 0, new Change.Delete(following(last, last.ordinal())));
            deleted++;
        }
    }

    private boolean hasRoomFor(byte[] storedKey) {
        if (isFull.getAsBoolean()) {
            endBefore(Key.ofStored(storedKey));
            return false;
        }
        changedKeys = changedKeys.with(storedKey);
        return true;
    }

    /// Leaves the keys from this one on for a further revision, unless it has ended earlier.
    public void endBefore(Key key) {
        next = next.or(() -> Optional.of(key));
    }

    /// Whether no rank could name a further change. A site could not send it, nor any after it.
    static boolean isLastRank(Moment last) {
        return Math.max(last.ordinal(), last.stamp()) >= Rank.NUMBER_MAX;
    }

    private void bringBack(byte[] storedKey, Change newest, Optional<Change.Put> live, Change.Put old)
            throws IOException {
        // A key that had no lease must not end with one that it has got since, and the reverse.
        long lease = newest.at().revision() > revision ? oldLeases.leaseOf(old, live.filter(_ -> isUndo)) : 0;
        boolean mayStay = live.isPresent()
                && (lease == 0
                        ? (live.get().lease() == 0) == (old.lease() == 0)
                        : live.get().lease() == lease);
        // After a removal, the old version may be another one than in the attempt before.
        boolean isAsBefore = newest.at().removalRevision() <= revision;
        if (mayStay && live.get().value().equals(old.value())) {
            keep(newest);
        } else if (old.lease() != 0 && lease == 0) {
            if (mayStay && oldValues.isWanted(storedKey, live.get(), old, isAsBefore)) {
                keep(newest);
            } else {
                leave(storedKey, oldLeases.whyNot(old));
            }
        } else if (!oldValues.isReadable(storedKey, old)) {
            leave(storedKey, LeftKey.Reason.LOST);
        } else if (mayStay && oldValues.isWanted(storedKey, live.get(), old, isAsBefore)) {
            keep(newest);
        } else {
            put(storedKey, newest.at(), live, old, lease);
        }
    }

    private void leave(byte[] storedKey, LeftKey.Reason reason) {
        leave(new LeftKey(Key.ofStored(storedKey), reason));
    }

    private void leave(LeftKey key) {
        leftKeys.add(key);
        if (leftKeys.size() == LEFT_KEYS_MAX || key.key().size() > LEFT_KEYS_MAX) {
            var _ = leftAlone();
        }
    }

    /// The keys that are left alone so far.
    public LeftAlone leftAlone() {
        left = left.plus(LeftAlone.of(leftKeys));
        leftKeys.clear();
        return left;
    }

    private Optional<Change.Put> live(byte[] storedKey, Change newest) throws IOException {
        return switch (newest) {
            case Change.Put live -> Optional.of(live);
            case Change.Delete _ -> Optional.empty();
            case Change.Removal _ -> now.find(storedKey);
        };
    }

    private void put(byte[] storedKey, Moment last, Optional<Change.Put> live, Change.Put old, long lease)
            throws IOException {
        if (!hasRoomFor(storedKey)) {
            return;
        }
        long createRevision = live.map(Change.Put::createRevision).orElse(0L);
        long version = live.map(Change.Put::version).orElse(0L) + 1;
        Change again = new Change.Put(following(last, last.ordinal() + 1), createRevision, version, lease, old.value());
        sink.change(storedKey, live.isPresent() ? 0 : 1, old.at().revision(), again);
        created += live.isPresent() ? 0 : 1;
        changed += live.isPresent() ? 1 : 0;
    }

    /// Returns the moment after the last one of a key. Its revision is not known yet.
    private Moment following(Moment last, long ordinal) {
        int subRevision = Math.toIntExact(created + changed + deleted);
        return new Moment(0, subRevision, ordinal, last.stamp() + 1, last.revision(), last.removalRevision())
                .by(author.number());
    }

    public Optional<Key> next() {
        return next;
    }

    public NoteRow.Keys changedKeys() {
        return changedKeys;
    }

    /// The newest revision that has given one of the keys its old value again; 0 for none.
    public long restoredBy() {
        return restoredBy;
    }

    /// How many keys get a value.
    public long puts() {
        return created + changed;
    }

    /// Whether no key changes.
    public boolean isEmpty() {
        return created + changed + deleted == 0;
    }

    /// Returns what a revert has found, with the numbers that [Reverted] describes.
    public Reverted reverted(long change, long at) {
        return new Reverted(change, at, created, changed, deleted, unchanged, leftAlone());
    }

    /// Like [#reverted], for [#deleteAll].
    public Deleted deleted(long at) {
        return new Deleted(at, deleted);
    }

    /// Like [#reverted], for an undo.
    public Undone undone(long change, long at) {
        return new Undone(change, at, created + changed + deleted, unchanged, leftAlone());
    }
}

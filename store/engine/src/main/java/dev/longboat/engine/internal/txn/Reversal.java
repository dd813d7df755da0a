package dev.longboat.engine.internal.txn;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.internal.Deleted;
import dev.longboat.api.internal.Rank;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.StoredValue;
import dev.longboat.engine.internal.lsm.ValueCheck;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.read.CatchUp;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.read.WrittenKeys;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.FormerLease;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Finds out what must happen to some keys, so that they become what they were at an earlier
/// revision. A key is compared as it is when the read begins with what a read of the earlier
/// revision sees.
///
/// A version that had a lease does not come back. It stood for a holder who may be long gone, as a
/// lock or a session does, and nobody would end it. Only an undo takes back an edit of such a key,
/// while the key exists and a lease can hold it.
///
/// An old value comes back only if it can be read, because it may take the place of one that is
/// whole. So it is read from the disk once, unless it is in its row. [KnownValues] lets the next
/// attempt do without that.
///
/// All of this ends by a [java.util.concurrent.CancellationException] when the thread is
/// interrupted.
///
/// Confined to one thread. Lifetime: borrows the table set, which also keeps the old values.
public final class Reversal {
    private static final int COMPARED_BYTES = 64 << 10;

    /// How many bytes of keys that are left alone are named, so that the answer reaches every
    /// client.
    private static final int LEFT_KEY_BYTES_MAX = 1 << 20;

    private final ReadState read;
    private final ValueReader values;
    private final ValueCheck check;
    private final KnownValues known;
    private final VersionReader now;
    private final Author author;
    private final Sink sink;
    /// The earlier revision. In an undo, each key has its own.
    private long revision;

    private VersionReader then;
    private boolean isUndo;
    private long realMillis;
    private long created;
    private long changed;
    private long deleted;
    private long unchanged;

    /// How many keys are left alone.
    private long left;

    /// The first of these keys.
    private final List<Key> leftKeys = new ArrayList<>();

    private int leftKeyBytes;

    /// Receives the changes, in the order of their keys.
    @FunctionalInterface
    public interface Sink {
        /// Receives the change of a key.
        ///
        /// @param keysDelta as in [dev.longboat.rows.DraftRow], like `valueRevision`
        void change(byte[] storedKey, int keysDelta, long valueRevision, Change change) throws IOException;
    }

    /// @param read begun with a view of the earlier revision
    /// @param known what earlier attempts of the same revert have left
    /// @param author who makes the changes
    public Reversal(ReadState read, ValueReader values, KnownValues known, long revision, Author author, Sink sink) {
        this.read = read;
        this.values = values;
        this.known = known;
        this.check = new ValueCheck(
                (pointer, target) -> {
                    Cancellation.check();
                    values.readFromDisk(pointer, target);
                },
                _ -> true);
        this.now = new VersionReader(read.set(), read.reach(), read.revision(), View.NEWEST);
        this.then = new VersionReader(read.set(), read.reach(), read.revision(), View.at(revision));
        this.revision = revision;
        this.author = author;
        this.sink = sink;
        known.beginAttempt();
    }

    /// Goes through the keys of a range, but for those under some prefixes.
    ///
    /// @throws InvalidRequestException when one has changed after [Revert#unchangedSince]
    public void run(Revert revert) throws IOException {
        List<KeyRange> parts = revert.keys().without(revert.leftOut());
        for (KeyRange keys : parts) {
            checkKept(keys, revision);
            checkKept(keys, revert.unchangedSince());
        }
        for (KeyRange keys : parts) {
            walk(keys, (storedKey, rows) -> {
                checkUnchanged(storedKey, rows.revision(), revert.unchangedSince());
                look(storedKey, VersionReader.changeAt(rows), rows, revert.keepsNewer());
            });
        }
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
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.LEASE_NOT_FOUND, "there is no lease " + lease);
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
            while (rows.valid() && Arrays.compareUnsigned(rows.key(), to) < 0) {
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

    /// Goes through keys that some revisions have written. Those that another revision has changed
    /// since the first of these writes are left alone, and so are those that do not belong to
    /// programs. A removal cannot be taken back.
    ///
    /// @param keys in order
    /// @param untouched the keys of programs among them that may still come back. Those that turn
    ///     out to have changed are taken out, so that their next changes disturb no attempt
    /// @param realMillis the time by which deadlines are judged
    public void undo(Revisions revisions, List<WrittenKeys.Written> keys, Set<byte[]> untouched, long realMillis)
            throws IOException {
        this.realMillis = realMillis;
        isUndo = true;
        try (RowCursor rows = read.set().cursor()) {
            for (WrittenKeys.Written key : keys) {
                byte[] storedKey = key.storedKey();
                Cancellation.check();
                checkKept(KeyRange.only(Key.ofStored(storedKey)), revisions.first() - 1);
                if (rows.valid()) {
                    CatchUp.skip(rows, storedKey, read.revision());
                } else {
                    rows.seek(storedKey, read.revision());
                }
                OptionalLong before = isAt(rows, storedKey) && untouched.contains(storedKey)
                        ? before(revisions, key, VersionReader.changeAt(rows).at())
                        : OptionalLong.empty();
                if (before.isPresent()) {
                    goBackTo(before.getAsLong());
                    look(storedKey, VersionReader.changeAt(rows), rows, false);
                } else {
                    untouched.remove(storedKey);
                    if (revisions.first() < revisions.last() && isAt(rows, storedKey) && isBack(revisions, key, rows)) {
                        unchanged++;
                    } else {
                        checkNotTrimmed(revisions, key);
                        leave(storedKey);
                    }
                }
            }
        }
    }

    /// Refuses an undo if only a trim has come after it, which has taken the version to bring back.
    private void checkNotTrimmed(Revisions revisions, WrittenKeys.Written key) throws IOException {
        if (now.newestSeen(key.storedKey())
                .filter(it -> it.at().revision() == key.last())
                .isPresent()) {
            goBackTo(revisions.spanOf(key.first()).orElseThrow().first() - 1);
            then.checkRemembered(key.storedKey());
        }
    }

    private void goBackTo(long earlier) {
        revision = earlier;
        then = new VersionReader(read.set(), read.reach(), read.revision(), View.at(earlier));
    }

    /// Whether a key that has changed since is again what it was before the revisions. An undo that
    /// is run again after an interruption must not name its own work as a conflict.
    private boolean isBack(Revisions revisions, WrittenKeys.Written key, RowCursor rows) throws IOException {
        goBackTo(revisions.spanOf(key.first()).orElseThrow().first() - 1);
        byte[] storedKey = key.storedKey();
        Change newest = VersionReader.changeAt(rows);
        if (newest.at().removalRevision() > revision) {
            return false;
        }
        Optional<Change.Put> old = then.seen(rows, storedKey);
        if (!(newest instanceof Change.Put live)) {
            return old.isEmpty() && !then.mayHaveLost(storedKey, newest);
        }
        return old.isPresent()
                && live.lease() == old.get().lease()
                && (live.value().equals(old.get().value())
                        || (isReadable(storedKey, old.get()) && isSame(storedKey, live.at(), live, old.get())));
    }

    /// Returns the revision to which an undo brings a key back. It is empty if a change since then
    /// is a removal, or is not among the revisions.
    private OptionalLong before(Revisions revisions, WrittenKeys.Written key, Moment newest) throws IOException {
        Optional<Revisions.Span> span = revisions.spanOf(newest.revision());
        while (span.isPresent() && span.get().first() > key.first()) {
            span = read.set()
                    .find(key.storedKey(), span.get().first() - 1)
                    .flatMap(older -> revisions.spanOf(older.at().revision()));
        }
        return span.isPresent() && newest.removalRevision() < span.get().first()
                ? OptionalLong.of(span.get().first() - 1)
                : OptionalLong.empty();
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
            leave(storedKey);
        } else if (old.isPresent()) {
            bringBack(storedKey, newest.at(), live, old.get());
        } else if (newest.at().revision() > revision && then.mayHaveLost(storedKey, newest)) {
            then.checkRemembered(storedKey);
            leave(storedKey);
        } else if (live.isPresent() && keepsNewer) {
            unchanged++;
        } else if (live.isPresent()) {
            delete(storedKey, newest.at());
        }
    }

    private void delete(byte[] storedKey, Moment last) throws IOException {
        sink.change(storedKey, -1, 0, new Change.Delete(following(last, last.ordinal())));
        deleted++;
    }

    /// Whether no rank could name a further change. A site could not send it, nor any after it.
    static boolean isLastRank(Moment last) {
        return Math.max(last.ordinal(), last.stamp()) >= Rank.NUMBER_MAX;
    }

    private void bringBack(byte[] storedKey, Moment last, Optional<Change.Put> live, Change.Put old)
            throws IOException {
        // A key that had no lease must not end with one that it has got since, and the reverse.
        long lease = isUndo && live.isPresent() ? leaseAfterUndo(live.get(), old) : 0;
        boolean mayStay = live.isPresent()
                && (lease == 0
                        ? (live.get().lease() == 0) == (old.lease() == 0)
                        : live.get().lease() == lease);
        if (mayStay && live.get().value().equals(old.value())) {
            unchanged++;
        } else if (!isReadable(storedKey, old)) {
            leave(storedKey);
        } else if (mayStay && isSame(storedKey, last, live.get(), old)) {
            unchanged++;
        } else if (old.lease() != 0 && lease == 0) {
            leave(storedKey);
        } else {
            put(storedKey, last, live, old, lease);
        }
    }

    /// Returns the lease under which an edit can be taken back; 0 for none. That is the old lease
    /// while it lives. A put with a time to live ends the lease of the time before it, so then the
    /// key keeps the new one, unless the deadline of the old value has passed.
    private long leaseAfterUndo(Change.Put live, Change.Put old) throws IOException {
        if (old.lease() == 0 || live.createRevision() != old.createRevision()) {
            return 0;
        }
        if (LeaseRows.holding(read.set(), old, read.revision()).isPresent()) {
            return old.lease();
        }
        LeaseRows.Kind kind = LeaseRows.find(read.set(), live.lease(), read.revision())
                .filter(row -> row.createRevision() <= live.at().revision())
                .map(LeaseRows.Kind::of)
                .orElse(LeaseRows.Kind.GRANTED);
        boolean hasOwnTime = switch (kind) {
            case GRANTED -> false;
            case IMPLICIT -> true;
            case EXPIRING ->
                FormerLease.of(old.lease(), old.at().revision(), read.set())
                        .filter(former -> former.deadlineMillis() > realMillis)
                        .isPresent();
        };
        return hasOwnTime ? live.lease() : 0;
    }

    private boolean isReadable(byte[] storedKey, Change.Put version) throws IOException {
        Stored value = version.value();
        return isReadable(value)
                || (values.awaitRepair(storedKey, version.at().revision(), value, _ -> true) && isReadable(value));
    }

    private boolean isReadable(Stored value) throws IOException {
        if (known.whole().answer(value).isPresent()) {
            return true;
        }
        try {
            return UnreadableException.unlessDamaged(() -> {
                check.check(value);
                known.whole().add(value, true);
                return true;
            });
        } catch (UnreadableException _) {
            return false;
        }
    }

    private void leave(byte[] storedKey) {
        left++;
        if (leftKeys.size() < Undone.KEYS_NAMED_MAX && leftKeyBytes < LEFT_KEY_BYTES_MAX) {
            leftKeys.add(Key.ofStored(storedKey));
            leftKeyBytes += storedKey.length;
        }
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
        Change.Put again = new Change.Put(
                following(last, last.ordinal() + 1),
                live.map(Change.Put::createRevision).orElse(0L),
                live.map(Change.Put::version).orElse(0L) + 1,
                lease,
                old.value());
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

    /// Whether two versions of a key have the same value. This seldom needs to read them. The old
    /// value is known to be readable, and a living one that is not counts as another value.
    private boolean isSame(byte[] storedKey, Moment last, Change.Put live, Change.Put old) throws IOException {
        boolean differs = live.value().length() != old.value().length()
                || (live.value() instanceof Stored.Framed one
                        && old.value() instanceof Stored.Framed other
                        && one.pointer().crc32c() != other.pointer().crc32c());
        if (differs) {
            return false;
        }
        Optional<Boolean> answer = known.same().answer(live.value());
        // After a removal, the old version may be another one than in the attempt before.
        if (answer.isPresent() && last.removalRevision() <= revision) {
            return answer.get();
        }
        try (InputStream here = open(storedKey, live);
                InputStream there = open(storedKey, old)) {
            boolean isSame = haveSameBytes(here, there);
            known.same().add(live.value(), isSame);
            return isSame;
        } catch (CorruptionException _) {
            return false;
        }
    }

    private static boolean haveSameBytes(InputStream one, InputStream other) throws IOException {
        while (true) {
            Cancellation.check();
            byte[] next = one.readNBytes(COMPARED_BYTES);
            if (!Arrays.equals(next, other.readNBytes(COMPARED_BYTES))) {
                return false;
            }
            if (next.length < COMPARED_BYTES) {
                return true;
            }
        }
    }

    private InputStream open(byte[] storedKey, Change.Put version) {
        return new StoredValue(version.value(), values, storedKey, version.at().revision()).open();
    }

    /// How many keys get a value.
    public long puts() {
        return created + changed;
    }

    /// Whether no key changes.
    public boolean isEmpty() {
        return created + changed + deleted == 0;
    }

    /// Returns what was found.
    ///
    /// @param at the revision to name, as [Reverted] says
    public Reverted reverted(long at) {
        List<Key> named = leftKeys.subList(0, Math.min(leftKeys.size(), Reverted.KEYS_NAMED_MAX));
        return new Reverted(at, created, changed, deleted, unchanged, left, named);
    }

    /// Returns what [#deleteAll] has found.
    ///
    /// @param at the revision to name, as [Deleted] says
    public Deleted deleted(long at) {
        return new Deleted(at, deleted);
    }

    /// Returns what was found of the keys of a revision.
    ///
    /// @param at the revision to name, as [Undone] says
    public Undone undone(long at) {
        return new Undone(at, created + changed + deleted, unchanged, left, leftKeys);
    }
}

package dev.longboat.engine.internal.commit;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.UndoBatch;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.read.WrittenKeys;
import dev.longboat.engine.internal.read.WrittenKeys.Written;
import dev.longboat.engine.internal.txn.KnownValues;
import dev.longboat.engine.internal.txn.Reversal;
import dev.longboat.rows.Author;
import dev.longboat.rows.StoredKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/// Takes revisions back: finds the keys that they wrote, and has [Reverts] bring these back. Safe
/// for concurrent use.
public final class Undoer {
    /// The most ranges in which keys are watched while they are brought back. If there are more
    /// keys, neighbours share a range.
    private static final int RANGES_MAX = 256;

    /// How much memory the keys may take that are looked at together, if nothing is changed.
    private static final long PAGE_BYTES = 1 << 20;

    private final RevertAttempt.Parts parts;
    private final Reverts reverts;
    private final long bytesMax;

    Undoer(RevertAttempt.Parts parts, Reverts reverts, long bytesMax) {
        this.parts = parts;
        this.reverts = reverts;
        this.bytesMax = bytesMax;
    }

    /// Does what `Store.undo` says of one revision.
    public Undone undo(long revision, String author, Consumer<Key> check, int rowsMax) {
        parts.writer().checkMayWait();
        List<Written> keys = checkedKeys(revision, check, rowsMax);
        return carryOut(Revisions.of(revision), keys, author);
    }

    /// Returns the keys that a revision has changed, after `check` has been told each of them.
    public List<Written> checkedKeys(long revision, Consumer<Key> check, int rowsMax) {
        checkIsChange(revision);
        List<Written> keys = new ArrayList<>();
        for (Keyspace space : List.of(Keyspace.DATA, Keyspace.ACCESS)) {
            forEach(Undo.of(Revisions.of(revision)).within(KeyRange.prefix(space, "")), rowsMax, keys::add);
        }
        keys.forEach(key -> check.accept(Key.ofStored(key.storedKey())));
        return keys;
    }

    /// Shows a visitor each key that the revisions have written.
    public void forEach(Undo undo, long rowsMax, Consumer<Written> visitor) {
        try (ReadState read = beginBefore(undo.revisions())) {
            WrittenKeys keys = new WrittenKeys(read, undo, rowsMax);
            for (Optional<Written> key = keys.next(); key.isPresent(); key = keys.next()) {
                visitor.accept(key.get());
            }
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Does what `StoreCore.undoBatch` says.
    public UndoBatch batch(Undo undo, String author) {
        parts.writer().checkMayWait();
        List<Written> keys;
        Optional<Written> next;
        try (ReadState read = beginBefore(undo.revisions())) {
            WrittenKeys written = new WrittenKeys(read, undo, Long.MAX_VALUE);
            keys = take(written, bytesMax);
            next = written.next();
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
        while (true) { // Only a draft tells how much memory the old values take.
            try {
                return new UndoBatch(
                        carryOut(undo.revisions(), keys, author), next.map(key -> Key.ofStored(key.storedKey())));
            } catch (InvalidRequestException e) {
                if (e.reason() != InvalidRequestException.Reason.TRANSACTION_TOO_LARGE || keys.size() < 2) {
                    throw e;
                }
                next = Optional.of(keys.get(keys.size() / 2));
                keys = keys.subList(0, keys.size() / 2);
            }
        }
    }

    /// Does what `Store.foreseeUndo` says.
    public Undone foresee(Undo undo, ObjLongConsumer<Key> changed) {
        parts.reads().barrier().awaitCurrent(); // The past is compared with the present.
        parts.reads().barrier().checkServesData();
        try (ReadState read = beginBefore(undo.revisions())) {
            long before = undo.revisions().first() - 1;
            Reversal reversal = new Reversal(
                    read,
                    parts.reads().values(),
                    new KnownValues(),
                    before,
                    Author.NOBODY,
                    (storedKey, _, old, _) ->
                            changed.accept(Key.ofStored(storedKey), old == 0 ? 0 : Math.max(old, before)));
            WrittenKeys written = new WrittenKeys(read, undo, Long.MAX_VALUE);
            for (List<Written> keys = take(written, PAGE_BYTES); !keys.isEmpty(); keys = take(written, PAGE_BYTES)) {
                reversal.undo(
                        undo.revisions(), keys, ofPrograms(keys), parts.lessor().realMillis());
            }
            return reversal.undone(0);
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Returns the next keys, until their rows would take so many bytes even without values.
    private static List<Written> take(WrittenKeys written, long bytes) throws IOException {
        List<Written> keys = new ArrayList<>();
        for (long left = bytes; left > 0; ) {
            Optional<Written> key = written.next();
            if (key.isEmpty()) {
                break;
            }
            keys.add(key.get());
            left -= key.get().storedKey().length + DraftWriter.ROW_OVERHEAD_BYTES;
        }
        return keys;
    }

    private Undone carryOut(Revisions revisions, List<Written> keys, String author) {
        Set<byte[]> untouched = ofPrograms(keys);
        RevertAttempt.Plan plan = new RevertAttempt.Plan(
                around(List.copyOf(untouched)),
                untouched::contains,
                revisions.first() - 1,
                reversal ->
                        reversal.undo(revisions, keys, untouched, parts.lessor().realMillis()));
        return reverts.carryOut(plan, author, Reversal::undone);
    }

    private static Set<byte[]> ofPrograms(List<Written> keys) {
        Set<byte[]> sorted = new ConcurrentSkipListSet<>(Arrays::compareUnsigned);
        keys.stream().map(Written::storedKey).filter(StoredKeys::isData).forEach(sorted::add);
        return sorted;
    }

    /// Refuses a revision that no change can have.
    public static void checkIsChange(long revision) {
        if (revision < 2) { // A store begins at revision 1, and View takes 0 for the newest one.
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "revision " + revision + " cannot be undone: the first change of a store has revision 2");
        }
    }

    /// Begins to read just before some revisions, after making sure that each span can be read. A
    /// refusal of the future names a revision that the caller has asked for.
    private ReadState beginBefore(Revisions revisions) {
        checkIsChange(revisions.first());
        try {
            revisions
                    .spans()
                    .forEach(span ->
                            parts.reads().begin(View.at(span.first() - 1)).close());
            parts.reads().begin(View.at(revisions.last())).close();
            return parts.reads().begin(View.at(revisions.first() - 1));
        } catch (RevisionException e) {
            throw e.reason() == RevisionException.Reason.FUTURE
                    ? RevisionException.future(revisions.last(), e.limit())
                    : e;
        }
    }

    /// Returns ranges that hold these keys of programs, and few others.
    ///
    /// @param storedKeys in order
    private static List<KeyRange> around(List<byte[]> storedKeys) {
        int each = Math.ceilDiv(storedKeys.size(), RANGES_MAX);
        List<KeyRange> ranges = new ArrayList<>();
        for (int first = 0; first < storedKeys.size(); first += each) {
            int last = Math.min(storedKeys.size(), first + each) - 1;
            byte[] from = Key.ofStored(storedKeys.get(first)).bytes();
            byte[] to = Key.ofStored(storedKeys.get(last)).bytes();
            ranges.add(KeyRange.between(from, Arrays.copyOf(to, to.length + 1)));
        }
        return ranges;
    }
}

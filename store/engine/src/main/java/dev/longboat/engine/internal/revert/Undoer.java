package dev.longboat.engine.internal.revert;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.internal.Batch;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.read.Notes;
import dev.longboat.engine.internal.read.WrittenKeys;
import dev.longboat.engine.internal.read.WrittenKeys.Written;
import dev.longboat.engine.internal.txn.Reversal;
import dev.longboat.engine.internal.txn.UndoKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/// Takes changes back: finds the keys that they wrote, and has [Reverts] bring these back. Safe for
/// concurrent use.
public record Undoer(RevertAttempt.Parts parts, Reverts reverts, long bytesMax) {
    /// How much memory the keys may take that are looked at together, if nothing is changed.
    private static final long PAGE_BYTES = 1 << 20;

    /// Returns an undo with all revisions of its changes, after making sure that they can be read.
    /// The note of a single change narrows its range.
    public Undo whole(Undo undo) {
        checkIsChange(undo.revisions().first());
        try (ReadState read = parts.reads().begin(View.at(undo.revisions().last()))) {
            Revisions all = notes(read).whole(undo.revisions());
            all.spans()
                    .forEach(span ->
                            parts.reads().begin(View.at(span.first() - 1)).close());
            Revisions numbers = notes(read).numbered(undo.revisions());
            KeyRange keys = numbers.first() < numbers.last()
                    ? undo.keys()
                    : notes(read)
                            .of(numbers.first())
                            .map(note -> note.keys().within(undo.keys()))
                            .orElse(undo.keys());
            return new Undo(all, keys, undo.leftOut(), undo.skipsConflicts());
        } catch (RevisionException e) {
            throw e.reason() == RevisionException.Reason.TRIMMED
                            && e.limit() > undo.revisions().last()
                    ? RevisionException.trimmed(undo.revisions().first() - 1, e.limit())
                    : e;
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    private static Notes notes(ReadState read) {
        return new Notes(read.set(), read.reach(), read.revision());
    }

    /// Shows a visitor each key that the revisions of a [#whole] undo have written.
    public void forEach(Undo undo, long rowsMax, Consumer<Written> visitor) {
        try (ReadState read = beginBefore(undo)) {
            WrittenKeys keys = new WrittenKeys(read, undo, rowsMax);
            for (Optional<Written> key = keys.next(); key.isPresent(); key = keys.next()) {
                visitor.accept(key.get());
            }
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Does what `StoreCore.undoBatch` says.
    public Batch<Undone> batch(Undo asked, String author, Batch.Start start) {
        parts.writer().checkMayWait();
        Undo undo = whole(asked);
        UndoKeys keys;
        Optional<Key> beyond;
        NoteRow.Purpose purpose;
        try (ReadState read = beginBefore(undo)) {
            WrittenKeys written = new WrittenKeys(read, undo, Long.MAX_VALUE);
            keys = new UndoKeys(take(written, bytesMax));
            beyond = written.next().map(key -> Key.ofStored(key.storedKey()));
            purpose = NoteRow.Purpose.undoing(notes(read).numbered(asked.revisions()));
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
        RevertAttempt.Plan plan = new RevertAttempt.Plan(
                keys.ranges(), keys::matters, undo.revisions().first() - 1, reversal -> {
                    reversal.undo(undo, keys, parts.keepsNotes().getAsBoolean());
                    beyond.ifPresent(reversal::endBefore);
                });
        Reverts.Check check = (found, rest) -> {
            LeftAlone later = rest.map(
                            next -> look(undo.from(next), (_, _) -> {}).leftAlone())
                    .orElse(LeftAlone.NONE);
            LeftAlone left = found.leftAlone().plus(later);
            if (left.conflicts() > 0 && !undo.skipsConflicts()) {
                throw InvalidRequestException.conflicts(left);
            }
        };
        return reverts.batch(plan, author, start, purpose, check, Reversal::undone);
    }

    /// Does what `Store.foreseeUndo` says.
    public Undone foresee(Undo undo, ObjLongConsumer<Key> changed) {
        parts.reads().barrier().awaitCurrent(); // The past is compared with the present.
        parts.reads().barrier().checkServesData();
        return look(whole(undo), changed);
    }

    private Undone look(Undo undo, ObjLongConsumer<Key> changed) {
        long before = undo.revisions().first() - 1;
        try (ReadState read = beginBefore(undo)) {
            Reversal reversal = parts.preview(
                    read,
                    before,
                    (storedKey, _, old, _) ->
                            changed.accept(Key.ofStored(storedKey), old == 0 ? 0 : Math.max(old, before)));
            WrittenKeys written = new WrittenKeys(read, undo, Long.MAX_VALUE);
            for (List<Written> keys = take(written, PAGE_BYTES); !keys.isEmpty(); keys = take(written, PAGE_BYTES)) {
                reversal.undo(undo, new UndoKeys(keys), parts.keepsNotes().getAsBoolean());
            }
            return reversal.undone(0, 0);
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

    /// Refuses a revision that no change can have.
    public static void checkIsChange(long revision) {
        if (revision < 2) { // A store begins at revision 1, and View takes 0 for the newest one.
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "revision " + revision + " cannot be undone: the first change of a store has revision 2");
        }
    }

    private ReadState beginBefore(Undo undo) {
        return parts.reads().begin(View.at(undo.revisions().first() - 1));
    }
}

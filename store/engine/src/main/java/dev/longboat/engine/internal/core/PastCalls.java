package dev.longboat.engine.internal.core;

import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Operation;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.internal.Batch;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.read.ChangeLog;
import dev.longboat.engine.internal.read.Differences;
import dev.longboat.engine.internal.revert.Undoer;
import dev.longboat.engine.internal.txn.NoteEvaluation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The calls that list changes and take them back, with the parameters that only servers give.
/// Safe for concurrent use.
public final class PastCalls {
    private final StoreCore core;
    private final OpenStore parts;

    PastCalls(StoreCore core) {
        this.core = core;
        this.parts = core.parts();
    }

    /// Does what `Store.log` says.
    ///
    /// @param keys the parts of the query's keys that count, in order
    public LogPage log(LogQuery query, List<KeyRange> keys) {
        try (ReadState read = beginNewest("the log")) {
            if (query.revision() > read.revision()) {
                throw RevisionException.future(query.revision(), read.revision());
            }
            return new ChangeLog(read, parts.values(), query).page(keys);
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Does what `Store.diff` says.
    ///
    /// @param keys as for [#log]
    public DiffPage diff(DiffQuery query, List<KeyRange> keys) {
        try (ReadState read = beginNewest("a diff")) {
            Differences differences = new Differences(read, parts.values(), query);
            if (query.change() != 0) {
                return differences.of(undoer().whole(Undo.of(query.change())).revisions(), keys);
            }
            long to = query.to() == 0 ? read.revision() : query.to();
            for (long revision : List.of(query.from(), to)) {
                if (revision > read.revision()) {
                    throw RevisionException.future(revision, read.revision());
                }
                parts.reads().begin(View.at(revision)).close();
            }
            return differences.between(keys, to);
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    private ReadState beginNewest(String call) {
        core.beginAlone(call);
        parts.reads().barrier().checkServesData();
        return parts.reads().begin(View.NEWEST);
    }

    /// Does what `Store.eraseMessage` says.
    public boolean eraseMessage(long change, String author) {
        core.beginAlone("the erasure of a message");
        Undoer.checkIsChange(change);
        return core.intake()
                .commit(Transaction.of(new Operation.Erase(NoteRow.ERASED, change))
                        .by(author))
                .changed();
    }

    /// Takes changes back for as many of the first keys as fit into one new revision. Unless an
    /// earlier batch has done so, it first checks all keys.
    public Batch<Undone> undoBatch(Undo undo, String author, Batch.Start start) {
        String name = core.afterOwn("an undo", author);
        Undoer.checkIsChange(undo.revisions().first());
        Optional<Batch.Start> sent = sent(start);
        if (sent.isEmpty() && !start.isChecked() && !undo.skipsConflicts()) { // A leader of 1.5.0 would skip them.
            LeftAlone left = undoer().foresee(undo, (_, _) -> {}).leftAlone();
            if (left.conflicts() > 0) {
                throw InvalidRequestException.conflicts(left);
            }
        }
        return core.perform(new UndoRequests.UndoSet(undo, name, sent));
    }

    /// Like [#undoBatch], for a revert.
    public Batch<Reverted> revertBatch(Revert revert, String author, Batch.Start start) {
        if (revert.revision() < 1) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "a revert goes back to a revision from 1, not to " + revert.revision());
        }
        String name = core.afterOwn("a revert", author);
        return core.perform(new UndoRequests.RevertRange(revert, name, sent(start)));
    }

    /// Returns what the leader is told of a start; nothing if it may be of release 1.5.0.
    private Optional<Batch.Start> sent(Batch.Start start) {
        if (parts.keepsNotes()) {
            return Optional.of(start);
        }
        NoteEvaluation.checkMayDrop(start.note());
        return Optional.empty();
    }

    /// Shows a visitor each key that the changes have written, for example to check rights.
    ///
    /// @throws InvalidRequestException when more than `rowsMax` rows must be read to find them
    public void forEachKey(Undo undo, long rowsMax, Consumer<Key> visitor) {
        undoer().forEach(whole(undo), rowsMax, key -> visitor.accept(Key.ofStored(key.storedKey())));
    }

    /// Returns a part of the range of an undo that has all of its keys, without a look at them.
    public KeyRange keysOf(Undo undo) {
        return whole(undo).keys();
    }

    /// A node that lags would not know the last revisions of a change.
    private Undo whole(Undo undo) {
        core.checkOpen();
        parts.reads().barrier().awaitCurrent();
        return undoer().whole(undo);
    }

    private Undoer undoer() {
        return core.reverts().undoer();
    }
}

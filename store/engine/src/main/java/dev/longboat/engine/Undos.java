package dev.longboat.engine;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.Undo;
import dev.longboat.api.UndoBatch;
import dev.longboat.api.Undone;
import dev.longboat.engine.internal.commit.Undoer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/// Takes back sets of revisions in a [Store], with previews and in batches. Every method blocks on
/// disk, and throws a [dev.longboat.api.RevisionException] if the revision before the first one can
/// no longer be read. Safe for concurrent use.
public final class Undos {
    private final Store store;
    private final List<Key> leftOut;

    Undos(Store store, List<Key> leftOut) {
        this.store = store;
        this.leftOut = List.copyOf(leftOut);
    }

    /// Returns undos that neither change nor count the keys under these prefixes, whose past may
    /// therefore be forgotten. A transaction may then be taken back only in part.
    public Undos without(List<Key> prefixes) {
        return new Undos(store, prefixes);
    }

    /// Takes the revisions back, in one new revision if the keys fit, and otherwise [#batch] by
    /// batch. If a batch fails, those before it have taken effect, and a second call does the rest.
    ///
    /// @param author who does it; empty for nobody
    public Undone run(Undo undo, String author) {
        UndoBatch batch = batch(undo, author);
        Undone sum = batch.undone();
        while (batch.next().isPresent()) {
            batch = batch(undo.from(batch.next().get()), author);
            sum = sum.plus(batch.undone());
        }
        return sum;
    }

    /// Does what [Store#undo(long, String, Consumer, int)] says.
    Undone runOne(long revision, String author, Consumer<Key> check, int rowsMax) {
        Undoer undoer = store.reverts.undoer(List.of());
        if (!store.isReplica()) {
            return undoer.undo(revision, author, check, rowsMax);
        }
        undoer.checkedKeys(revision, check, rowsMax);
        return store.parts.leader().perform(new Request.Undo(revision, author), store);
    }

    /// Takes the revisions back for as many of the first keys as fit into one new revision.
    public UndoBatch batch(Undo undo, String author) {
        Undoer.checkIsChange(undo.revisions().first());
        return store.parts.leader().perform(new Request.UndoSet(undo, leftOut, store.afterOwn(author)), store);
    }

    /// Returns what [#run] would do now, with 0 as the revision, and changes nothing.
    ///
    /// @param changed is told each key that would change, and a revision at which it had the value
    ///     that comes back; 0 if it would be deleted
    public Undone foresee(Undo undo, ObjLongConsumer<Key> changed) {
        store.checkOpen();
        return store.reverts.undoer(leftOut).foresee(undo, changed);
    }

    /// Shows a visitor each key that the revisions have written, for example to check rights.
    ///
    /// @throws InvalidRequestException when more than `rowsMax` rows must be read to find them
    public void forEachKey(Undo undo, long rowsMax, Consumer<Key> visitor) {
        store.checkOpen();
        store.reverts.undoer(leftOut).forEach(undo, rowsMax, key -> visitor.accept(Key.ofStored(key.storedKey())));
    }
}

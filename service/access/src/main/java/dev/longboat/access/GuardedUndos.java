package dev.longboat.access;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.UndoBatch;
import dev.longboat.engine.Store;
import java.util.function.ObjLongConsumer;

/// Takes revisions back as one principal may. They need the right to every key that the revisions
/// have written within the range. A refusal does not name the key, because they did not name it
/// either and may not know it. Safe for concurrent use.
public final class GuardedUndos {
    /// How many rows are read to find out what revisions have changed, for somebody who lacks the
    /// right to the whole range. It takes about a second.
    private static final int ROWS_MAX = 1_000_000;

    private final Store store;
    private final GuardedStore guard;
    private final Principal principal;
    private final WriteFilter filter;

    GuardedUndos(Store store, GuardedStore guard, WriteFilter filter) {
        this.store = store;
        this.guard = guard;
        this.principal = guard.principal();
        this.filter = filter;
    }

    /// See [Store#undo(Undo, String)].
    public Undone run(Undo undo) {
        require(Right.WRITE, undo);
        return store.undo(undo, principal.name());
    }

    /// See `StoreCore.undoBatch`.
    public UndoBatch batch(Undo undo) {
        require(Right.WRITE, undo);
        return store.core().undoBatch(undo, principal.name());
    }

    /// See [Store#foreseeUndo].
    public Undone foresee(Undo undo, ObjLongConsumer<Key> changed) {
        require(Right.READ, undo);
        return store.foreseeUndo(undo, changed);
    }

    Undone undo(long revision) {
        guard.requireSomewhere(Right.WRITE);
        int rowsMax = principal.rights().allowOnAll(Right.WRITE) ? Integer.MAX_VALUE : ROWS_MAX;
        return store.core()
                .undo(revision, principal.name(), key -> require(Right.WRITE, Revisions.of(revision), key), rowsMax);
    }

    private void require(Right right, Undo undo) {
        guard.requireSomewhere(right);
        if (!principal.rights().allow(right, undo.keys())) {
            store.core().forEachUndoKey(undo, ROWS_MAX, key -> require(right, undo.revisions(), key));
        } else if (right == Right.WRITE && filter.refuses(undo.keys())) {
            store.core().forEachUndoKey(undo, Long.MAX_VALUE, key -> filter.check(KeyRange.only(key)));
        }
    }

    private void require(Right right, Revisions revisions, Key key) {
        if (!principal.rights().allow(right, key)) {
            String which = revisions.first() == revisions.last()
                    ? "revision " + revisions + ", which has"
                    : "these revisions, which have";
            throw guard.refused(
                    DeniedException.to(principal, "undo " + which + " changed keys that they may not " + right.verb()));
        }
        if (!key.isIn(Keyspace.DATA)) {
            throw RefusedChangeException.invalid("revision " + revisions
                    + " has changed users, roles or tokens, and can only be undone by changing them again");
        }
        if (right == Right.WRITE) {
            filter.check(KeyRange.only(key));
        }
    }
}

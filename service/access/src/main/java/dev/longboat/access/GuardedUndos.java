package dev.longboat.access;

import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.api.Retention;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.internal.Batch;
import dev.longboat.api.internal.ChangeChain;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.PastCalls;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

/// Lists changes and takes them back, as one principal may. An undo needs the right to every key
/// that the changes have written within the range. A refusal does not name the key, because they
/// did not name it either and may not know it. Safe for concurrent use.
public final class GuardedUndos {
    /// How many rows are read to find out what revisions have changed, for somebody who lacks the
    /// right to the whole range. It takes about a second.
    private static final int ROWS_MAX = 1_000_000;

    private final Store store;
    private final PastCalls past;
    private final GuardedStore guard;
    private final Principal principal;
    private final WriteFilter filter;
    private final Note note;

    GuardedUndos(Store store, GuardedStore guard, WriteFilter filter, Note note) {
        this.store = store;
        this.past = store.core().past();
        this.guard = guard;
        this.principal = guard.principal();
        this.filter = filter;
        this.note = note;
    }

    /// See [Store#undo(Undo, String)].
    ///
    /// @throws RefusedChangeException when the revision has changed what is known about users
    public Undone run(Undo undo) {
        return new ChangeChain(note).undo(undo, this::batch, _ -> {});
    }

    /// See [PastCalls#undoBatch].
    public Batch<Undone> batch(Undo undo, Batch.Start start) {
        return discreetly(Right.WRITE, undo, allowed -> past.undoBatch(allowed, principal.name(), start));
    }

    /// See [PastCalls#revertBatch].
    public Batch<Reverted> batch(Revert revert, Batch.Start start) {
        guard.require(Right.WRITE, revert.keys());
        filter.check(revert.keys());
        return past.revertBatch(revert, principal.name(), start);
    }

    /// See [Store#foreseeUndo].
    public Undone foresee(Undo undo, ObjLongConsumer<Key> changed) {
        return discreetly(Right.READ, undo, allowed -> store.foreseeUndo(allowed, changed));
    }

    /// Runs what is allowed of an undo. A key with forgotten versions is not named, unless the
    /// principal may read the whole range.
    private <T> T discreetly(Right right, Undo undo, Function<Undo, T> call) {
        KeyRange keys = undo.keys();
        try {
            Undo allowed = allowed(right, undo);
            keys = allowed.keys();
            return call.apply(allowed);
        } catch (RevisionException e) {
            throw e.reason() == RevisionException.Reason.FORGOTTEN
                            && !principal.rights().allow(Right.READ, keys)
                    ? RevisionException.untold(e.asked(), e.limit())
                    : e;
        }
    }

    /// Whether changes keep their messages and their revisions together.
    public boolean keepsNotes() {
        return store.core().parts().keepsNotes();
    }

    /// Whether a value can still be read just after it has been replaced or deleted.
    public boolean keepsReplaced() {
        return !(store.settings().retention() instanceof Retention.Versions);
    }

    LogPage log(LogQuery query) {
        return past.log(query, readable(query.keys()));
    }

    DiffPage diff(DiffQuery query) {
        return past.diff(query, readable(query.keys()));
    }

    /// @param trail notes it in the audit trail
    boolean eraseMessage(long change, BiConsumer<String, String> trail) {
        guard.requireOnAll(Right.ADMIN, "erase the message of a change");
        boolean isErased = past.eraseMessage(change, principal.name());
        if (isErased) {
            trail.accept("sweep", "the message of change " + change + " was removed for good");
        }
        return isErased;
    }

    private List<KeyRange> readable(KeyRange keys) {
        List<KeyRange> parts = principal.rights().allowedParts(Right.READ, keys);
        if (parts.isEmpty()) {
            guard.require(Right.READ, keys);
        }
        return parts;
    }

    /// Returns an undo that is allowed. Its author may still be adding to a change, so the range is
    /// narrowed to what has been checked.
    private Undo allowed(Right right, Undo asked) {
        guard.requireSomewhere(right);
        Revisions revisions = asked.revisions();
        if (revisions.first() == revisions.last() && asked.keys().equals(KeyRange.all())) {
            past.forEachKey(
                    Undo.of(revisions).within(KeyRange.prefix(Keyspace.ACCESS, "")),
                    ROWS_MAX,
                    key -> require(right, revisions, key));
        }
        Undo undo = principal.rights().allow(right, asked.keys()) ? asked : asked.within(past.keysOf(asked));
        if (!principal.rights().allow(right, undo.keys())) {
            List<KeyRange> parts = principal.rights().allowedParts(right, undo.keys());
            Set<KeyRange> met = new HashSet<>();
            past.forEachKey(undo.skippingConflicts(), ROWS_MAX, key -> {
                require(right, revisions, key);
                parts.stream().filter(part -> part.contains(key)).forEach(met::add);
            });
            return met.size() == 1 ? undo.within(met.iterator().next()) : undo;
        } else if (right == Right.WRITE && filter.refuses(undo.keys())) {
            past.forEachKey(undo, Long.MAX_VALUE, key -> filter.check(KeyRange.only(key)));
        }
        return undo;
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

package dev.longboat.engine.internal.revert;

import dev.longboat.api.Key;
import dev.longboat.api.View;
import dev.longboat.api.internal.Rank;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.lsm.Watcher;
import dev.longboat.engine.internal.read.LastWrites;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.read.UnsharedKeys;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.engine.internal.txn.Reversal;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

/// Adds to a draft the settlements of what it replaces at a site, as a transaction does for its
/// puts and deletes (E26). Confined to one thread. Lifetime: borrows the table set.
final class DraftSettlements {
    private final ReadState read;
    private final SiteKeyHistory history;
    private final Reversal.Sink next;

    /// The place of the next settlement in its revision, behind all keys of programs.
    private int subRevision = 1 << 27;

    DraftSettlements(ReadState read, ValueReader values, Reversal.Sink next) {
        this.read = read;
        this.history = SiteKeyHistory.of(read, 0, values);
        this.next = next;
    }

    /// Returns a watcher of the registers that the draft of a plan may write.
    static Watcher watcher(RevertAttempt.Plan plan) {
        Predicate<byte[]> matters = register -> {
            Key key = SiteKeys.owning(Key.ofStored(register)).key();
            return plan.keys().stream().anyMatch(range -> range.contains(key))
                    && plan.matters().test(key.stored());
        };
        return new Watcher(SiteKeys.SETTLED_ANY, matters, 0, () -> {});
    }

    /// Returns a sink that passes each change on, with its settlement if it needs one.
    Reversal.Sink sink() throws IOException {
        if (!unlessDamaged(() -> history.tracksAt(Long.MAX_VALUE))) {
            return next;
        }
        UnsharedKeys unshared = UnsharedKeys.of(history.newest(SiteKeys.UNSHARED));
        return (storedKey, keysDelta, valueRevision, change) -> {
            Key key = Key.ofStored(storedKey);
            Change made =
                    change instanceof Change.Put put && unshared.readOnly().contains(key) ? asRival(put) : change;
            next.change(storedKey, keysDelta, valueRevision, made);
            if (StoredKeys.isData(storedKey) && (change instanceof Change.Put || !unshared.isWithdrawn(key))) {
                var _ = unlessDamaged(() -> settle(key));
            }
        };
    }

    /// A put of a read-only key takes no new ordinal; see `RefusedWrites`.
    private static Change asRival(Change.Put put) {
        Moment at = put.at();
        long ordinal = at.ordinal() - 1;
        Moment rival = new Moment(
                at.revision(), at.subRevision(), ordinal, at.stamp(), at.previousRevision(), at.removalRevision());
        return new Change.Put(rival.by(at.author()), put.createRevision(), put.version(), put.lease(), put.value());
    }

    /// Without its settlement, a replaced version is only listed as a conflict.
    private static boolean unlessDamaged(UnreadableException.Reading<Boolean> reading) throws IOException {
        try {
            return UnreadableException.unlessDamaged(reading);
        } catch (UnreadableException _) {
            return false;
        }
    }

    private boolean settle(Key key) throws IOException {
        Optional<Rank> replaced = history.topRow(key, View.NEWEST)
                .filter(top -> top.lender().isPresent())
                .map(Held::rank);
        if (replaced.isEmpty()
                || new LastWrites(history).settled(key, replaced.get().site())
                        >= replaced.get().stampMs()) {
            return false;
        }
        byte[] register = new SiteKeys(key)
                .register(SiteKeys.Register.SETTLED, replaced.get().site())
                .stored();
        Optional<Change> before = read.set().find(register, read.revision());
        Moment last = before.map(Change::at).orElse(Moment.NEVER);
        Moment at = new Moment(
                0, subRevision++, last.ordinal() + 1, last.stamp() + 1, last.revision(), last.removalRevision());
        long created = before.orElse(null) instanceof Change.Put put ? put.createRevision() : 0;
        Stored value = new Stored.Inline(LastWrites.settledValue(replaced.get().stampMs(), false));
        next.change(register, 0, 0, new Change.Put(at, created, at.ordinal(), 0, value));
        return true;
    }
}

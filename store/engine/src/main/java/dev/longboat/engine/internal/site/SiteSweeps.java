package dev.longboat.engine.internal.site;

import dev.longboat.api.Condition;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.read.ReadPath;
import dev.longboat.engine.internal.read.Salvage;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.read.UnsharedKeys;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.UpdateTags;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Changes the keys of a site that are chosen by the origin of their newest row, a batch at a time.
/// Confined to one thread.
record SiteSweeps(Store store) {
    private static final int KEYS_AT_ONCE = 256;

    /// Returns what is to be done about the key with this newest row.
    @FunctionalInterface
    private interface Plan {
        Optional<Operation> stepFor(Held top, SiteKeyHistory history) throws IOException;
    }

    /// Does what [SiteStore#endLeasesOf] says.
    long endLeasesOf(String site, String author) {
        Predicate<Held> isLeased =
                top -> top.rank().site().equals(site) && top.update().lease().isPresent();
        return sweep(SiteKeys.LEASES_ANY, changing(isLeased, Operation.Delete::new), author);
    }

    /// Deals with the keys of a range that were deleted while they were not shared. Those that are
    /// still deleted are purged. The delete of any other will travel beneath its later put, and so
    /// needs the settlement that it did not get.
    void endLocalDeletes(KeyRange range, UnsharedKeys unshared) {
        // A purge would not stay local in a transaction that merges a settlement.
        var _ = sweep(range, changing(unshared::isLocalDelete, Operation.Purge::new), "");
        var _ = sweep(range, (top, history) -> settlementBeneath(top, history, unshared), "");
    }

    private static Optional<Operation> settlementBeneath(Held top, SiteKeyHistory history, UnsharedKeys unshared)
            throws IOException {
        if (!top.isPut() || !unshared.isLocal(top)) {
            return Optional.empty();
        }
        Key key = top.update().key();
        return history.findRow(key, View.NEWEST, row -> !unshared.isLocal(row))
                .filter(replaced -> replaced.lender().isPresent())
                .map(Held::rank)
                .map(rank -> new Operation.Merge(
                        UpdateTags.settlement(key, rank.site(), rank.stampMs()), NewValue.of(new byte[0]), 0));
    }

    private static Plan changing(Predicate<Held> isMeant, Function<KeyRange, Operation> change) {
        return (top, _) -> Optional.of(top).filter(isMeant).map(it -> unlessChanged(it, change));
    }

    /// @param range keys of programs, or [SiteKeys] that stand for them
    /// @return how many keys were changed
    private long sweep(KeyRange range, Plan plan, String author) {
        long changed = 0;
        for (Optional<KeyRange> rest = Optional.of(range); rest.isPresent(); ) {
            List<Operation> steps = new ArrayList<>();
            rest = find(rest.get(), plan, steps);
            changed += steps.isEmpty() ? 0 : commit(steps, author);
        }
        return changed;
    }

    private static Operation unlessChanged(Held top, Function<KeyRange, Operation> change) {
        Key key = top.update().key();
        Condition isUnchanged = Condition.on(key).revision(Condition.Is.EQUAL, top.isPut() ? top.revision() : 0);
        return new Operation.Nested(Transaction.when(isUnchanged).then(change.apply(KeyRange.only(key))));
    }

    /// Collects the steps for the next keys, and returns what is left of the range.
    private Optional<KeyRange> find(KeyRange range, Plan plan, List<Operation> found) {
        ReadPath reads = store.core().parts().reads();
        try (ReadState read = reads.begin(View.NEWEST)) {
            SiteKeyHistory history = SiteKeyHistory.of(read, 0, reads.values());
            Salvage salvage = reads.salvage(read);
            VersionReader reader = new VersionReader(salvage, read.reach(), read.revision(), View.NEWEST);
            try (ScanCursor keys = ScanCursor.allKeys(salvage, reader, reads.values(), range, Order.ASCENDING)) {
                while (keys.look()) {
                    Key key = keys.key().isIn(Keyspace.DATA)
                            ? keys.key()
                            : SiteKeys.owning(keys.key()).key();
                    salvage.attempt(() -> {
                                Optional<Held> top = history.topRow(key, View.NEWEST);
                                return top.isEmpty() ? Optional.<Operation>empty() : plan.stepFor(top.get(), history);
                            })
                            .ifPresent(found::add);
                    if (found.size() == KEYS_AT_ONCE) {
                        return Optional.of(range.after(keys.key()));
                    }
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    private long commit(List<Operation> steps, String author) {
        try {
            return store.commit(new Transaction(List.of(), steps, List.of()).by(author)).results().stream()
                    .filter(result -> result instanceof OperationResult.Nested(boolean held, var _) && held)
                    .count();
        } catch (InvalidRequestException e) {
            if (steps.size() == 1 || e.reason() != InvalidRequestException.Reason.TRANSACTION_TOO_LARGE) {
                throw e;
            }
            int half = steps.size() / 2;
            return commit(steps.subList(0, half), author) + commit(steps.subList(half, steps.size()), author);
        }
    }
}

package dev.longboat.engine;

import dev.longboat.api.Condition;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Keyspace;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.read.ReadPath;
import dev.longboat.engine.internal.read.Salvage;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.read.UnsharedKeys;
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

    /// Does what [SiteStore#endLeasesOf] says.
    long endLeasesOf(String site, String author) {
        return sweep(
                SiteKeys.LEASES_ANY,
                top -> top.rank().site().equals(site) && top.update().lease().isPresent(),
                Operation.Delete::new,
                author);
    }

    /// Purges the keys of a range that have been deleted while they were not shared.
    void purgeLocalDeletes(KeyRange range, UnsharedKeys unshared) {
        var _ = sweep(range, unshared::isLocalDelete, Operation.Purge::new, "");
    }

    /// @param range keys of programs, or [SiteKeys] that stand for them
    /// @return how many keys were changed
    private long sweep(KeyRange range, Predicate<Held> isMeant, Function<KeyRange, Operation> change, String author) {
        long changed = 0;
        for (Optional<KeyRange> rest = Optional.of(range); rest.isPresent(); ) {
            List<Held> found = new ArrayList<>();
            rest = find(rest.get(), isMeant, found);
            List<Operation> steps =
                    found.stream().map(top -> unlessChanged(top, change)).toList();
            changed += steps.isEmpty() ? 0 : commit(steps, author);
        }
        return changed;
    }

    private static Operation unlessChanged(Held top, Function<KeyRange, Operation> change) {
        Key key = top.update().key();
        Condition isUnchanged = Condition.on(key).revision(Condition.Is.EQUAL, top.isPut() ? top.revision() : 0);
        return new Operation.Nested(Transaction.when(isUnchanged).then(change.apply(KeyRange.only(key))));
    }

    /// Collects the newest rows of the next keys, and returns what is left of the range.
    private Optional<KeyRange> find(KeyRange range, Predicate<Held> isMeant, List<Held> found) {
        ReadPath reads = store.parts.reads();
        try (ReadState read = reads.begin(View.NEWEST)) {
            SiteKeyHistory history = SiteKeyHistory.of(read, 0, reads.values());
            Salvage salvage = reads.salvage(read);
            VersionReader reader = new VersionReader(salvage, read.reach(), read.revision(), View.NEWEST);
            try (ScanCursor keys = ScanCursor.every(salvage, reader, reads.values(), range, Order.ASCENDING)) {
                while (keys.look()) {
                    Key key = keys.key().isIn(Keyspace.DATA)
                            ? keys.key()
                            : SiteKeys.owning(keys.key()).key();
                    salvage.attempt(() -> history.topRow(key, View.NEWEST))
                            .filter(isMeant)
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

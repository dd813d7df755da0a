package dev.longboat.engine;

import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.SweptBatch;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Carries out a [Sweep]: finds the next keys of a range, and changes them in one transaction.
/// Immutable.
record Sweeping(Store store, KeyRange range, Sweep sweep) {
    /// A batch ends early when its keys have this many bytes together.
    private static final long KEY_BYTES_MAX = 1 << 20;

    /// The next keys of a range, and the rest of the range after them.
    private record Batch(List<Key> keys, Optional<KeyRange> rest) {}

    private Batch firstBatch(Snapshot snapshot, int keysWanted) {
        // One transaction must be able to look at all versions that the sweep keeps.
        long versions = sweep instanceof Sweep.Keep(int kept) ? kept : 0;
        int keysAffordable = Math.clamp(TransactionBudget.ROWS_MAX / 2 / (versions + 1), 1, SweptBatch.KEYS_MAX);
        int keysMax = Math.min(keysWanted, keysAffordable);
        List<Key> keys = new ArrayList<>();
        long bytes = 0;
        try (KeyCursor cursor = snapshot.sweepable(range, sweep)) {
            while (cursor.next()) {
                if (keys.size() == keysMax || bytes >= KEY_BYTES_MAX) {
                    return partial(keys);
                }
                Key key = cursor.current().key();
                keys.add(key);
                bytes += key.size();
            }
        }
        return new Batch(keys, Optional.empty());
    }

    /// Returns a batch that further keys follow.
    private Batch partial(List<Key> keys) {
        return new Batch(keys, Optional.of(range.after(keys.getLast())));
    }

    /// Sweeps the first keys of a range, and waits until that is durable.
    SweptBatch run(Note note) {
        Function<Transaction, CompletableFuture<Commit>> committing = transaction -> {
            try {
                return CompletableFuture.completedFuture(store.commitAlone(transaction));
            } catch (InvalidRequestException e) {
                return CompletableFuture.failedFuture(e);
            }
        };
        return Threads.join(begin(SweptBatch.KEYS_MAX, note, committing));
    }

    /// Sweeps the first keys of a range. Finding them may block on disk.
    ///
    /// @param committing commits the transaction that sweeps the keys
    CompletableFuture<SweptBatch> begin(
            int keysMax, Note note, Function<Transaction, CompletableFuture<Commit>> committing) {
        Batch batch;
        try (Snapshot now = store.snapshot()) {
            batch = firstBatch(now, keysMax);
        }
        if (batch.keys().isEmpty()) {
            return CompletableFuture.completedFuture(new SweptBatch(0, store.revision(), Optional.empty()));
        }
        return commit(batch, note, committing);
    }

    /// Sweeps the keys of a batch, or its first half if they are too much for one transaction. What
    /// a key costs depends on its past, and is not known beforehand.
    private CompletableFuture<SweptBatch> commit(
            Batch batch, Note note, Function<Transaction, CompletableFuture<Commit>> committing) {
        Operation[] steps =
                batch.keys().stream().map(key -> sweep.on(KeyRange.only(key))).toArray(Operation[]::new);
        return committing
                .apply(Transaction.of(steps).noting(SweptBatch.noteOf(sweep, batch.rest(), note)))
                .thenApply(commit -> new SweptBatch(changed(commit.results()), commit.storeRevision(), batch.rest()))
                .exceptionallyCompose(thrown -> steps.length > 1 && isTooLarge(thrown)
                        ? commit(partial(batch.keys().subList(0, steps.length / 2)), note, committing)
                        : CompletableFuture.failedFuture(thrown));
    }

    private static boolean isTooLarge(Throwable thrown) {
        return thrown.getCause() instanceof InvalidRequestException refused
                && refused.reason() == InvalidRequestException.Reason.TRANSACTION_TOO_LARGE;
    }

    /// Returns what [#begin] would do now, without doing it.
    SweptBatch foresee(int keysMax) {
        try (Snapshot now = store.snapshot()) {
            if (sweep instanceof Sweep.Before(long before) && before > now.revision()) {
                throw RevisionException.future(before, now.revision());
            }
            Batch batch = firstBatch(now, keysMax);
            long keys =
                    batch.keys().stream().filter(key -> now.isSwept(key, sweep)).count();
            return new SweptBatch(keys, now.revision(), batch.rest());
        }
    }

    /// Ends a lease, and deletes the keys that it holds in as many transactions as it takes.
    ///
    /// @return how many keys were deleted
    static long revokeAll(Store store, long lease) {
        long keys = 0;
        long grantedBy = Long.MAX_VALUE;
        while (true) {
            Operation revocation = new Operation.Revoke(lease, Operation.Revoke.KEYS_MAX, grantedBy);
            Commit commit;
            try {
                commit = store.commit(Transaction.of(revocation));
            } catch (InvalidRequestException e) {
                if (keys > 0 && e.reason() == InvalidRequestException.Reason.LEASE_NOT_FOUND) {
                    return keys; // Its time was up meanwhile, and the store has ended the rest.
                }
                throw e;
            }
            OperationResult.Revoke revoked =
                    (OperationResult.Revoke) commit.results().getFirst();
            keys += revoked.previous().size();
            grantedBy = commit.storeRevision();
            if (revoked.ended()) {
                return keys;
            }
        }
    }

    private static long changed(List<OperationResult> results) {
        return results.stream()
                .filter(result -> (result instanceof OperationResult.Delete deleted
                                && !deleted.previous().isEmpty())
                        || (result instanceof OperationResult.Removed removed && removed.keys() > 0))
                .count();
    }
}

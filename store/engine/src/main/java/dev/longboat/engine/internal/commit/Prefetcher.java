package dev.longboat.engine.internal.commit;

import dev.longboat.api.Condition;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.table.NotCachedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/// Reads ahead what the proposer will look up, so that the thread that all writers share seldom
/// waits for the disk. While one batch is synced, the rows that the next one needs are loaded. This
/// is only a hint: proposals keep their order, and what is not loaded in time is read by the
/// proposer itself. An idle writer needs no hint, because it begins the same reads at once.
///
/// To find out what is missing costs as much as the proposer's own lookup. So while everything
/// has been in memory, only a sample of the transactions is looked at.
///
/// Safe for concurrent use.
public final class Prefetcher {
    /// After this many transactions in a row that missed nothing, sampling begins.
    private static final int WARM_STREAK = 256;

    /// A prime, so that the sample does not keep step with writers that take turns.
    private static final int SAMPLED_EACH = 13;

    /// A longer transaction is not looked at. The proposer looks its keys up as a batch, which
    /// costs less than to find out here, key by key, what is missing.
    private static final int KEYS_MAX = 64;

    private final AppliedState state;
    private final Executor readers;
    private final AtomicLong sinceMiss = new AtomicLong();

    /// @param readers runs the reads
    public Prefetcher(AppliedState state, Executor readers) {
        this.state = state;
        this.readers = readers;
    }

    /// Starts to read what is not in memory, and does not wait for it. Never fails, because the
    /// transaction has already been proposed and the writer reports its outcome.
    ///
    /// @param answer when it is there, keys that have not been read are dropped, because nobody
    ///     counts their memory any more
    void look(Transaction transaction, CompletableFuture<?> answer) {
        if (transaction.conditions().size() + transaction.then().size() > KEYS_MAX) {
            return;
        }
        long streak = sinceMiss.incrementAndGet();
        if (streak > WARM_STREAK && streak % SAMPLED_EACH != 0) {
            return;
        }
        try {
            List<byte[]> missing = missing(transaction);
            if (!missing.isEmpty()) {
                sinceMiss.set(0);
                Queue<byte[]> wanted = new ConcurrentLinkedQueue<>(missing);
                var _ = answer.whenComplete((_, _) -> wanted.clear());
                readers.execute(() -> read(wanted));
            }
        } catch (IOException | StoreException _) {
            // The store is damaged or was closed meanwhile. The proposer will notice it too.
        }
    }

    private List<byte[]> missing(Transaction transaction) throws IOException {
        List<byte[]> missing = new ArrayList<>();
        try (TableSet set = state.hold()) {
            if (set.runs().isEmpty()) {
                return missing;
            }
            for (byte[] storedKey : storedKeys(transaction)) {
                try {
                    set.findInMemory(storedKey, Long.MAX_VALUE);
                } catch (NotCachedException _) {
                    missing.add(storedKey);
                }
            }
            return missing;
        }
    }

    private void read(Queue<byte[]> storedKeys) {
        try (TableSet set = state.hold()) {
            for (byte[] storedKey : storedKeys) {
                set.find(storedKey, Long.MAX_VALUE);
            }
        } catch (IOException | StoreException _) {
            // The proposer will meet the same error, and tell the caller.
        }
    }

    private static List<byte[]> storedKeys(Transaction transaction) {
        List<byte[]> keys = new ArrayList<>();
        for (Condition condition : transaction.conditions()) {
            condition.keys().single().ifPresent(key -> keys.add(key.stored()));
        }
        for (Operation operation : transaction.then()) {
            switch (operation) {
                case Operation.Write put -> keys.add(put.key().stored());
                case Operation.Increment increment -> keys.add(increment.key().stored());
                case Operation.Get read -> keys.add(read.key().stored());
                case Operation.Delete delete -> delete.keys().single().ifPresent(key -> keys.add(key.stored()));
                case Operation.Purge _,
                        Operation.Erase _,
                        Operation.Trim _,
                        Operation.TrimBefore _,
                        Operation.Grant _,
                        Operation.Revoke _,
                        Operation.Range _,
                        Operation.Count _,
                        Operation.Nested _ -> {}
            }
        }
        return keys;
    }
}

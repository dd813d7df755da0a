package dev.longboat.classic;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.ReplySource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Purges the keys of a range in chunks, and answers with the newest version that each key had
/// (C7). A chunk is purged when the answers of the previous one have been taken. No thread waits
/// for its commit. Confined to one thread at a time.
final class PurgedRange implements ReplySource {
    /// The most keys in a chunk.
    static final int CHUNK_KEYS = 1_000;

    /// The bytes of keys at which a chunk ends early.
    private static final int CHUNK_BYTES_MAX = 256 << 10;

    /// The copies of a key that a chunk keeps until it is committed: the key itself, and the ranges
    /// of its condition and its purge.
    private static final int KEY_COPIES = 3;

    /// What the condition and the purge of one key take besides those copies.
    private static final int STEPS_BYTES = 256;

    private final GuardedStore store;
    private final Removals removals;
    private final Runnable whenRemoved;
    private final Runnable signal;
    private final byte[] to;
    private byte[] from;

    /// The chunk that is being committed, or whose answers have not been begun.
    private @Nullable CompletableFuture<Removed> purging;

    /// The snapshot of the chunk that was committed last.
    private volatile @Nullable GuardedSnapshot before;

    private @Nullable Removed chunk;
    private Iterator<KeyValue> answers = Collections.emptyIterator();
    private boolean last;

    /// @param to the end of the range, which is not part of it
    /// @param whenRemoved runs once for each key
    /// @param signal runs when a chunk has been committed, or has failed
    PurgedRange(GuardedStore store, Removals removals, byte[] from, byte[] to, Runnable whenRemoved, Runnable signal) {
        this.store = store;
        this.removals = removals;
        this.from = from.clone();
        this.to = to.clone();
        this.whenRemoved = whenRemoved;
        this.signal = signal;
    }

    @Override
    public Optional<Reply> next() {
        while (!answers.hasNext()) {
            CompletableFuture<Removed> commit = purging;
            if (last || (commit != null && !commit.isDone())) {
                return Optional.empty();
            }
            if (commit == null) {
                purgeChunk();
            } else {
                purging = null;
                chunk = commit.join();
                answers = chunk.found().values().iterator();
            }
        }
        return Optional.of(TimestampReplies.removed(answers.next()));
    }

    @Override
    public boolean isWaiting() {
        return purging != null;
    }

    private void purgeChunk() {
        close();
        List<Key> keys = nextKeys();
        if (keys.isEmpty()) {
            last = true;
            return;
        }
        byte[] lastKey = keys.getLast().bytes();
        from = Arrays.copyOf(lastKey, lastKey.length + 1);
        long bytes = keys.stream()
                .mapToLong(key -> STEPS_BYTES + (long) KEY_COPIES * key.size())
                .sum();
        ConnectionBudget budget = removals.connectionBudget();
        if (!budget.tryTakeOnTop(bytes)) {
            throw new RefusedException(budget.refusal().notApplied());
        }
        purging = removals.remove(keys, key -> new Operation.Purge(KeyRange.only(key)))
                .whenComplete((removed, thrown) -> {
                    budget.give(bytes);
                    if (thrown == null) {
                        before = removed.before();
                        removed.found().keySet().forEach(_ -> whenRemoved.run());
                    }
                });
        var _ = purging.whenComplete((_, _) -> signal.run());
    }

    private List<Key> nextKeys() {
        List<Key> keys = new ArrayList<>();
        int bytes = 0;
        try (GuardedSnapshot now = store.snapshot();
                KeyCursor cursor = now.keys(KeyRange.between(from, to), Order.ASCENDING)) {
            while (keys.size() < CHUNK_KEYS && bytes < CHUNK_BYTES_MAX && cursor.next()) {
                Key key = cursor.current().key();
                var _ = Texts.bytes(key); // Refuses a key that is not text before it is purged.
                keys.add(key);
                bytes += key.size();
            }
        }
        return keys;
    }

    @Override
    public boolean reportsDoneWork() {
        return true;
    }

    @Override
    public boolean isInTheWay() {
        GuardedSnapshot held = before;
        return held != null && held.isInTheWay();
    }

    @Override
    public void close() {
        if (purging != null) {
            var _ = purging.thenAccept(Removed::close);
            purging = null;
        }
        answers = Collections.emptyIterator();
        try (Removed _ = chunk) {
            chunk = null;
        }
    }
}

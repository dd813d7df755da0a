package dev.longboat.classic;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.grpc.Reply;
import dev.longboat.grpc.ReplySource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Purges the keys of a range in chunks, and answers with the newest version that each key had
/// (C7). A chunk is purged when the answers of the previous one have been taken. Confined to one
/// thread at a time.
final class PurgedRange implements ReplySource {
    /// The most keys in a chunk.
    static final int CHUNK_KEYS = 1_000;

    /// The bytes of keys at which a chunk ends early.
    private static final int CHUNK_BYTES_MAX = 1 << 20;

    private final GuardedStore store;
    private final Removals removals;
    private final Runnable whenRemoved;
    private final byte[] to;
    private byte[] from;
    private @Nullable Removed chunk;
    private Iterator<KeyValue> answers = Collections.emptyIterator();
    private boolean last;

    /// @param to the end of the range, which is not part of it
    /// @param whenRemoved runs once for each key
    PurgedRange(GuardedStore store, Removals removals, byte[] from, byte[] to, Runnable whenRemoved) {
        this.store = store;
        this.removals = removals;
        this.from = from.clone();
        this.to = to.clone();
        this.whenRemoved = whenRemoved;
    }

    @Override
    public Optional<Reply> next() {
        while (!answers.hasNext()) {
            if (last) {
                return Optional.empty();
            }
            purgeChunk();
        }
        return Optional.of(TimestampReplies.removed(answers.next()));
    }

    private void purgeChunk() {
        close();
        List<Key> keys = nextKeys();
        if (keys.isEmpty()) {
            last = true;
            return;
        }
        byte[] lastKey = keys.getLast().bytes();
        Removed removed = removals.removeNow(keys, key -> new Operation.Purge(KeyRange.only(key)));
        chunk = removed;
        answers = removed.found().values().iterator();
        removed.found().keySet().forEach(_ -> whenRemoved.run());
        from = Arrays.copyOf(lastKey, lastKey.length + 1);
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
    public void close() {
        answers = Collections.emptyIterator();
        try (Removed _ = chunk) {
            chunk = null;
        }
    }
}

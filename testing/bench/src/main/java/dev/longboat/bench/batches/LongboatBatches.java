package dev.longboat.bench.batches;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Our engine with its default options. Only released calls are used, so that this class also runs
/// on the libraries of an earlier release. Safe for concurrent use.
final class LongboatBatches implements BatchStore {
    private final Store store;

    LongboatBatches(Path directory) {
        store = Store.open(directory, StoreOptions.defaults());
    }

    @Override
    public void put(byte[][] keys, byte[][] values) {
        Operation[] puts = new Operation[keys.length];
        for (int i = 0; i < keys.length; i++) {
            puts[i] = new Operation.Put(Key.of(keys[i]), NewValue.of(values[i]));
        }
        var _ = store.commit(Transaction.of(puts));
    }

    @Override
    public void delete(byte[][] keys) {
        Operation[] deletes = new Operation[keys.length];
        for (int i = 0; i < keys.length; i++) {
            deletes[i] = Operation.delete(Key.of(keys[i]));
        }
        var _ = store.commit(Transaction.of(deletes));
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        Optional<KeyValue> found = store.get(Key.of(key));
        return found.isEmpty() ? null : found.get().value().bytes();
    }

    @Override
    public void scan(byte[] from, long limit, BiConsumer<byte[], byte[]> reader) {
        KeyRange keys = from.length == 0 ? KeyRange.all() : KeyRange.from(from);
        try (Snapshot snapshot = store.snapshot();
                KeyCursor pairs = snapshot.range(keys, Order.ASCENDING)) {
            for (long read = 0; (limit == 0 || read < limit) && pairs.next(); read++) {
                KeyValue pair = pairs.current();
                reader.accept(pair.key().bytes(), pair.value().bytes());
            }
        }
    }

    @Override
    public void close() {
        store.close();
    }
}

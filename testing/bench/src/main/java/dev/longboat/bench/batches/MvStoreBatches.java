package dev.longboat.bench.batches;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.BiConsumer;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;
import org.h2.mvstore.type.ByteArrayDataType;
import org.jspecify.annotations.Nullable;

/// H2's MVStore, with a commit and a sync for each batch. Its cache lies in the heap, and gets a
/// quarter of it. Safe for concurrent use.
final class MvStoreBatches implements BatchStore {
    private final MVStore store;
    private final MVMap<byte[], byte[]> pairs;

    MvStoreBatches(Path directory) {
        store = new MVStore.Builder()
                .fileName(directory.resolve("pairs.mv").toString())
                .cacheSize(Math.toIntExact((Runtime.getRuntime().maxMemory() / 4) >> 20))
                .open();
        // By default, space is reused only after 45 seconds, in case a commit is not synced.
        store.setRetentionTime(0);
        pairs = store.openMap(
                "pairs", new MVMap.Builder<byte[], byte[]>().keyType(new Keys()).valueType(ByteArrayDataType.INSTANCE));
    }

    /// Arrays of bytes in unsigned order. Immutable.
    private static final class Keys extends BasicDataType<byte[]> {
        @Override
        public int compare(byte[] one, byte[] other) {
            return Arrays.compareUnsigned(one, other);
        }

        @Override
        public int getMemory(byte[] key) {
            return ByteArrayDataType.INSTANCE.getMemory(key);
        }

        @Override
        public void write(WriteBuffer buffer, byte[] key) {
            ByteArrayDataType.INSTANCE.write(buffer, key);
        }

        @Override
        public byte[] read(ByteBuffer buffer) {
            return ByteArrayDataType.INSTANCE.read(buffer);
        }

        @Override
        public byte[][] createStorage(int size) {
            return new byte[size][];
        }
    }

    @Override
    public void put(byte[][] keys, byte[][] values) {
        commit(() -> {
            for (int i = 0; i < keys.length; i++) {
                pairs.put(keys[i], values[i]);
            }
        });
    }

    @Override
    public void delete(byte[][] keys) {
        commit(() -> Arrays.stream(keys).forEach(pairs::remove));
    }

    private synchronized void commit(Runnable changes) {
        MVStore.TxCounter pin = store.registerVersionUsage();
        try {
            changes.run();
        } finally {
            store.deregisterVersionUsage(pin);
        }
        store.commit();
        store.sync();
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        MVStore.TxCounter pin = store.registerVersionUsage();
        try {
            return pairs.get(key);
        } finally {
            store.deregisterVersionUsage(pin);
        }
    }

    @Override
    public void scan(byte[] from, long limit, BiConsumer<byte[], byte[]> reader) {
        MVStore.TxCounter pin = store.registerVersionUsage();
        try {
            Cursor<byte[], byte[]> cursor = pairs.cursor(from);
            for (long read = 0; (limit == 0 || read < limit) && cursor.hasNext(); read++) {
                reader.accept(cursor.next(), cursor.getValue());
            }
        } finally {
            store.deregisterVersionUsage(pin);
        }
    }

    @Override
    public void close() {
        store.close();
    }
}

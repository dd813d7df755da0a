package dev.longboat.bench.batches;

import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.lmdbjava.ByteArrayProxy;
import org.lmdbjava.Cursor;
import org.lmdbjava.Dbi;
import org.lmdbjava.DbiFlags;
import org.lmdbjava.Env;
import org.lmdbjava.GetOp;
import org.lmdbjava.Txn;

/// LMDB with its defaults, by which every commit is synced. Safe for concurrent use.
final class LmdbBatches implements BatchStore {
    private static final long MAP_BYTES = 256L << 30;

    private final Env<byte[]> env;
    private final Dbi<byte[]> pairs;

    LmdbBatches(Path directory) {
        env = Env.builder(ByteArrayProxy.PROXY_BA)
                .mapSize(MAP_BYTES)
                .maxDbs(1)
                .maxReaders(BatchOptions.THREADS_MAX + 1)
                .open(directory);
        pairs = env.dbiBuilder()
                .name("pairs")
                .defaultComparator()
                .flags(DbiFlags.MDB_CREATE)
                .open();
    }

    @Override
    public void put(byte[][] keys, byte[][] values) {
        try (Txn<byte[]> transaction = env.txnWrite()) {
            for (int i = 0; i < keys.length; i++) {
                pairs.put(transaction, keys[i], values[i]);
            }
            transaction.commit();
        }
    }

    @Override
    public void delete(byte[][] keys) {
        try (Txn<byte[]> transaction = env.txnWrite()) {
            for (byte[] key : keys) {
                pairs.delete(transaction, key);
            }
            transaction.commit();
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        try (Txn<byte[]> view = env.txnRead()) {
            return pairs.get(view, key);
        }
    }

    @Override
    public void scan(byte[] from, long limit, BiConsumer<byte[], byte[]> reader) {
        try (Txn<byte[]> view = env.txnRead();
                Cursor<byte[]> cursor = pairs.openCursor(view)) {
            long read = 0;
            boolean found = from.length == 0 ? cursor.first() : cursor.get(from, GetOp.MDB_SET_RANGE);
            while (found) {
                reader.accept(cursor.key(), cursor.val());
                found = ++read != limit && cursor.next();
            }
        }
    }

    @Override
    public void close() {
        env.close();
    }
}

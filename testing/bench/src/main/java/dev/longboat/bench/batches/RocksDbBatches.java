package dev.longboat.bench.batches;

import dev.longboat.bench.systems.RocksDb;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/// RocksDB with the settings that it has in all experiments. Safe for concurrent use.
final class RocksDbBatches extends RocksDb implements BatchStore {
    RocksDbBatches(Path directory) throws RocksDBException {
        super(directory);
    }

    @Override
    public void put(byte[][] keys, byte[][] values) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            for (int i = 0; i < keys.length; i++) {
                batch.put(keys[i], values[i]);
            }
            db.write(synced, batch);
        }
    }

    @Override
    public void delete(byte[][] keys) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            for (byte[] key : keys) {
                batch.delete(key);
            }
            db.write(synced, batch);
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws RocksDBException {
        return db.get(key);
    }

    @Override
    public void scan(byte[] from, long limit, BiConsumer<byte[], byte[]> reader) throws RocksDBException {
        try (RocksIterator pairs = db.newIterator()) {
            long read = 0;
            for (pairs.seek(from); pairs.isValid(); pairs.next()) {
                reader.accept(pairs.key(), pairs.value());
                if (++read == limit) {
                    break;
                }
            }
            pairs.status();
        }
    }
}

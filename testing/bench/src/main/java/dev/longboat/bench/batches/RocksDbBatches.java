package dev.longboat.bench.batches;

import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/// RocksDB with its defaults, Bloom filters and a block cache. Safe for concurrent use.
final class RocksDbBatches implements BatchStore {
    private static final long CACHE_BYTES = 384L << 20;
    private static final int BLOOM_BITS = 10;

    static {
        RocksDB.loadLibrary();
    }

    private final LRUCache cache = new LRUCache(CACHE_BYTES);
    private final BloomFilter filter = new BloomFilter(BLOOM_BITS);
    private final WriteOptions synced = new WriteOptions().setSync(true);
    private final Options options = new Options()
            .setCreateIfMissing(true)
            .setTableFormatConfig(
                    new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(filter));
    private final RocksDB db;

    RocksDbBatches(Path directory) throws RocksDBException {
        db = RocksDB.open(options, directory.toString());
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

    @Override
    public void close() {
        db.close();
        synced.close();
        options.close();
        filter.close();
        cache.close();
    }
}

package dev.longboat.bench.systems;

import dev.longboat.api.Value;
import dev.longboat.bench.load.Bytes;
import dev.longboat.rig.BlockingConnection;
import dev.longboat.rig.Change;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/// The library RocksDB with its defaults, Bloom filters and a block cache. Safe for concurrent use.
public class RocksDb implements BlockingConnection {
    private static final long CACHE_BYTES = 384L << 20;
    private static final int BLOOM_BITS = 10;
    private static final int BLOB_BYTES_MIN = 256;

    static {
        RocksDB.loadLibrary();
    }

    private final LRUCache cache = new LRUCache(CACHE_BYTES);
    private final BloomFilter filter = new BloomFilter(BLOOM_BITS);
    protected final WriteOptions synced = new WriteOptions().setSync(true);
    private final Options options = new Options()
            .setCreateIfMissing(true)
            .setTableFormatConfig(
                    new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(filter));
    protected final RocksDB db;

    protected RocksDb(Path directory) throws RocksDBException {
        this(directory, false);
    }

    /// @param hasBlobs whether values are stored apart from their keys, in blob files
    RocksDb(Path directory, boolean hasBlobs) throws RocksDBException {
        if (hasBlobs) {
            options.setEnableBlobFiles(true).setMinBlobSize(BLOB_BYTES_MIN);
        }
        db = RocksDB.open(options, directory.toString());
    }

    static String settings(boolean hasBlobs) {
        return "RocksDB " + RocksDB.rocksdbVersion()
                + " (JNI), every put synced (its own group commit), Bloom filter of "
                + BLOOM_BITS + " bits, block cache of " + Bytes.text(CACHE_BYTES)
                + (hasBlobs ? ", blob files from " + BLOB_BYTES_MIN + " bytes on" : "") + ", otherwise defaults";
    }

    @Override
    public Optional<Value> get(String key) throws RocksDBException {
        return Optional.ofNullable(db.get(key.getBytes(StandardCharsets.UTF_8))).map(Value::wrap);
    }

    @Override
    public boolean apply(Change change) throws RocksDBException {
        db.put(
                synced,
                change.key().getBytes(StandardCharsets.UTF_8),
                change.value().orElseThrow().bytes());
        return true;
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

package dev.longboat.bench.batches;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// A library as the jobs use it. Keys are ordered by their unsigned bytes. Safe for concurrent use.
interface BatchStore extends AutoCloseable {
    String LONGBOAT = "store";
    String ROCKSDB = "rocksdb";
    List<String> NAMES = List.of(LONGBOAT, ROCKSDB, "lmdb", "mvstore");

    /// Opens the library with one of the [#NAMES] in an empty directory.
    static BatchStore open(String name, Path directory) throws Exception {
        return switch (name) {
            case LONGBOAT -> new LongboatBatches(directory);
            case ROCKSDB -> new RocksDbBatches(directory);
            case "lmdb" -> new LmdbBatches(directory);
            case "mvstore" -> new MvStoreBatches(directory);
            default -> throw new IllegalArgumentException("no library is named '" + name + "'; there are " + NAMES);
        };
    }

    /// Puts the pairs in one synced transaction.
    void put(byte[][] keys, byte[][] values) throws Exception;

    /// Deletes the keys in one synced transaction.
    void delete(byte[][] keys) throws Exception;

    byte @Nullable [] get(byte[] key) throws Exception;

    /// Passes keys and values to the reader in order.
    ///
    /// @param from where the scan begins; empty for the first key
    /// @param limit the most pairs to read; 0 reads all
    void scan(byte[] from, long limit, BiConsumer<byte[], byte[]> reader) throws Exception;

    @Override
    void close();
}

package dev.longboat.table;

import dev.longboat.disk.Disk;

/// The sizes that a new table is written with. Readers need none of them, because they are evident
/// from the file. Immutable.
///
/// @param blockBytes a block of rows ends before it would become larger than this; a single larger
///     row has a block of its own
/// @param restartRows a key is written whole once in this many rows, so that a block can be
///     searched by halving
/// @param partitionBytes an index partition ends when it reaches this size
/// @param filterBitsPerKey bits of the filter for each distinct key; five more make a false
///     positive ten times rarer
/// @param bufferBytes how many bytes are written between two syncs, a multiple of
///     [Disk#BLOCK_BYTES]
public record TableOptions(int blockBytes, int restartRows, int partitionBytes, int filterBitsPerKey, int bufferBytes) {

    public TableOptions {
        require(blockBytes >= 64 && blockBytes <= 1 << 20, "blockBytes", blockBytes);
        require(restartRows >= 1 && restartRows <= 1024, "restartRows", restartRows);
        require(partitionBytes >= 64 && partitionBytes <= 1 << 20, "partitionBytes", partitionBytes);
        require(filterBitsPerKey >= 1 && filterBitsPerKey <= 64, "filterBitsPerKey", filterBitsPerKey);
        require(bufferBytes > 0 && bufferBytes % Disk.BLOCK_BYTES == 0, "bufferBytes", bufferBytes);
    }

    /// Blocks and partitions of 4 KiB, and 14 filter bits for each key. Then one look-up in about
    /// 800 is a false positive, so that even if a get searches eight tables, it still reads only
    /// one block in 99 of 100 cases.
    public static TableOptions defaults() {
        return new TableOptions(4096, 16, 4096, 14, 1 << 20);
    }

    public TableOptions withBlockBytes(int bytes) {
        return new TableOptions(bytes, restartRows, partitionBytes, filterBitsPerKey, bufferBytes);
    }

    public TableOptions withRestartRows(int rows) {
        return new TableOptions(blockBytes, rows, partitionBytes, filterBitsPerKey, bufferBytes);
    }

    public TableOptions withPartitionBytes(int bytes) {
        return new TableOptions(blockBytes, restartRows, bytes, filterBitsPerKey, bufferBytes);
    }

    public TableOptions withFilterBitsPerKey(int bits) {
        return new TableOptions(blockBytes, restartRows, partitionBytes, bits, bufferBytes);
    }

    public TableOptions withBufferBytes(int bytes) {
        return new TableOptions(blockBytes, restartRows, partitionBytes, filterBitsPerKey, bytes);
    }

    private static void require(boolean condition, String name, int value) {
        if (!condition) {
            throw new IllegalArgumentException(name + " out of range: " + value);
        }
    }
}

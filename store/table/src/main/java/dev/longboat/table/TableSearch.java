package dev.longboat.table;

import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Looks up keys in one table. The search keeps its place in the index, so keys that come in
/// ascending order share the way down to their partition, and the blocks that have been opened.
///
/// Lifetime: pins the table and borrows its buffers until closed. Confined to one thread at a time.
public final class TableSearch implements AutoCloseable {
    private final Table table;
    private final TableFile file;
    private final BlockScratch scratch;

    /// The index row of the partition to which [#lastKey] has led; null if there is none.
    private @Nullable BlockCursor above;

    private byte[] lastKey = {};

    /// @param table pinned for this search
    TableSearch(Table table, TableFile file) {
        this.table = table;
        this.file = file;
        this.scratch = file.borrow();
    }

    /// Returns the hash by which the filters of all tables know a key.
    public static long hash(byte[] key) {
        return XxHash64.hash(key);
    }

    /// Returns the newest row of a key whose revision is at most `revision`; null if there is none.
    ///
    /// @param hash the [#hash] of the key
    public <T> @Nullable T find(byte[] key, long hash, long revision, RowDecoder<T> decoder) throws IOException {
        return find(Target.at(key, revision), hash, decoder);
    }

    <T> @Nullable T find(Target target, long hash, RowDecoder<T> decoder) throws IOException {
        if (!mayContain(target, hash)) {
            return null;
        }
        BlockCursor block = scratch.block;
        file.openBlock(scratch.seekBelow(file, target, file.partitionLevel()), block);
        block.seek(target);
        return block.valid() && block.compareKey(target.key()) == 0 ? block.decode(decoder) : null;
    }

    /// Moves down the index to the partition where the target would be.
    ///
    /// @return whether there is such a partition and its filter may contain the key
    boolean mayContain(Target target, long hash) throws IOException {
        byte[] key = target.key();
        BlockCursor row = above;
        if (row == null || row.compareKey(key) <= 0 || Arrays.compareUnsigned(lastKey, key) >= 0) {
            above = null;
            row = scratch.seek(file, target, file.partitionLevel() - 1);
            if (!row.valid()) {
                return false;
            }
            above = row;
        }
        lastKey = key;
        return file.filterAdmits(row, hash);
    }

    @Override
    public void close() {
        file.release(scratch);
        table.release();
    }
}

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

    /// The index row of the partition to which [#last] has led; null if there is none.
    private @Nullable BlockCursor above;

    private Target last = Target.at(new byte[0], Long.MAX_VALUE);

    /// The number of the partition whose filter on the heap was asked last.
    private int partition;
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
    @SuppressWarnings("exports") // Only checkers read the annotation.
    public <T> @Nullable T find(byte[] key, long hash, long revision, RowDecoder<T> decoder) throws IOException {
        return mayContain(key, hash) ? read(Target.at(key, revision), decoder) : null;
    }

    /// Whether the filter of the partition with a key's newest row may contain the key.
    boolean mayContain(byte[] key, long hash) throws IOException {
        TableFilters filters = file.filters();
        if (filters != null) {
            partition = filters.partitionOf(key, partition);
            return filters.mayContain(partition, hash);
        }
        BlockCursor row = descend(Target.at(key, Long.MAX_VALUE));
        return row.valid() && file.filterAdmits(row, hash);
    }

    /// Returns the first row of a key that is not before a target, and asks no filter.
    <T> @Nullable T read(Target target, RowDecoder<T> decoder) throws IOException {
        if (!descend(target).valid()) {
            return null;
        }
        BlockCursor block = scratch.block;
        file.openBlock(scratch.seekBelow(file, target, file.partitionLevel()), block);
        block.seek(target);
        return block.valid() && block.compareKey(target.key()) == 0 ? block.decode(decoder) : null;
    }

    /// Moves down the index to the row of the partition where the target would be. The row is not
    /// valid if the target lies behind the table.
    private BlockCursor descend(Target target) throws IOException {
        byte[] key = target.key();
        BlockCursor row = above;
        if (row == null || row.compareKey(key) <= 0 || !follows(target)) {
            above = null;
            row = scratch.seek(file, target, file.partitionLevel() - 1);
            above = row.valid() ? row : null;
        }
        last = target;
        return row;
    }

    /// Whether a target is sure not to lie before the last one.
    private boolean follows(Target target) {
        int order = Arrays.compareUnsigned(last.key(), target.key());
        return order < 0 || (order == 0 && last.isNewest());
    }

    @Override
    public void close() {
        file.release(scratch);
        table.release();
    }
}

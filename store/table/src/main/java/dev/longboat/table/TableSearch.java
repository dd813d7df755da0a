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

    /// The number of the partition whose filter on the heap was asked last; -1 if none was.
    private int partition = -1;

    TableSearch(Table table, TableFile file) {
        table.pin();
        this.table = table;
        this.file = file;
        this.scratch = file.borrow();
    }

    /// The buffers of this search, for other walks through the table that it pins.
    BlockScratch scratch() {
        return scratch;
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
        if (!mayContain(key, hash)) {
            return null;
        }
        Span block = partition < 0 ? null : fenced(partition, key, revision);
        if (block == null) {
            return read(Target.at(key, revision), decoder);
        }
        open(block, true);
        return readOpened(Target.at(key, revision), decoder);
    }

    /// Returns the only block that can have the newest row of a key up to a revision; null if the
    /// [Fences] cannot tell, or the heap has no room for them.
    ///
    /// @param number that of the key's partition, by the filters on the heap
    @Nullable
    Span fenced(int number, byte[] key, long revision) throws IOException {
        Fences fences = file.fences(number);
        if (fences == null && file.hasFences()) {
            above = null;
            fences = scratch.readFences(file, number, key);
        }
        if (fences == null) {
            return null;
        }
        int block = fences.blockOf(key, revision >= file.footer().revisionMax());
        return block == Fences.NONE ? null : fences.span(block);
    }

    /// Opens a block for [#readOpened], as [TableFile#openBlock(Span, BlockCursor, boolean)] does.
    boolean open(Span block, boolean mayEvict) throws IOException {
        return file.openBlock(block, scratch.block, mayEvict);
    }

    /// Whether the filter of the partition with a key's newest row may contain the key.
    boolean mayContain(byte[] key, long hash) throws IOException {
        TableFilters filters = file.filters();
        if (filters != null) {
            partition = filters.partitionOf(key, Math.max(0, partition));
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
        file.openBlock(scratch.seekBelow(file, target, file.partitionLevel()), scratch.block);
        return readOpened(target, decoder);
    }

    /// Does the same in the block that is open.
    <T> @Nullable T readOpened(Target target, RowDecoder<T> decoder) throws IOException {
        BlockCursor block = scratch.block;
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

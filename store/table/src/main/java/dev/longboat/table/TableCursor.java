package dev.longboat.table;

import dev.longboat.disk.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A cursor over the rows of one table. It consists of a walk along the index, and a cursor in the
/// block to which the index points. Lifetime: pins the table and borrows its buffers until closed.
/// Confined to one thread at a time.
final class TableCursor implements RowCursor {
    private final Table table;
    private final TableFile file;
    private final BlockScratch scratch;
    private final IndexWalk index;
    private final BlockCursor block;
    private final @Nullable ReadAhead ahead;
    private final Interest interest;
    private boolean closed;

    /// While the cursor is in the partition to which its last seek has led, it may go by the
    /// fences, and the index has no position. Otherwise this is null.
    private @Nullable Fences fences;

    /// The number of the open block among the fences.
    private int fenced;

    /// Is told of the damaged blocks that are passed by; null if they are not.
    private @Nullable Consumer<DamagedFileException> passed;

    /// @param ahead reads the blocks of rows without the cache; null to read them through the cache
    TableCursor(Table table, Interest interest, @Nullable ReadAhead ahead) {
        table.pin();
        this.table = table;
        this.file = table.file();
        this.scratch = file.borrow();
        this.index = new IndexWalk(file, scratch, file.partitionLevel(), interest);
        this.block = scratch.block;
        this.ahead = ahead;
        this.interest = interest;
    }

    /// Lets the cursor pass by damaged blocks of rows while it ascends.
    TableCursor passing(Consumer<DamagedFileException> listener) {
        passed = listener;
        return this;
    }

    @Override
    public void seek(byte[] key, long revision) throws IOException {
        begin();
        if (ahead != null || passed != null || !trySeekByFences(key, revision)) {
            seek(Target.at(key, revision));
        }
    }

    private boolean trySeekByFences(byte[] key, long revision) throws IOException {
        TableFilters filters = file.filters();
        int partition = filters == null ? 0 : filters.partitionOf(key, 0);
        if (filters == null || partition == filters.partitions()) {
            return false;
        }
        Fences found = file.fences(partition);
        if (found == null && interest.changedFrom() == Long.MIN_VALUE && file.hasFences()) {
            found = scratch.readFences(file, partition, key);
        }
        if (found == null || !found.areAllIn(interest, file.footer())) {
            return false;
        }
        fenced = found.blockOf(key, revision >= file.footer().revisionMax());
        if (fenced == Fences.NONE) {
            return false;
        }
        fences = found;
        file.openBlock(found.span(fenced), block, true);
        block.seek(Target.at(key, revision));
        if (!block.valid()) {
            nextBlock();
        }
        return true;
    }

    /// Gives the index its position at the open block, if the cursor has gone by the fences.
    private void leaveFences() throws IOException {
        if (fences != null) {
            fences = null;
            block.seekLast();
            Target last = Target.at(block.key(), block.revision());
            block.invalidate();
            index.seek(last);
        }
    }

    @Override
    public void seekAtMost(byte[] key, long revision, long ordinal, long stamp) throws IOException {
        seek(new Target(key, revision, ordinal, stamp));
    }

    private void seek(Target target) throws IOException {
        begin();
        index.seek(target);
        if (index.valid()) {
            if (tryOpenBlock()) {
                block.seek(target);
            }
            if (!block.valid()) {
                nextBlock();
            }
        }
    }

    @Override
    public void seekBefore(byte[] key, long revision) throws IOException {
        seek(key, revision);
        if (block.valid()) {
            previous();
        } else {
            seekLast();
        }
    }

    @Override
    public void seekFirst() throws IOException {
        begin();
        index.seekFirst();
        enterBlock();
    }

    /// Moves to the row before which the table has this many others.
    void seekRow(long row) throws IOException {
        begin();
        long left = index.seekRow(row);
        if (index.valid()) {
            openBlock();
            block.seekFirst();
            while (left > 0 && block.valid()) {
                block.next();
                left--;
            }
        }
    }

    @Override
    public void seekLast() throws IOException {
        begin();
        index.seekLast();
        if (index.valid()) {
            openBlock();
            block.seekLast();
        }
    }

    @Override
    public void next() throws IOException {
        row().next();
        if (!block.valid()) {
            nextBlock();
        }
    }

    private void nextBlock() throws IOException {
        if (fences != null && fenced + 1 < fences.blocks()) {
            file.openBlock(fences.span(++fenced), block, true);
            block.seekFirst();
        } else {
            leaveFences();
            index.next();
            enterBlock();
        }
    }

    /// Moves to the first row of the block at the index, or of the next that is not passed by.
    private void enterBlock() throws IOException {
        while (index.valid() && !tryOpenBlock()) {
            index.next();
        }
        if (index.valid()) {
            block.seekFirst();
        }
    }

    /// Opens the block, and returns false if it is passed by instead.
    private boolean tryOpenBlock() throws IOException {
        try {
            openBlock();
            return true;
        } catch (DamagedFileException e) {
            if (passed == null) {
                throw e;
            }
            passed.accept(e);
            return false;
        }
    }

    @Override
    public void previous() throws IOException {
        row().previous();
        if (!block.valid()) {
            leaveFences();
            index.previous();
            if (index.valid()) {
                openBlock();
                block.seekLast();
            }
        }
    }

    private void begin() {
        if (closed) {
            throw new IllegalStateException(file.name() + ": the cursor is closed");
        }
        block.invalidate();
        fences = null;
    }

    private void openBlock() throws IOException {
        if (ahead == null) {
            file.openBlock(index.row(), block);
        } else {
            file.openBlock(index.span(IndexLayout.BELOW), block, ahead);
        }
    }

    /// Returns the cursor in the block, which must be on a row.
    private BlockCursor row() {
        if (!valid()) {
            throw new IllegalStateException(file.name() + ": the cursor stands on no row");
        }
        return block;
    }

    @Override
    public boolean valid() {
        return !closed && block.valid();
    }

    @Override
    public byte[] key() {
        return row().key();
    }

    @Override
    public long revision() {
        return row().revision();
    }

    @Override
    public long ordinal() {
        return row().ordinal();
    }

    @Override
    public long stamp() {
        return row().stamp();
    }

    @Override
    public ByteBuffer payload() {
        return row().payload();
    }

    @Override
    public <T> T decode(RowDecoder<T> decoder) {
        return row().decode(decoder);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            file.release(scratch);
            table.release();
        }
    }
}

package dev.longboat.engine.internal.lsm;

import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import dev.longboat.table.RowDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Walks the rows of a memtable. It may or may not meet rows that are added meanwhile. On its way
/// forward it passes over most rows that are not of interest.
///
/// Between two steps, the cursor holds only a copy of the row on which it stands. When the memtable
/// has been flushed, the next step finds the same place in the table and goes on there.
///
/// Confined to one thread at a time. Lifetime: its creator holds the memtable until the cursor is
/// closed.
public final class MemtableCursor implements RowCursor {
    /// The most rows that are passed over in one step, so that no step takes long.
    private static final int PASSED_MAX = 256;

    private final Memtable memtable;
    private final Interest interest;

    /// The row on which the cursor stands while the rows are on the heap.
    private Memtable.@Nullable Row current;

    /// The node of that row.
    private int node;

    /// The cursor in the table; null until a step has found the memtable flushed.
    private @Nullable RowCursor flushed;

    MemtableCursor(Memtable memtable, Interest interest) {
        this.memtable = memtable;
        this.interest = interest;
    }

    /// Returns the rows on the heap, or null when they have been flushed. Then the cursor stands in
    /// the table.
    private @Nullable HeapRows heap() throws IOException {
        if (flushed != null) {
            return null;
        }
        return switch (memtable.place()) {
            case HeapRows heap -> heap;
            case Memtable.Place.Flushed(SortedRun run) -> {
                RowCursor rows = run.cursor(Interest.ALL);
                flushed = rows;
                Memtable.Row at = current;
                current = null;
                if (at != null) {
                    rows.seek(at.key(), at.revision());
                }
                yield null;
            }
        };
    }

    private RowCursor table() {
        return Objects.requireNonNull(flushed);
    }

    @Override
    public void seek(byte[] key, long revision) throws IOException {
        HeapRows rows = heap();
        if (rows == null) {
            table().seek(key, revision);
        } else {
            moveAhead(rows, rows.ordered().ceiling(key, revision, 0));
        }
    }

    /// Ordinals and stamps grow with the revisions of a key, so this halves the revisions in
    /// question until one is left.
    @Override
    public void seekAtMost(byte[] key, long revision, long ordinal, long stamp) throws IOException {
        HeapRows rows = heap();
        if (rows == null) {
            table().seekAtMost(key, revision, ordinal, stamp);
            return;
        }
        long within = 0; // No row up to this revision exceeds the bounds.
        long beyond = revision;
        long tried = revision;
        do {
            moveTo(rows, rows.ordered().ceiling(key, tried, 0));
            Memtable.Row row = current;
            if (row != null && (row.ordinal() > ordinal || row.stamp() > stamp) && Arrays.equals(row.key(), key)) {
                beyond = row.revision();
            } else {
                within = tried;
            }
            tried = within + (beyond - within) / 2;
        } while (beyond - within > 1);
        seek(key, within);
    }

    @Override
    public void seekBefore(byte[] key, long revision) throws IOException {
        HeapRows rows = heap();
        if (rows == null) {
            table().seekBefore(key, revision);
        } else {
            moveTo(rows, rows.ordered().lower(key, revision));
        }
    }

    @Override
    public void seekFirst() throws IOException {
        HeapRows rows = heap();
        if (rows == null) {
            table().seekFirst();
        } else {
            moveAhead(rows, rows.ordered().next(SkipList.NONE, 0));
        }
    }

    @Override
    public void seekLast() throws IOException {
        HeapRows rows = heap();
        if (rows == null) {
            table().seekLast();
        } else {
            moveTo(rows, rows.ordered().last());
        }
    }

    @Override
    public void next() throws IOException {
        HeapRows rows = heap();
        if (rows == null) {
            table().next();
        } else {
            var _ = row();
            moveAhead(rows, rows.order().next(node, 0));
        }
    }

    /// Moves to the first row of interest from this node on. If that is far away, moves to a row on
    /// the way to it.
    private void moveAhead(HeapRows rows, int from) {
        int at = from;
        for (int passed = 0; at != SkipList.NONE && passed < PASSED_MAX; passed++) {
            long revision = rows.revision(at);
            if (interest.overlaps(revision, revision)) {
                break;
            }
            at = rows.order().next(at, 0);
        }
        moveTo(rows, at);
    }

    private void moveTo(HeapRows rows, int target) {
        node = target;
        current = target == SkipList.NONE ? null : rows.row(target);
    }

    @Override
    public void previous() throws IOException {
        HeapRows rows = heap();
        if (rows == null) {
            table().previous();
        } else {
            moveTo(rows, rows.order().lower(row().key(), row().revision()));
        }
    }

    @Override
    public boolean valid() {
        return flushed == null ? current != null : flushed.valid();
    }

    @Override
    public byte[] key() {
        return flushed == null ? row().key() : flushed.key();
    }

    @Override
    public long revision() {
        return flushed == null ? row().revision() : flushed.revision();
    }

    @Override
    public long ordinal() {
        return flushed == null ? row().ordinal() : flushed.ordinal();
    }

    @Override
    public long stamp() {
        return flushed == null ? row().stamp() : flushed.stamp();
    }

    @Override
    public ByteBuffer payload() {
        return flushed == null ? ByteBuffer.wrap(row().payload()).order(ByteOrder.LITTLE_ENDIAN) : flushed.payload();
    }

    @Override
    public <T> T decode(RowDecoder<T> decoder) {
        return flushed == null ? row().decode(decoder) : flushed.decode(decoder);
    }

    @Override
    public void close() {
        if (flushed != null) {
            flushed.close();
        }
    }

    private Memtable.Row row() {
        if (current == null) {
            throw new IllegalStateException("the cursor stands on no row");
        }
        return current;
    }
}

package dev.longboat.table;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// Combines many cursors into one, in order and in both directions.
///
/// The inputs are listed newest first. If several have a row with the same (key, revision), the one
/// of the first input in the list is returned and the others are skipped. The inputs are in a heap,
/// and the cursor's row is that of the top input. While the cursor ascends, all other inputs are at
/// or after the top; while it descends, they are at or before it. When the direction changes, they
/// are moved by new seeks. Lifetime: owns the inputs. Confined to one thread at a time.
public final class MergingCursor implements RowCursor {
    private final RowCursor[] inputs;
    private final int[] heap;

    /// The place of each input in the heap. The first eight bytes of a key decide most comparisons.
    private final byte[][] keys;

    private final long[] prefixes;
    private final long[] revisions;
    private int size;
    private boolean descending;
    private boolean closed;

    public MergingCursor(List<RowCursor> inputs) {
        this.inputs = inputs.toArray(RowCursor[]::new);
        this.heap = new int[this.inputs.length];
        this.keys = new byte[heap.length][];
        this.prefixes = new long[heap.length];
        this.revisions = new long[heap.length];
    }

    /// An ascending cursor leaves inputs where they are that have already come as far. So a short
    /// way costs only as much as the inputs that have rows on it.
    @Override
    public void seek(byte[] key, long revision) throws IOException {
        boolean isForward = isForward(key, revision);
        size = 0;
        for (RowCursor input : inputs) {
            if (!isForward || (input.valid() && compare(input, key, revision) < 0)) {
                input.seek(key, revision);
            }
        }
        gather(false);
    }

    @Override
    public void seekAtMost(byte[] key, long revision, long ordinal, long stamp) throws IOException {
        boolean isForward = isForward(key, revision);
        size = 0;
        for (RowCursor input : inputs) {
            if (!isForward || (input.valid() && Arrays.compareUnsigned(input.key(), key) <= 0)) {
                input.seekAtMost(key, revision, ordinal, stamp);
            }
        }
        gather(false);
    }

    /// Whether the cursor ascends and is not after a place. Then each input is on its first row
    /// that is not before the cursor's, or has no such row.
    private boolean isForward(byte[] key, long revision) {
        return size > 0 && !descending && compare(inputs[heap[0]], key, revision) <= 0;
    }

    @Override
    public void seekBefore(byte[] key, long revision) throws IOException {
        size = 0;
        for (RowCursor input : inputs) {
            input.seekBefore(key, revision);
        }
        gather(true);
    }

    @Override
    public void seekFirst() throws IOException {
        size = 0;
        for (RowCursor input : inputs) {
            input.seekFirst();
        }
        gather(false);
    }

    @Override
    public void seekLast() throws IOException {
        size = 0;
        for (RowCursor input : inputs) {
            input.seekLast();
        }
        gather(true);
    }

    @Override
    public void next() throws IOException {
        requireValid();
        if (descending) {
            turn();
        }
        advance();
    }

    @Override
    public void previous() throws IOException {
        requireValid();
        if (!descending) {
            turn();
        }
        advance();
    }

    /// Moves the top input, and all inputs that are on the same row, one row in the current
    /// direction.
    private void advance() throws IOException {
        int count = size;
        size = 0;
        long prefix = prefixes[heap[0]];
        byte[] key = keys[heap[0]];
        long revision = revisions[heap[0]];
        do {
            count = stepTop(count);
        } while (count > 0
                && prefixes[heap[0]] == prefix
                && revisions[heap[0]] == revision
                && Arrays.equals(keys[heap[0]], key));
        size = count;
    }

    private int stepTop(int count) throws IOException {
        RowCursor input = inputs[heap[0]];
        if (descending) {
            input.previous();
        } else {
            input.next();
        }
        int left = count;
        if (!load(heap[0])) {
            heap[0] = heap[--left];
        }
        siftDown(0, left);
        return left;
    }

    /// Notes the place of an input that has moved, and returns whether it stands on a row.
    private boolean load(int input) {
        RowCursor rows = inputs[input];
        if (!rows.valid()) {
            return false;
        }
        byte[] key = rows.key();
        keys[input] = key;
        prefixes[input] = KeyPrefix.of(key);
        revisions[input] = rows.revision();
        return true;
    }

    /// Changes the direction. Every input except the top moves to the nearest row on the other side
    /// of the top's row, or to the same row.
    private void turn() throws IOException {
        int top = heap[0];
        byte[] key = inputs[top].key();
        long revision = inputs[top].revision();
        size = 0;
        for (int i = 0; i < inputs.length; i++) {
            if (i == top) {
                continue;
            }
            RowCursor input = inputs[i];
            input.seek(key, revision);
            if (!descending && !(input.valid() && compare(input, key, revision) == 0)) {
                input.seekBefore(key, revision);
            }
        }
        gather(!descending);
    }

    /// Builds the heap again from the inputs that are valid.
    private void gather(boolean isDescending) {
        descending = isDescending;
        int count = 0;
        for (int i = 0; i < inputs.length; i++) {
            if (load(i)) {
                heap[count++] = i;
            }
        }
        for (int position = count / 2 - 1; position >= 0; position--) {
            siftDown(position, count);
        }
        size = count;
    }

    private void siftDown(int from, int count) {
        int position = from;
        while (true) {
            int child = 2 * position + 1;
            if (child >= count) {
                return;
            }
            if (child + 1 < count && isAhead(heap[child + 1], heap[child])) {
                child++;
            }
            if (!isAhead(heap[child], heap[position])) {
                return;
            }
            int moved = heap[position];
            heap[position] = heap[child];
            heap[child] = moved;
            position = child;
        }
    }

    /// Whether input `a` comes before input `b` in the current direction. If they are on the same
    /// row, the newer input comes first.
    private boolean isAhead(int a, int b) {
        int order = compare(a, b);
        if (order == 0) {
            return a < b;
        }
        return descending ? order > 0 : order < 0;
    }

    private int compare(int a, int b) {
        if (prefixes[a] != prefixes[b]) {
            return Long.compareUnsigned(prefixes[a], prefixes[b]);
        }
        int order = Arrays.compareUnsigned(keys[a], keys[b]);
        return order != 0 ? order : Long.compare(revisions[b], revisions[a]);
    }

    private static int compare(RowCursor row, byte[] key, long revision) {
        int order = Arrays.compareUnsigned(row.key(), key);
        return order != 0 ? order : Long.compare(revision, row.revision());
    }

    private void requireValid() {
        if (!valid()) {
            throw new IllegalStateException("the cursor stands on no row");
        }
    }

    @Override
    public boolean valid() {
        return size > 0;
    }

    /// The input from which the row comes: its place in the list.
    public int source() {
        requireValid();
        return heap[0];
    }

    @Override
    public byte[] key() {
        return keys[source()];
    }

    @Override
    public long revision() {
        return revisions[source()];
    }

    @Override
    public long ordinal() {
        return inputs[source()].ordinal();
    }

    @Override
    public long stamp() {
        return inputs[source()].stamp();
    }

    @Override
    public ByteBuffer payload() {
        return inputs[source()].payload();
    }

    @Override
    public <T> T decode(RowDecoder<T> decoder) {
        return inputs[source()].decode(decoder);
    }

    @Override
    public void close() {
        size = 0;
        if (!closed) {
            closed = true;
            for (RowCursor input : inputs) {
                input.close();
            }
        }
    }
}

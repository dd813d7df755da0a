package dev.longboat.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Builds a table's index from the lowest level up while its blocks are written. The filter of each
/// partition is written right before it, so that both can be read at once. Above the partitions
/// there are as many levels as are needed to keep every block of the index small, whatever the keys
/// are. Memory does not grow with the rows. Confined to the writer's thread.
final class IndexWriter {
    private static final int RESTART_ROWS = 4;
    private static final int FILTER_KEYS_MAX = 1 << 16;

    /// The fewest rows in a full block of the index, however long its separators are. With fewer
    /// there would be too many levels.
    private static final int ROWS_MIN = 4;

    /// A block above the partitions may be this many times as large as a partition. So tables of
    /// common size and keys have only one level above the partitions.
    private static final int UPPER_FACTOR = 16;

    private final FileOutput output;
    private final TableOptions options;
    private final Node partition = new Node();
    private final List<Node> upper = new ArrayList<>(List.of(new Node()));
    private final byte[] payload = new byte[IndexLayout.PAYLOAD_BYTES_MAX];
    private long[] hashes = new long[1024];
    private int hashCount;

    IndexWriter(FileOutput output, TableOptions options) {
        this.output = output;
        this.options = options;
    }

    /// A block of the index that is being built. Confined to the writer's thread.
    private final class Node {
        private final BlockBuilder rows = new BlockBuilder(RESTART_ROWS);
        private Contents contents = Contents.NONE;
        private Separator last = new Separator(new byte[0], 0, 0, 0);

        void add(Separator separator, Contents below, Span... spans) {
            int length = IndexLayout.put(payload, below, spans);
            rows.add(separator.key(), separator.revision(), separator.ordinal(), separator.stamp(), payload, length);
            contents = contents.with(below);
            last = separator;
        }

        boolean isFull(int bytes) {
            return rows.rows() >= ROWS_MIN && rows.bytes() >= rows.bytesMax(bytes);
        }

        Contents take() {
            Contents taken = contents;
            contents = Contents.NONE;
            return taken;
        }
    }

    /// Adds a key to the filter of the partition that is being built.
    void addKey(byte[] key) {
        if (hashCount == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * hashCount);
        }
        hashes[hashCount++] = XxHash64.hash(key);
    }

    /// Adds a block of rows after all others.
    ///
    /// @return whether it was the last one of its partition
    boolean add(Separator separator, Contents contents, Span block) throws IOException {
        partition.add(separator, contents, block);
        boolean full = partition.isFull(options.partitionBytes()) || hashCount >= FILTER_KEYS_MAX;
        if (full) {
            cutPartition();
        }
        return full;
    }

    private void cutPartition() throws IOException {
        byte[] filter = Filter.build(hashes, hashCount, options.filterBitsPerKey());
        hashCount = 0;
        Span filterSpan = output.write(filter, filter.length);
        Span span = output.write(partition.rows);
        addAbove(0, partition.last, partition.take(), span, filterSpan);
    }

    private void addAbove(int level, Separator separator, Contents contents, Span... spans) throws IOException {
        if (level == upper.size()) {
            upper.add(new Node());
        }
        Node node = upper.get(level);
        node.add(separator, contents, spans);
        if (node.isFull(UPPER_FACTOR * options.partitionBytes())) {
            cut(level);
        }
    }

    private void cut(int level) throws IOException {
        Node node = upper.get(level);
        Span span = output.write(node.rows);
        addAbove(level + 1, node.last, node.take(), span);
    }

    /// Writes everything that is left, except for the root.
    void settle() throws IOException {
        if (!partition.rows.isEmpty()) {
            cutPartition();
        }
        for (int level = 0; level < upper.size() - 1; level++) {
            if (!upper.get(level).rows.isEmpty()) {
                cut(level);
            }
        }
    }

    Span writeRoot() throws IOException {
        return output.write(upper.getLast().rows);
    }

    /// The number of levels above the partitions.
    int levels() {
        return upper.size();
    }
}

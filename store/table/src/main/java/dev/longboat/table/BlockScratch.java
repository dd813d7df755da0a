package dev.longboat.table;

import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The block cursors that lead to a row: one for each level of the index, from the root down, and
/// one for the block of rows. Confined to one thread at a time.
final class BlockScratch {
    private static final int BYTES_KEPT = 16 << 10;

    final BlockCursor block = new BlockCursor();
    private BlockCursor[] index = {new BlockCursor(), new BlockCursor()};

    /// Returns the cursor for a level of the index. Level 0 is the root.
    BlockCursor index(int level) {
        if (level >= index.length) {
            int from = index.length;
            index = Arrays.copyOf(index, level + 1);
            for (int added = from; added <= level; added++) {
                index[added] = new BlockCursor();
            }
        }
        return index[level];
    }

    /// Moves from the root down to the target's place in a level of the index.
    ///
    /// @return the cursor of that level, or one that is not valid when the target is after all rows
    BlockCursor seek(TableFile file, Target target, int level) throws IOException {
        BlockCursor node = index(0);
        file.openTop(node);
        node.seek(target);
        for (int below = 1; below <= level && node.valid(); below++) {
            node = seekBelow(file, target, below);
        }
        return node;
    }

    /// Opens the block of the index to which the cursor of the level above points, and moves to the
    /// target's place in it.
    BlockCursor seekBelow(TableFile file, Target target, int level) throws IOException {
        BlockCursor above = index(level - 1);
        BlockCursor node = index(level);
        file.openIndex(above, node);
        node.seek(target);
        if (!node.valid()) {
            throw file.damaged(above.span(IndexLayout.BELOW), "the index promises rows that are not below it");
        }
        return node;
    }

    /// Reads the [Fences] of a partition from the index, and lets the table keep them.
    ///
    /// @param key one that belongs to the partition
    @Nullable
    Fences readFences(TableFile file, int partition, byte[] key) throws IOException {
        BlockCursor blocks = seek(file, Target.at(key, Long.MAX_VALUE), file.partitionLevel());
        return blocks.valid() ? file.keepFences(partition, blocks) : null;
    }

    /// Closes all blocks. Drops large arrays, and those that may be a root that the table keeps.
    void reset() {
        index[0].release(0);
        for (int level = 1; level < index.length; level++) {
            index[level].release(BYTES_KEPT);
        }
        block.release(BYTES_KEPT);
    }
}

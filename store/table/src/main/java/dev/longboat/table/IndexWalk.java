package dev.longboat.table;

import java.io.IOException;

/// Walks the rows of one level of a table's index, in both directions, and skips those that point
/// to nothing of interest. Confined to one thread at a time.
final class IndexWalk {
    private final TableFile file;
    private final BlockScratch scratch;
    private final int floor;
    private final Interest interest;
    private final boolean everything;
    private final BlockCursor here;

    /// @param scratch borrowed
    /// @param floor the level to walk, counted from the root; the last level is that of the rows
    ///     inside partitions
    IndexWalk(TableFile file, BlockScratch scratch, int floor, Interest interest) {
        this.file = file;
        this.scratch = scratch;
        this.floor = floor;
        this.interest = interest;
        this.everything = interest.isAll();
        this.here = scratch.index(floor);
    }

    boolean valid() {
        return here.valid();
    }

    /// The cursor that is on the present row.
    BlockCursor row() {
        return here;
    }

    /// Returns one of the spans of the present row.
    Span span(int which) throws IOException {
        return here.span(which);
    }

    /// Moves to the row that leads to the target, or to the next one of interest.
    void seek(Target target) throws IOException {
        here.invalidate();
        if (scratch.seek(file, target, floor).valid()) {
            settle(floor, true);
        }
    }

    /// Moves to the row that leads to the row of the table before which there are this many others.
    /// Only for a walk that skips nothing.
    ///
    /// @return how many of these others are in the same block
    long seekRow(long row) throws IOException {
        here.invalidate();
        int level = 0;
        BlockCursor node = scratch.index(level);
        file.openTop(node);
        node.seekFirst();
        long left = row;
        while (node.valid()) {
            long rows = node.contents(file.spansAt(level)).rows();
            if (left >= rows) {
                left -= rows;
                node.next();
            } else if (level == floor) {
                return left;
            } else {
                level++;
                BlockCursor below = scratch.index(level);
                file.openIndex(node, below);
                below.seekFirst();
                node = below;
            }
        }
        return left;
    }

    void seekFirst() throws IOException {
        seekEnd(true);
    }

    void seekLast() throws IOException {
        seekEnd(false);
    }

    private void seekEnd(boolean first) throws IOException {
        here.invalidate();
        BlockCursor top = scratch.index(0);
        file.openTop(top);
        enter(top, first);
        settle(0, first);
    }

    void next() throws IOException {
        here.next();
        settle(floor, true);
    }

    void previous() throws IOException {
        here.previous();
        settle(floor, false);
    }

    /// Moves on to the nearest row of interest. The cursor of the level `from` has just been moved.
    /// When the block of a level has no more rows, the walk continues through the level above.
    private void settle(int from, boolean ascending) throws IOException {
        int level = from;
        while (true) {
            BlockCursor node = scratch.index(level);
            if (!node.valid()) {
                if (level == 0) {
                    return;
                }
                level--;
                step(scratch.index(level), ascending);
            } else if (!isOfInterest(node, level)) {
                step(node, ascending);
            } else if (level == floor) {
                return;
            } else {
                level++;
                BlockCursor below = scratch.index(level);
                file.openIndex(node, below);
                enter(below, ascending);
            }
        }
    }

    private boolean isOfInterest(BlockCursor node, int level) throws IOException {
        return everything || interest.isIn(node.contents(file.spansAt(level)));
    }

    private static void enter(BlockCursor node, boolean ascending) throws IOException {
        if (ascending) {
            node.seekFirst();
        } else {
            node.seekLast();
        }
    }

    private static void step(BlockCursor node, boolean ascending) throws IOException {
        if (ascending) {
            node.next();
        } else {
            node.previous();
        }
    }
}

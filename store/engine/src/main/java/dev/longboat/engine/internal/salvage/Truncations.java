package dev.longboat.engine.internal.salvage;

import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameType;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.journal.SegmentRemains;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The first pass over a damaged journal, which finds the entries that were taken back. A
/// truncation takes entries back, and so does another entry with the same index, even if the
/// truncation before it is lost. Confined to one thread.
final class Truncations implements SegmentRemains.Visitor {
    /// A start copies the last batch, which has fewer entries than this.
    private static final int RECENT_ENTRIES = 1 << 14;

    /// The highest index that stays of the entries before each position.
    private final NavigableMap<Position, Long> kept = new TreeMap<>();

    private final int[] recentChecksums = new int[RECENT_ENTRIES];
    private long lastIndex;

    @Override
    public void frame(FrameHead head, Pointer written, ByteBuffer payload) {
        if (head.type() == FrameType.TRUNCATION) {
            cut(written.position(), head.index());
        } else if (head.type() == FrameType.ENTRY) {
            int slot = (int) (head.index() % RECENT_ENTRIES);
            if (head.index() <= lastIndex && recentChecksums[slot] != written.crc32c()) {
                cut(written.position(), head.index() - 1);
            }
            recentChecksums[slot] = written.crc32c();
            lastIndex = Math.max(lastIndex, head.index());
        }
    }

    @Override
    public void gap(Position from) {}

    private void cut(Position at, long index) {
        while (!kept.isEmpty() && kept.lastEntry().getValue() >= index) {
            kept.pollLastEntry();
        }
        kept.put(at, index);
        lastIndex = Math.min(lastIndex, index);
    }

    /// Whether the entry at a position was taken back later.
    boolean voids(Position at, long index) {
        Map.Entry<Position, Long> next = kept.higherEntry(at);
        return next != null && next.getValue() < index;
    }
}

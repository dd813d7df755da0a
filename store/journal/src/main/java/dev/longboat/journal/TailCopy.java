package dev.longboat.journal;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;

/// Copies the entries of a tail, with their maps and truncations, to a new segment, where they
/// become durable before they are shown to anyone (J7). If a sync failed, the page cache may show
/// bytes that a power cut would take away, so the entries cannot be used at their old place.
/// Confined to the thread that opens the journal.
///
/// Extents and chunks are not copied. An entry that makes them visible is begun after they were
/// synced, so its mark covers them, and no such entry exists for those above every mark. The copies
/// carry a mark in the old segment, because a mark in a frame's own segment proves that this
/// segment has joined the chain. This tells [Orphans] from segments that the chain has forgotten.
final class TailCopy {
    private final Disk disk;
    private final UUID store;
    private final IndexOrder order = new IndexOrder();

    /// @param order the last index of each group that was replayed; not changed
    TailCopy(Disk disk, UUID store, IndexOrder order) {
        this.disk = disk;
        this.store = store;
        this.order.copyFrom(order);
    }

    /// Writes the entries of `tail` to `target`. They pass through `batch`, which is empty before
    /// and after.
    void copy(Tail tail, ActiveSegment target, BatchBuffer batch) throws IOException {
        ChainedSegment segment = tail.segment();
        try (DiskFile file = disk.openToRead(SegmentHeader.fileName(segment.id()));
                FrameScanner scanner = new FrameScanner(
                        new FileWindow(file, tail.end() + SegmentHeader.BYTES),
                        SegmentHeader.read(file, store, segment.id()).codec(),
                        segment.id(),
                        segment.generation(),
                        tail.keptTo())) {
            while (scanner.offset() < tail.end()) {
                switch (scanner.next()) {
                    case Frame frame -> add(frame, scanner.payload(), tail.mark(), target, batch);
                    case NoFrame damage ->
                        throw new DamagedFileException(
                                file.name(), damage.offset(), damage.reason() + "; it was whole a moment ago");
                }
            }
        }
        write(target, batch);
    }

    private void add(Frame frame, ByteBuffer payload, Position mark, ActiveSegment target, BatchBuffer batch)
            throws IOException {
        FrameHead head = frame.head();
        boolean counts = switch (head.type()) {
            case ENTRY -> order.step(head.group(), head.index()) == IndexOrder.Step.NEXT;
            case MAP, TRUNCATION -> true;
            case EXTENT, CHUNK, MARK -> false;
        };
        if (!counts) {
            return;
        }
        order.follow(head);
        if (batch.bytesWith(payload.remaining()) > batch.capacity()) {
            write(target, batch);
        }
        batch.begin(payload.remaining()).put(payload);
        batch.end(head, target, mark);
    }

    private static void write(ActiveSegment target, BatchBuffer batch) throws IOException {
        if (!batch.isEmpty()) {
            target.write(batch.finish(target));
            batch.clear();
        }
    }
}

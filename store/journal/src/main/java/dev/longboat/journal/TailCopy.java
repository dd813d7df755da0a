package dev.longboat.journal;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.UUID;

/// Copies the entries of a tail, with their maps and truncations, to a new segment, where they
/// become durable before they are shown to anyone (J7). If a sync failed, the page cache may show
/// bytes that a power cut would take away, so the entries cannot be used at their old place.
/// Immutable; holds no state.
///
/// Extents and chunks are not copied. An entry that makes them visible is begun after they were
/// synced, so its mark covers them, and no such entry exists for those above every mark. The copies
/// carry a mark in the old segment, because a mark in a frame's own segment proves that this
/// segment has joined the chain. This tells [Orphans] from segments that the chain has forgotten.
final class TailCopy {
    private TailCopy() {}

    /// Writes the entries of `tail` to `target`.
    ///
    /// @param replayed the last index of each group before the tail; not changed
    static void copy(Disk disk, UUID store, IndexOrder replayed, Tail tail, ActiveSegment target) throws IOException {
        IndexOrder order = new IndexOrder();
        order.copyFrom(replayed);
        ChainedSegment segment = tail.segment();
        try (Arena copyArena = Arena.ofConfined()) {
            BatchBuffer batch = new BatchBuffer(copyArena, (int) JournalOptions.batchBytes(tail.bytes()));
            try (DiskFile file = disk.openToRead(JournalFiles.nameOf(segment.id()));
                    FrameScanner scanner = new FrameScanner(
                            new FileWindow(file, tail.end() + SegmentHeader.BYTES),
                            SegmentHeader.read(file, store, segment.id()).codec(),
                            segment.id(),
                            segment.generation(),
                            tail.keptTo())) {
                while (scanner.offset() < tail.end()) {
                    FrameHead head =
                            scanner.nextWhole("it was whole a moment ago").head();
                    if (isCopied(head.type()) && order.step(head) == IndexOrder.Step.NEXT) {
                        order.follow(head);
                        ByteBuffer payload = scanner.payload();
                        if (batch.bytesWith(payload.remaining()) > batch.capacity()) {
                            write(target, batch);
                        }
                        batch.begin(payload.remaining()).put(payload);
                        batch.end(head, target, tail.mark());
                    }
                }
            }
            write(target, batch);
        }
    }

    private static boolean isCopied(FrameType type) {
        return switch (type) {
            case ENTRY, MAP, TRUNCATION -> true;
            case EXTENT, CHUNK, MARK -> false;
        };
    }

    private static void write(ActiveSegment target, BatchBuffer batch) throws IOException {
        if (!batch.isEmpty()) {
            target.write(batch.finish(target));
            batch.clear();
        }
    }
}

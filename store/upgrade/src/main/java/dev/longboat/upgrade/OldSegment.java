package dev.longboat.upgrade;

import dev.longboat.disk.AlignedBuffers;
import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Position;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.UUID;

/// Reads the frames of a segment of the older format. The checksum of a head covers the store's id,
/// where the present format has a salt.
///
/// Confined to one thread. Lifetime: owns the open file until closed.
final class OldSegment implements Closeable {
    private static final int HEADER_STORE_OFFSET = 16;
    private static final int HEADER_SEGMENT_OFFSET = 32;
    private static final int HEADER_GENERATION_OFFSET = 36;

    private static final int HEAD_BYTES = 64;
    private static final int ALIGNMENT_BYTES = 8;
    private static final int SEARCH_BYTES = 1 << 20;

    private final DiskFile file;
    private final ByteBuffer store;
    private final ChainedSegment segment;

    /// Receives the entries of a segment.
    @FunctionalInterface
    interface Visitor {
        /// Takes the next entry.
        void entry(long index, OldEntry entry) throws IOException;
    }

    /// The head of a frame. Immutable.
    private record Head(ByteBuffer bytes) {
        private static final int PAYLOAD_BYTES_OFFSET = 4;
        private static final int PAYLOAD_CRC_OFFSET = 8;
        private static final int TYPE_OFFSET = 12;
        private static final int FLAGS_OFFSET = 13;
        private static final int SEGMENT_OFFSET = 16;
        private static final int GENERATION_OFFSET = 20;
        private static final int OWN_OFFSET_OFFSET = 24;
        private static final int INDEX_OFFSET = 40;
        private static final int MARK_OFFSET = 48;
        private static final int BATCH_OFFSET = 56;
        private static final int ENTRY = 2;
        private static final int FIRST = 1;
        private static final int LAST = 2;

        int payloadBytes() {
            return bytes.getInt(PAYLOAD_BYTES_OFFSET);
        }

        int batch() {
            return bytes.getInt(BATCH_OFFSET);
        }

        boolean has(int flag) {
            return (bytes.get(FLAGS_OFFSET) & flag) != 0;
        }

        /// Whether the frame continues the batch of the frame before it, or begins a later one.
        /// What is left of a batch that was given up does neither.
        boolean follows(Optional<Head> previous) {
            int before = previous.map(Head::batch).orElse(0);
            boolean inBatch = previous.isPresent() && !previous.get().has(LAST);
            return inBatch ? !has(FIRST) && batch() == before : has(FIRST) && batch() > before;
        }

        /// The offset of the frame after this one.
        long next() {
            long end = (long) bytes.getInt(OWN_OFFSET_OFFSET) + HEAD_BYTES + payloadBytes();
            return has(LAST) ? AlignedBuffers.roundUp(end) : Math.ceilDiv(end, ALIGNMENT_BYTES) * ALIGNMENT_BYTES;
        }
    }

    OldSegment(Disk disk, UUID store, ChainedSegment segment) throws IOException {
        this.file = OldBytes.open(disk, JournalFiles.nameOf(segment.id()));
        this.store = OldBytes.of(store);
        this.segment = segment;
    }

    /// Passes on the entries from a byte on, up to the end of the valid frames. Only in the last
    /// segment may they end in something that a crash left, and only after all that was synced.
    void replay(int from, Visitor visitor) throws IOException {
        checkHeader();
        long limit = segment.isOpen() ? file.size() : Math.min(file.size(), segment.end());
        long at = from;
        Optional<Head> previous = Optional.empty();
        while (at + HEAD_BYTES <= limit) {
            Head head = new Head(OldBytes.read(file, at, HEAD_BYTES));
            if (!isValid(head, at) || !head.follows(previous) || head.payloadBytes() > limit - at - HEAD_BYTES) {
                break;
            }
            ByteBuffer payload = OldBytes.read(file, at + HEAD_BYTES, head.payloadBytes());
            if (Crc32c.of(payload) != head.bytes().getInt(Head.PAYLOAD_CRC_OFFSET)) {
                break;
            }
            if (head.bytes().get(Head.TYPE_OFFSET) == Head.ENTRY) {
                Position payloadAt = new Position(segment.id(), (int) at + HEAD_BYTES);
                visitor.entry(
                        head.bytes().getLong(Head.INDEX_OFFSET),
                        new OldEntry(payload, payloadAt, segment.generation()));
            }
            previous = Optional.of(head);
            at = head.next();
        }
        long synced = segment.isOpen() ? Math.max(from, highestMark(at)) : segment.end();
        if (Math.min(at, file.size()) < synced) {
            throw new DamagedFileException(
                    file.name(), at, "no valid frame here, but everything before byte " + synced + " was synced");
        }
    }

    /// Returns the highest durable mark of all heads from a byte on, as an offset in this segment;
    /// 0 when none marks a place in it. A mark is true wherever its head lies, even after a hole.
    int highestMark(long from) throws IOException {
        int highest = 0;
        for (long start = from; start + HEAD_BYTES <= file.size(); start += SEARCH_BYTES) {
            ByteBuffer window =
                    OldBytes.read(file, start, (int) Math.min(SEARCH_BYTES + HEAD_BYTES, file.size() - start));
            for (int i = 0; i + HEAD_BYTES <= window.limit(); i += ALIGNMENT_BYTES) {
                if (window.getInt(i + Head.OWN_OFFSET_OFFSET) == start + i) {
                    Head head = new Head(window.slice(i, HEAD_BYTES).order(ByteOrder.LITTLE_ENDIAN));
                    highest = Math.max(highest, isValid(head, start + i) ? markOf(head) : 0);
                }
            }
        }
        return highest;
    }

    private int markOf(Head head) {
        Position mark = Position.unpacked(head.bytes().getLong(Head.MARK_OFFSET));
        return mark.segment() == segment.id() ? mark.offset() : 0;
    }

    private boolean isValid(Head head, long at) {
        ByteBuffer bytes = head.bytes();
        return bytes.getInt(Head.SEGMENT_OFFSET) == segment.id()
                && bytes.getInt(Head.GENERATION_OFFSET) == segment.generation()
                && bytes.getInt(Head.OWN_OFFSET_OFFSET) == at
                && bytes.getInt(0) == Crc32c.of(store, bytes.slice(Integer.BYTES, HEAD_BYTES - Integer.BYTES));
    }

    private void checkHeader() throws IOException {
        ByteBuffer header = OldBytes.read(file, 0, JournalFiles.FIRST_FRAME_OFFSET);
        if (!OldBytes.endsInChecksum(header)
                || !header.slice(HEADER_STORE_OFFSET, store.limit()).equals(store)
                || header.getInt(HEADER_SEGMENT_OFFSET) != segment.id()
                || header.getInt(HEADER_GENERATION_OFFSET) != segment.generation()) {
            throw new DamagedFileException(file.name(), 0, "not the header of this segment of this store");
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

package dev.longboat.journal;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Reads what is left of a segment that may be damaged or cut anywhere, even in its header. It
/// finds the frames behind damage, and passes over the remains of batches that were abandoned.
/// Confined to one thread.
public final class SegmentRemains {
    /// Is shown the frames whose heads are whole and the gaps between them, in their order.
    public interface Visitor extends FrameSearch.Visitor {
        /// Is told of bytes that are no frame. Behind the last frame, zeros do not count.
        void gap(Position from);
    }

    private final FileWindow window;
    private final int segment;
    private final FrameCodec unsalted = new FrameCodec(Salt.NONE);
    private final ByteBuffer head = ByteBuffer.allocate(FrameLayout.HEAD_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    private SegmentRemains(FileWindow window, int segment) {
        this.window = window;
        this.segment = segment;
    }

    /// Returns the store that the header of a segment names; empty if that is damaged.
    public static Optional<UUID> storeOf(Disk disk, int segment) throws IOException {
        try (DiskFile file = disk.openToRead(JournalFiles.nameOf(segment))) {
            return SegmentHeader.isWhole(file)
                    ? Optional.of(SegmentHeader.read(file).store())
                    : Optional.empty();
        }
    }

    /// Reads a segment.
    ///
    /// @param end where the chain says that it ends; [ChainedSegment#OPEN] if that is not known
    /// @return the offset from which on frames do not count, because they follow a gap and nothing
    ///     shows that they were synced
    public static int read(Disk disk, int segment, int end, Visitor visitor) throws IOException {
        boolean isOpen = end == ChainedSegment.OPEN;
        try (DiskFile file = disk.openToRead(JournalFiles.nameOf(segment));
                FileWindow window =
                        new FileWindow(file, (int) Math.min(file.size(), isOpen ? Integer.MAX_VALUE : end))) {
            return new SegmentRemains(window, segment).read(end, visitor);
        }
    }

    private int read(int end, Visitor visitor) throws IOException {
        OptionalLong signature = signature();
        Deque<Integer> unsyncedGaps = new ArrayDeque<>();
        int expected = SegmentHeader.BYTES;
        int batch = 0;
        for (int offset = expected; signature.isPresent() && window.load(offset, FrameLayout.HEAD_BYTES); ) {
            Frame frame = frameAt(offset, signature.getAsLong());
            if (frame == null || frame.batch() < batch || !window.load(frame.payloadOffset(), frame.payloadBytes())) {
                offset += FrameLayout.ALIGNMENT_BYTES;
                continue;
            }
            if (offset != expected) {
                visitor.gap(new Position(segment, expected));
                unsyncedGaps.add(expected);
            }
            unsyncedGaps.removeIf(gap -> new Position(segment, gap).compareTo(frame.mark()) < 0);
            FrameSearch.show(frame, window, visitor);
            batch = frame.batch();
            expected = frame.nextOffset();
            offset = expected;
        }
        if (expected < end || window.limit() % Disk.BLOCK_BYTES != 0 || window.limit() == 0 || hasBytesFrom(expected)) {
            visitor.gap(new Position(segment, expected));
        }
        return end == ChainedSegment.OPEN && !unsyncedGaps.isEmpty() ? unsyncedGaps.getFirst() : expected;
    }

    private boolean hasBytesFrom(int from) throws IOException {
        for (int offset = from; window.load(offset, Long.BYTES); offset += Long.BYTES) {
            if (window.bytes().getLong(window.at(offset)) != 0) {
                return true;
            }
        }
        return false;
    }

    /// Returns what the salt does to a head: its tag, and by what it changes the checksum. A CRC is
    /// linear, so that is the same for all heads. If the header is damaged, it is the last one
    /// that two heads share. The last frame is usually a mark, so no value can pose as that head.
    private OptionalLong signature() throws IOException {
        int first = SegmentHeader.BYTES;
        if (SegmentHeader.isWhole(window.file())) {
            Frame any = new Frame(FrameHead.MARK, segment, 1, first, 0, 0, 1, true, true, Position.START);
            SegmentHeader.read(window.file()).codec().encode(any, head, 0);
            return OptionalLong.of(unsalt());
        }
        Set<Long> seen = new HashSet<>();
        OptionalLong shared = OptionalLong.empty();
        for (int offset = first; offset < window.limit(); offset += FrameLayout.ALIGNMENT_BYTES) {
            if (loadHead(offset) && head.getInt(FrameLayout.SEGMENT_OFFSET) == segment) {
                long signature = unsalt();
                shared = seen.add(signature) ? shared : OptionalLong.of(signature);
            }
        }
        return shared;
    }

    private @Nullable Frame frameAt(int offset, long signature) throws IOException {
        return loadHead(offset)
                        && unsalt() == signature
                        && unsalted.decode(head, 0, segment, head.getInt(FrameLayout.GENERATION_OFFSET), offset)
                                instanceof Frame frame
                ? frame
                : null;
    }

    /// Copies the bytes at an offset to [#head], if they name that offset.
    private boolean loadHead(int offset) throws IOException {
        if (!window.load(offset, FrameLayout.HEAD_BYTES)
                || window.bytes().getInt(window.at(offset) + FrameLayout.OWN_OFFSET_OFFSET) != offset) {
            return false;
        }
        head.put(0, window.bytes(), window.at(offset), FrameLayout.HEAD_BYTES);
        return true;
    }

    /// Makes [#head] what it would be without a salt, and returns the [#signature] that it had.
    private long unsalt() {
        long tag = head.getInt(FrameLayout.TAG_OFFSET);
        int salted = head.getInt(FrameLayout.HEAD_CRC_OFFSET);
        int plain = unsalted.headCrc(head.putInt(FrameLayout.TAG_OFFSET, Salt.NONE.tag()), 0);
        head.putInt(FrameLayout.HEAD_CRC_OFFSET, plain);
        return tag << Integer.SIZE | Integer.toUnsignedLong(salted ^ plain);
    }
}

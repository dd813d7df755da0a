package dev.longboat.journal;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Finds all frames of a segment whose heads are whole, also behind damage. Unlike a replay it
/// proves nothing: a frame may belong to a batch that was never acknowledged. Immutable; holds no
/// state.
public final class FrameSearch {
    /// Is shown the frames, in their order.
    @FunctionalInterface
    public interface Visitor {
        /// Looks at one frame.
        ///
        /// @param written where its payload is, with the checksum that it was written with
        /// @param payload what is there now, which may be damaged; valid only during the call
        void frame(FrameHead head, Pointer written, ByteBuffer payload) throws IOException;
    }

    private FrameSearch() {}

    /// Reads a whole segment.
    ///
    /// @return false if bytes were passed over that are neither a frame nor zeros
    /// @throws DamagedFileException when the header is damaged, without which no head can be
    ///     checked
    public static boolean in(Disk disk, int segment, Visitor visitor) throws IOException {
        try (DiskFile file = disk.openToRead(JournalFiles.nameOf(segment));
                FileWindow window = new FileWindow(file, (int) Math.min(file.size(), Integer.MAX_VALUE))) {
            SegmentHeader header = SegmentHeader.read(file);
            FrameCodec codec = header.codec();
            int generation = header.generation();
            boolean isComplete = true;
            for (int offset = SegmentHeader.BYTES; window.load(offset, FrameLayout.HEAD_BYTES); ) {
                boolean isZero = window.bytes().getLong(window.at(offset)) == 0;
                if (FrameCodec.resembles(window.bytes(), window.at(offset), segment, generation, offset)
                        && codec.decode(window.bytes(), window.at(offset), segment, generation, offset)
                                instanceof Frame frame
                        && window.load(frame.payloadOffset(), frame.payloadBytes())) {
                    show(frame, window, visitor);
                    offset = frame.nextOffset();
                } else {
                    isComplete &= isZero;
                    offset += FrameLayout.ALIGNMENT_BYTES;
                }
            }
            return isComplete;
        }
    }

    static void show(Frame frame, FileWindow window, Visitor visitor) throws IOException {
        int offset = frame.payloadOffset();
        visitor.frame(
                frame.head(),
                new Pointer(frame.segment(), frame.generation(), offset, frame.payloadBytes(), frame.payloadCrc32c()),
                window.bytes().slice(window.at(offset), frame.payloadBytes()).order(ByteOrder.LITTLE_ENDIAN));
    }
}

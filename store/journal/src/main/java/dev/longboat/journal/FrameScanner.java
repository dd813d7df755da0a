package dev.longboat.journal;

import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DamagedFileException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Reads the frames of one segment in order, and stops at the first one that cannot be accepted.
/// Confined to the thread that opened it.
///
/// A frame is accepted when its head and payload verify, when its head names the place where it was
/// found, and when it continues what came before. Within a batch, the next frame has the same batch
/// number and is not flagged first. After the end of a batch, the next frame begins at the start of
/// a block, is flagged first, and has a higher batch number. So the remains of an older, failed
/// batch at the same place never seem to continue a newer one.
///
/// Lifetime: borrows the file; owns its window until closed.
final class FrameScanner implements Closeable {
    private final FileWindow window;
    private final FrameCodec codec;
    private final int segment;
    private final int generation;

    private int offset;
    private int batch;
    private boolean inside;
    private int payloadOffset;
    private int payloadBytes;

    /// @param window a window on the segment's file; closed with the scanner
    /// @param from an offset at which a batch begins
    FrameScanner(FileWindow window, FrameCodec codec, int segment, int generation, int from) {
        this.window = window;
        this.codec = codec;
        this.segment = segment;
        this.generation = generation;
        this.offset = from;
    }

    /// The offset at which the next frame begins, if there is one.
    int offset() {
        return offset;
    }

    /// Whether the batch of the last frame has not ended yet, so that the next frame must continue
    /// it.
    boolean insideBatch() {
        return inside;
    }

    /// Returns what is at [#offset], and moves past it if it is a frame.
    Found next() throws IOException {
        if (!window.load(offset, FrameLayout.HEAD_BYTES)) {
            return new NoFrame(offset, "the segment ends at " + window.limit());
        }
        Found found = codec.decode(window.bytes(), window.at(offset), segment, generation, offset);
        return found instanceof Frame frame ? accept(frame) : found;
    }

    /// Like [#next], where anything but a frame is damage.
    ///
    /// @param proof says why a frame must be there
    Frame nextWhole(String proof) throws IOException {
        return switch (next()) {
            case Frame frame -> frame;
            case NoFrame(int at, String reason) ->
                throw new DamagedFileException(window.file().name(), at, reason + "; " + proof);
        };
    }

    /// The payload of the last frame found: little-endian, read-only, and valid until [#next] is
    /// called.
    ByteBuffer payload() {
        return window.bytes()
                .slice(window.at(payloadOffset), payloadBytes)
                .asReadOnlyBuffer()
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    private Found accept(Frame frame) throws IOException {
        if (frame.first() == inside || (inside ? frame.batch() != batch : frame.batch() <= batch)) {
            return new NoFrame(
                    offset,
                    "a frame of batch " + frame.batch() + " where batch " + batch + (inside ? " goes on" : " ended"));
        }
        if (!window.load(frame.payloadOffset(), frame.payloadBytes())) {
            return new NoFrame(
                    offset, "payload of " + frame.payloadBytes() + " bytes, but the segment ends at " + window.limit());
        }
        int found = Crc32c.of(window.bytes(), window.at(frame.payloadOffset()), frame.payloadBytes());
        if (found != frame.payloadCrc32c()) {
            return new NoFrame(
                    offset,
                    "payload sums to " + FrameCodec.hex(found) + ", head says "
                            + FrameCodec.hex(frame.payloadCrc32c()));
        }
        payloadOffset = frame.payloadOffset();
        payloadBytes = frame.payloadBytes();
        offset = frame.nextOffset();
        batch = frame.batch();
        inside = !frame.last();
        return frame;
    }

    @Override
    public void close() {
        window.close();
    }
}

package dev.longboat.peers;

import io.netty.buffer.ByteBuf;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Puts frames together from the bytes of a connection, with one copy. A frame that is not welcome
/// is refused by its head, before any room is made for it. Confined to the loop of its connection.
final class FrameReader {
    private final ByteBuffer head = ByteBuffer.allocate(Frame.HEAD_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private @Nullable Frame frame;
    private int filled;

    /// Reads up to the end of the next frame.
    ///
    /// @return empty when the bytes end before it
    /// @throws ProtocolException when the frame is too long, or of none of the welcome kinds
    Optional<Frame> read(ByteBuf bytes, Set<Frame.Kind> welcome) throws ProtocolException {
        if (frame == null) {
            while (head.hasRemaining() && bytes.isReadable()) {
                head.put(bytes.readByte());
            }
            if (head.hasRemaining()) {
                return Optional.empty();
            }
            frame = begin(head.getInt(0), head.get(Integer.BYTES), welcome);
            filled = 0;
            head.clear();
        }
        Frame begun = frame;
        int count = Math.min(bytes.readableBytes(), begun.body().length - filled);
        bytes.readBytes(begun.body(), filled, count);
        filled += count;
        if (filled < begun.body().length) {
            return Optional.empty();
        }
        frame = null;
        return Optional.of(begun);
    }

    private static Frame begin(int length, byte code, Set<Frame.Kind> welcome) throws ProtocolException {
        for (Frame.Kind kind : welcome) {
            if (kind.code == code && length >= 0 && length <= kind.bytesMax) {
                return new Frame(kind, new byte[length]);
            }
        }
        throw new ProtocolException("it does not speak like a node; is this the port for other nodes?");
    }
}

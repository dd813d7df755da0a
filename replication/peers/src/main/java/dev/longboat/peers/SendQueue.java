package dev.longboat.peers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The frames that wait for a connection. Other frames overtake messages. They leave in pieces, so
/// a long message needs little native memory. Any thread may add frames; only the loop of its
/// connection takes them.
final class SendQueue {
    /// No message is added while this much waits. So a message of any length fits into an empty
    /// queue.
    static final long MESSAGE_BYTES_MAX = 32 << 20;

    private static final int OTHERS_MAX = 128;
    private static final int PIECE_BYTES = 256 << 10;

    @GuardedBy("this")
    private final Deque<Frame> messages = new ArrayDeque<>();

    @GuardedBy("this")
    private final Deque<Frame> others = new ArrayDeque<>();

    @GuardedBy("this")
    private long messageBytes;

    /// The frame of which a part has left.
    private @Nullable Frame leaving;

    private int sentBytes;

    /// Adds a frame, and returns whether there was room.
    synchronized boolean offer(Frame frame) {
        if (frame.kind() != Frame.Kind.MESSAGE) {
            return others.size() < OTHERS_MAX && others.add(frame);
        }
        if (messageBytes >= MESSAGE_BYTES_MAX) {
            return false;
        }
        messageBytes += frame.body().length;
        return messages.add(frame);
    }

    private synchronized @Nullable Frame poll() {
        if (!others.isEmpty() || messages.isEmpty()) {
            return others.pollFirst();
        }
        messageBytes -= messages.getFirst().body().length;
        return messages.removeFirst();
    }

    /// Returns the next bytes for the connection; empty when nothing waits.
    Optional<ByteBuf> take(ByteBufAllocator allocator) {
        Frame frame = leaving == null ? poll() : leaving;
        if (frame == null) {
            return Optional.empty();
        }
        int count = Math.min(PIECE_BYTES, frame.body().length - sentBytes);
        ByteBuf piece = allocator.ioBuffer(Frame.HEAD_BYTES + count);
        if (sentBytes == 0) {
            piece.writeIntLE(frame.body().length).writeByte(frame.kind().code);
        }
        piece.writeBytes(frame.body(), sentBytes, count);
        boolean isWhole = sentBytes + count == frame.body().length;
        leaving = isWhole ? null : frame;
        sentBytes = isWhole ? 0 : sentBytes + count;
        return Optional.of(piece);
    }
}

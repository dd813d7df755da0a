package dev.longboat.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/// Gives gRPC copies of the frames that it may keep. A frame is a slice of the buffer in which it
/// has arrived, so a single byte would keep all of that in memory. Short copies are counted while
/// they are kept, because their objects take more than their bytes. Confined to the event loop of
/// the connection.
final class FrameCopies extends Http2FrameListenerDecorator {
    /// What a short frame counts as, besides its bytes.
    static final int FRAME_BYTES = 512;

    /// gRPC puts a flag and the length before each message.
    private static final int PREFIX_BYTES = 5;

    private final Http2Connection connection;
    private final Http2Connection.PropertyKey key;

    /// The [Prefix] of each stream whose call waits for its first request.
    private final Http2Connection.PropertyKey expected;

    FrameCopies(Http2Connection connection, Http2FrameListener next) {
        super(next);
        this.connection = connection;
        this.key = connection.newKey();
        this.expected = connection.newKey();
    }

    /// Notes that a call will take its first request at once. A refused call never does.
    ///
    /// @param length is told how long the request is; one longer than a frame may then be left
    ///     waiting
    void expect(int id, IntConsumer length) {
        Http2Stream stream = connection.stream(id);
        if (stream != null) {
            stream.setProperty(expected, new Prefix(length));
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext from, int id, ByteBuf data, int padding, boolean isLast)
            throws Http2Exception {
        int bytes = data.readableBytes();
        Prefix prefix = connection.stream(id).getProperty(expected);
        boolean isFirst = prefix != null && prefix.bytesRead == 0;
        if (prefix != null && (prefix.read(data) || isLast)) {
            connection.stream(id).removeProperty(expected);
            prefix.tell();
        }
        if (isFirst && bytes >= PREFIX_BYTES && data.getInt(data.readerIndex() + 1) == bytes - PREFIX_BYTES) {
            return super.onDataRead(from, id, data, padding, isLast); // A whole request, which is not kept.
        }
        ByteBuf copy = bytes < FRAME_BYTES
                ? new ShortCopy(bytes, kept(id))
                : from.alloc().directBuffer(bytes, bytes);
        try {
            return super.onDataRead(from, id, copy.writeBytes(data, data.readerIndex(), bytes), padding, isLast);
        } finally {
            copy.release();
        }
    }

    /// Returns the memory that the short frames of a stream take, besides their bytes.
    int overhead(Http2Stream stream) {
        AtomicInteger kept = stream.getProperty(key);
        return kept == null ? 0 : kept.get() * FRAME_BYTES;
    }

    private AtomicInteger kept(int id) {
        Http2Stream stream = connection.stream(id);
        AtomicInteger kept = stream.getProperty(key);
        if (kept == null) {
            kept = new AtomicInteger();
            stream.setProperty(key, kept);
        }
        return kept;
    }

    /// The prefix of a first request, which flow control may split among frames.
    private static final class Prefix {
        private final IntConsumer told;
        private int bytesRead;
        private int length;

        Prefix(IntConsumer told) {
            this.told = told;
        }

        /// Looks at the next frame, and returns whether the prefix is complete.
        boolean read(ByteBuf data) {
            for (int at = data.readerIndex(); at < data.writerIndex() && bytesRead < PREFIX_BYTES; at++) {
                length = (length << Byte.SIZE) | data.getUnsignedByte(at); // The flag is shifted out again.
                bytesRead++;
            }
            return bytesRead == PREFIX_BYTES;
        }

        void tell() {
            told.accept(bytesRead == PREFIX_BYTES ? length : 0);
        }
    }

    /// A buffer that is counted until it is released. Confined to one thread at a time.
    private static final class ShortCopy extends UnpooledHeapByteBuf {
        private final AtomicInteger kept;

        ShortCopy(int bytes, AtomicInteger kept) {
            super(UnpooledByteBufAllocator.DEFAULT, bytes, bytes);
            this.kept = kept;
            kept.incrementAndGet();
        }

        @Override
        protected void deallocate() {
            kept.decrementAndGet();
            super.deallocate();
        }
    }
}

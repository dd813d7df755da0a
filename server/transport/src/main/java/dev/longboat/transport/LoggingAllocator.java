package dev.longboat.transport;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.util.internal.PlatformDependent;

/// Logs when a connection cannot get a buffer. Netty and gRPC catch that error in many places, and
/// end the call or the connection without a word. Safe for concurrent use.
final class LoggingAllocator extends AbstractByteBufAllocator {
    private final ByteBufAllocator pool;
    private final Channel connection;
    private final SparseLog log;

    private LoggingAllocator(Channel connection, SparseLog log) {
        super(PlatformDependent.directBufferPreferred());
        this.pool = connection.alloc();
        this.connection = connection;
        this.log = log;
    }

    /// Wraps the allocator that a connection has now.
    static void addTo(Channel connection, SparseLog log) {
        if (!(connection.alloc() instanceof LoggingAllocator)) {
            connection.config().setAllocator(new LoggingAllocator(connection, log));
        }
    }

    @Override
    protected ByteBuf newDirectBuffer(int bytes, int bytesMax) {
        try {
            return pool.directBuffer(bytes, bytesMax);
        } catch (OutOfMemoryError e) {
            report(e);
            throw e;
        }
    }

    /// Logs that a buffer could not be made, or could not grow.
    void report(OutOfMemoryError e) {
        log.warn("a client at " + connection.remoteAddress()
                + " loses a call or its connection, because the network buffers are used up (" + e.getMessage()
                + "): give the server more memory, or raise LB_DIRECT");
    }

    @Override
    protected ByteBuf newHeapBuffer(int bytes, int bytesMax) {
        return pool.heapBuffer(bytes, bytesMax);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return pool.isDirectBufferPooled();
    }
}

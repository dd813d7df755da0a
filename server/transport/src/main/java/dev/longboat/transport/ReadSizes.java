package dev.longboat.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelConfig;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.concurrent.atomic.AtomicLong;

/// Chooses how much is read from a socket at once. A connection that pauses at its [ReadThrottle]
/// keeps the buffer of its last read. While all of them together keep too much, reads are short, so
/// the rest waits in the sockets and nobody is refused. Safe for concurrent use.
final class ReadSizes extends AdaptiveRecvByteBufAllocator {
    static final int SHORT_BYTES = 4 << 10;

    /// The paused connections may keep the budget of calls divided by this number.
    private static final int SHARE = 8;

    /// How often a socket is read in a row. Netty has the same number for its own choice of sizes.
    private static final int READS_MAX = 16;

    /// A socket that has given so many bytes is not read again before the others of its event loop.
    /// The [ReadThrottle] alone is not enough, because it does not count the time of reading.
    static final int TURN_BYTES = 64 << 10;

    private final long keptBytesMax;
    private final AtomicLong keptBytes = new AtomicLong();

    ReadSizes(long budgetBytes) {
        this.keptBytesMax = budgetBytes / SHARE;
        maxMessagesPerRead(READS_MAX);
    }

    /// Counts bytes that a paused connection keeps, or gives them back if the number is negative.
    void count(long bytes) {
        keptBytes.addAndGet(bytes);
    }

    @Override
    public ExtendedHandle newHandle() {
        return new OfConnection((ExtendedHandle) super.newHandle());
    }

    /// Confined to the event loop of a connection.
    private final class OfConnection extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle usual;

        /// How many bytes have been read in the present turn.
        private int turnBytes;

        OfConnection(ExtendedHandle usual) {
            super(usual);
            this.usual = usual;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return keptBytes.get() > keptBytesMax ? allocator.ioBuffer(SHORT_BYTES) : usual.allocate(allocator);
        }

        @Override
        public void reset(ChannelConfig config) {
            turnBytes = 0;
            usual.reset(config);
        }

        @Override
        public void lastBytesRead(int bytes) {
            turnBytes += Math.max(0, bytes);
            usual.lastBytesRead(bytes);
        }

        @Override
        public boolean continueReading() {
            return turnBytes < TURN_BYTES && usual.continueReading();
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
            return turnBytes < TURN_BYTES && usual.continueReading(mayHaveMore);
        }
    }
}

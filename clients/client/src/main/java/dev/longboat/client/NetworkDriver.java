package dev.longboat.client;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.Optional;

/// The threads `lb-network-N`, which clients share where the memory is too small for those of gRPC.
/// It has two for each processor, and each keeps buffers for itself. These are daemons that start
/// when they get a connection, and then stay. Safe for concurrent use.
final class NetworkDriver {
    private static final int THREADS_MIN = 4;
    private static final Optional<EventLoopGroup> SHARED = create();

    private NetworkDriver() {}

    /// Returns the threads; empty if those of gRPC fit.
    static Optional<EventLoopGroup> shared() {
        return SHARED;
    }

    @SuppressWarnings("deprecation") // Netty 4.1 has no other way.
    private static Optional<EventLoopGroup> create() {
        // Netty has two arenas for each processor too, but no more than the direct memory allows.
        int threads = Math.max(THREADS_MIN, PooledByteBufAllocator.defaultNumDirectArena());
        return threads >= 2 * Runtime.getRuntime().availableProcessors()
                ? Optional.empty()
                : Optional.of(new NioEventLoopGroup(threads, new DefaultThreadFactory("lb-network", true)));
    }
}

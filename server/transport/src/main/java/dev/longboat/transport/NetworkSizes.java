package dev.longboat.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.internal.PlatformDependent;

/// Sizes the event loops and their pool of buffers by the memory as well as by the processors. Each
/// loop keeps freed buffers for itself, which no budget counts. Immutable.
///
/// @param bytesMax the memory for all network buffers
public record NetworkSizes(int processors, long bytesMax) {
    /// The sizes of this process.
    public static final NetworkSizes HERE =
            new NetworkSizes(Runtime.getRuntime().availableProcessors(), PlatformDependent.maxDirectMemory());

    /// The buffers of all gRPC servers of this process, in place of gRPC's own pool.
    public static final ByteBufAllocator POOL = HERE.newPool();

    /// Any memory is enough for this many loops with whole caches.
    private static final int LOOPS_MIN = 2;

    private static final long BYTES_PER_LOOP = 32 << 20;
    private static final long BYTES_PER_WHOLE_CACHE = 96 << 20;

    /// Makes chunks of 2 MiB, as gRPC does.
    private static final int CHUNK_ORDER = 8;

    /// Returns how many loops serve connections. They never block, so more loops than processors
    /// would only sleep and wake more often.
    public int loops() {
        return (int) Math.min(processors, Math.max(LOOPS_MIN, bytesMax / BYTES_PER_LOOP));
    }

    /// Returns how many freed buffers of one size a loop keeps. Netty would round that up to a
    /// power of two.
    int cached(int usual) {
        long wholeCaches = Math.max(LOOPS_MIN, bytesMax / BYTES_PER_WHOLE_CACHE);
        return wholeCaches >= loops() ? usual : (int) Long.highestOneBit(usual * wholeCaches / loops());
    }

    private ByteBufAllocator newPool() {
        return new PooledByteBufAllocator(
                PooledByteBufAllocator.defaultPreferDirect(),
                Math.min(PooledByteBufAllocator.defaultNumHeapArena(), 2 * loops()),
                Math.min(PooledByteBufAllocator.defaultNumDirectArena(), 2 * loops()),
                PooledByteBufAllocator.defaultPageSize(),
                CHUNK_ORDER,
                cached(PooledByteBufAllocator.defaultSmallCacheSize()),
                cached(PooledByteBufAllocator.defaultNormalCacheSize()),
                PooledByteBufAllocator.defaultUseCacheForAllThreads());
    }
}

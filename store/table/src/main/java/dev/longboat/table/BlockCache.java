package dev.longboat.table;

import java.io.Closeable;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Keeps verified blocks, index partitions and filters of many tables in native memory. It also
/// keeps the buffers in which readers search them, so that they can be used again.
///
/// Partitions and filters are added with three chances, and blocks of rows with none; each chance
/// lets an entry survive one round of eviction. So a scan over more blocks than fit evicts first
/// the blocks that were asked for only once, and the index last. The roots of indexes may also be
/// kept on the heap, where together they take at most a 64th of the cache's size, or 256 KiB if
/// that is more. Lifetime: owns its memory; close it after the tables. Safe for concurrent use; see
/// [SlabCache].
public final class BlockCache implements Closeable {
    private static final int SCRATCH_COUNT = 64;

    /// So many references lie between two slots, so that threads do not share a cache line.
    private static final int SCRATCH_STRIDE = 32;

    private static final long HEAP_BYTES_MIN = 256 << 10;

    private final SlabCache slabs;
    private final long heapBytesMax;
    private final AtomicLong heapBytes = new AtomicLong();
    private final AtomicLong owners = new AtomicLong();
    private final AtomicReferenceArray<@Nullable BlockScratch> scratches =
            new AtomicReferenceArray<>(SCRATCH_COUNT * SCRATCH_STRIDE);

    /// @param bytesMax the most native memory to use; below 1 MiB nothing is cached
    public BlockCache(long bytesMax) {
        this.slabs = new SlabCache(bytesMax);
        this.heapBytesMax = Math.max(HEAP_BYTES_MIN, bytesMax / 64);
    }

    public CacheStatistics statistics() {
        return slabs.statistics();
    }

    @Override
    public void close() {
        slabs.close();
    }

    /// Returns a number that no other table of this cache has.
    long nextOwner() {
        return owners.incrementAndGet();
    }

    boolean get(long owner, long offset, int length, byte[] target) {
        return slabs.get(owner, offset, target, length);
    }

    int askFilter(long owner, Span span, long keyHash) {
        return slabs.askFilter(owner, span.offset(), keyHash);
    }

    void putBlock(long owner, Span span, byte[] bytes) {
        slabs.put(owner, span.offset(), MemorySegment.ofArray(bytes), span.length(), 0);
    }

    /// Adds a block that a reader has missed, unless it would have to wait for another reader.
    void offerBlock(long owner, Span span, byte[] bytes) {
        slabs.offer(owner, span.offset(), bytes, span.length());
    }

    void putIndex(long owner, Span span, MemorySegment bytes) {
        slabs.put(owner, span.offset(), bytes, span.length(), SlabPage.CHANCES_MAX);
    }

    void clear(long owner) {
        slabs.clear(owner);
    }

    /// The number of bytes that are kept on the heap.
    long heapBytes() {
        return heapBytes.get();
    }

    /// Whether this many more bytes may be kept on the heap.
    boolean hasHeap(int bytes) {
        return heapBytes() + bytes <= heapBytesMax;
    }

    /// Reserves room for bytes that will be kept on the heap.
    ///
    /// @return false when there is no room for them
    boolean takeHeap(int bytes) {
        if (heapBytes.addAndGet(bytes) <= heapBytesMax) {
            return true;
        }
        giveHeap(bytes);
        return false;
    }

    void giveHeap(int bytes) {
        heapBytes.addAndGet(-bytes);
    }

    /// Lends buffers for searching to one thread at a time, until they are returned by [#release].
    BlockScratch borrow() {
        int start = (int) Thread.currentThread().threadId();
        for (int i = 0; i < 4; i++) {
            BlockScratch scratch = scratches.getAndSet(slot(start + i), null);
            if (scratch != null) {
                return scratch;
            }
        }
        return new BlockScratch();
    }

    private static int slot(int number) {
        return (number & (SCRATCH_COUNT - 1)) * SCRATCH_STRIDE + SCRATCH_STRIDE / 2;
    }

    void release(BlockScratch scratch) {
        scratch.reset();
        int start = (int) Thread.currentThread().threadId();
        for (int i = 0; i < 4; i++) {
            if (scratches.compareAndSet(slot(start + i), null, scratch)) {
                return;
            }
        }
    }
}

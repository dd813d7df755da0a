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
/// the blocks that were asked for only once, and the index last.
///
/// A part of the cache may lie on the heap, and hold the [TableFilters] of whole tables. The roots
/// of indexes may also be kept on the heap, where together they take at most a 64th of the cache's
/// size in addition, or 256 KiB if that is more. So may [Fences], in half as much as the filters.
///
/// Lifetime: owns its memory; close it after the tables. Safe for concurrent use; see [SlabCache].
public final class BlockCache implements Closeable {
    private static final int SCRATCH_COUNT = 64;

    /// A range needs one for each run.
    private static final int SCRATCHES_PER_THREAD = 12;

    /// So many references lie between two slots, so that threads do not share a cache line.
    private static final int SCRATCH_STRIDE = 32;

    private static final long ROOTS_BYTES_MIN = 256 << 10;

    private final SlabCache slabs;

    /// Takes the blocks of rows for which [#slabs] has no room.
    private final SlabCache borrowed;
    private final HeapShare roots;
    private final HeapShare filters;
    private final HeapShare fences;
    private final AtomicLong owners = new AtomicLong();
    private final AtomicReferenceArray<@Nullable BlockScratch> scratches =
            new AtomicReferenceArray<>(SCRATCH_COUNT * SCRATCH_STRIDE);

    /// @param bytesMax the most native memory to use; below 1 MiB nothing is cached
    public BlockCache(long bytesMax) {
        this(bytesMax, 0, new SlabCache(0));
    }

    /// Makes a cache that also keeps blocks of rows in the memory of another, while that one does
    /// not need it. So a store of short values, which lie in the rows, can use the memory for long
    /// ones.
    ///
    /// @param filterBytesMax how much of `bytesMax` is for filters on the heap
    /// @param lender an empty cache, which is closed after this one
    public BlockCache(long bytesMax, long filterBytesMax, SlabCache lender) {
        this.slabs = new SlabCache(bytesMax - filterBytesMax);
        this.borrowed = lender.lend();
        this.roots = new HeapShare(Math.max(ROOTS_BYTES_MIN, bytesMax / 64));
        this.filters = new HeapShare(filterBytesMax);
        this.fences = new HeapShare(filterBytesMax / 2);
    }

    /// The bytes in use include borrowed ones, and the most bytes do not.
    public CacheStatistics statistics() {
        CacheStatistics more = borrowed.statistics();
        CacheStatistics own = slabs.statistics();
        return new CacheStatistics(
                own.hits() + more.hits(),
                own.misses() - more.hits(),
                own.evictions() + more.evictions(),
                own.entries() + more.entries(),
                own.bytes() + more.bytes() + filters.bytes(),
                own.bytesMax() + filters.bytesMax());
    }

    /// The most bytes that blocks may take, without borrowed memory.
    public long blockBytesMax() {
        return slabs.statistics().bytesMax();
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
        return slabs.get(owner, offset, target, length)
                || (!slabs.canGrow() && borrowed.isUsable() && borrowed.get(owner, offset, target, length));
    }

    long warm(long owner, long offset) {
        return slabs.warm(owner, offset) + (slabs.canGrow() ? 0 : borrowed.warm(owner, offset));
    }

    /// Whether a block can be added without evicting another.
    boolean canGrow() {
        return slabs.canGrow() || borrowed.canGrow();
    }

    int askFilter(long owner, long offset, long keyHash) {
        return slabs.askFilter(owner, offset, keyHash);
    }

    void putBlock(long owner, Span span, byte[] bytes) {
        slabs.put(owner, span.offset(), MemorySegment.ofArray(bytes), span.length(), 0);
    }

    /// Adds a block that a reader has missed, unless it would have to wait for another reader.
    void offerBlock(long owner, Span span, byte[] bytes) {
        // When both are full, the checksum serves as a coin.
        boolean overflows = !slabs.canGrow() && (borrowed.canGrow() || (borrowed.isUsable() && span.crc32c() < 0));
        (overflows ? borrowed : slabs).offer(owner, span.offset(), bytes, span.length());
    }

    void putIndex(long owner, Span span, MemorySegment bytes) {
        slabs.put(owner, span.offset(), bytes, span.length(), SlabPage.CHANCES_MAX);
    }

    void clear(long owner) {
        slabs.clear(owner);
        borrowed.clear(owner);
    }

    /// The heap for the roots of indexes.
    HeapShare roots() {
        return roots;
    }

    /// The heap for [TableFilters].
    HeapShare filters() {
        return filters;
    }

    /// The heap for [Fences].
    HeapShare fences() {
        return fences;
    }

    /// Lends buffers for searching to one thread at a time, until they are returned by [#release].
    BlockScratch borrow() {
        int start = (int) Thread.currentThread().threadId();
        for (int i = 0; i < SCRATCHES_PER_THREAD; i++) {
            BlockScratch scratch =
                    scratches.get(slot(start + i)) == null ? null : scratches.getAndSet(slot(start + i), null);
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
        for (int i = 0; i < SCRATCHES_PER_THREAD; i++) {
            if (scratches.get(slot(start + i)) == null && scratches.compareAndSet(slot(start + i), null, scratch)) {
                return;
            }
        }
    }
}

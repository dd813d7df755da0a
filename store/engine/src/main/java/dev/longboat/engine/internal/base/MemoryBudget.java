package dev.longboat.engine.internal.base;

/// Divides the memory of a store. The caches and the write buffer are in native memory. The
/// memtables, the filters of tables, the index of live keys and what watches need are on the heap.
/// The total may be too much for the heap, so each of these parts is also limited to a share of it.
/// Immutable.
///
/// @param totalBytes how many bytes there are for everything together
public record MemoryBudget(long totalBytes) {
    /// The number of sealed memtables that may wait to be flushed before writers have to wait for
    /// them.
    public static final int SEALED_MAX = 3;

    public static final long TOTAL_BYTES_MIN = 1L << 20;

    /// The largest budget, which the caches can still address.
    public static final long TOTAL_BYTES_MAX = 1L << 40;

    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /// The most heap that the rows in memtables take before writers wait for a flush. A start
    /// replays all of these rows into one memtable.
    public static final long UNFLUSHED_BYTES_MAX = HEAP_BYTES / 4;

    /// The most bytes of keys and values that a transaction may gather or compare.
    public static final long GATHERED_BYTES_MAX = Math.min(32 << 20, HEAP_BYTES / 4);

    /// The longest entry that is decoded while it is synced. Its effects may take ten times as much
    /// heap.
    public static final long PREPARED_BYTES_MAX = HEAP_BYTES / 48;

    /// The most heap for writes whose callers do not wait.
    static final long QUEUED_BYTES_MAX = Math.min(64 << 20, HEAP_BYTES / 8);

    /// Writers wait while the index of live keys evicts, which takes longer the larger it is.
    private static final long LIVE_INDEX_BYTES_MAX = 256L << 20;

    public MemoryBudget {
        if (totalBytes < TOTAL_BYTES_MIN || totalBytes > TOTAL_BYTES_MAX) {
            throw new IllegalArgumentException("a store has " + TOTAL_BYTES_MIN + " to " + TOTAL_BYTES_MAX
                    + " bytes of memory, not " + totalBytes);
        }
    }

    /// How many bytes there are for values that were read or written lately. While these need
    /// little, blocks of rows may borrow the rest.
    public long valueCacheBytes() {
        return totalBytes / 2 - 2 * changeFeedBytes() - liveIndexBytes();
    }

    /// How many bytes of heap there are for the index of live keys.
    public long liveIndexBytes() {
        return Math.min(Math.min(totalBytes / 16, HEAP_BYTES / 8), LIVE_INDEX_BYTES_MAX);
    }

    /// How many bytes of heap there are for the keys that were changed lately. Watches that read
    /// the past have as much again.
    public long changeFeedBytes() {
        return Math.min(totalBytes / 64, HEAP_BYTES / 32);
    }

    /// How many bytes there are for blocks, indexes and filters of tables. In addition, the roots
    /// of indexes may take a 64th of this on the heap, or 256 KiB if that is more.
    public long blockCacheBytes() {
        return totalBytes / 4;
    }

    /// How many bytes of the [#blockCacheBytes] are on the heap, for the filters of whole tables.
    /// A key takes about two. They are whole pages of the cache, and little of a small heap.
    public long filterBytes() {
        return Math.min(blockCacheBytes() / 4, HEAP_BYTES / 16) & -(1L << 20);
    }

    /// How many bytes of heap there are for values that a merge moves to another segment.
    public long movingBytes() {
        return Math.min(totalBytes, HEAP_BYTES) / 16;
    }

    /// How many bytes the rows of one transaction may take that is worked out beforehand. They all
    /// go into one memtable.
    public long draftBytes() {
        return SEALED_MAX * memtableBytes();
    }

    /// Whether a draft fits. While it is applied, the heap has its rows twice, and its keys twice
    /// more.
    public boolean holdsDraft(long rowBytes, long keyBytes) {
        return rowBytes <= draftBytes() && rowBytes + keyBytes <= SEALED_MAX * (HEAP_BYTES / 16);
    }

    /// How many bytes there are for one memtable. Up to [#SEALED_MAX] more may wait to
    /// be flushed.
    public long memtableBytes() {
        return Math.min(totalBytes, HEAP_BYTES) / 4 / (1 + SEALED_MAX);
    }
}

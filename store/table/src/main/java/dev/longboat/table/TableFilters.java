package dev.longboat.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The filters of all partitions of a table, on the heap. Most look-ups in a table end at a filter.
/// Here they need no pin, no lock and no block of the index, so the processor can overlap the cache
/// misses of several keys. Immutable.
final class TableFilters {
    /// The heap that a partition takes besides the bytes of its filter and its separator.
    private static final int PARTITION_BYTES = 64;

    /// For each partition, a key that is not before any of its keys, and that key's [KeyPrefix].
    private final byte[][] limits;

    private final long[] prefixes;
    private final byte[][] filters;

    /// The fewest bits that any of the filters has set for a key.
    private final int probes;

    private final long indexBytes;

    private TableFilters(List<byte[]> limits, List<byte[]> filters, long indexBytes) {
        this.probes = filters.stream().mapToInt(Filter::probes).min().orElse(0);
        this.indexBytes = indexBytes;
        this.limits = limits.toArray(byte[][]::new);
        this.prefixes = limits.stream().mapToLong(KeyPrefix::of).toArray();
        this.filters = filters.toArray(byte[][]::new);
    }

    /// Returns the heap that the filters of a table would take, without reading them.
    static long heapBytes(IndexWalk partitions) throws IOException {
        long bytes = 0;
        for (partitions.seekFirst(); partitions.valid(); partitions.next()) {
            bytes += PARTITION_BYTES
                    + (long) partitions.row().key().length
                    + partitions.span(IndexLayout.FILTER).length();
        }
        return bytes;
    }

    /// Reads the filters of a table; empty if they are no longer wanted before the last one.
    static Optional<TableFilters> read(TableFile file, IndexWalk partitions, BooleanSupplier wanted)
            throws IOException {
        List<byte[]> limits = new ArrayList<>();
        List<byte[]> filters = new ArrayList<>();
        long indexBytes = 0;
        for (partitions.seekFirst(); partitions.valid(); partitions.next()) {
            if (!wanted.getAsBoolean()) {
                return Optional.empty();
            }
            limits.add(partitions.row().key());
            indexBytes +=
                    PARTITION_BYTES + (long) partitions.span(IndexLayout.BELOW).length();
            filters.add(file.readFilter(partitions.span(IndexLayout.FILTER)));
        }
        return Optional.of(new TableFilters(limits, filters, indexBytes));
    }

    int partitions() {
        return limits.length;
    }

    /// The most heap that the [Fences] of all partitions take.
    long fenceBytes() {
        return indexBytes;
    }

    /// Returns how many bytes begin all keys of which [#partitionOf] says that they belong to a
    /// partition.
    int sharedBytes(int partition) {
        return partition == 0 ? 0 : Math.max(0, Arrays.mismatch(limits[partition - 1], limits[partition]));
    }

    /// Returns the number of the partition that has the newest row of a key, if the table has one.
    /// A key behind the table gets the number of partitions.
    ///
    /// @param guess is tried first; neighbours often share a partition
    int partitionOf(byte[] key, int guess) {
        long prefix = KeyPrefix.of(key);
        int low = 0;
        int high = limits.length;
        if (guess < high && (guess == 0 || isBefore(guess - 1, prefix, key)) && !isBefore(guess, prefix, key)) {
            return guess;
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isBefore(middle, prefix, key)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private boolean isBefore(int partition, long prefix, byte[] key) {
        long own = prefixes[partition];
        return own == prefix
                ? Arrays.compareUnsigned(limits[partition], key) < 0
                : Long.compareUnsigned(own, prefix) < 0;
    }

    /// Whether the key with this hash may be in a partition.
    boolean mayContain(int partition, long hash) {
        return partition < filters.length && Filter.mayContain(filters[partition], hash);
    }

    /// Keeps those of some keys that may be in the table. It tests one bit of every key, then the
    /// next bit of those that are left, and so on. No branch depends on a bit, so the processor
    /// never waits for one.
    ///
    /// @param candidates begins with `count` numbers of keys, in ascending order of the keys. The
    ///     numbers that are kept move to its front
    /// @param partitions gets the partition of each number that is kept
    /// @return how many are kept
    int sift(byte[][] keys, long[] hashes, int[] candidates, int[] partitions, int count) {
        int left = assign(keys, candidates, partitions, count);
        for (int probe = 0; probe < probes && left > 0; probe++) {
            left = siftOnce(hashes, candidates, partitions, left, probe);
        }
        return left;
    }

    /// Finds the partition of each candidate, and returns how many are not behind the table.
    private int assign(byte[][] keys, int[] candidates, int[] partitions, int count) {
        int partition = 0;
        for (int i = 0; i < count; i++) {
            byte[] key = keys[candidates[i]];
            if (partition < limits.length && isBefore(partition, KeyPrefix.of(key), key)) {
                partition = partitionOf(key, partition + 1);
            }
            if (partition == limits.length) {
                return i;
            }
            partitions[i] = partition;
        }
        return count;
    }

    private int siftOnce(long[] hashes, int[] candidates, int[] partitions, int count, int probe) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int candidate = candidates[i];
            int partition = partitions[i];
            candidates[kept] = candidate;
            partitions[kept] = partition;
            kept += Filter.probe(filters[partition], hashes[candidate], probe);
        }
        return kept;
    }
}

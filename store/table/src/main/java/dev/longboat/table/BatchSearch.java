package dev.longboat.table;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Looks up many keys in one table after another. Confined to one thread.
///
/// A single look-up is a chain of cache misses, each of which waits for the one before it. Here all
/// keys take one step before any takes the next, and each step is a short loop of its own. So the
/// processor overlaps the misses of several keys.
///
/// @param <T> what a row is decoded to
@SuppressWarnings("exports") // Only checkers read the annotations.
public final class BatchSearch<T> {

    private final byte[][] keys;
    private final long[] hashes;
    private final @Nullable T[] found;
    private final long revision;
    private final RowDecoder<T> decoder;
    private final Runnable heartbeat;

    /// The keys that may be in the present table, and the partition and block of each.
    private int[] candidates = {};

    private int[] partitions = {};
    private @Nullable Span[] blocks = {};
    /// A full cache admits few of the blocks that were missed. Most are not needed again, because
    /// their keys are about to be overwritten.
    private int misses;

    /// Keeps the compiler from dropping the reads that only warm the processor's cache.
    @SuppressWarnings("unused")
    private long warmed;

    /// All arrays are borrowed. Several searches may share them, if each takes other keys.
    ///
    /// @param keys in ascending order
    /// @param hashes the [TableSearch#hash] of each key
    /// @param found gets the newest row of each key whose revision is at most `revision`
    /// @param heartbeat is run for each look-up that may read the disk
    public BatchSearch(
            byte[][] keys,
            long[] hashes,
            @Nullable T[] found,
            long revision,
            RowDecoder<T> decoder,
            Runnable heartbeat) {
        this.keys = keys;
        this.hashes = hashes;
        this.found = found;
        this.revision = revision;
        this.decoder = decoder;
        this.heartbeat = heartbeat;
    }

    /// Looks for those of the keys from `from` (inclusive) to `to` (exclusive) that were not found
    /// yet.
    public void search(Table table, int from, int to) throws IOException {
        int count = open(from, to);
        TableFilters filters = table.file().filters();
        if (filters != null) {
            count = filters.sift(keys, hashes, candidates, partitions, count);
        }
        if (count > 0) {
            try (TableSearch search = table.search()) {
                if (filters == null) {
                    findEach(search, count);
                } else {
                    locate(search, count);
                    warm(table.file(), count);
                    read(search, count);
                }
            }
        }
    }

    private int open(int from, int to) {
        if (candidates.length < to - from) {
            candidates = new int[to - from];
            partitions = new int[to - from];
            blocks = new Span[to - from];
        }
        int count = 0;
        for (int key = from; key < to; key++) {
            candidates[count] = key;
            count += found[key] == null ? 1 : 0;
        }
        return count;
    }

    private void findEach(TableSearch search, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            int key = candidates[i];
            found[key] = search.find(keys[key], hashes[key], revision, decoder);
            heartbeat.run();
        }
    }

    private void locate(TableSearch search, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            blocks[i] = search.fenced(partitions[i], keys[candidates[i]], revision);
            heartbeat.run();
        }
    }

    private void warm(TableFile file, int count) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            Span block = blocks[i];
            sum += block == null ? 0 : file.warm(block);
        }
        warmed = sum;
    }

    private void read(TableSearch search, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            int key = candidates[i];
            Target target = Target.at(keys[key], revision);
            Span block = blocks[i];
            if (block == null) {
                found[key] = search.read(target, decoder);
            } else {
                misses += search.open(block, misses % SlabCache.MISSES_PER_ADMISSION == 0) ? 0 : 1;
                found[key] = search.readOpened(target, decoder);
            }
            heartbeat.run();
        }
    }
}

package dev.longboat.engine.internal.lsm;

import dev.longboat.api.Key;
import dev.longboat.engine.internal.base.SideJob;
import dev.longboat.rows.Change;
import dev.longboat.rows.RowCodec;
import dev.longboat.table.BatchSearch;
import dev.longboat.table.KeyPrefix;
import dev.longboat.table.TableSearch;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// The look-ups of many keys, which visit each memtable and table together and in the order of the
/// keys. They are divided into slices. The caller takes one slice after another, and so does each
/// other thread that has time to help. Confined to one thread, which waits for these helpers.
final class ProbeBatch {
    /// A slice takes several times as long as it takes to wake a thread.
    static final int SLICE_KEYS = 128;

    private static final int HELPERS_MAX = Math.min(3, Runtime.getRuntime().availableProcessors() - 1);

    private final TableSet set;
    private final long revision;

    /// For each key, its place in the caller's list.
    private final int[] places;

    /// In ascending order.
    private final byte[][] keys;

    private final long[] hashes;

    /// The answer for each key so far.
    private final @Nullable Change[] found;

    /// The first key of the next slice that nobody has taken.
    private final AtomicInteger next = new AtomicInteger();

    ProbeBatch(TableSet set, List<Key> wanted, long revision) {
        this.set = set;
        this.revision = revision;
        this.places = KeySort.order(
                wanted.size(),
                (i, offset) -> KeyPrefix.of(
                        wanted.get(i).stored(), offset, wanted.get(i).stored().length - offset),
                (a, b) -> wanted.get(a).compareTo(wanted.get(b)));
        this.keys = new byte[places.length][];
        Arrays.setAll(keys, i -> wanted.get(places[i]).stored());
        this.hashes = new long[keys.length];
        this.found = new Change[keys.length];
    }

    /// Returns the change of each key or null, in the order of the caller's list.
    ///
    /// @param heartbeat is run on the caller's thread for each look-up that may read the disk, and
    ///     while that thread waits
    @Nullable
    Change[] findAll(Executor helpers, Runnable heartbeat) throws IOException {
        searchWith(set.runs().isEmpty() ? 0 : Math.min(HELPERS_MAX, keys.length / SLICE_KEYS - 1), helpers, heartbeat);
        @Nullable Change[] answers = new Change[found.length];
        for (int i = 0; i < found.length; i++) {
            answers[places[i]] = found[i];
        }
        return answers;
    }

    private void searchWith(int count, Executor helpers, Runnable heartbeat) throws IOException {
        if (count <= 0) {
            searchSlices(heartbeat);
            return;
        }
        try (SideJob _ = SideJob.offer(helpers, () -> searchSlices(() -> {}), heartbeat)) {
            searchWith(count - 1, helpers, heartbeat);
        }
    }

    private void searchSlices(Runnable heartbeat) throws IOException {
        BatchSearch<Change> search = new BatchSearch<>(keys, hashes, found, revision, RowCodec.DECODER, heartbeat);
        try {
            for (int from = next.getAndAdd(SLICE_KEYS); from < keys.length; from = next.getAndAdd(SLICE_KEYS)) {
                int to = Math.min(keys.length, from + SLICE_KEYS);
                for (int i = from; i < to; i++) {
                    hashes[i] = TableSearch.hash(keys[i]);
                }
                for (Memtable memtable : set.memtables()) {
                    search(memtable, from, to, heartbeat);
                }
                for (SortedRun run : set.runs()) {
                    search(run, from, to, search);
                }
            }
        } finally {
            next.set(keys.length); // After a failure, the others need not go on.
        }
    }

    /// Answers the open look-ups for which a memtable has a row.
    private void search(Memtable memtable, int from, int to, Runnable heartbeat) throws IOException {
        memtable.warm(hashes, from, to);
        for (int i = from; i < to; i++) {
            if (found[i] == null) {
                found[i] = memtable.find(new Probe(keys[i], hashes[i], revision, true));
                heartbeat.run();
            }
        }
    }

    /// Answers the open look-ups for which a run has a row.
    private void search(SortedRun run, int from, int to, BatchSearch<Change> search) throws IOException {
        for (int first = from; first < to; ) {
            int at = Math.max(0, run.lastFrom(keys[first]));
            LiveTable table = run.tables().get(at);
            search.search(
                    table.table(),
                    firstAfter(first, to, table.firstKey(), false),
                    firstAfter(first, to, table.lastKey(), true));
            first = at + 1 == run.tables().size()
                    ? to
                    : firstAfter(first, to, run.tables().get(at + 1).firstKey(), false);
        }
    }

    /// Returns the first of some keys that does not lie before another key.
    ///
    /// @param skipsEqual whether that key itself counts as before it
    private int firstAfter(int from, int to, byte[] key, boolean skipsEqual) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(keys[middle], key) < (skipsEqual ? 1 : 0)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}

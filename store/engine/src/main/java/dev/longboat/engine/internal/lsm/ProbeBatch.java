package dev.longboat.engine.internal.lsm;

import dev.longboat.api.Key;
import dev.longboat.rows.Change;
import dev.longboat.rows.RowCodec;
import dev.longboat.table.KeyPrefix;
import dev.longboat.table.TableSearch;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The look-ups of many keys, which visit each memtable and table together and in the order of the
/// keys. Each step is a short loop of its own, so the processor overlaps the cache misses of
/// several keys. Confined to one thread.
final class ProbeBatch {
    private final Runnable heartbeat;

    /// For each probe, the place of its key in the caller's list.
    private final int[] places;

    /// In the order of their keys.
    private final Probe[] probes;

    /// The answer to each probe so far.
    private final @Nullable Change[] found;

    /// @param heartbeat is run for each look-up that may read the disk
    ProbeBatch(List<Key> keys, long revision, Runnable heartbeat) {
        this.heartbeat = heartbeat;
        this.places = KeySort.order(prefixesOf(keys), (a, b) -> keys.get(a).compareTo(keys.get(b)));
        this.probes = new Probe[places.length];
        this.found = new Change[places.length];
        for (int i = 0; i < places.length; i++) {
            probes[i] = new Probe(keys.get(places[i]).stored(), revision, true);
        }
    }

    private static long[] prefixesOf(List<Key> keys) {
        long[] prefixes = new long[keys.size()];
        for (int i = 0; i < prefixes.length; i++) {
            prefixes[i] = KeyPrefix.of(keys.get(i).stored());
        }
        return prefixes;
    }

    /// Answers the open look-ups for which a memtable has a row.
    void search(Memtable memtable) throws IOException {
        for (int i = 0; i < probes.length; i++) {
            if (found[i] == null) {
                found[i] = memtable.find(probes[i]);
                heartbeat.run();
            }
        }
    }

    /// Answers the open look-ups for which a run has a row.
    void search(SortedRun run) throws IOException {
        int next = 0;
        while (next < probes.length) {
            int at = Math.max(0, run.lastFrom(probes[next].key()));
            LiveTable table = run.tables().get(at);
            search(table, firstAfter(next, table.firstKey(), false), firstAfter(next, table.lastKey(), true));
            next = at + 1 == run.tables().size()
                    ? probes.length
                    : firstAfter(next, run.tables().get(at + 1).firstKey(), false);
        }
    }

    /// Returns the first probe from `from` on that does not lie before a key.
    ///
    /// @param skipsEqual whether probes of the key itself count as before it
    private int firstAfter(int from, byte[] key, boolean skipsEqual) {
        int low = from;
        int high = probes.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(probes[middle].key(), key) < (skipsEqual ? 1 : 0)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private void search(LiveTable table, int from, int to) throws IOException {
        if (from == to) {
            return;
        }
        try (TableSearch search = table.table().search()) {
            for (int i = from; i < to; i++) {
                if (found[i] == null) {
                    Probe probe = probes[i];
                    found[i] = search.find(probe.key(), probe.hash(), probe.revision(), RowCodec.DECODER);
                    heartbeat.run();
                }
            }
        }
    }

    /// Returns the change of each key or null, in the order of the caller's list.
    @Nullable
    Change[] answers() {
        @Nullable Change[] answers = new Change[found.length];
        for (int i = 0; i < found.length; i++) {
            answers[places[i]] = found[i];
        }
        return answers;
    }
}

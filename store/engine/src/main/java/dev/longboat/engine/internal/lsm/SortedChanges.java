package dev.longboat.engine.internal.lsm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The changes of some consecutive revisions, in the order of their keys. A watch of a few keys
/// finds its own among them by binary search. Immutable.
final class SortedChanges {
    /// A range is searched only if at most one in so many changes lies in it.
    private static final int SELECTIVITY = 4;

    private static final Comparator<Entry> BY_KEY = (one, other) -> Arrays.compareUnsigned(one.key, other.key);
    private static final Comparator<Entry> BY_TIME =
            Comparator.comparingLong(Entry::revision).thenComparingInt(Entry::place);

    private final long end;
    private final long heapBytes;
    private final Entry[] entries;

    /// @param place that of the key among those of its revision
    private record Entry(byte[] key, long revision, int place) {}

    private SortedChanges(long end, long heapBytes, Entry[] entries) {
        Arrays.sort(entries, BY_KEY);
        this.end = end;
        this.heapBytes = heapBytes;
        this.entries = entries;
    }

    /// @param revisions the stored keys of each revision from `first` on
    static SortedChanges of(long first, List<byte[][]> revisions) {
        List<Entry> entries = new ArrayList<>();
        long revision = first;
        long heapBytes = 0;
        for (byte[][] keys : revisions) {
            for (int place = 0; place < keys.length; place++) {
                entries.add(new Entry(keys[place], revision, place));
            }
            heapBytes += PackedKeys.heapBytes(Arrays.asList(keys));
            revision++;
        }
        return new SortedChanges(revision, heapBytes, entries.toArray(Entry[]::new));
    }

    /// Merges these changes with those of the revisions that come next.
    SortedChanges followedBy(SortedChanges later) {
        Entry[] both = Arrays.copyOf(entries, entries.length + later.entries.length);
        System.arraycopy(later.entries, 0, both, entries.length, later.entries.length);
        return new SortedChanges(later.end, heapBytes + later.heapBytes, both);
    }

    /// The revision after the last one.
    long end() {
        return end;
    }

    /// About how much heap the keys take, which they share with [RecentChanges].
    long heapBytes() {
        return heapBytes;
    }

    /// Returns those revisions from `from` through `last` that changed keys of a watcher.
    ///
    /// @return empty if the watcher has so many of the keys that it should look at them all
    Optional<List<ChangedKeys>> find(Watcher watcher, long from, long last) {
        int low = firstFrom(watcher.from());
        int highMax = low + entries.length / SELECTIVITY;
        if (highMax < entries.length && Arrays.compareUnsigned(entries[highMax].key, watcher.to()) < 0) {
            return Optional.empty();
        }
        List<Entry> own = new ArrayList<>();
        for (int at = low; at < entries.length && Arrays.compareUnsigned(entries[at].key, watcher.to()) < 0; at++) {
            if (entries[at].revision >= from && entries[at].revision <= last) {
                own.add(entries[at]);
            }
        }
        own.sort(BY_TIME);
        List<ChangedKeys> changed = new ArrayList<>();
        for (int at = 0; at < own.size(); ) {
            long revision = own.get(at).revision;
            List<byte[]> keys = new ArrayList<>();
            for (; at < own.size() && own.get(at).revision == revision; at++) {
                keys.add(own.get(at).key);
            }
            changed.add(new ChangedKeys(revision, keys));
        }
        return Optional.of(changed);
    }

    /// Returns the index of the first entry whose key is not below this one.
    private int firstFrom(byte[] storedKey) {
        int low = 0;
        int high = entries.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(entries[middle].key, storedKey) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}

package dev.longboat.engine.internal.index;

import dev.longboat.api.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The keys that were created and deleted lately, in the order of their revisions, as many as fit
/// into a budget. Read backwards, it turns the present keys into those of a recent revision.
/// Guarded by the [LiveIndex].
final class KeyLog {
    private static final int SLOTS_MIN = 64;
    private static final int ENTRY_OVERHEAD_BYTES = 56;

    private final long bytesMax;

    /// No slot is ever overwritten, so a [Tail] can be read without the lock.
    private Entry[] entries = new Entry[SLOTS_MIN];

    private int size;
    private long bytes;

    /// All entries above this revision are here.
    private long floor;

    /// @param delta 1 if the key was created, -1 if it was deleted, and otherwise 0
    /// @param isRemoval whether versions of it were removed, which changes its past too
    record Entry(byte[] key, long revision, int delta, boolean isRemoval) {}

    /// The entries above some revision, oldest first. Immutable.
    record Tail(List<Entry> entries) {
        static final Tail EMPTY = new Tail(List.of());

        /// Returns the entries that have come since an earlier tail of the same revision.
        Tail since(Tail earlier) {
            return new Tail(entries.subList(earlier.entries.size(), entries.size()));
        }

        List<Entry> within(KeyRange range) {
            List<Entry> found = new ArrayList<>();
            for (Entry entry : entries) {
                if (Arrays.compareUnsigned(entry.key(), range.storedFrom()) >= 0
                        && Arrays.compareUnsigned(entry.key(), range.storedTo()) < 0) {
                    found.add(entry);
                }
            }
            return found;
        }
    }

    KeyLog(long bytesMax, long revision) {
        this.bytesMax = bytesMax;
        this.floor = revision;
    }

    void add(Entry entry) {
        if (size == entries.length) {
            entries = Arrays.copyOf(entries, 2 * size);
        }
        entries[size++] = entry;
        bytes += bytesOf(entry);
        if (bytes > bytesMax) {
            dropOldest();
        }
    }

    private void dropOldest() {
        int first = 0;
        while (bytes > bytesMax / 4 * 3) {
            Entry dropped = entries[first++];
            bytes -= bytesOf(dropped);
            floor = dropped.revision();
        }
        size -= first;
        entries = Arrays.copyOfRange(entries, first, first + Math.max(SLOTS_MIN, size + size / 2));
    }

    /// Whether all entries above a revision are still here.
    boolean reaches(long revision) {
        return revision >= floor;
    }

    /// Returns the entries above a revision that the log [#reaches].
    Tail after(long revision) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries[middle].revision() <= revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return new Tail(Arrays.asList(entries).subList(low, size));
    }

    long bytes() {
        return bytes;
    }

    private static long bytesOf(Entry entry) {
        return ENTRY_OVERHEAD_BYTES + (long) entry.key().length;
    }
}

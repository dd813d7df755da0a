package dev.longboat.engine.internal.lsm;

import java.util.List;

/// Remembers which keys the newest revisions changed, for as many revisions as fit into a budget.
/// It holds neither what happened to the keys nor their values. These are read from the store.
///
/// Guarded by the [ChangeFeed] that it belongs to.
final class RecentChanges {
    private static final int SLOTS_MIN = 256;
    private final long bytesMax;

    /// The keys of revision `r` are at `r` modulo the length, which is a power of two.
    private PackedKeys[] slots = new PackedKeys[SLOTS_MIN];

    private long first;
    private long end;
    private long bytes;

    /// @param first the revision that comes next
    RecentChanges(long bytesMax, long first) {
        this.bytesMax = bytesMax;
        this.first = first;
        this.end = first;
    }

    /// The lowest revision that is remembered, or [#end()] when there is none.
    long first() {
        return first;
    }

    /// The revision that comes next.
    long end() {
        return end;
    }

    /// Adds the next revision, and forgets the oldest ones that exceed the budget.
    ///
    /// @param storedKeys they must not be changed any more
    void add(List<byte[]> storedKeys) {
        if (PackedKeys.heapBytes(storedKeys) > bytesMax) {
            restartAt(end + 1); // A copy would be forgotten at once.
            return;
        }
        if (end - first == slots.length) {
            grow();
        }
        slots[slot(end)] = new PackedKeys(storedKeys);
        bytes += slots[slot(end)].heapBytes();
        end++;
        while (bytes > bytesMax) {
            bytes -= slots[slot(first)].heapBytes();
            slots[slot(first)] = PackedKeys.NONE;
            first++;
        }
    }

    /// Forgets all revisions, and goes on with a later one.
    void restartAt(long next) {
        slots = new PackedKeys[SLOTS_MIN];
        first = next;
        end = next;
        bytes = 0;
    }

    /// Returns the keys that a revision changed. It must be at least [#first()] and below [#end()].
    byte[][] of(long revision) {
        return slots[slot(revision)].unpacked();
    }

    private void grow() {
        PackedKeys[] larger = new PackedKeys[2 * slots.length];
        for (long revision = first; revision < end; revision++) {
            larger[(int) (revision & (larger.length - 1))] = slots[slot(revision)];
        }
        slots = larger;
    }

    private int slot(long revision) {
        return (int) (revision & (slots.length - 1));
    }
}

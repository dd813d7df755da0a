package dev.longboat.engine.internal.lsm;

import java.util.ArrayList;
import java.util.List;

/// Remembers which keys the newest revisions changed, for as many revisions as fit into a budget.
/// It holds neither what happened to the keys nor their values. These are read from the store.
///
/// Watches of a few keys would each pass over the changes of all others. Once that has cost more
/// than sorting, one of them sorts these into runs of [SortedChanges]. So writers never sort, and
/// nobody does for a lone watch.
///
/// Guarded by the [ChangeFeed] that it belongs to.
final class RecentChanges {
    private static final int SLOTS_MIN = 256;
    /// Fewer bytes of keys are not worth sorting.
    private static final int UNSORTED_BYTES_MIN = 2 << 10;

    /// The most bytes of keys in a run of several revisions, which bounds the work of one call.
    private static final int RUN_BYTES_MAX = 1 << 20;

    /// Sorting so many bytes of keys costs about as much as passing over one key.
    private static final int SORTED_BYTES_PER_KEY = 8;

    private final long bytesMax;

    /// The keys of revision `r` are at `r` modulo the length, which is a power of two.
    private PackedKeys[] slots = new PackedKeys[SLOTS_MIN];

    private long first;
    private long end;
    private long bytes;

    /// The runs, without a gap from [#first] on. The list is never changed, only replaced.
    private List<SortedChanges> runs = List.of();

    /// The part of [#bytes] that is in no run.
    private long unsortedBytes;

    /// How many keys watches have passed over for lack of a run, and no sorting has made up for.
    private long passedKeys;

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
        unsortedBytes += slots[slot(end)].heapBytes();
        end++;
        while (bytes > bytesMax) {
            bytes -= slots[slot(first)].heapBytes();
            unsortedBytes -= runs.isEmpty() ? slots[slot(first)].heapBytes() : 0;
            slots[slot(first)] = PackedKeys.NONE;
            first++;
            if (!runs.isEmpty() && runs.getFirst().end() == first) {
                runs = List.copyOf(runs.subList(1, runs.size()));
            }
        }
    }

    /// Forgets all revisions, and goes on with a later one.
    void restartAt(long next) {
        slots = new PackedKeys[SLOTS_MIN];
        first = next;
        end = next;
        bytes = 0;
        runs = List.of();
        unsortedBytes = 0;
    }

    /// Returns the keys that a revision changed. It must be at least [#first()] and below [#end()].
    byte[][] of(long revision) {
        return slots[slot(revision)].unpacked();
    }

    List<SortedChanges> runs() {
        return runs;
    }

    /// The lowest revision that is in no run.
    long firstUnsorted() {
        return runs.isEmpty() ? first : runs.getLast().end();
    }

    /// Notes that a watch has passed over keys that are in no run.
    ///
    /// @return whether sorting is due
    boolean notePassed(long keys) {
        passedKeys += keys;
        return unsortedBytes >= UNSORTED_BYTES_MIN && passedKeys * SORTED_BYTES_PER_KEY >= unsortedBytes;
    }

    /// Returns the keys of as many revisions from [#firstUnsorted()] on as make a run.
    List<byte[][]> unsorted() {
        List<byte[][]> revisions = new ArrayList<>();
        long taken = 0;
        for (long revision = firstUnsorted(); revision < end && taken < runBytesMax(); revision++) {
            taken += slots[slot(revision)].heapBytes();
            revisions.add(of(revision));
        }
        return revisions;
    }

    /// A run keeps its keys until all of them are forgotten, so it gets only a part of the budget.
    long runBytesMax() {
        return Math.clamp(bytesMax / 4, 1, RUN_BYTES_MAX);
    }

    /// Replaces the runs by those that have been made of them and of [#unsorted()].
    void sorted(List<SortedChanges> made) {
        long before = unsortedBytes;
        for (long revision = firstUnsorted(); revision < made.getLast().end(); revision++) {
            unsortedBytes -= slots[slot(revision)].heapBytes();
        }
        passedKeys = Math.clamp(passedKeys - (before - unsortedBytes) / SORTED_BYTES_PER_KEY, 0, unsortedBytes);
        runs = made.stream().filter(run -> run.end() > first).toList();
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

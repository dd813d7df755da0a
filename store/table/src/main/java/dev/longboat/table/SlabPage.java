package dev.longboat.table;

import java.lang.foreign.MemorySegment;

/// One page of a [SlabCache], cut into slots of one size, and the data about each slot. These are
/// four longs side by side, so that looking at a slot touches one line of the processor's cache.
///
///     +-------+--------+----------------+---------+
///     | owner | offset | length  | next | chances |
///     +-------+--------+----------------+---------+
///
/// When a page gets another size class, a new [SlabPage] over the same memory replaces this one.
/// Guarded by the stripe of a slot's key while the slot is filled, and by the cache's slabs lock
/// for every change; `chances` and the marks of use are hints, which are written under either lock
/// and are harmless when stale.
final class SlabPage {
    static final int BYTES = 1 << 20;
    static final int FREE = -1;
    static final int CHANCES_MAX = 3;

    private static final int SLOT_LONGS = 4;
    private static final int OWNER = 0;
    private static final int OFFSET = 1;
    private static final int LENGTH_AND_NEXT = 2;
    private static final int CHANCES = 3;

    final MemorySegment memory;
    final int sizeClass;
    final int slotBytes;
    final int slotCount;

    private final long[] slots;

    /// The cache's turn when a slot of this page was last asked for.
    private int touched;

    /// Whether a slot was filled or asked for since [#takeUse].
    private boolean isUsed;

    /// @param memory [#BYTES] long, borrowed
    SlabPage(MemorySegment memory, int sizeClass, int slotBytes, int turn) {
        this.memory = memory;
        this.sizeClass = sizeClass;
        this.slotBytes = slotBytes;
        this.slotCount = BYTES / slotBytes;
        this.slots = new long[SLOT_LONGS * slotCount];
        this.touched = turn;
        for (int slot = 0; slot < slotCount; slot++) {
            free(slot);
        }
    }

    /// The offset in [#memory] at which the slot's bytes begin.
    long start(int slot) {
        return (long) slot * slotBytes;
    }

    void fill(int slot, long owner, long offset, int length, int chances) {
        int at = SLOT_LONGS * slot;
        slots[at + OWNER] = owner;
        slots[at + OFFSET] = offset;
        slots[at + LENGTH_AND_NEXT] = (long) length << Integer.SIZE | Integer.toUnsignedLong(SlabStripe.NONE);
        slots[at + CHANCES] = chances;
        isUsed = true;
    }

    void free(int slot) {
        slots[SLOT_LONGS * slot + LENGTH_AND_NEXT] = (long) FREE << Integer.SIZE;
    }

    boolean isFree(int slot) {
        return length(slot) == FREE;
    }

    boolean holds(int slot, long owner, long offset) {
        int at = SLOT_LONGS * slot;
        return slots[at + OFFSET] == offset && slots[at + OWNER] == owner;
    }

    long owner(int slot) {
        return slots[SLOT_LONGS * slot + OWNER];
    }

    /// The [SlabStripe#hash] of the slot's key.
    long hash(int slot) {
        int at = SLOT_LONGS * slot;
        return SlabStripe.hash(slots[at + OWNER], slots[at + OFFSET]);
    }

    int length(int slot) {
        return (int) (slots[SLOT_LONGS * slot + LENGTH_AND_NEXT] >> Integer.SIZE);
    }

    /// The next slot in the same bucket, as a handle, or [SlabStripe#NONE].
    int next(int slot) {
        return (int) slots[SLOT_LONGS * slot + LENGTH_AND_NEXT];
    }

    void next(int slot, int handle) {
        int at = SLOT_LONGS * slot + LENGTH_AND_NEXT;
        slots[at] = slots[at] >> Integer.SIZE << Integer.SIZE | Integer.toUnsignedLong(handle);
    }

    /// Records a hit. The clock's hand will spare the slot once more.
    void touch(int slot, int turn) {
        int at = SLOT_LONGS * slot + CHANCES;
        if (slots[at] < CHANCES_MAX) {
            slots[at]++;
        }
        if (touched != turn || !isUsed) {
            touched = turn;
            isUsed = true;
        }
    }

    int touched() {
        return touched;
    }

    /// Returns whether the page was used since the last call.
    boolean takeUse() {
        boolean wasUsed = isUsed;
        isUsed = false;
        return wasUsed;
    }

    /// Takes one chance from the slot.
    ///
    /// @return whether it had one
    boolean takeChance(int slot) {
        int at = SLOT_LONGS * slot + CHANCES;
        if (slots[at] <= 0) {
            return false;
        }
        slots[at]--;
        return true;
    }
}

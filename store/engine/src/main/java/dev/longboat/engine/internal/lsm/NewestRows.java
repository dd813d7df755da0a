package dev.longboat.engine.internal.lsm;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/// A hash table from each key of a [RowArena] to the number of its newest row. It uses linear
/// probing. A slot has 32 bits of the key's hash in its upper half and the row in its lower half,
/// or is 0.
///
/// Keys that were chosen to collide would make every probe long. The table then gives up, and
/// leaves all look-ups to the [SkipList].
///
/// Safe for concurrent use: one thread puts, and readers take no lock. When the table grows, a
/// look-up that is still in the old array sees the rows up to that moment.
final class NewestRows {
    /// The answer of a table that has given up.
    static final int UNKNOWN = -1;

    /// About how many bytes a key takes, with its share of the free slots.
    static final int KEY_BYTES = 24;

    /// At most half of the slots are used, so chance does not make a probe as long as this.
    static final int PROBES_MAX = 128;

    private static final long[] GIVEN_UP = {};
    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(long[].class);

    private final RowArena rows;
    private volatile long[] slots = new long[16];

    /// Only the thread that puts uses this.
    private int keys;

    NewestRows(RowArena rows) {
        this.rows = rows;
    }

    /// Returns the number of a key's newest row, [RowArena#NONE] if it has none, or [#UNKNOWN].
    int get(byte[] key, long hash) {
        long[] all = slots;
        for (int probe = 0; probe < Math.min(PROBES_MAX, all.length); probe++) {
            long slot = (long) SLOT.getAcquire(all, ((int) hash + probe) & (all.length - 1));
            if (slot == 0 || holds(slot, key, hash)) {
                return (int) slot;
            }
        }
        return UNKNOWN;
    }

    /// Reads the first slots of some hashes in one loop, so that their cache misses overlap.
    ///
    /// @return a number that means nothing, but must be used so that the reads take place
    long warm(long[] hashes, int from, int to) {
        long[] all = slots;
        long sum = 0;
        for (int i = from; i < to && all.length > 0; i++) {
            sum += all[(int) hashes[i] & (all.length - 1)];
        }
        return sum;
    }

    /// Makes a row the newest of its key.
    void put(byte[] key, long hash, int row) {
        long[] all = slots;
        for (int probe = 0; probe < Math.min(PROBES_MAX, all.length); probe++) {
            int at = ((int) hash + probe) & (all.length - 1);
            long slot = all[at];
            if (slot == 0 || holds(slot, key, hash)) {
                SLOT.setRelease(all, at, hash << Integer.SIZE | row);
                if (slot == 0 && ++keys > all.length / 2) {
                    slots = doubled(all);
                }
                return;
            }
        }
        slots = GIVEN_UP;
    }

    private boolean holds(long slot, byte[] key, long hash) {
        return hashIn(slot) == (int) hash && rows.compareKey(rows.address((int) slot), key) == 0;
    }

    private static int hashIn(long slot) {
        return (int) (slot >>> Integer.SIZE);
    }

    private static long[] doubled(long[] old) {
        long[] all = new long[2 * old.length];
        for (long slot : old) {
            if (slot != 0) {
                int at = hashIn(slot) & (all.length - 1);
                while (all[at] != 0) {
                    at = (at + 1) & (all.length - 1);
                }
                all[at] = slot;
            }
        }
        return all;
    }
}

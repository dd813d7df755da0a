package dev.longboat.engine.internal.lsm;

import dev.longboat.rows.Change;
import dev.longboat.rows.RowCodec;

/// Walks the rows of a sealed [Memtable] once and in order, for its flush. Confined to one thread.
public final class SortedRows {
    /// So many rows are fetched into the processor's cache together, so that their misses overlap.
    private static final int ROWS_AHEAD = 32;

    private final RowArena rows;
    private final long[] addresses;
    private int at;
    private byte[] key = {};

    /// Keeps the compiler from dropping the reads that only warm the processor's cache.
    @SuppressWarnings("unused")
    private int warmed;

    SortedRows(RowArena rows, long[] addresses) {
        this.rows = rows;
        this.addresses = addresses;
        arrive();
    }

    /// Whether nearly every row has come after the one that sorts before it, as in a sorted load.
    public boolean cameInOrder() {
        int late = 0;
        for (int i = 1; i < addresses.length; i++) {
            late += addresses[i] < addresses[i - 1] ? 1 : 0;
        }
        return late < addresses.length / 16;
    }

    public boolean valid() {
        return at < addresses.length;
    }

    /// The key of the row, in an array that is not changed any more.
    public byte[] key() {
        return key;
    }

    public Change change() {
        return rows.decode(addresses[at], RowCodec.DECODER);
    }

    /// Moves to the next row, and passes a row that the memtable has twice.
    public void next() {
        long last = addresses[at];
        do {
            at++;
        } while (valid()
                && rows.revision(addresses[at]) == rows.revision(last)
                && rows.compare(addresses[at], last) == 0);
        arrive();
    }

    private void arrive() {
        if (at % ROWS_AHEAD == 0) {
            int sum = 0;
            for (int i = at + 1; i <= at + ROWS_AHEAD && i < addresses.length; i++) {
                sum += rows.warm(addresses[i]);
            }
            warmed = sum;
        }
        key = valid() ? rows.key(addresses[at]) : key;
    }
}

package dev.longboat.engine.internal.lsm;

import dev.longboat.rows.Change;
import dev.longboat.rows.RowCodec;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The rows of a [Memtable] before its flush. They lie in a [RowArena] in the order of their
/// arrival, and [NewestRows] finds them by key.
///
/// The writer does not put the rows in order, because single keys need none. A range that needs
/// the order sorts the rows that have come since, and adds them to a [SkipList]. For many rows at
/// once this costs a fraction of as many single inserts. The flush sorts all rows.
///
/// Safe for concurrent use: one thread adds, and takes no lock. Only [#ordered] takes the lock.
final class HeapRows implements Memtable.Place {
    /// About how many bytes of heap a row takes besides its key and payload.
    static final int ROW_OVERHEAD_BYTES = RowArena.ROW_BYTES + SkipList.NODE_BYTES + NewestRows.KEY_BYTES;

    /// A look-up passes this many newer rows of its key before it searches the order.
    private static final int NEWER_ROWS_MAX = 64;

    private final RowArena rows = new RowArena();
    private final NewestRows newest = new NewestRows(rows);
    private final SkipList order = new SkipList(rows);

    /// How many rows are in the order. Written under the lock.
    private volatile int orderedCount;

    /// Keeps the compiler from dropping the reads of [#warm]. Any thread may write it.
    @SuppressWarnings("unused")
    private long warmed;

    /// Writes a row that nobody finds yet, and returns its address.
    long write(byte[] storedKey, Change change) {
        return rows.write(storedKey, change);
    }

    /// Drops a row that was written and not added, and all after it.
    void rewindTo(long address) {
        rows.rewindTo(address);
    }

    /// Adds a row that was written, unless its key has one of the same revision.
    ///
    /// @param hash that of the key
    /// @return how many bytes its payload has; 0 if it was not added
    int add(byte[] storedKey, long hash, long address) {
        int older = newest.get(storedKey, hash);
        if (older > RowArena.NONE && rows.revision(rows.address(older)) == rows.revision(address)) {
            return 0;
        }
        newest.put(storedKey, hash, rows.publish(address, older));
        return rows.payloadBytes(address);
    }

    /// Speeds up the next look-ups or additions of the keys with some hashes.
    void warm(long[] hashes, int from, int to) {
        warmed = newest.warm(hashes, from, to);
    }

    /// Returns the change that a look-up asks for; null if there is none.
    @Nullable
    Change find(Probe probe) {
        int row = newest.get(probe.key(), probe.hash());
        for (int passed = 0; row > RowArena.NONE && passed < NEWER_ROWS_MAX; passed++) {
            long address = rows.address(row);
            if (rows.revision(address) <= probe.revision()) {
                return rows.decode(address, RowCodec.DECODER);
            }
            row = rows.older(address);
        }
        return row == RowArena.NONE ? null : findInOrder(probe);
    }

    private @Nullable Change findInOrder(Probe probe) {
        int node = ordered().ceiling(probe.key(), probe.revision(), 0);
        return node != SkipList.NONE && compareKey(node, probe.key()) == 0
                ? rows.decode(order.address(node), RowCodec.DECODER)
                : null;
    }

    /// Returns the order, which has at least the rows that were added before this call.
    SkipList ordered() {
        if (orderedCount < rows.count()) {
            catchUp();
        }
        return order;
    }

    /// Returns the order as it is, which has every node that was ever found in it.
    SkipList order() {
        return order;
    }

    private synchronized void catchUp() {
        long[] added = sorted(orderedCount + 1);
        for (long address : added) {
            order.insert(address, rows.keyPrefix(address, 0));
        }
        orderedCount += added.length;
    }

    /// Returns the addresses of the rows from a number on, in order.
    private long[] sorted(int first) {
        int[] places = KeySort.order(
                rows.count() - first + 1,
                (i, offset) -> rows.keyPrefix(rows.address(first + i), offset),
                (a, b) -> rows.compare(rows.address(first + a), rows.address(first + b)));
        long[] addresses = new long[places.length];
        Arrays.setAll(addresses, i -> rows.address(first + places[i]));
        return addresses;
    }

    /// Sorts all rows. This builds no skip list, which only cursors need.
    SortedRows sortAll() {
        return new SortedRows(rows, sorted(1));
    }

    /// Returns a copy of a node's row.
    Memtable.Row row(int node) {
        long address = order.address(node);
        return rows.decode(
                address,
                (revision, ordinal, stamp, bytes, from, to) -> new Memtable.Row(
                        rows.key(address), revision, ordinal, stamp, Arrays.copyOfRange(bytes, from, to)));
    }

    long revision(int node) {
        return rows.revision(order.address(node));
    }

    int compareKey(int node, byte[] key) {
        return rows.compareKey(order.address(node), key);
    }
}

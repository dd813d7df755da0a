package dev.longboat.engine.internal.lsm;

import dev.longboat.rows.Change;
import dev.longboat.rows.RowCodec;
import dev.longboat.table.TableSearch;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The rows of a [Memtable] before its flush. They lie in a [RowArena] in the order of their
/// arrival, and [NewestRows] finds them by key.
///
/// The writer does not put the rows in order, because single keys need none. Whoever needs the
/// order, a range or at last the flush, sorts the rows that have come since and adds them to a
/// [SkipList]. For many rows at once this costs a fraction of as many single inserts.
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

    /// Adds a row, unless its key has one of the same revision.
    ///
    /// @return how many bytes its payload has; 0 if it was not added
    int add(byte[] storedKey, Change change) {
        long hash = TableSearch.hash(storedKey);
        int older = newest.get(storedKey, hash);
        if (older > RowArena.NONE
                && rows.revision(rows.address(older)) == change.at().revision()) {
            return 0;
        }
        int row = rows.append(storedKey, change, older);
        newest.put(storedKey, hash, row);
        return rows.payloadBytes(rows.address(row));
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
        int first = orderedCount + 1;
        long[] prefixes = new long[rows.count() - orderedCount];
        for (int i = 0; i < prefixes.length; i++) {
            prefixes[i] = rows.keyPrefix(rows.address(first + i));
        }
        for (int i :
                KeySort.order(prefixes, (a, b) -> rows.compare(rows.address(first + a), rows.address(first + b)))) {
            order.insert(rows.address(first + i), prefixes[i]);
        }
        orderedCount = first - 1 + prefixes.length;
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

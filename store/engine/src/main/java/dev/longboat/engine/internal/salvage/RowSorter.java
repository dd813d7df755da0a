package dev.longboat.engine.internal.salvage;

import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.rows.Change;
import dev.longboat.table.RowCursor;
import dev.longboat.table.Table;
import dev.longboat.table.TableRemains;
import dev.longboat.table.TableWriter;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Sorts any number of rows in bounded memory, by writing them to temporary tables that a
/// [RowMerge] reads. Confined to one thread. Lifetime: deletes these tables when closed.
final class RowSorter implements Closeable {
    private static final long HEAP_BYTES_MAX = 16 << 20;

    private final StoreBuilder target;
    private final List<Long> tables = new ArrayList<>();
    private Memtable memtable = new Memtable(new SegmentPins().pin());

    RowSorter(StoreBuilder target) {
        this.target = target;
    }

    /// Returns where rows are added, until the next [#spillIfFull].
    Memtable memtable() {
        return memtable;
    }

    void add(byte[] key, Change change) throws IOException {
        memtable.add(key, change);
        spillIfFull();
    }

    void spillIfFull() throws IOException {
        if (memtable.bytes() >= HEAP_BYTES_MAX) {
            spill();
        }
    }

    private void spill() throws IOException {
        if (memtable.isEmpty()) {
            return;
        }
        long id = target.nextTable();
        try (TableWriter writer = target.createTable(id);
                RowCursor rows = memtable.cursor()) {
            tables.add(id);
            for (rows.seekFirst(); rows.valid(); rows.next()) {
                writer.clocksMayRise();
                writer.add(rows.key(), rows.revision(), rows.ordinal(), rows.stamp(), rows.payload());
            }
            var _ = writer.finish();
        }
        memtable = new Memtable(new SegmentPins().pin());
    }

    /// Returns tables that have all rows.
    List<TableRemains> finish() throws IOException {
        spill();
        List<TableRemains> sorted = new ArrayList<>();
        for (long id : tables) {
            sorted.add(TableRemains.read(target.disk, target.store, id));
            if (!sorted.getLast().faults().isEmpty()) {
                throw new IOException(
                        target.disk + " does not give back what was written to it",
                        sorted.getLast().faults().getFirst());
            }
        }
        return sorted;
    }

    @Override
    public void close() throws IOException {
        for (long id : tables) {
            target.disk.delete(Table.nameOf(id));
        }
    }
}

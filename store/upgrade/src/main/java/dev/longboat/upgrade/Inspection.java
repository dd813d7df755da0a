package dev.longboat.upgrade;

import dev.longboat.api.internal.StoreReport;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.journal.JournalFiles;
import dev.longboat.rows.Change;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/// Reads everything that an upgrade would read, and writes nothing. Confined to one thread.
final class Inspection implements SortedRows.Visitor {
    private final OldValues values;
    private long valueCount;

    private Inspection(OldValues values) {
        this.values = values;
    }

    /// Reads a store, and returns its figures.
    ///
    /// @param progress receives a line for each part that was read
    /// @throws DamagedFileException at the first damage
    static StoreReport of(OldStore store, Consumer<String> progress) throws IOException {
        try (OldValues values = new OldValues(store)) {
            Inspection inspection = new Inspection(values);
            long rows = 0;
            for (OldTable table : store.tables()) {
                table.forEach(inspection);
                rows += table.entry().rows();
                progress.accept(table.name() + "  " + table.entry().rows() + " rows");
            }
            long revision = store.replay(batch -> batch.forEach(inspection)).revision();
            progress.accept(JournalFiles.DIRECTORY + "  up to revision " + revision);
            List<String> _ = store.leftovers();
            return new StoreReport(
                    List.of(),
                    store.live().segments().size(),
                    store.live().tables().size(),
                    rows,
                    inspection.valueCount,
                    0,
                    revision);
        }
    }

    @Override
    public void row(byte[] key, Change change) throws IOException {
        if (change instanceof Change.Put put) {
            try {
                valueCount += values.check(put) ? 1 : 0;
            } catch (DamagedFileException e) {
                var _ = values.substitute(key, put, e);
            }
        }
    }
}

package dev.longboat.engine.internal.salvage;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DurableDirectory;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.engine.internal.lsm.TableOutput;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.ManifestState;
import dev.longboat.manifest.Past;
import dev.longboat.manifest.Totals;
import dev.longboat.rows.Change;
import dev.longboat.rows.Reach;
import dev.longboat.table.Table;
import dev.longboat.table.TableWriter;
import dev.longboat.upgrade.ValueWriter;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Writes the files of a new store: one run of tables, and a journal with their values. They get
/// ids that the old store has not used, so that no backup takes them for files that it has.
/// Confined to one thread. Lifetime: owns its open files until closed.
final class StoreBuilder implements Closeable {
    /// Files with higher ids than those found may be lost, but hardly this many.
    private static final int IDS_SKIPPED = 10_000;

    final Disk disk;
    final UUID store;
    final ValueWriter values;

    private final SalvageJob.Options options;
    private final List<ManifestState.TableEntry> tables = new ArrayList<>();
    private long nextTable;
    private @Nullable TableOutput output;
    private byte[] lastKey = {0};

    StoreBuilder(Disk disk, Inventory old, SalvageJob.Options options) throws IOException {
        this.disk = disk;
        this.store = old.store;
        this.options = options;
        ManifestState state = old.manifest.state();
        this.nextTable = old.tables.stream().reduce(state.nextTable(), Math::max) + IDS_SKIPPED;
        int nextSegment = old.segments.stream().reduce(state.nextSegment(), Math::max) + IDS_SKIPPED;
        DurableDirectory.create(disk, TableFiles.DIRECTORY);
        this.values = new ValueWriter(disk, store, nextSegment, options.journal(), options.randomness());
    }

    long nextTable() {
        return nextTable++;
    }

    TableWriter createTable(long id) throws IOException {
        return TableWriter.create(disk, Table.nameOf(id), store, id, options.tables());
    }

    /// Adds a row. The rows of a keyspace come together and in order.
    ///
    /// @param bytesPerSegment what its value takes in the new journal
    void add(byte[] key, Change change, boolean shadows, Map<Integer, Long> bytesPerSegment) throws IOException {
        boolean isFull =
                output != null && output.bytes() >= options.store().tableBytesMax() && !Arrays.equals(key, lastKey);
        if (isFull || key[0] < lastKey[0]) {
            finishTable();
        }
        if (output == null) {
            long id = nextTable();
            long run = tables.isEmpty() ? id : tables.getFirst().run();
            output = new TableOutput(disk, _ -> List.of(), createTable(id), id, run);
        }
        output.add(key, change, shadows, Reach.UNLIMITED);
        output.refer(bytesPerSegment);
        lastKey = key;
    }

    private void finishTable() throws IOException {
        try (TableOutput done = output) {
            output = null;
            if (done != null) {
                tables.add(done.finish(0));
            }
        }
    }

    /// Makes all files durable, and returns what the manifest must say.
    ManifestState finish(Applied replayed, long revision, Totals totals, Past past, long features) throws IOException {
        finishTable();
        Applied applied = new Applied(
                values.finish(),
                Math.max(1, replayed.index()),
                revision,
                totals,
                replayed.horizon(),
                replayed.settings(),
                replayed.trimState(),
                "");
        return new ManifestState(values.segments(), tables, applied, past, values.nextSegmentId(), nextTable, features);
    }

    @Override
    public void close() throws IOException {
        try (Closeable _ = output) {
            values.close();
        }
    }
}

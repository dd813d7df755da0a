package dev.longboat.upgrade;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.Stored;
import dev.longboat.table.BlockCache;
import dev.longboat.table.Table;
import dev.longboat.table.TableSummary;
import dev.longboat.table.TableWriter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Writes the rows and values of an old store to new tables and segments, and reads them back.
///
/// Each old table becomes a new one in the same place of the LSM tree, and the end of the journal
/// becomes the newest tables. So nothing is merged, and memory does not grow with the store. The
/// new files have ids that the old store has never used.
///
/// Confined to one thread. Lifetime: owns its open files until closed.
final class StoreWriter implements Closeable {
    private final OldStore old;
    private final Disk disk;
    private final Upgrade.Options options;
    private final Progress progress;
    private final OldValues oldValues;
    private final ValueWriter newValues;

    /// The new tables, oldest first.
    private final List<ManifestState.TableEntry> tables = new ArrayList<>();

    /// @param disk where the new files are written
    StoreWriter(OldStore old, Disk disk, Upgrade.Options options, Progress progress) throws IOException {
        this.old = old;
        this.disk = disk;
        this.options = options;
        this.progress = progress;
        this.newValues =
                new ValueWriter(disk, old.id(), old.live().nextSegment(), options.journal(), options.randomness());
        this.oldValues = new OldValues(old);
    }

    /// Writes and syncs all files, and returns what the new manifest must say.
    ManifestState write() throws IOException {
        Map<Long, Long> runs = new HashMap<>();
        for (OldTable table : old.tables()) {
            ManifestState.TableEntry entry = table.entry();
            tables.add(copy(table, runs.computeIfAbsent(entry.run(), _ -> nextTable()), Optional.of(entry)));
            requireComplete(table, tables.getLast());
        }
        Applied applied = old.replay(rows -> tables.add(copy(rows, nextTable(), Optional.empty())));
        Position end = newValues.finish();
        Applied reached = new Applied(
                end, applied.index(), applied.revision(), applied.totals(), applied.horizon(), applied.settings());
        return new ManifestState(
                newValues.segments(),
                tables.reversed(),
                reached,
                old.live().past(),
                newValues.nextSegmentId(),
                nextTable(),
                old.manifest().features());
    }

    /// Compares a copy with the old manifest, because the switch cannot be undone.
    private static void requireComplete(OldTable table, ManifestState.TableEntry copy) throws DamagedFileException {
        String listed = extent(table.entry());
        if (!extent(copy).equals(listed)) {
            throw new DamagedFileException(
                    table.name(), 0, "the manifest lists " + listed + ", but " + extent(copy) + " were read");
        }
    }

    private static String extent(ManifestState.TableEntry table) {
        return table.rows() + " rows of the revisions " + table.revisionMin() + " to " + table.revisionMax();
    }

    private long nextTable() {
        return old.live().nextTable() + tables.size();
    }

    /// @param known what the old store's merges knew about the table. It is kept, so that they are
    ///     not repeated
    private ManifestState.TableEntry copy(SortedRows rows, long run, Optional<ManifestState.TableEntry> known)
            throws IOException {
        long id = nextTable();
        try (TableWriter writer = TableWriter.create(disk, Table.nameOf(id), old.id(), id, options.tables())) {
            TableCopy copy = new TableCopy(writer);
            rows.forEach(copy);
            TableSummary summary = writer.finish();
            try (BlockCache cache = new BlockCache(0);
                    Table written = Table.open(disk, Table.nameOf(id), old.id(), id, cache)) {
                written.verify();
            }
            return new ManifestState.TableEntry(
                    id,
                    summary.fileBytes(),
                    summary.rows(),
                    summary.revisionMin(),
                    summary.revisionMax(),
                    summary.footerCrc32c(),
                    run,
                    known.map(ManifestState.TableEntry::horizon).orElse(0L),
                    known.map(ManifestState.TableEntry::history).orElse(copy.history()));
        }
    }

    @Override
    public void close() throws IOException {
        try (OldValues _ = oldValues) {
            newValues.close();
        }
    }

    /// Copies old rows into one new table, and their values into the new journal. Compressed bytes
    /// stay as they are. Confined to one thread.
    private final class TableCopy implements SortedRows.Visitor {
        private final TableWriter table;
        private byte[] lastKey = {};
        private long shadowing;
        private long removals;

        TableCopy(TableWriter table) {
            this.table = table;
        }

        @Override
        public void row(byte[] key, Change old) throws IOException {
            Change change = withCopiedValue(key, TimeRows.upgraded(key, old));
            Moment at = change.at();
            long before = table.bytes();
            table.add(key, at.revision(), at.ordinal(), at.stamp(), ByteBuffer.wrap(RowCodec.encode(change)));
            if (change instanceof Change.Delete && !Arrays.equals(key, lastKey)) {
                table.ends();
            }
            if (at.previousRevision() == 0) {
                table.isOldest();
            } else {
                shadowing++;
            }
            removals += change instanceof Change.Removal ? 1 : 0;
            lastKey = key;
            progress.add(table.bytes() - before);
        }

        /// An estimate of what merges may leave out of the rows so far, as a flush makes it.
        ManifestState.History history() {
            return new ManifestState.History(shadowing, removals);
        }

        private Change withCopiedValue(byte[] key, Change change) throws IOException {
            if (!(change instanceof Change.Put put)) {
                return change;
            }
            try {
                return new Change.Put(put.at(), put.createRevision(), put.version(), put.lease(), copy(put.value()));
            } catch (DamagedFileException e) {
                return oldValues.substitute(key, put, e);
            }
        }

        private Stored copy(Stored value) throws IOException {
            return newValues.copy(value, oldValues::read, pointer -> {
                table.refers(pointer.segment(), pointer.length());
                progress.add(pointer.length());
            });
        }
    }
}

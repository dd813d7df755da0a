package dev.longboat.engine.internal.compaction;

import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.base.Pace;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.base.WorkerDriver;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.SortedRows;
import dev.longboat.engine.internal.lsm.SortedRun;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.engine.internal.lsm.TableOutput;
import dev.longboat.engine.internal.lsm.TablePreload;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Change;
import dev.longboat.rows.Reach;
import dev.longboat.rows.StoredKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Turns the oldest sealed memtable into a table. In a sorted load, the store's own rows get a
/// table of their own, so that merges can move the other one as it is; see [TrivialMoves].
///
/// As E4 demands, the table's file and name are synced first, then the manifest edit, and only then
/// do readers see the table. Confined to the store-flush thread.
public final class Flush implements WorkerDriver.Work {
    private final AppliedState state;
    private final Manifest manifest;
    private final TableFiles files;
    private final TablePreload preload;
    private final SpaceGuard space;
    private final long tableBytesMax;

    public Flush(
            AppliedState state,
            Manifest manifest,
            TableFiles files,
            TablePreload preload,
            SpaceGuard space,
            long tableBytesMax) {
        this.tableBytesMax = tableBytesMax;
        this.state = state;
        this.manifest = manifest;
        this.files = files;
        this.preload = preload;
        this.space = space;
    }

    /// Flushes one memtable.
    ///
    /// @return whether there was a memtable to flush
    /// @throws UnreadableException when the new table could not be read, and must be written again
    @Override
    public boolean step(Pace pace) throws IOException {
        return space.tried(this::attempt);
    }

    /// Flushes all sealed memtables. When the disk is full or does not give back what was written,
    /// the remaining ones are left to the journal, from which the next start replays them.
    @Override
    public void end() throws IOException {
        try {
            while (step(Pace.FREE)) {
                // Each step flushes one memtable.
            }
        } catch (ExhaustedException | UnreadableException _) {
            // The next start replays what was not flushed.
        }
    }

    private boolean attempt() throws IOException {
        try (TableSet set = state.hold()) {
            if (set.sealed().isEmpty()) {
                return false;
            }
            flush(set.sealed().getLast(), set.tables().size());
            return true;
        }
    }

    private void flush(Memtable.Sealed memtable, int tablesInStore) throws IOException {
        SortedRows rows = memtable.rows().sort();
        boolean mayMove = TrivialMoves.isWorthDividing(memtable.rows().tableBytes(), tableBytesMax, tablesInStore)
                && rows.cameInOrder();
        List<LiveTable> tables = new ArrayList<>();
        try {
            while (rows.valid()) {
                boolean onlyOwn = mayMove && StoredKeys.isOwn(rows.key());
                TableOutput output = tables.isEmpty()
                        ? files.create()
                        : files.create(tables.getFirst().run());
                tables.addAll(files.openWritten(List.of(write(memtable, rows, onlyOwn, output))));
            }
        } catch (IOException | RuntimeException e) {
            tables.forEach(LiveTable::delete);
            throw e;
        }
        preload.loadNew(tables);
        try {
            manifest.addFlushed(tables.stream().map(LiveTable::entry).toList(), memtable.applied());
        } catch (IOException | RuntimeException e) {
            TableFiles.giveUp(tables, e);
            throw e;
        }
        state.flushed(memtable, new SortedRun(tables.getFirst().run(), tables));
    }

    /// Writes a memtable to a durable table, which no manifest lists yet.
    public static ManifestState.TableEntry write(Memtable.Sealed memtable, TableFiles files) throws IOException {
        return write(memtable, memtable.rows().sort(), false, files.create());
    }

    /// Writes the next rows to a table, and closes it.
    ///
    /// @param onlyOwn whether it ends behind the store's own rows, whose values all lie in them
    private static ManifestState.TableEntry write(
            Memtable.Sealed memtable, SortedRows rows, boolean onlyOwn, TableOutput output) throws IOException {
        Reach reach = memtable.applied().reach();
        try (output) {
            for (; rows.valid() && (!onlyOwn || StoredKeys.isOwn(rows.key())); rows.next()) {
                Change change = rows.change();
                output.add(rows.key(), change, change.at().previousRevision() != 0, reach);
            }
            if (!rows.valid()) {
                output.refer(memtable.rows().bytesPerSegment());
            }
            return output.finish(0); // A flush leaves nothing out.
        }
    }
}

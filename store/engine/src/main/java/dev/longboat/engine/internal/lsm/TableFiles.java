package dev.longboat.engine.internal.lsm;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DurableDirectory;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.BlockCache;
import dev.longboat.table.Table;
import dev.longboat.table.TableOptions;
import dev.longboat.table.TableWriter;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/// Creates, opens and deletes the files in `tables/`. Safe for concurrent use.
public final class TableFiles {
    public static final String DIRECTORY = "tables";

    private final Disk disk;
    private final UUID store;
    private final BlockCache cache;
    private final ValueReader values;
    private final SegmentPins pins;
    private final TableOptions options;
    private final ReleasedTables released;
    private final AtomicLong nextId;
    private volatile ReadFailures failures = ReadFailures.NONE;

    /// @param nextId an id above that of every table that was ever listed
    public TableFiles(
            Disk disk,
            UUID store,
            BlockCache cache,
            ValueReader values,
            SegmentPins pins,
            TableOptions options,
            ReleasedTables released,
            long nextId) {
        this.disk = disk;
        this.store = store;
        this.cache = cache;
        this.values = values;
        this.pins = pins;
        this.options = options;
        this.released = released;
        this.nextId = new AtomicLong(nextId);
    }

    /// Opens a table that the manifest lists.
    public LiveTable open(ManifestState.TableEntry entry) throws IOException {
        Table table = openFile(Table.nameOf(entry.id()), entry.id());
        try {
            entry.require(table.summary());
        } catch (DamagedFileException e) {
            table.close();
            throw e;
        }
        LiveTable live = new LiveTable(entry, table, disk, pins, released);
        table.onFailure(failure -> failures.note(Table.nameOf(entry.id()), failure, live.keys()));
        return live;
    }

    /// Opens new tables. If one of them cannot be read, all are deleted, because no manifest has
    /// named them yet.
    public List<LiveTable> openWritten(List<ManifestState.TableEntry> entries) throws IOException {
        List<LiveTable> written = new ArrayList<>();
        try {
            for (ManifestState.TableEntry entry : entries) {
                written.add(UnreadableException.unlessDamaged(() -> open(entry)));
            }
            return written;
        } catch (IOException e) {
            for (LiveTable table : written) {
                table.letGo();
            }
            for (ManifestState.TableEntry entry : entries) {
                discard(entry.id());
            }
            throw e;
        }
    }

    /// Gives up new tables because the edit that lists them has failed. If there was no room for
    /// it, they are deleted. Otherwise their files stay, because the manifest may name them.
    public static void giveUp(List<LiveTable> written, Exception failure) throws IOException {
        for (LiveTable table : written) {
            if (failure instanceof ExhaustedException) {
                table.delete();
            } else {
                table.letGo();
            }
        }
    }

    /// Sets who hears of the failed reads of all tables.
    public void reportTo(ReadFailures listener) {
        failures = listener;
    }

    private Table openFile(String name, long id) throws IOException {
        try {
            return Table.openCached(disk, name, store, id, cache);
        } catch (NoSuchFileException e) {
            DamagedFileException missing = new DamagedFileException(name, 0, "the table's file is missing");
            missing.initCause(e);
            throw missing;
        }
    }

    /// Begins the first table of a new run.
    public TableOutput create() throws IOException {
        long id = nextId.getAndIncrement();
        return create(id, id);
    }

    /// Begins another table of a run.
    public TableOutput create(long run) throws IOException {
        return create(nextId.getAndIncrement(), run);
    }

    private TableOutput create(long id, long run) throws IOException {
        DurableDirectory.create(disk, DIRECTORY);
        TableWriter writer = TableWriter.create(disk, Table.nameOf(id), store, id, options);
        return new TableOutput(disk, values::pieces, writer, id, run);
    }

    /// Deletes the file of a table that no manifest has ever listed.
    public void discard(long id) throws IOException {
        String name = Table.nameOf(id);
        if (disk.exists(name)) {
            disk.delete(name);
        }
    }

    /// Deletes the tables that nobody needs any more.
    public void deleteReleased() {
        released.delete();
    }

    /// Deletes the files that the manifest does not list. A crash may leave such a file before the
    /// edit that would have listed it, or after the edit that removed it from the list.
    public void deleteOrphans(List<ManifestState.TableEntry> live) throws IOException {
        if (!disk.exists(DIRECTORY)) {
            return;
        }
        Set<String> names = new HashSet<>();
        live.forEach(entry -> names.add(Table.nameOf(entry.id())));
        for (String name : disk.list(DIRECTORY)) {
            if (!names.contains(DIRECTORY + "/" + name)) {
                disk.delete(DIRECTORY + "/" + name);
            }
        }
    }
}

package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.disk.DurableDirectory;
import dev.longboat.engine.internal.compaction.Compaction;
import dev.longboat.engine.internal.compaction.CompactionPicker;
import dev.longboat.engine.internal.compaction.UnreadableTables;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.ReleasedTables;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.SortedRun;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Reach;
import dev.longboat.table.BlockCache;
import dev.longboat.table.Table;
import dev.longboat.table.TableOptions;
import dev.longboat.table.TableWriter;
import dev.longboat.testkit.ScriptCommand;
import dev.longboat.testkit.ScriptInterpreter;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Asks the [CompactionPicker] of a store with default options what to merge. Confined to the
/// test's thread.
///
/// A run is written as its size in MiB, or as its tables: `a-m:64+n-z:64`. The runs stand on one
/// line, newest first, and may continue on the next one. The first `runs` after a `pick` starts a
/// new list.
///
/// | command | does |
/// |---|---|
/// | `runs RUN...` | adds runs; the options describe each of their tables |
/// | `... rows=N` | the number of rows, 1000 by default |
/// | `... overwrites=N` | the number of rows that have an older row of the same key behind them |
/// | `... removals=N` | the number of rows that remove older ones |
/// | `... revisions=N` | the newest revision of the rows, 1000 by default; the oldest is 1 |
/// | `... segment=N` | the segment of the journal in which the values lie |
/// | `... damaged=TABLE` | merges cannot read this table, written as in its run |
/// | `pick` | shows the runs again, with the merged tables in brackets, and the reason |
/// | `... keep=N` | the store keeps N versions of a key |
/// | `... trimTo=N` | revision N is the oldest that can be read |
/// | `... victim=N` | values should leave segment N |
/// | `... room=N` | there is room for N MiB |
/// | `... full` | the disk is full |
/// | `... burst` | a burst of writes is under way |
final class MergeScript implements ScriptInterpreter, AutoCloseable {
    private static final UUID STORE = new UUID(1, 2);
    private static final CompactionPicker PICKER = new CompactionPicker(
            StoreOptions.defaults().mergeFanIn(), StoreOptions.defaults().tableBytesMax());

    private final SimDisk disk = new SimDisk();
    private final SegmentPins pins = new SegmentPins();
    private final BlockCache cache = new BlockCache(0);

    /// The names of the tables as the script writes them, by id.
    private final Map<Long, String> names = new LinkedHashMap<>();

    private final List<LiveTable> tables = new ArrayList<>();
    private final Set<Long> damaged = new HashSet<>();
    private boolean picked;

    @Override
    public String run(ScriptCommand command) throws IOException {
        return switch (command.name()) {
            case "runs" -> {
                add(command);
                yield "";
            }
            case "pick" -> {
                picked = true;
                yield show(pick(command));
            }
            default -> throw command.unknown();
        };
    }

    private void add(ScriptCommand command) throws IOException {
        if (picked) {
            clear();
        }
        for (String run : command.words()) {
            long id = names.size() + 1L;
            for (String table : run.split("\\+", -1)) {
                tables.add(table(table, id, command));
            }
        }
    }

    /// Makes a table that has only a first and a last row, but claims the size that the script
    /// gives it.
    private LiveTable table(String name, long run, ScriptCommand command) throws IOException {
        DurableDirectory.create(disk, TableFiles.DIRECTORY);
        long id = names.size() + 1L;
        names.put(id, name);
        if (command.option("damaged").filter(name::equals).isPresent()) {
            damaged.add(id);
        }
        int colon = name.indexOf(':');
        String keys = colon < 0 ? "a-z" : name.substring(0, colon);
        String file = Table.nameOf(id);
        try (TableWriter writer = TableWriter.create(disk, file, STORE, id, TableOptions.defaults())) {
            for (String key : keys.split("-", -1)) {
                writer.add(Key.of(key).stored(), 1, 1, 1, ByteBuffer.allocate(0));
            }
            writer.refers((int) command.number("segment", 1), 1);
            writer.finish();
        }
        ManifestState.TableEntry entry = new ManifestState.TableEntry(
                id,
                Long.parseLong(name.substring(colon + 1)) << 20,
                command.number("rows", 1000),
                1,
                command.number("revisions", 1000),
                0,
                run,
                0,
                new ManifestState.History(command.number("overwrites", 0), command.number("removals", 0)));
        return new LiveTable(entry, Table.open(disk, file, STORE, id, cache), disk, pins, new ReleasedTables(false));
    }

    private Optional<Compaction> pick(ScriptCommand command) {
        List<SortedRun> runs = SortedRun.of(tables);
        UnreadableTables unreadable = new UnreadableTables(
                runs, table -> damaged.contains(table.entry().id()));
        Reach reach = new Reach(command.number("trimTo", 0), (int) command.number("keep", Integer.MAX_VALUE));
        Set<Integer> victims =
                command.option("victim").map(Integer::valueOf).map(Set::of).orElse(Set.of());
        long room = command.number("room", Integer.MAX_VALUE) << 20;
        return command.has("full")
                ? PICKER.pickForRoom(runs, unreadable, reach, victims, _ -> false, merge -> merge.fileBytes() <= room)
                : PICKER.inBurst(command.has("burst"))
                        .pick(runs, unreadable, reach, victims, merge -> merge.fileBytes() <= room);
    }

    private String show(Optional<Compaction> merge) {
        List<LiveTable> inputs = merge.map(Compaction::inputs).orElse(List.of());
        Stream<String> runs = SortedRun.of(tables).stream()
                .map(run -> run.tables().stream()
                        .map(table -> {
                            String name = names.get(table.entry().id());
                            return inputs.contains(table) ? "[" + name + "]" : name;
                        })
                        .collect(Collectors.joining("+")));
        String reason = merge.map(
                        each -> each.reason().name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .orElse("nothing to merge");
        String cut = merge.flatMap(Compaction::border)
                .map(table -> ", cut before " + names.get(table.entry().id()))
                .orElse("");
        return runs.collect(Collectors.joining(" ")) + "  " + reason + cut;
    }

    private void clear() throws IOException {
        for (LiveTable table : tables) {
            table.letGo();
        }
        tables.clear();
        picked = false;
    }

    @Override
    public void close() throws IOException {
        clear();
        cache.close();
    }
}

package dev.longboat.engine.internal.compaction;

import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.commit.DamagedFiles;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.SortedRun;
import dev.longboat.table.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The tables that merges leave alone because a merge failed to read them, so that the others can
/// still be merged. Each is tried again after an hour, because a medium may recover. Confined to
/// the store-compaction thread.
public final class PassedTables {
    private static final long RETRY_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private final DamagedFiles damaged;
    private final Clock clock;

    /// The time since when each table is left alone, by the table's id.
    private final Map<Long, Long> since = new HashMap<>();

    private long replacementCount;

    public PassedTables(DamagedFiles damaged, Clock clock) {
        this.damaged = damaged;
        this.clock = clock;
    }

    /// Returns those of a store's tables that are left alone now.
    ///
    /// @param runs the runs, newest first
    UnreadableTables among(List<SortedRun> runs) {
        since.values().removeIf(passed -> clock.monotonicNanos() - passed >= RETRY_NANOS);
        return new UnreadableTables(runs, table -> since.containsKey(table.id()));
    }

    /// Lets all be tried again if a file or a value has got a good copy. A merge may have failed
    /// for the map of that value.
    void noteReplacements(long count) {
        if (count != replacementCount) {
            replacementCount = count;
            since.clear();
        }
    }

    /// Takes the tables of a merge that has failed. Those that are damaged are left alone from now
    /// on. If none of them is found to be damaged, all are, because it is unknown which one failed.
    void add(List<LiveTable> tables, UnreadableException cause) throws IOException {
        List<LiveTable> found = new ArrayList<>();
        for (LiveTable table : tables) {
            if (isDamaged(table)) {
                found.add(table);
            }
        }
        if (found.isEmpty()) {
            LOGGER.log(System.Logger.Level.ERROR, "a merge has failed, and is tried again in an hour", cause);
        }
        (found.isEmpty() ? tables : found).forEach(table -> since.put(table.id(), clock.monotonicNanos()));
    }

    private boolean isDamaged(LiveTable table) throws IOException {
        try {
            UnreadableException.runUnlessDamaged(table.table()::verify);
            return false;
        } catch (UnreadableException e) {
            damaged.add(Table.nameOf(table.id()), e, table.keys());
            return true;
        }
    }
}

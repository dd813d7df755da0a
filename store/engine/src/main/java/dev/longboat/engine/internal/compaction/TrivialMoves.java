package dev.longboat.engine.internal.compaction;

import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.SortedRun;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.StoredKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/// Divides the tables of a merge into those that are rewritten and those that only join the new run
/// in the manifest, which LevelDB calls a *trivial move*. A table moves if it is large, has nothing
/// that the merge could leave out, and no other row of the merge lies between its keys.
///
/// The store's own rows sort first, so every flushed table spans those of the others. A large merge
/// therefore gives these rows a table of their own. After that, the rows of a sorted load are not
/// written again. While the store has few tables, the [Flush] of a sorted load does so already.
/// Immutable.
final class TrivialMoves {
    /// A table is large if it is at least one part in this many of a full one. Smaller ones are
    /// rewritten, or the store would have too many files.
    private static final int LARGE_SHARE = 4;

    /// While a store has fewer tables than this, smaller ones count as large.
    private static final int FEW_TABLES = 256;

    private static final int LARGE_SHARE_AMONG_FEW = 16;

    /// Any table, even of one row, has two blocks.
    private static final long LARGE_BYTES_MIN = 3L * Disk.BLOCK_BYTES;

    /// In a smaller merge, a further table would be a noticeable share of the space.
    private static final long DIVIDED_BYTES_MIN = 128 << 10;

    private static final byte[] BEHIND_OWN_ROWS = {StoredKeys.SYSTEM + 1};

    private final List<LiveTable> moved = new ArrayList<>();
    private final Compaction rest;

    private final NavigableSet<byte[]> borders = new TreeSet<>(Arrays::compareUnsigned);

    /// @param victims the segments that values must leave
    /// @param tables how many the store has
    TrivialMoves(Compaction merge, Set<Integer> victims, long tableBytesMax, int tables) {
        long largeBytes = largeBytes(tableBytesMax, tables);
        // A merge within one run is meant to cut or change its table.
        boolean mayMove = merge.reason() == Compaction.Reason.FEWER_RUNS
                && merge.inputs().stream().anyMatch(table -> !merge.run().equals(OptionalLong.of(table.run())));
        List<LiveTable> rewritten = new ArrayList<>();
        for (LiveTable table : merge.inputs()) {
            boolean moves = mayMove
                    && table.fileBytes() >= largeBytes
                    && staysAsItIs(table, victims)
                    && merge.inputs().stream().noneMatch(other -> !other.equals(table) && isInterleaved(table, other));
            (moves ? moved : rewritten).add(table);
        }
        moved.forEach(table -> borders.add(table.firstKey()));
        merge.border().ifPresent(table -> borders.add(table.firstKey()));
        if (mayMove && merge.fileBytes() >= Math.max(largeBytes, DIVIDED_BYTES_MIN)) {
            borders.add(BEHIND_OWN_ROWS);
        }
        // A merge without a run replaces whole runs, so the name of the oldest becomes free.
        OptionalLong run = moved.isEmpty() || merge.run().isPresent()
                ? merge.run()
                : OptionalLong.of(merge.inputs().getLast().run());
        this.rest = new Compaction(rewritten, run, merge.bottom(), merge.reason(), merge.border());
    }

    /// Whether a flush of so many bytes is large enough to move, in a store with few tables.
    static boolean isWorthDividing(long bytes, long tableBytesMax, int tables) {
        return tables < FEW_TABLES && bytes >= Math.max(largeBytes(tableBytesMax, tables), DIVIDED_BYTES_MIN);
    }

    /// Returns how many of the newest runs can be joined by rewriting only a few of the store's own
    /// rows, in a store with few tables.
    static int movableRuns(List<SortedRun> runs, long tableBytesMax) {
        int tables = runs.stream().mapToInt(run -> run.tables().size()).sum();
        long largeBytes = largeBytes(tableBytesMax, tables);
        List<LiveTable> moving = new ArrayList<>();
        for (int count = 0; count < runs.size() && tables < FEW_TABLES; count++) {
            for (LiveTable table : runs.get(count).tables()) {
                boolean isLarge = table.fileBytes() >= largeBytes;
                if (isLarge && staysAsItIs(table, Set.of()) && moving.stream().noneMatch(table::overlaps)) {
                    moving.add(table);
                } else if (isLarge || !StoredKeys.isOwn(table.lastKey())) {
                    return moving.isEmpty() ? 0 : count;
                }
            }
        }
        return moving.isEmpty() ? 0 : runs.size();
    }

    /// Returns the size from which a table may move in a store with so many tables.
    private static long largeBytes(long tableBytesMax, int tables) {
        long large = Math.max(tableBytesMax / LARGE_SHARE, LARGE_BYTES_MIN);
        return tables < FEW_TABLES
                ? Math.min(large, Math.max(tableBytesMax / LARGE_SHARE_AMONG_FEW, DIVIDED_BYTES_MIN))
                : large;
    }

    private static boolean staysAsItIs(LiveTable table, Set<Integer> victims) {
        ManifestState.History history = table.entry().history();
        return history.shadowing() == 0
                && history.removals() == 0
                && !StoredKeys.isOwn(table.firstKey())
                && !table.refersToAny(victims);
    }

    /// Whether another table has a row between the first and the last key of a table. If it cannot
    /// tell, the merge reads it and reports the damage.
    private static boolean isInterleaved(LiveTable table, LiveTable other) {
        try {
            byte[] end = Arrays.copyOf(table.lastKey(), table.lastKey().length + 1);
            return other.table().summary(table.firstKey(), end).rows() > 0;
        } catch (IOException _) {
            return true;
        }
    }

    /// The tables that join the run of [#rest] as they are.
    List<LiveTable> moved() {
        return moved;
    }

    /// The merge of the other tables, of which there may be none.
    Compaction rest() {
        return rest;
    }

    /// The keys at which the merge begins a new table.
    NavigableSet<byte[]> borders() {
        return borders;
    }
}

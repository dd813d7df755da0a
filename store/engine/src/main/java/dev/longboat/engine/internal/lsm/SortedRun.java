package dev.longboat.engine.internal.lsm;

import dev.longboat.rows.Change;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Tables in key order, of which no two have the same key. Together they are as good as one large
/// table, but they can be merged and replaced piece by piece. Immutable.
///
/// @param id the run's id, which each of its tables also names
/// @param tables the tables, at least one
public record SortedRun(long id, List<LiveTable> tables) {
    public SortedRun {
        tables = tables.stream().sorted(LiveTable.BY_KEY).toList();
    }

    /// Groups tables into their runs. The runs are in the order of the first table of each.
    public static List<SortedRun> of(List<LiveTable> tables) {
        List<SortedRun> runs = new ArrayList<>();
        int from = 0;
        while (from < tables.size()) {
            long run = tables.get(from).run();
            int to = from + 1;
            while (to < tables.size() && tables.get(to).run() == run) {
                to++;
            }
            runs.add(new SortedRun(run, tables.subList(from, to)));
            from = to;
        }
        return runs;
    }

    /// Returns the change that a look-up asks for; null if it is not in this run.
    @Nullable
    Change find(Probe probe) throws IOException {
        int at = lastFrom(probe.key());
        return at < 0 ? null : tables.get(at).find(probe);
    }

    /// Returns the index of the last table whose first key is not above this key, or -1 when there
    /// is none.
    int lastFrom(byte[] storedKey) {
        int low = 0;
        int high = tables.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(tables.get(middle).firstKey(), storedKey) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    /// Returns the tables whose key ranges overlap that of another table.
    public List<LiveTable> overlapping(LiveTable other) {
        int from = Math.max(0, lastFrom(other.firstKey()));
        int to = lastFrom(other.lastKey()) + 1;
        return tables.subList(from, to).stream().filter(other::overlaps).toList();
    }

    /// Returns the part of the run that may have rows of interest.
    Optional<SortedRun> having(Interest interest) {
        for (int i = 0; i < tables.size(); i++) {
            if (!tables.get(i).mayHave(interest)) {
                List<LiveTable> wanted =
                        tables.stream().filter(table -> table.mayHave(interest)).toList();
                return wanted.isEmpty() ? Optional.empty() : Optional.of(new SortedRun(id, wanted));
            }
        }
        return Optional.of(this);
    }

    public long fileBytes() {
        return LiveTable.bytesOf(tables);
    }

    public long rows() {
        return tables.stream().mapToLong(table -> table.entry().rows()).sum();
    }

    RowCursor cursor(Interest interest) throws IOException {
        return cursor(table -> table.table().cursor(interest));
    }

    RowCursor cursor(RunCursor.Opening opening) throws IOException {
        return tables.size() == 1 ? opening.open(tables.getFirst()) : new RunCursor(this, opening);
    }

    /// Whether a cursor can begin at a key.
    public boolean isReadableAt(byte[] storedKey, Interest interest) {
        try (RowCursor rows = cursor(interest)) {
            rows.seek(storedKey, Long.MAX_VALUE);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}

package dev.longboat.engine.internal.compaction;

import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.SortedRun;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Tables that merges cannot read, and so obstacles for newer tables: no row may sink past an older
/// one of its key. Merges begin a new table where the keys of an obstacle begin, and where they
/// end. Then whatever does not meet the obstacle can sink past it. Immutable.
public final class UnreadableTables {
    private final List<Obstacle> unreadable = new ArrayList<>();

    private final NavigableSet<byte[]> borders = new TreeSet<>(Arrays::compareUnsigned);

    /// @param at the place of its run, counted from the newest one
    private record Obstacle(int at, LiveTable table) {}

    /// @param runs the runs, newest first
    /// @param isUnreadable selects the tables that merges cannot read
    public UnreadableTables(List<SortedRun> runs, Predicate<LiveTable> isUnreadable) {
        for (int at = 0; at < runs.size(); at++) {
            for (LiveTable table : runs.get(at).tables()) {
                if (isUnreadable.test(table)) {
                    unreadable.add(new Obstacle(at, table));
                    borders.add(table.firstKey());
                    borders.add(Arrays.copyOf(table.lastKey(), table.lastKey().length + 1));
                }
            }
        }
    }

    /// Whether a merge of these tables would have to read an obstacle.
    boolean areAmong(List<LiveTable> inputs) {
        return unreadable.stream().anyMatch(each -> inputs.contains(each.table()));
    }

    /// Whether an older run than that at `at` has an obstacle that a table meets.
    boolean areBelow(int at, LiveTable table) {
        return unreadable.stream()
                .anyMatch(each -> each.at() > at && each.table().overlaps(table));
    }

    /// The keys at which merges begin a new table.
    NavigableSet<byte[]> borders() {
        return borders;
    }

    /// Whether obstacles separate some keys of a table from others.
    boolean divide(LiveTable table) {
        return !borders.subSet(table.firstKey(), false, table.lastKey(), true).isEmpty();
    }

    /// Whether a table of the run at `at` must stay there with all of its keys.
    boolean hold(int at, LiveTable table) {
        return areAmong(List.of(table)) || (areBelow(at, table) && !divide(table));
    }
}

package dev.longboat.engine.internal.read;

import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import dev.longboat.table.RowStretch;
import dev.longboat.table.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Places at equal distances among the rows of a range, to look at a sample of them. Keys with many
/// versions and keys with few each get the weight that they have among the rows. The rows between
/// the places are not read, because the indexes of the tables say how many there are.
///
/// Confined to one thread. Lifetime: borrows the table set.
final class RowPlaces {
    /// Some rows of the range that follow each other in one memtable or table.
    private record Part(long rows, Opening opening) {}

    @FunctionalInterface
    private interface Opening {
        /// Opens a cursor on the row of the part before which it has this many others.
        RowCursor at(long row) throws IOException;
    }

    private final byte[] to;
    private final List<Part> parts = new ArrayList<>();
    private final long rows;

    /// @param from the first key of the range
    /// @param to the first key after the range
    /// @param interest rows that are far from those of interest are left out
    /// @param closeMax how many partitions of each table are searched for rows of interest block by
    ///     block
    RowPlaces(TableSet set, byte[] from, byte[] to, Interest interest, int closeMax) throws IOException {
        this.to = to;
        if (Arrays.compareUnsigned(from, to) < 0) {
            for (Memtable memtable : set.memtables()) {
                if (memtable.mayHave(interest)) {
                    parts.add(new Part(
                            memtable.count(from, to, interest), row -> memtable.cursorAt(from, to, interest, row)));
                }
            }
            for (LiveTable live : set.tables()) {
                if (live.mayHave(interest)) {
                    Table table = live.table();
                    for (RowStretch stretch : table.stretches(from, to, interest, closeMax)) {
                        parts.add(new Part(stretch.rows(), row -> table.cursorAt(stretch.before() + row)));
                    }
                }
            }
        }
        this.rows = parts.stream().mapToLong(Part::rows).sum();
    }

    long rows() {
        return rows;
    }

    /// Moves a cursor to one of some places.
    ///
    /// @param all over the rows of interest
    /// @param place from 0
    /// @param places how many there are
    /// @return false when the place has no row of interest
    boolean seek(RowCursor all, int place, int places) throws IOException {
        long left = (long) ((place + 0.5) * rows / places);
        for (Part part : parts) {
            if (left < part.rows()) {
                try (RowCursor row = part.opening().at(left)) {
                    return row.valid() && Arrays.compareUnsigned(row.key(), to) < 0 && isAt(row, all);
                }
            }
            left -= part.rows();
        }
        return false;
    }

    /// Moves a cursor to the row of another one, and returns whether it can see that row.
    private static boolean isAt(RowCursor row, RowCursor all) throws IOException {
        all.seek(row.key(), row.revision());
        return all.valid() && all.revision() == row.revision() && Arrays.equals(all.key(), row.key());
    }
}

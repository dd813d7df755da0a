package dev.longboat.engine.internal.salvage;

import dev.longboat.rows.Change;
import dev.longboat.rows.RowCodec;
import dev.longboat.table.TableRemains;
import dev.longboat.table.TableRow;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;

/// Merges tables that may have rows in common. A table is open only while its keys pass. Confined
/// to one thread. Lifetime: owns the open tables until closed.
final class RowMerge implements Closeable {
    /// Where rows come from, the most trusted first.
    enum Origin {
        LISTED,
        UNLISTED,
        JOURNAL
    }

    /// One of the copies of a row.
    ///
    /// @param table tells the tables apart
    record Copy(byte[] key, Change change, Origin origin, int table) {
        long revision() {
            return change.at().revision();
        }
    }

    /// Receives all copies of one row, the most trusted first.
    @FunctionalInterface
    interface Visitor {
        void row(List<Copy> copies) throws IOException;
    }

    private record Input(TableRemains table, Origin origin, int number) {}

    private record Head(Copy row, Input input, TableRemains.Rows rest) {}

    private final PriorityQueue<Input> waiting =
            new PriorityQueue<>(Comparator.comparing(input -> input.table().firstKey(), Arrays::compareUnsigned));
    private final PriorityQueue<Head> heads = new PriorityQueue<>((one, other) -> {
        int order = compare(one.row(), other.row());
        return order != 0
                ? order
                : Integer.compare(one.input().number(), other.input().number());
    });
    private final Set<TableRemains.Rows> open = new HashSet<>();

    /// Adds tables that are less trusted than those before them.
    void add(List<TableRemains> tables, Origin origin) {
        tables.forEach(table -> waiting.add(new Input(table, origin, waiting.size())));
    }

    /// Shows all rows in the order of a table.
    void run(Visitor visitor) throws IOException {
        for (openDue(); !heads.isEmpty(); openDue()) {
            List<Copy> copies = new ArrayList<>(2);
            do {
                Head head = heads.remove();
                copies.add(head.row());
                advance(head.input(), head.rest());
            } while (!heads.isEmpty() && compare(heads.element().row(), copies.getFirst()) == 0);
            visitor.row(copies);
        }
    }

    private void openDue() throws IOException {
        while (!waiting.isEmpty()
                && (heads.isEmpty()
                        || Arrays.compareUnsigned(
                                        waiting.element().table().firstKey(),
                                        heads.element().row().key())
                                <= 0)) {
            Input input = waiting.remove();
            TableRemains.Rows rows = input.table().openRows();
            open.add(rows);
            advance(input, rows);
        }
    }

    private void advance(Input input, TableRemains.Rows rows) throws IOException {
        if (rows.next()) {
            TableRow row = rows.row();
            Change change = RowCodec.decode(row.revision(), row.ordinal(), row.stamp(), row.payload());
            heads.add(new Head(new Copy(rows.key(), change, input.origin(), input.number()), input, rows));
        } else {
            open.remove(rows);
            rows.close();
        }
    }

    private static int compare(Copy one, Copy other) {
        int order = Arrays.compareUnsigned(one.key(), other.key());
        return order != 0 ? order : Long.compare(other.revision(), one.revision());
    }

    @Override
    public void close() throws IOException {
        for (TableRemains.Rows rows : open) {
            rows.close();
        }
    }
}

package dev.longboat.cli.output;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// A table of similar things, one in each row, all with the same columns. A cell is a Long, a
/// Boolean, a String, an Instant, a Duration, a `Phrase`, a [Key] or a [Value]. Programs read a
/// Duration as milliseconds, with three decimals. An empty String means that the cell has no value.
/// Confined to the main thread.
public final class Records {
    private final String name;
    private final List<String> columns;
    private final List<List<Object>> rows = new ArrayList<>();
    private Set<String> byteColumns = Set.of();

    /// @param name    the name of the list when it is part of a larger document
    /// @param columns the names of the columns, in snake case
    public Records(String name, String... columns) {
        this.name = name;
        this.columns = List.of(columns);
    }

    public Records row(Object... cells) {
        rows.add(List.of(cells));
        return this;
    }

    /// Adds a row of as many of these cells as the table has columns.
    public void rowOfFirst(Object... cells) {
        rows.add(List.of(cells).subList(0, columns.size()));
    }

    /// Names the columns for keys and values, for a format that needs a second column for bytes
    /// before it has seen all pages.
    public Records withBytesIn(String... names) {
        byteColumns = Set.of(names);
        return this;
    }

    boolean hasBytesIn(String column) {
        return byteColumns.contains(column);
    }

    /// Returns this table without the columns in which no row has a value.
    public Records withoutEmptyColumns() {
        int[] filled = IntStream.range(0, columns.size())
                .filter(i -> rows.stream().anyMatch(row -> !"".equals(row.get(i))))
                .toArray();
        Records narrow =
                new Records(name, IntStream.of(filled).mapToObj(columns::get).toArray(String[]::new));
        rows.forEach(row -> narrow.row(IntStream.of(filled).mapToObj(row::get).toArray()));
        return narrow;
    }

    String name() {
        return name;
    }

    public List<String> columns() {
        return columns;
    }

    public List<List<Object>> rows() {
        return rows;
    }

    /// Returns a cell as text on one line, for people.
    static String shown(Object cell) {
        return switch (cell) {
            case Key key -> ShownText.of(key);
            case Value value -> ShownText.of(value);
            case Duration time -> Double.toString(millis(time));
            case String text -> ShownText.of(text);
            default -> cell.toString();
        };
    }

    /// Returns a duration in milliseconds, to the microsecond.
    static double millis(Duration time) {
        return TimeUnit.NANOSECONDS.toMicros(time.toNanos()) / 1000.0;
    }
}

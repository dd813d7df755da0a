package dev.longboat.bench.results;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// A row of a table of results, with the text of each cell by its column. Immutable.
public record Row(Map<String, String> cells) {
    public static final Row EMPTY = new Row(Map.of());

    public Row {
        cells = Map.copyOf(cells);
    }

    /// Returns this row with one more cell. Fractions are rounded to three digits.
    public Row with(String column, Object value) {
        String text = value instanceof Double number ? String.format(Locale.ROOT, "%.3f", number) : value.toString();
        return with(new Row(Map.of(column, text)));
    }

    /// Returns this row with the cells of another one.
    public Row with(Row other) {
        Map<String, String> all = new HashMap<>(cells);
        all.putAll(other.cells);
        return new Row(all);
    }

    /// Returns the text in a column; empty when there is none.
    public String text(String column) {
        return cells.getOrDefault(column, "");
    }

    /// Returns the number in a column; 0 when there is none.
    public double number(String column) {
        String text = text(column);
        return text.isEmpty() ? 0 : Double.parseDouble(text);
    }

    public long whole(String column) {
        return (long) number(column);
    }

    /// Returns whether this row has all cells of another one.
    public boolean has(Row some) {
        return cells.entrySet().containsAll(some.cells.entrySet());
    }

    public boolean has(String column, Object value) {
        return text(column).equals(value.toString());
    }
}

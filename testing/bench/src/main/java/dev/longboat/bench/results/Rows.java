package dev.longboat.bench.results;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/// Rows of results that can be filtered, grouped and summed up. Immutable.
public record Rows(List<Row> list) implements Iterable<Row> {
    public Rows {
        list = List.copyOf(list);
    }

    @Override
    public Iterator<Row> iterator() {
        return list.iterator();
    }

    public boolean isEmpty() {
        return list.isEmpty();
    }

    public Row first() {
        return list.getFirst();
    }

    public Rows where(Predicate<Row> wanted) {
        return new Rows(list.stream().filter(wanted).toList());
    }

    public Rows where(String column, Object value) {
        return where(row -> row.has(column, value));
    }

    /// Returns the rows that have all of these cells.
    public Rows where(Row cells) {
        return where(row -> row.has(cells));
    }

    /// Returns the different texts in a column, each once.
    public List<String> distinct(String column) {
        return List.copyOf(by(row -> row.text(column)).keySet());
    }

    /// Groups the rows by a name. The names have the order in which they first appear.
    public Map<String, Rows> by(Function<Row, String> name) {
        return list.stream()
                .collect(Collectors.groupingBy(
                        name, LinkedHashMap::new, Collectors.collectingAndThen(Collectors.toList(), Rows::new)));
    }

    /// Returns the median of a column; 0 when there are no rows.
    public double median(String column) {
        return spread(column).figure();
    }

    /// Returns the median and the range of a column, where each row is a run.
    public Spread spread(String column) {
        return spread(row -> row.number(column));
    }

    /// Returns the median and the range of a number that each row has; 0 when there are no rows.
    public Spread spread(ToDoubleFunction<Row> number) {
        double[] sorted = list.stream().mapToDouble(number).sorted().toArray();
        return sorted.length == 0
                ? new Spread(0, 0, 0)
                : new Spread(sorted[sorted.length / 2], sorted[0], sorted[sorted.length - 1]);
    }

    /// Returns the largest number in a column; 0 when there are no rows.
    public double most(String column) {
        return spread(column).most();
    }
}

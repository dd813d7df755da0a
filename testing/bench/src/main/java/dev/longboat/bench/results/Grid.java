package dev.longboat.bench.results;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// A table for readers. The first column holds names, and the others hold figures. Immutable.
public record Grid(List<String> header, List<List<String>> rows) {
    /// A column with its title, and the text that it has for the subject of a row.
    public record Column<T>(String title, Function<T, String> cell) {}

    public Grid {
        header = List.copyOf(header);
        rows = rows.stream().map(List::copyOf).toList();
    }

    /// Returns a table with a row for each subject.
    ///
    /// @param title that of the first column, which has the names of the subjects
    public static <T> Grid of(String title, Map<String, T> subjects, List<Column<T>> columns) {
        List<List<String>> rows = new ArrayList<>();
        subjects.forEach((name, subject) -> rows.add(
                cells(name, columns.stream().map(column -> column.cell().apply(subject)))));
        return new Grid(cells(title, columns.stream().map(Column::title)), rows);
    }

    /// Returns the table as lines of Markdown.
    public List<String> markdown() {
        List<String> lines = new ArrayList<>();
        lines.add(line(header));
        lines.add("| --- |" + " ---: |".repeat(header.size() - 1));
        rows.forEach(row -> lines.add(line(row)));
        return lines;
    }

    /// Returns a row with a name and further cells.
    public static List<String> cells(String name, Stream<String> others) {
        return Stream.concat(Stream.of(name), others).toList();
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    /// Prints the table after an empty line, because Markdown would join it to a table before it.
    public void print() {
        System.out.println();
        markdown().forEach(System.out::println);
    }
}

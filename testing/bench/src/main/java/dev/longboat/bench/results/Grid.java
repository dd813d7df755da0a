package dev.longboat.bench.results;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A table for readers. The first column holds names, and the others hold figures. Immutable.
public record Grid(List<String> header, List<List<String>> rows) {
    public Grid {
        header = List.copyOf(header);
        rows = rows.stream().map(List::copyOf).toList();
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

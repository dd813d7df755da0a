package dev.longboat.bench.results;

import dev.longboat.bench.load.Measured;
import dev.longboat.bench.load.Workload;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/// The directory in which the results of experiments are kept. It has a file of raw figures for
/// each [Sheet], from which every table, chart and page can be made again. Confined to one thread.
public record Results(Path directory) {
    static final String ALL = "all";

    private static final double NANOS_PER_MICRO = 1e3;

    // ---- Files ----

    /// Returns all rows of a sheet; empty when there is no file.
    ///
    /// @throws IOException when the file cannot be read, or has other columns. Those that an
    ///     earlier release did not write may be missing at the end
    public Rows rows(Sheet sheet) throws IOException {
        Path path = directory.resolve(sheet.file());
        if (!Files.exists(path)) {
            return new Rows(List.of());
        }
        List<String> lines = Files.readAllLines(path);
        List<String> columns =
                lines.isEmpty() ? List.of() : List.of(lines.getFirst().split(",", -1));
        if (lines.isEmpty() || Collections.indexOfSubList(sheet.columns(), columns) != 0) {
            throw new IOException(path + " has other columns than this build writes; choose another directory");
        }
        List<Row> rows = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] cells = line.split(",", -1);
            if (cells.length == columns.size()) { // A line that a kill cut short is ignored.
                Map<String, String> row = new HashMap<>();
                for (int i = 0; i < cells.length; i++) {
                    row.put(columns.get(i), cells[i]);
                }
                rows.add(new Row(row));
            }
        }
        return new Rows(rows);
    }

    public void append(Sheet sheet, List<Row> rows) throws IOException {
        Path path = Files.createDirectories(directory).resolve(sheet.file());
        String header = String.join(",", sheet.columns());
        if (!beginsWith(path, header)) {
            Files.writeString(path, header + "\n" + lines(sheet, rows(sheet).list()));
        }
        Files.writeString(path, lines(sheet, rows), StandardOpenOption.APPEND);
    }

    private static boolean beginsWith(Path file, String line) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            return line.equals(lines.readLine());
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    private static String lines(Sheet sheet, List<Row> rows) {
        return rows.stream().map(row -> line(sheet, row)).collect(Collectors.joining());
    }

    private static String line(Sheet sheet, Row row) {
        if (!sheet.columns().containsAll(row.cells().keySet())) {
            throw new IllegalArgumentException(sheet + " has not all columns of " + row);
        }
        return sheet.columns().stream()
                .map(column -> row.text(column).replaceAll("[,\"\r\n]", " "))
                .collect(Collectors.joining(",", "", "\n"));
    }

    /// Removes some rows of a sheet.
    public void forget(Sheet sheet, Predicate<Row> unwanted) throws IOException {
        Rows kept = rows(sheet).where(unwanted.negate());
        Files.deleteIfExists(directory.resolve(sheet.file()));
        if (!kept.isEmpty()) {
            append(sheet, kept.list());
        }
    }

    /// Removes the earlier results of an experiment.
    public void forget(String experiment) throws IOException {
        for (Sheet sheet : Sheet.values()) {
            boolean isOfRestarts = sheet == Sheet.RESTARTS || sheet == Sheet.UNCACHED;
            forget(
                    sheet,
                    row -> isOfRestarts
                            ? experiment.equals(ExperimentNames.RESTART)
                            : row.has("experiment", experiment));
        }
    }

    // ---- Cells ----

    /// Returns the cells that identify a system under a workload.
    public static Row cell(String experiment, String system, Workload workload) {
        return Row.EMPTY
                .with("experiment", experiment)
                .with("system", system)
                .with("clients", workload.clients())
                .with("in_flight", workload.inFlight())
                .with("key_bytes", workload.keyBytes())
                .with("value_bytes", workload.valueBytes())
                .with("pairs", workload.pairs())
                .with("read_percent", workload.readPercent())
                .with("distribution", workload.distribution())
                .with("due_per_second", Math.round(workload.perSecond()))
                .with("seed", workload.seed());
    }

    /// Returns the rows of [Sheet#FIGURES] that sum up all operations and slices of a cell.
    public Rows merged() throws IOException {
        return rows(Sheet.FIGURES).where("slice", ALL).where("operation", ALL);
    }

    /// Returns whether a cell was measured completely.
    public boolean has(Row cell) throws IOException {
        return !merged().where(cell).isEmpty();
    }

    /// Returns whether a sheet has a row with these cells.
    public boolean has(Sheet sheet, Row cells) throws IOException {
        return !rows(sheet).where(cells).isEmpty();
    }

    /// Keeps all slices of a cell, and their sum.
    ///
    /// @return the rows of [Sheet#FIGURES] that were added
    public List<Row> add(Row cell, List<Measured> slices) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < slices.size(); i++) {
            rows.addAll(figures(cell.with("slice", i + 1), slices.get(i)));
        }
        Measured together = slices.stream().reduce(Measured::and).orElseThrow();
        rows.addAll(figures(cell.with("slice", ALL), together));
        keepHistogram(cell, together);
        append(Sheet.FIGURES, rows); // This is last, so that a cell with figures is complete.
        return rows;
    }

    private static List<Row> figures(Row slice, Measured measured) {
        Map<String, Histogram> kinds = new LinkedHashMap<>();
        kinds.put(ALL, measured.all());
        kinds.put("read", measured.reads());
        kinds.put("write", measured.writes());
        return kinds.entrySet().stream()
                .filter(kind -> kind.getValue().getTotalCount() > 0)
                .map(kind -> slice.with("operation", kind.getKey()).with(figures(measured, kind.getValue())))
                .toList();
    }

    private static Row figures(Measured measured, Histogram nanos) {
        return Row.EMPTY
                .with("operations", nanos.getTotalCount())
                .with("seconds", measured.seconds())
                .with("per_second", nanos.getTotalCount() / measured.seconds())
                .with("mean_us", nanos.getMean() / NANOS_PER_MICRO)
                .with("p50_us", nanos.getValueAtPercentile(50) / NANOS_PER_MICRO)
                .with("p90_us", nanos.getValueAtPercentile(90) / NANOS_PER_MICRO)
                .with("p99_us", nanos.getValueAtPercentile(99) / NANOS_PER_MICRO)
                .with("p999_us", nanos.getValueAtPercentile(99.9) / NANOS_PER_MICRO)
                .with("max_us", nanos.getMaxValue() / NANOS_PER_MICRO)
                .with("server_cpu_s", measured.server().cpuSeconds())
                .with("client_cpu_s", measured.clients().cpuSeconds())
                .with("server_rss_bytes", measured.server().residentBytes())
                .with("server_read_bytes", measured.server().readBytes())
                .with("server_written_bytes", measured.server().writtenBytes());
    }

    private void keepHistogram(Row cell, Measured measured) throws IOException {
        String name = cell.text("experiment") + "-" + cell.text("system").replace('/', '-') + "-"
                + cell.text("pairs") + "x" + cell.text("value_bytes") + "B-" + cell.text("read_percent") + "r-"
                + cell.text("clients") + "c-" + cell.text("distribution")
                + (cell.has("due_per_second", 0) ? "" : "-" + cell.text("due_per_second")) + ".hgrm";
        Path histograms = Files.createDirectories(directory.resolve("histograms"));
        try (PrintStream out = new PrintStream(histograms.resolve(name).toFile(), StandardCharsets.UTF_8)) {
            measured.all().outputPercentileDistribution(out, NANOS_PER_MICRO);
        }
    }

    /// Returns the total size of all files in a directory.
    public static long bytesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof NoSuchFileException) { // A running store has just deleted it.
                return bytesIn(directory);
            }
            throw e;
        }
    }
}

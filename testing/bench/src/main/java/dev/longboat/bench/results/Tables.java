package dev.longboat.bench.results;

import dev.longboat.bench.load.Bytes;
import dev.longboat.bench.load.Distribution;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/// Makes tables of the figures. Throughput is that of the median slice, and latencies are those of
/// all slices together. A figure of several slices, rounds or starts is shown as a [Spread].
/// Immutable; holds no state.
public final class Tables {
    private static final String PER_SECOND = "per second";

    /// A number that each cell of an experiment has, with its title and unit.
    private record Figure(String title, Function<Row, String> text) {

        static Figure latency(String title, Rows figures, String column) {
            return new Figure(title, row -> pooled(figures, row, column).text());
        }
    }

    private Tables() {}

    /// Returns all tables for which there are results, by their names.
    public static Map<String, Grid> all(Results results) throws IOException {
        Map<String, Grid> all = new LinkedHashMap<>();
        Rows figures = results.rows(Sheet.FIGURES);
        for (String experiment : List.of(ExperimentNames.LATENCY, ExperimentNames.SCALE, ExperimentNames.ENGINE)) {
            Rows merged = results.merged().where("experiment", experiment);
            all.put(
                    experiment + ": throughput and mean latency",
                    matrix(
                            merged,
                            new Figure(
                                    "operations a second",
                                    row -> rate(figures, row).text()),
                            Figure.latency("mean latency, us", figures, "mean_us")));
            all.put(
                    experiment + ": p50, p99 and p99.9",
                    matrix(
                            merged,
                            Figure.latency("p50, us", figures, "p50_us"),
                            Figure.latency("p99, us", figures, "p99_us"),
                            Figure.latency("p99.9, us", figures, "p999_us")));
        }

        all.put(ExperimentNames.PREFIX, prefixes(results));

        Rows starts = results.rows(Sheet.RESTARTS);
        all.put("restarts", restarts(starts));

        all.put("restarts: uncached", restarts(results.rows(Sheet.UNCACHED)));
        all.putAll(Ratios.all(results));
        all.values().removeIf(grid -> grid.rows().isEmpty());

        return all;
    }

    /// Returns the table of one workload of an experiment, with a row for each system.
    ///
    /// @param figures all figures, including those of slices
    /// @param merged  the row of each system that sums up all operations and slices
    public static Grid cell(Rows figures, List<Row> merged) {
        Row first = merged.isEmpty() ? Row.EMPTY : merged.getFirst();
        return new Grid(
                List.of(
                        "system",
                        PER_SECOND,
                        "mean us",
                        "p50 us",
                        "p99 us",
                        "p99.9 us",
                        "CPU us each",
                        "x " + first.text("system")),
                merged.stream()
                        .map(row -> List.of(
                                row.text("system"),
                                rate(figures, row).text(),
                                pooled(figures, row, "mean_us").text(),
                                pooled(figures, row, "p50_us").text(),
                                pooled(figures, row, "p99_us").text(),
                                pooled(figures, row, "p999_us").text(),
                                number(row.number("server_cpu_s") * 1e6 / row.number("operations")),
                                decimal(rate(figures, row).figure()
                                        / rate(figures, first).figure())))
                        .toList());
    }

    /// Returns a table with a column for each system. Each figure has a title row, and then a row
    /// for each workload.
    private static Grid matrix(Rows merged, Figure... figures) {
        List<String> systems = merged.distinct("system");
        List<String> header = new ArrayList<>(List.of("workload"));
        header.addAll(systems);
        List<List<String>> rows = new ArrayList<>();
        for (Figure figure : merged.isEmpty() ? List.<Figure>of() : List.of(figures)) {
            List<String> title = new ArrayList<>(Collections.nCopies(header.size(), ""));
            title.set(0, "**" + figure.title() + "**");
            rows.add(title);
            merged.by(Tables::workload).forEach((workload, cells) -> {
                List<String> line = new ArrayList<>(List.of(workload));
                for (String system : systems) {
                    Rows cell = cells.where("system", system);
                    line.add(cell.isEmpty() ? "" : figure.text().apply(cell.first()));
                }
                rows.add(line);
            });
        }
        return new Grid(header, rows);
    }

    /// Describes a workload, such as `4 KiB, 50 % reads, 8 clients`. For libraries it adds the
    /// number of pairs, such as `…, 40 k pairs`, because it matters whether all of them fit into
    /// the caches.
    public static String workload(Row row) {
        return Bytes.text(row.whole("value_bytes")) + ", "
                + (row.has("read_percent", 0) ? "puts" : row.text("read_percent") + " % reads") + ", "
                + clients(row)
                + (row.has("distribution", Distribution.UNIFORM) ? "" : ", " + row.text("distribution"))
                + (row.has("experiment", ExperimentNames.ENGINE) ? ", " + count(row.whole("pairs")) + " pairs" : "");
    }

    static String clients(Row row) {
        return row.text("clients") + (row.has("clients", 1) ? " client" : " clients");
    }

    public static Grid prefixes(Results results) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        results.rows(Sheet.PREFIXES)
                .by(Tables::store)
                .forEach((store, rounds) -> rows.add(List.of(
                        store,
                        Integer.toString(rounds.list().size()),
                        prefixSpeed(rounds).text(),
                        rounds.spread("server_cpu_s").text() + " s",
                        mib(rounds.most("extra_rss_bytes")))));
        return new Grid(
                List.of("prefix read", "rounds", "MB/s, median", "CPU of the server", "memory it took more, at most"),
                rows);
    }

    /// Returns how many MB of values were read in a second, in the median round.
    static Spread prefixSpeed(Rows rounds) {
        return rounds.spread(round -> round.number("user_bytes") / round.number("seconds") / 1e6);
    }

    public static Grid restarts(Rows restarts) {
        List<List<String>> rows = new ArrayList<>();
        restarts.by(row -> row.text("system") + ", " + count(row.whole("pairs")) + ", after a " + row.text("end")
                        + (row.has("cache_dropped", true) ? ", caches dropped" : ""))
                .forEach((kind, starts) -> rows.add(List.of(
                        kind,
                        starts.spread("first_read_s")
                                        .withFigure(starts.most("first_read_s"))
                                        .text(Tables::decimal) + " s",
                        starts.spread("cold_p50_us").text(),
                        starts.spread("cold_p99_us").text(),
                        starts.spread("cold_done_s").text(Tables::decimal) + " s",
                        starts.spread("warm_p50_us").text(),
                        starts.spread("warm_p99_us").text(),
                        starts.spread("rss_bytes").text(Tables::mib))));
        return new Grid(
                List.of(
                        "start",
                        "first read, slowest",
                        "cold p50 us",
                        "cold p99 us",
                        "all cold gets by",
                        "warm p50 us",
                        "warm p99 us",
                        "memory"),
                rows);
    }

    /// Returns the throughput of the median slice of a cell.
    ///
    /// @param merged the row of the cell that sums up all its slices
    static Spread rate(Rows figures, Row merged) {
        return slices(figures, merged).spread("per_second");
    }

    /// Returns a latency of all slices of a cell together, with the range of the single slices.
    static Spread pooled(Rows figures, Row merged, String column) {
        return slices(figures, merged).spread(column).withFigure(merged.number(column));
    }

    private static Rows slices(Rows figures, Row merged) {
        return figures.where("operation", merged.text("operation"))
                .where(row -> !row.has("slice", Results.ALL) && Sheet.FIGURES.isOfOne(row, merged));
    }

    // ---- Words ----

    /// Returns a text such as `etcd, 100 k pairs of 4 KiB`.
    private static String store(Row row) {
        return row.text("system") + ", " + pairs(row);
    }

    /// Returns a text such as `100 k pairs of 4 KiB`.
    static String pairs(Row row) {
        return count(row.whole("pairs")) + " pairs of " + Bytes.text(row.whole("value_bytes"));
    }

    /// Returns a text such as `100 k` or `1.5 M`.
    public static String count(long number) {
        if (number >= 1_000_000 && number % 100_000 == 0) {
            return String.format(Locale.ROOT, number % 1_000_000 == 0 ? "%.0f M" : "%.1f M", number / 1e6);
        }
        return number >= 1000 && number % 1000 == 0 ? number / 1000 + " k" : Long.toString(number);
    }

    /// Returns a text such as `0.0042`, `0.93`, `12.4`, `483` or `53,122`.
    public static String number(double value) {
        String form = value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : value >= 0.1 || value <= 0 ? "%.2f" : "%.2g";
        return String.format(Locale.ROOT, form, value);
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    /// Returns a text such as `312 MiB`.
    static String mib(double bytes) {
        return Bytes.text((long) bytes >> 20 << 20);
    }
}

package dev.longboat.bench.results;

import dev.longboat.bench.load.Bytes;
import dev.longboat.bench.load.Distribution;
import dev.longboat.bench.results.Grid.Column;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/// Makes tables of the figures. Throughput is that of the median slice, and latencies are those of
/// all slices together. A figure of several slices, rounds or starts is shown as a [Spread].
/// Immutable; holds no state.
public final class Tables {

    private Tables() {}

    /// Returns all tables for which there are results, by their names.
    public static Map<String, Grid> all(Results results) throws IOException {
        Map<String, Grid> all = new LinkedHashMap<>();
        Rows figures = results.rows(Sheet.FIGURES);
        for (String experiment : List.of(ExperimentNames.LATENCY, ExperimentNames.SCALE, ExperimentNames.ENGINE)) {
            Rows merged = results.merged().where("experiment", experiment);
            Column<Row> rate = new Column<>(
                    "operations a second", row -> rate(figures, row).text());
            Column<Row> mean = latency("mean latency, us", figures, "mean_us");
            List<Column<Row>> percentiles = List.of(
                    latency("p50, us", figures, "p50_us"),
                    latency("p99, us", figures, "p99_us"),
                    latency("p99.9, us", figures, "p999_us"));
            all.put(experiment + ": throughput and mean latency", matrix(merged, List.of(rate, mean)));
            all.put(experiment + ": p50, p99 and p99.9", matrix(merged, percentiles));
        }

        all.put(ExperimentNames.PREFIX, prefixes(results));

        all.put("restarts", restarts(results.rows(Sheet.RESTARTS)));

        all.put("restarts: uncached", restarts(results.rows(Sheet.UNCACHED)));
        all.putAll(Ratios.all(results));
        all.values().removeIf(grid -> grid.rows().isEmpty());

        return all;
    }

    /// Returns the table of one workload of an experiment, with a row for each system.
    ///
    /// @param figures all figures, including those of slices
    /// @param merged  the row of each system that sums up all operations and slices, by its name
    public static Grid cell(Rows figures, Map<String, Row> merged) {
        Row first = merged.values().stream().findFirst().orElse(Row.EMPTY);
        double firstRate = rate(figures, first).figure();
        List<Column<Row>> columns = List.of(
                new Column<>("per second", row -> rate(figures, row).text()),
                latency("mean us", figures, "mean_us"),
                latency("p50 us", figures, "p50_us"),
                latency("p99 us", figures, "p99_us"),
                latency("p99.9 us", figures, "p999_us"),
                new Column<>("CPU us each", row -> number(row.number("server_cpu_s") * 1e6 / row.number("operations"))),
                new Column<>(
                        "x " + first.text("system"),
                        row -> decimal(rate(figures, row).figure() / firstRate)));
        return Grid.of("system", merged, columns);
    }

    private static Column<Row> latency(String title, Rows figures, String column) {
        return new Column<>(title, row -> pooled(figures, row, column).text());
    }

    /// Returns a table with a column for each system. Each figure has a title row, and then a row
    /// for each workload.
    private static Grid matrix(Rows merged, List<Column<Row>> figures) {
        List<String> systems = merged.distinct("system");
        List<String> header = Grid.cells("workload", systems.stream());
        List<List<String>> rows = new ArrayList<>();
        for (Column<Row> figure : merged.isEmpty() ? List.<Column<Row>>of() : figures) {
            rows.add(Grid.cells("**" + figure.title() + "**", systems.stream().map(_ -> "")));
            merged.by(Tables::workload).forEach((workload, cells) -> {
                List<String> line = new ArrayList<>(List.of(workload));
                for (String system : systems) {
                    Rows cell = cells.where("system", system);
                    line.add(cell.isEmpty() ? "" : figure.cell().apply(cell.first()));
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
                + row.text("clients") + (row.has("clients", 1) ? " client" : " clients")
                + (row.has("distribution", Distribution.UNIFORM) ? "" : ", " + row.text("distribution"))
                + (row.has("experiment", ExperimentNames.ENGINE) ? ", " + count(row.whole("pairs")) + " pairs" : "");
    }

    public static Grid prefixes(Results results) throws IOException {
        Function<Row, String> store = row -> row.text("system") + ", " + count(row.whole("pairs")) + " pairs of "
                + Bytes.text(row.whole("value_bytes"));
        ToDoubleFunction<Row> speed = round -> round.number("user_bytes") / round.number("seconds") / 1e6;
        List<Column<Rows>> columns = List.of(
                new Column<>("rounds", rounds -> "" + rounds.list().size()),
                new Column<>("MB/s, median", rounds -> rounds.spread(speed).text()),
                new Column<>(
                        "CPU of the server",
                        rounds -> rounds.spread("server_cpu_s").text() + " s"),
                new Column<>("memory it took more, at most", rounds -> mib(rounds.most("extra_rss_bytes"))));
        return Grid.of("prefix read", results.rows(Sheet.PREFIXES).by(store), columns);
    }

    public static Grid restarts(Rows restarts) {
        Function<Row, String> kind = row -> row.text("system") + ", " + count(row.whole("pairs")) + ", after a "
                + row.text("end") + (row.has("cache_dropped", true) ? ", caches dropped" : "");
        List<Column<Rows>> columns = List.of(
                new Column<>(
                        "first read, slowest",
                        starts -> seconds(starts.spread("first_read_s").withFigure(starts.most("first_read_s")))),
                new Column<>(
                        "cold p50 us", starts -> starts.spread("cold_p50_us").text()),
                new Column<>(
                        "cold p99 us", starts -> starts.spread("cold_p99_us").text()),
                new Column<>("all cold gets by", starts -> seconds(starts.spread("cold_done_s"))),
                new Column<>(
                        "warm p50 us", starts -> starts.spread("warm_p50_us").text()),
                new Column<>(
                        "warm p99 us", starts -> starts.spread("warm_p99_us").text()),
                new Column<>("memory", starts -> starts.spread("rss_bytes").text(Tables::mib)));
        return Grid.of("start", restarts.by(kind), columns);
    }

    private static String seconds(Spread runs) {
        return runs.text(Tables::decimal) + " s";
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

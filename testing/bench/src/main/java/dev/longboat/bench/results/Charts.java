package dev.longboat.bench.results;

import dev.longboat.bench.load.Bytes;
import java.awt.Color;
import java.awt.Font;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.knowm.xchart.AnnotationText;
import org.knowm.xchart.BitmapEncoder;
import org.knowm.xchart.BitmapEncoder.BitmapFormat;
import org.knowm.xchart.CategoryChart;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.internal.chartpart.Chart;
import org.knowm.xchart.style.AxesChartStyler;
import org.knowm.xchart.style.lines.SeriesLines;
import org.knowm.xchart.style.markers.SeriesMarkers;

/// Draws the results of experiments as charts. Confined to one thread.
public final class Charts {
    private static final int WIDTH = 980;
    private static final int HEIGHT = 560;
    private static final int DOTS_PER_INCH = 144;

    /// The colour of each system, which is the same in all charts.
    private static final Map<String, String> COLORS = Map.ofEntries(
            Map.entry("longboat", "#1f5fbf"),
            Map.entry("longboat/session", "#0b2f6b"),
            Map.entry("longboat/unary", "#4f8fd9"),
            Map.entry("longboat/shared", "#148f9c"),
            Map.entry("longboat/basic", "#86b4ea"),
            Map.entry("etcd", "#e07b00"),
            Map.entry("redis", "#c43131"),
            Map.entry("echo", "#8a8a8a"),
            Map.entry("disk", "#4b4b4b"));

    private static final Color[] BARS = Stream.of("#1f5fbf", "#e07b00", "#2e9e4f", "#c43131")
            .map(Color::decode)
            .toArray(Color[]::new);

    private final Path directory;
    private final Map<String, String> titles = new LinkedHashMap<>();

    private Charts(Path directory) {
        this.directory = directory;
    }

    /// Draws every chart for which there are results.
    ///
    /// @param directory where each chart becomes a PNG file
    /// @return the titles of the charts, by the names of their files without `.png`
    public static Map<String, String> draw(Results results, Path directory) throws IOException {
        Charts charts = new Charts(Files.createDirectories(directory));
        Rows merged = results.merged();
        Rows scale = merged.where("experiment", ExperimentNames.SCALE);

        charts.latencies(merged.where("experiment", ExperimentNames.LATENCY));
        charts.clients(scale);
        charts.restarts(results.rows(Sheet.RESTARTS));

        return charts.titles;
    }

    private void latencies(Rows rows) throws IOException {
        for (Map.Entry<String, Rows> share : rows.by(Charts::share).entrySet()) {
            XYChart chart = lines(
                    "Experiment 1: one client, " + share.getKey(),
                    share.getValue(),
                    "length of a value",
                    row -> Math.log(row.number("value_bytes")) / Math.log(2));
            chart.setCustomXAxisTickLabelsFormatter(
                    power -> power == Math.rint(power) ? Bytes.text(1L << power.intValue()) : "");
            save("latency-" + percent(share.getValue()), chart);
        }
    }

    private void clients(Rows rows) throws IOException {
        for (Map.Entry<String, Rows> share : rows.by(Charts::share).entrySet()) {
            XYChart latency = lines(
                    "Experiment 3: 4 KiB, " + share.getKey() + ", more and more clients",
                    share.getValue(),
                    "operations per second; each point has its number of clients",
                    row -> row.number("per_second"));
            numberClients(latency, share.getValue());
            latency.getStyler().setXAxisLogarithmic(true);
            latency.setCustomXAxisTickLabelsFormatter(Charts::round);
            save("scale-" + percent(share.getValue()), latency);
        }
    }

    /// Writes the number of clients to the upper left of each point.
    private static void numberClients(XYChart chart, Rows rows) {
        chart.getStyler().setAnnotationTextFont(new Font(Font.SANS_SERIF, Font.PLAIN, 10));
        for (Row row : rows.where(each -> meanMillis(each) > 0).list()) {
            chart.addAnnotation(new AnnotationText(
                    row.text("clients"), row.number("per_second") * 0.965, meanMillis(row) * 1.1, false));
        }
    }

    private static double meanMillis(Row row) {
        return row.number("mean_us") / 1000;
    }

    private void restarts(Rows restarts) throws IOException {
        Map<String, Rows> stores = restarts.by(row -> row.text("system") + ", " + Tables.count(row.whole("pairs")));
        if (!restarts.isEmpty()) {
            Map<String, Function<Rows, Double>> ends = new LinkedHashMap<>();
            for (String end : restarts.distinct("end")) {
                ends.put("after a " + end, starts -> starts.where("end", end).median("first_read_s"));
            }
            save("restart", bars("Experiment 2: from exec to the first served read, seconds", "seconds", stores, ends));
            Map<String, Function<Rows, Double>> gets = new LinkedHashMap<>();
            for (String figure : List.of("cold p50", "cold p99", "warm p50", "warm p99")) {
                gets.put(figure, starts -> starts.median(figure.replace(' ', '_') + "_us"));
            }
            String title = "Experiment 2: gets right after a start, and the same gets again";
            save("cold-warm", bars(title, "latency, us", stores, gets));
        }
    }

    // ---- Drawing ----

    /// Returns a chart with a line for the mean latency of each system.
    private static XYChart lines(String title, Rows rows, String xTitle, Function<Row, Double> xs) {
        XYChart chart = new XYChart(WIDTH, HEIGHT);
        chart.setTitle(title);
        rows.where(row -> meanMillis(row) > 0).by(row -> row.text("system")).forEach((system, own) -> {
            XYSeries series = chart.addSeries(
                    system,
                    own.list().stream().map(xs).toList(),
                    own.list().stream().map(Charts::meanMillis).toList());
            series.setMarker(SeriesMarkers.CIRCLE);
            series.setLineWidth(2);
            series.setLineStyle(List.of("echo", "disk").contains(system) ? SeriesLines.DASH_DASH : SeriesLines.SOLID);
            if (COLORS.containsKey(system)) {
                Color color = Color.decode(COLORS.get(system));
                series.setLineColor(color);
                series.setMarkerColor(color);
            }
        });
        chart.setXAxisTitle(xTitle);
        chart.setYAxisTitle("mean latency, ms");
        style(chart.getStyler());
        chart.getStyler().setYAxisLogarithmic(true);
        chart.setCustomYAxisTickLabelsFormatter(Charts::round);
        return chart;
    }

    /// Returns a chart with a group of bars for each store.
    private static CategoryChart bars(
            String title, String label, Map<String, Rows> stores, Map<String, Function<Rows, Double>> figures) {
        CategoryChart chart = new CategoryChart(WIDTH, HEIGHT);
        chart.setTitle(title);
        figures.forEach((name, figure) -> chart.addSeries(
                name,
                List.copyOf(stores.keySet()),
                stores.values().stream()
                        .map(figure)
                        .map(value -> value < 100 ? value : Math.rint(value))
                        .toList()));
        style(chart.getStyler());
        chart.setYAxisTitle(label);
        double least = stores.values().stream()
                .flatMap(rows -> figures.values().stream().map(figure -> figure.apply(rows)))
                .filter(value -> value > 0)
                .min(Double::compare)
                .orElse(1.0);
        chart.getStyler()
                .setYAxisLogarithmic(true)
                .setYAxisLogarithmicDecadeOnly(true)
                .setYAxisMin(least / 2);
        chart.getStyler().setLabelsVisible(true).setLabelsPosition(1.05).setSeriesColors(BARS);
        return chart;
    }

    private static void style(AxesChartStyler style) {
        style.setBaseFont(new Font(Font.SANS_SERIF, Font.PLAIN, 12));
        style.setChartBackgroundColor(Color.WHITE).setPlotBorderVisible(false).setLegendBorderColor(Color.WHITE);
        style.setPlotGridLinesColor(Color.decode("#e3e3e3")).setXAxisLogarithmicDecadeOnly(false);
        style.setYAxisLogarithmicDecadeOnly(false).setDecimalPattern("#,##0.##");
    }

    private void save(String name, Chart<?, ?> chart) throws IOException {
        if (!chart.getSeriesCollection().isEmpty()) {
            BitmapEncoder.saveBitmapWithDPI(chart, directory.resolve(name).toString(), BitmapFormat.PNG, DOTS_PER_INCH);
            titles.put(name, chart.getTitle());
        }
    }

    /// Returns the label of a value on a logarithmic axis, such as `0.5`, `1` or `2 k`. Only values
    /// that begin with 1, 2 or 5 get one.
    private static String round(double value) {
        BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(1));
        int digit = rounded.unscaledValue().intValue();
        if (digit != 1 && digit != 2 && digit != 5) {
            return "";
        }
        return rounded.scale() > 0 ? rounded.toPlainString() : Tables.count(rounded.longValue());
    }

    private static String percent(Rows rows) {
        return rows.first().text("read_percent") + "r";
    }

    private static String share(Row row) {
        return switch (row.text("read_percent")) {
            case "100" -> "reads only";
            case "0" -> "writes only";
            default -> row.text("read_percent") + " % reads";
        };
    }
}

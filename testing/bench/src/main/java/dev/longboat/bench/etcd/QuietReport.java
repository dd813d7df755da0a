package dev.longboat.bench.etcd;

import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Tables;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// The table of [QuietExperiment]. Holds no state.
public final class QuietReport {
    private static final double MIB = 1 << 20;

    private QuietReport() {}

    /// Returns the summary of `Sheet.QUIET`, with a column for each system and slice.
    public static Grid table(Rows figures) {
        List<String> columns = List.copyOf(figures.by(QuietReport::column).keySet());
        List<List<String>> lines = new ArrayList<>();
        figures.by(row -> row.text("layout"))
                .forEach((layout, all) -> summaries(all).forEach((name, summary) -> {
                    List<String> line = new ArrayList<>(List.of(layout + ": " + name));
                    for (String column : columns) {
                        Rows own = all.where(row -> column(row).equals(column));
                        line.add(own.isEmpty() ? "" : Tables.number(summary.applyAsDouble(own)));
                    }
                    lines.add(line);
                }));
        return new Grid(Stream.concat(Stream.of("figure"), columns.stream()).toList(), lines);
    }

    private static String column(Row row) {
        return row.text("system") + ", until " + row.whole("second") + " s";
    }

    /// Returns by name what is shown of the rows of one system and slice.
    private static Map<String, ToDoubleFunction<Rows>> summaries(Rows layout) {
        Rows etcd = layout.where("system", AgedReport.ETCD);
        Map<String, ToDoubleFunction<Rows>> all = new LinkedHashMap<>();
        for (String job : layout.distinct("job")) {
            all.put(job + ", median ms", own -> own.where("job", job).most("p50_ms"));
        }
        all.put(
                "worst ratio to etcd",
                own -> worstRatio(own, etcd.where("second", own.first().text("second"))));
        all.put("worst p95, ms", own -> own.most("p95_ms"));
        all.put("CPU seconds", own -> own.most("server_cpu_s"));
        all.put("resident MiB", own -> own.most("server_rss_bytes") / MIB);
        return all;
    }

    private static double worstRatio(Rows own, Rows etcd) {
        return own.list().stream()
                .mapToDouble(row -> row.number("p50_ms")
                        / etcd.where("job", row.text("job")).most("p50_ms"))
                .max()
                .orElseThrow();
    }
}

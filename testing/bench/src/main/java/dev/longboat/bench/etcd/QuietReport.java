package dev.longboat.bench.etcd;

import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The table of [QuietExperiment]. Holds no state.
public final class QuietReport {
    private static final double MIB = 1 << 20;

    private QuietReport() {}

    /// Returns the summary of `Sheet.QUIET`, with a row for each system and slice.
    public static Grid table(Rows figures) {
        List<List<String>> lines = new ArrayList<>();
        figures.by(row -> row.text("layout") + ", until " + row.whole("second") + " s")
                .forEach((period, all) -> all.by(row -> row.text("system"))
                        .forEach((system, own) -> lines.add(List.of(
                                period + ": " + system,
                                cells(own, "p50_ms"),
                                Tables.number(worstRatio(own, all.where("system", AgedReport.ETCD))),
                                Tables.number(own.most("p95_ms")),
                                Tables.number(own.most("server_cpu_s")),
                                Tables.number(own.most("server_rss_bytes") / MIB)))));
        return new Grid(
                List.of("system", "medians in ms", "worst beside etcd", "worst p95", "CPU seconds", "resident MiB"),
                lines);
    }

    private static String cells(Rows jobs, String column) {
        return jobs.list().stream()
                .map(row -> row.text("job") + " " + Tables.number(row.number(column)))
                .collect(Collectors.joining(" · "));
    }

    private static double worstRatio(Rows own, Rows etcd) {
        return own.list().stream()
                .mapToDouble(row -> row.number("p50_ms")
                        / etcd.where("job", row.text("job")).most("p50_ms"))
                .max()
                .orElseThrow();
    }
}

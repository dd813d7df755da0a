package dev.longboat.bench.results;

import dev.longboat.bench.systems.Product;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The tables that set Longboat beside one other system, row by row: clusters and small calls. A
/// row is left out unless both were measured. Immutable.
public final class Ratios {
    /// The name under which puts and gets of short values at a single server are kept.
    public static final String PUTS = "puts";

    /// The name under which the figures of one embedded thread are kept.
    public static final String EMBEDDED = "embedded";

    /// The name under which embedded gets of more pairs than the cache holds are kept.
    public static final String BEYOND_CACHE = "beyond-cache";

    private static final String UNARY = "/unary";

    private final Rows figures;
    private final Rows merged;

    /// The figures of our system and of another under one workload.
    private record Beside(Row ours, Row theirs) {}

    private Ratios(Results results) throws IOException {
        this.figures = results.rows(Sheet.FIGURES);
        this.merged = results.merged();
    }

    /// Returns the tables by their names.
    static Map<String, Grid> all(Results results) throws IOException {
        Ratios ratios = new Ratios(results);
        Map<String, Grid> all = new LinkedHashMap<>();
        all.put(ExperimentNames.CLUSTER, ratios.clusters());
        all.put("small calls", ratios.smallCalls());

        return all;
    }

    private Grid clusters() {
        List<List<String>> rows = new ArrayList<>();
        for (String experiment : List.of(ExperimentNames.CLUSTER, ExperimentNames.FRESH_CLUSTER)) {
            Rows cells = merged.where("experiment", experiment);
            String age = experiment.equals(ExperimentNames.FRESH_CLUSTER) ? "fresh, " : "warm, ";
            besideEtcd(cells, Product.CLUSTER_SUFFIX)
                    .forEach(both -> rows.add(row(age + Tables.workload(both.ours()) + path(both.ours()), both)));
        }
        return new Grid(header("workload", "etcd"), rows);
    }

    /// The lone reader is left to experiment 1, so that the pages have one figure for it.
    private Grid smallCalls() {
        Rows cells =
                merged.where("experiment", PUTS).where(row -> !(row.has("clients", 1) && row.has("read_percent", 100)));
        List<List<String>> rows = new ArrayList<>();
        besideEtcd(cells, "")
                .forEach(both -> rows.add(row(Tables.workload(both.ours()) + path(both.ours()) + "; etcd", both)));
        beside(cells, Product.ETCD_API, "etcd")
                .forEach(both -> rows.add(row(Tables.workload(both.ours()) + ", etcd's API; etcd", both)));
        beside(cells(BEYOND_CACHE, 100), "store", "rocksdb").forEach(both -> rows.add(embeddedRow(both, "RocksDB")));

        beside(cells(EMBEDDED, 0), "store", "disk").forEach(both -> rows.add(embeddedRow(both, "bare disk")));
        return new Grid(header("workload; other system", "other"), rows);
    }

    private List<String> embeddedRow(Beside both, String other) {
        return row(
                "embedded, " + Tables.count(both.ours().whole("pairs")) + " pairs of " + Tables.workload(both.ours())
                        + "; " + other,
                both);
    }

    private static List<String> header(String label, String other) {
        return List.of(
                label, "Longboat, per second", other + ", per second", "ratio", "Longboat, p99 ms", other + ", p99 ms");
    }

    private List<String> row(String label, Beside both) {
        Spread ours = Tables.rate(figures, both.ours());
        Spread theirs = Tables.rate(figures, both.theirs());
        return List.of(
                label,
                ours.text(),
                theirs.text(),
                Tables.number(ours.figure() / theirs.figure()),
                Tables.pooled(figures, both.ours(), "p99_us").per(1e3).text(),
                Tables.pooled(figures, both.theirs(), "p99_us").per(1e3).text());
    }

    /// Says how the calls of a row have travelled, if both ways were measured.
    private String path(Row ours) {
        String system = ours.text("system");
        if (system.endsWith(UNARY)) {
            return ", unary calls";
        }
        return merged.where("system", system + UNARY).isEmpty() ? "" : ", multiplexed";
    }

    private Rows cells(String experiment, int readPercent) {
        return merged.where("experiment", experiment).where("read_percent", readPercent);
    }

    /// Returns the rows of our usual client, and then those of unary calls.
    private static Stream<Beside> besideEtcd(Rows cells, String suffix) {
        return Stream.of("", UNARY)
                .flatMap(door -> beside(cells, "longboat" + suffix + door, "etcd" + suffix).stream());
    }

    private static List<Beside> beside(Rows cells, String ours, String theirs) {
        List<Beside> pairs = new ArrayList<>();
        for (Row own : cells.where("system", ours)) {
            cells.where(row -> Sheet.FIGURES.isOfOne(row, own.with("system", theirs)))
                    .forEach(other -> pairs.add(new Beside(own, other)));
        }
        return pairs;
    }
}

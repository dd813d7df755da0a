package dev.longboat.bench.results;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The table of the README: some wins and some losses beside etcd and Redis. Each figure is a cell
/// of another table, so the README cannot disagree with the pages that explain it. A row is left
/// out unless Longboat and a peer were measured. Immutable; holds no state.
public final class Headline {
    private static final String JAVA = "Java";
    private static final String UNARY = "gRPC";
    private static final String ETCD = "etcd's";
    private static final String READS = "reads a second, 512 B";
    private static final String WRITES = "writes a second, 512 B";
    private static final String SMALL_CALLS = "small calls";

    /// A cell, by the name of its table and the labels of its row and column.
    private record Cell(String table, String row, String column) {
        static final Cell NONE = new Cell("", "", "");

        /// Returns the text of the cell, which is empty if it was not measured.
        String in(Map<String, Grid> tables) {
            Grid grid = tables.get(table);
            if (grid == null || !grid.header().contains(column)) {
                return "";
            }
            return grid.rows().stream()
                    .filter(cells -> cells.getFirst().equals(row))
                    .map(cells -> cells.get(grid.header().indexOf(column)))
                    .findFirst()
                    .orElse("");
        }
    }

    private record Line(String what, String api, Cell ours, Cell etcd, Cell redis) {}

    private static final List<Line> LINES = List.of(
            everyday("gets a second, 100 B", "get"),
            everyday("sets a second, 100 B", "set"),
            everyday("the same with a time to live", "set-ttl"),
            everyday("increments of one key a second", "increment-one"),
            everyday("transactions a second", "transfer"),
            everyday("locks a second", "lock"),
            everyday("jobs of a queue a second", "queue-work"),
            rate(READS, JAVA, SMALL_CALLS, "512 B, 100 % reads, 32 clients, multiplexed; etcd"),
            rate(READS, UNARY, SMALL_CALLS, "512 B, 100 % reads, 32 clients, unary calls; etcd"),
            rate(READS, ETCD, SMALL_CALLS, "512 B, 100 % reads, 32 clients, etcd's API; etcd"),
            rate(WRITES, ETCD, SMALL_CALLS, "512 B, puts, 32 clients, etcd's API; etcd"),
            rate(WRITES, JAVA, SMALL_CALLS, "512 B, puts, 32 clients, multiplexed; etcd"),
            rate(
                    "the same in a cluster of three",
                    JAVA,
                    ExperimentNames.CLUSTER,
                    "warm, 512 B, puts, 32 clients, multiplexed"),
            new Line(
                    "restart after a kill, 1 million values of 4 KiB",
                    JAVA,
                    restart("longboat"),
                    restart("etcd"),
                    restart("redis")),
            etcdApi(
                    "ms for the first page of a long list",
                    "aged",
                    "objects: first page",
                    "median: Longboat",
                    "median: etcd"),
            etcdApi(
                    "the same, first call after a restart",
                    "aged: restarted",
                    "objects: first page",
                    "first call: Longboat",
                    "first call: etcd"),
            new Line(
                    "MiB of memory, 5,000 Kubernetes nodes",
                    ETCD,
                    new Cell("kubernetes", "just filled: longboat", "resident MiB"),
                    new Cell("kubernetes", "just filled: etcd", "resident MiB"),
                    Cell.NONE),
            etcdApi(
                    "MiB of memory, small and quiet server",
                    "quiet",
                    "server: resident MiB",
                    "Longboat, until 120 s",
                    "etcd, until 120 s"));

    private Headline() {}

    /// Picks the figures from the other tables, which are given by their names.
    public static Grid of(Map<String, Grid> tables) {
        List<List<String>> rows = new ArrayList<>();
        for (Line line : LINES) {
            String ours = line.ours().in(tables);
            String etcd = line.etcd().in(tables);
            String redis = line.redis().in(tables);
            if (!ours.isEmpty() && !(etcd.isEmpty() && redis.isEmpty())) {
                rows.add(List.of(line.what(), line.api(), ours, etcd, redis));
            }
        }
        return new Grid(List.of("", "API", "Longboat", "etcd", "Redis"), rows);
    }

    private static Line everyday(String what, String job) {
        String table = "everyday calls";
        String row = job + ", 32 × 100 B, java; redis";
        return new Line(
                what, JAVA, new Cell(table, row, "per second"), Cell.NONE, new Cell(table, row, "peer, per second"));
    }

    private static Line rate(String what, String api, String table, String row) {
        String other = table.equals(ExperimentNames.CLUSTER) ? "etcd" : "other";
        Cell ours = new Cell(table, row, "Longboat, per second");
        return new Line(what, api, ours, new Cell(table, row, other + ", per second"), Cell.NONE);
    }

    private static Cell restart(String system) {
        return new Cell("restarts", system + ", 1 M, after a kill", "first read, slowest");
    }

    private static Line etcdApi(String what, String table, String row, String ours, String theirs) {
        return new Line(what, ETCD, new Cell(table, row, ours), new Cell(table, row, theirs), Cell.NONE);
    }
}

package dev.longboat.bench.etcd;

import dev.longboat.bench.etcd.AgedSeries.Times;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Tables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;

/// The tables of [AgedExperiment], and the aims that were missed. Confined to the main thread.
public final class AgedReport {
    static final String LONGBOAT = "Longboat";
    static final String ETCD = "etcd";
    static final String TENTH = "a tenth";

    private static final String WARM = "warm";
    private static final String RESTARTED = "restarted";
    private static final int MEDIAN = 50;
    private static final int TAIL = 95;
    private static final int LONGEST = 100;
    private static final double RATIO_MAX = 2;
    private static final double ALLOWANCE_MILLIS = 2;

    private final List<List<String>> warm = new ArrayList<>();
    private final List<List<String>> restarted = new ArrayList<>();
    private final List<String> misses = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();

    /// Adds the figures of a job, and returns them as a line.
    ///
    /// @param servers the times by the names of the servers, among which is [#LONGBOAT]
    String addWarm(String job, Map<String, Times> servers) {
        CallTimes ours = Objects.requireNonNull(servers.get(LONGBOAT)).later();
        StringJoiner line = new StringJoiner(", ", job + ": ", "");
        servers.forEach((server, times) -> {
            CallTimes calls = times.later();
            warm.add(List.of(
                    job,
                    server,
                    "" + calls.count(),
                    number(calls.millis(MEDIAN)),
                    number(calls.millis(TAIL)),
                    server.equals(LONGBOAT) ? "" : number(ours.millis(MEDIAN) / calls.millis(MEDIAN)),
                    number(times.first().millis(LONGEST)),
                    number(times.writer().millis(LONGEST)),
                    "" + times.refusals().size()));
            rows.add(row(job, server, WARM, times)
                    .with("p50_ms", calls.millis(MEDIAN))
                    .with("p95_ms", calls.millis(TAIL)));
            line.add(server + " " + number(calls.millis(MEDIAN)) + " ms");
            noteRefusals(job, server, times);
            compare(job, ours, server, calls);
        });
        return line.toString();
    }

    private void compare(String job, CallTimes ours, String server, CallTimes theirs) {
        if (server.equals(TENTH) && ours.millis(MEDIAN) > RATIO_MAX * theirs.millis(MEDIAN)) {
            misses.add(job + ": the median is above twice that with a tenth of the history");
        }
        for (int percentile : List.of(MEDIAN, TAIL)) {
            if (server.equals(ETCD)
                    && ours.millis(percentile) > RATIO_MAX * theirs.millis(percentile) + ALLOWANCE_MILLIS) {
                misses.add(job + ": p" + percentile + " is above twice etcd's plus 2 ms");
            }
        }
    }

    void addRestarted(String job, String server, Duration startup, Times times) {
        restarted.add(List.of(
                job,
                server,
                number((double) startup.toMillis()),
                number(times.first().millis(LONGEST)),
                number(times.writer().millis(LONGEST)),
                "" + times.refusals().size()));
        rows.add(row(job, server, RESTARTED, times).with("start_ms", startup.toMillis()));
        noteRefusals(job + " after a restart", server, times);
    }

    private void noteRefusals(String job, String server, Times times) {
        times.refusals().stream().findFirst().ifPresent(why -> misses.add(job + ": " + server + " refused: " + why));
    }

    private static Row row(String job, String server, String phase, Times times) {
        return Row.EMPTY
                .with("experiment", AgedExperiment.NAME)
                .with("job", job.replace(',', ':'))
                .with("system", server)
                .with("phase", phase)
                .with("first_ms", times.first().millis(LONGEST))
                .with("writer_max_ms", times.writer().millis(LONGEST))
                .with("refused", times.refusals().size());
    }

    /// Returns the figures as rows of `Sheet.AGED`.
    List<Row> rows() {
        return List.copyOf(rows);
    }

    boolean hasRefusals() {
        return rows.stream().anyMatch(row -> row.whole("refused") > 0);
    }

    /// Returns the summary of `Sheet.AGED` right after the load, with a row for each job.
    public static Grid warmTable(Rows figures) {
        return table(
                figures.where("phase", WARM),
                List.of(Map.entry("median", "p50_ms"), Map.entry("p95", "p95_ms")),
                List.of(LONGBOAT, ETCD, TENTH));
    }

    /// Returns the summary of `Sheet.AGED` after a restart, with a row for each job.
    public static Grid restartedTable(Rows figures) {
        return table(
                figures.where("phase", RESTARTED),
                List.of(
                        Map.entry("start", "start_ms"),
                        Map.entry("first call", "first_ms"),
                        Map.entry("writer's longest wait", "writer_max_ms")),
                List.of(LONGBOAT, ETCD));
    }

    /// @param columns the title of each figure, with its column in the sheet
    private static Grid table(Rows figures, List<Map.Entry<String, String>> columns, List<String> servers) {
        List<String> header = new ArrayList<>(List.of("job, ms"));
        columns.forEach(column -> servers.forEach(server -> header.add(column.getKey() + ": " + server)));
        List<List<String>> lines = new ArrayList<>();
        figures.by(row -> row.text("job")).forEach((job, all) -> {
            StringJoiner name = new StringJoiner("; ").add(job);
            all.where(row -> row.whole("refused") > 0)
                    .forEach(row -> name.add(row.text("system") + " refused " + row.whole("refused")));
            List<String> line = new ArrayList<>(List.of(name.toString()));
            for (Map.Entry<String, String> column : columns) {
                for (String server : servers) {
                    Rows own = all.where("system", server);
                    line.add(own.isEmpty() ? "-" : number(own.first().number(column.getValue())));
                }
            }
            lines.add(line);
        });
        return new Grid(header, lines);
    }

    List<String> misses() {
        return List.copyOf(misses);
    }

    void printWarm() {
        new Grid(
                        List.of(
                                "after the load, ms",
                                "server",
                                "calls",
                                "median",
                                "p95",
                                "Longboat's median / this",
                                "first call",
                                "writer's longest wait",
                                "refused"),
                        warm)
                .print();
    }

    void printRestarted() {
        List<List<String>> byJob =
                restarted.stream().sorted(Comparator.comparing(List::getFirst)).toList();
        new Grid(
                        List.of(
                                "after a restart, ms",
                                "server",
                                "start",
                                "first call",
                                "writer's longest wait",
                                "refused"),
                        byJob)
                .print();
    }

    private static String number(double value) {
        return Double.isNaN(value) ? "-" : Tables.number(value);
    }
}

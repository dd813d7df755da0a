package dev.longboat.bench.batches;

import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Spread;
import dev.longboat.bench.results.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// Makes the tables of the jobs: the medians of all runs, and their ratios to those of RocksDB.
/// Immutable; holds no state.
public final class BatchTable {
    private static final double MIB = 1 << 20;
    private static final List<String> HEADER = List.of(
            "job, system",
            "time, s",
            "times RocksDB's",
            "CPU, s",
            "times RocksDB's",
            "peak memory, MiB",
            "written, MiB",
            "p99 of a batch, ms");

    /// A figure of one run, made from the rows of its jobs.
    private record Figure(String title, ToDoubleFunction<Rows> ofJobs) {
        Spread of(Rows figures, String system) {
            List<Row> runs = figures.where("system", system).by(row -> row.text("trial")).values().stream()
                    .map(jobs -> Row.EMPTY.with("amount", ofJobs.applyAsDouble(jobs)))
                    .toList();
            return new Rows(runs).spread("amount");
        }
    }

    private static final List<Figure> COSTS = List.of(
            new Figure("all jobs: CPU time, s", jobs -> sum(jobs, "server_cpu_s")),
            new Figure("all jobs: written, MiB", jobs -> sum(jobs, "written_bytes") / MIB),
            new Figure("all jobs: peak memory, MiB", jobs -> jobs.most("peak_rss_bytes") / MIB),
            new Figure("worst job: p99 of a batch, ms", jobs -> jobs.most("p99_ms")));

    private BatchTable() {}

    /// Returns all figures of stores of one shape, with a row for each job and system.
    static Grid of(Rows figures) {
        List<List<String>> lines = new ArrayList<>();
        for (BatchJob job : BatchJob.values()) {
            Rows ofJob = figures.where("job", job);
            Rows rocksDb = ofJob.where("system", BatchStore.ROCKSDB);
            ofJob.by(row -> row.text("system"))
                    .forEach((system, runs) -> lines.add(List.of(
                            job + ", " + system,
                            runs.spread("seconds").text(),
                            ratio(runs.median("seconds"), rocksDb.median("seconds")),
                            runs.spread("server_cpu_s").text(),
                            ratio(runs.median("server_cpu_s"), rocksDb.median("server_cpu_s")),
                            runs.spread("peak_rss_bytes").per(MIB).text(),
                            runs.spread("written_bytes").per(MIB).text(),
                            runs.median("p99_ms") > 0 ? runs.spread("p99_ms").text() : "")));
        }
        return new Grid(HEADER, lines);
    }

    /// Returns Longboat's figures beside RocksDB's, with three columns for each number of pairs. A
    /// number of pairs is left out unless both systems have run all jobs with it.
    public static Grid summary(Rows figures) {
        Rows complete = figures.where("job", BatchJob.LOAD_SORTED);
        List<Rows> sizes = figures.by(row -> row.text("pairs")).entrySet().stream()
                .filter(size -> complete.where("pairs", size.getKey())
                        .distinct("system")
                        .containsAll(List.of(BatchStore.LONGBOAT, BatchStore.ROCKSDB)))
                .map(Map.Entry::getValue)
                .toList();
        List<String> header = new ArrayList<>(List.of("job"));
        for (Rows size : sizes) {
            String pairs = Tables.count(size.first().whole("pairs"));
            header.addAll(List.of("Longboat, " + pairs, "RocksDB, " + pairs, "ratio"));
        }
        Stream<Figure> times = Stream.of(BatchJob.values())
                .map(job -> new Figure(job.title() + ", s", jobs -> sum(jobs.where("job", job), "seconds")));
        Stream<Figure> all = sizes.isEmpty() ? Stream.empty() : Stream.concat(times, COSTS.stream());
        return new Grid(header, all.map(figure -> line(figure, sizes)).toList());
    }

    private static List<String> line(Figure figure, List<Rows> sizes) {
        List<String> line = new ArrayList<>(List.of(figure.title()));
        for (Rows size : sizes) {
            Spread ours = figure.of(size, BatchStore.LONGBOAT);
            Spread theirs = figure.of(size, BatchStore.ROCKSDB);
            line.addAll(List.of(ours.text(), theirs.text(), ratio(ours.figure(), theirs.figure())));
        }
        return line;
    }

    private static double sum(Rows jobs, String column) {
        return jobs.list().stream().mapToDouble(job -> job.number(column)).sum();
    }

    private static String ratio(double figure, double ofRocksDb) {
        return ofRocksDb > 0 ? Tables.number(figure / ofRocksDb) : "";
    }
}

package dev.longboat.bench.batches;

import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Tables;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/// Makes the table of the jobs: the medians of all runs, and their ratios to those of RocksDB.
/// Immutable; holds no state.
final class BatchTable {
    private static final double MIB = 1 << 20;
    private static final List<String> HEADER = List.of(
            "job, system",
            "time, s",
            "range, s",
            "times RocksDB's",
            "CPU, s",
            "times RocksDB's",
            "peak memory, MiB",
            "written, MiB",
            "p99 of a batch, ms");

    private BatchTable() {}

    static Grid of(Rows figures) {
        List<List<String>> lines = new ArrayList<>();
        for (BatchJob job : BatchJob.values()) {
            Rows ofJob = figures.where("job", job);
            Rows rocksDb = ofJob.where("system", BatchStore.ROCKSDB);
            ofJob.by(row -> row.text("system"))
                    .forEach((system, runs) -> lines.add(List.of(
                            job + ", " + system,
                            Tables.number(runs.median("seconds")),
                            range(runs),
                            ratio(runs, rocksDb, "seconds"),
                            Tables.number(runs.median("server_cpu_s")),
                            ratio(runs, rocksDb, "server_cpu_s"),
                            Tables.number(runs.median("peak_rss_bytes") / MIB),
                            Tables.number(runs.median("written_bytes") / MIB),
                            runs.median("p99_ms") > 0 ? Tables.number(runs.median("p99_ms")) : "")));
        }
        return new Grid(HEADER, lines);
    }

    private static String range(Rows runs) {
        DoubleSummaryStatistics seconds =
                runs.list().stream().mapToDouble(row -> row.number("seconds")).summaryStatistics();
        return seconds.getCount() < 2 ? "" : Tables.number(seconds.getMin()) + " to " + Tables.number(seconds.getMax());
    }

    private static String ratio(Rows runs, Rows rocksDb, String column) {
        return !rocksDb.isEmpty() && rocksDb.median(column) > 0
                ? Tables.number(runs.median(column) / rocksDb.median(column))
                : "";
    }
}

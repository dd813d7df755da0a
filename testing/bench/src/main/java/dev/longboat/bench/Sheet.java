package dev.longboat.bench;

import java.util.List;
import java.util.stream.Stream;

/// A table of results, kept as a file of comma-separated values. `docs/bench.md` describes each
/// column. Immutable.
enum Sheet {
    /// A row has the figures of one system under one workload, for one slice or for all slices
    /// together.
    FIGURES("figures.csv", Sheet.CELL, """
            slice operation operations seconds per_second mean_us p50_us p90_us p99_us p999_us max_us server_cpu_s
            client_cpu_s server_rss_bytes server_read_bytes server_written_bytes server_gc server_gc_s"""),
    /// A row has the figures of a short part of a slice.
    TIMELINE("timeline.csv", Sheet.CELL, "slice second per_second p50_us p99_us"),
    /// A row has the figures of one start of a server, and of the gets after it.
    RESTARTS("restarts.csv", Sheet.LOAD, """
            end cache_dropped trial first_read_s cold_mean_us cold_p50_us cold_p99_us cold_done_s warm_mean_us
            warm_p50_us warm_p99_us rss_bytes"""),
    /// A row has the costs of loading the pairs into a store.
    LOADS("loads.csv", Sheet.LOAD, """
            seconds per_second user_bytes written_bytes directory_bytes rss_bytes server_cpu_s"""),
    /// A row has the size of the directory after a round of overwriting.
    SPACE("space.csv", Sheet.CELL, "slice live_bytes directory_bytes"),
    /// A row has the figures of one read of a whole prefix.
    PREFIXES("prefixes.csv", Sheet.CELL, "slice seconds user_bytes server_cpu_s extra_rss_bytes"),
    /// A row has one figure of a job in a store of one size.
    GROWTH("growth.csv", "experiment changes job figure", "amount"),
    /// A row has the times of a job at a server with a long history, warm or after a restart.
    AGED("aged.csv", "experiment job system phase", "p50_ms p95_ms start_ms first_ms writer_max_ms refused"),
    /// A row names a part of a [Plan] that has ended well, and says how long it took.
    PARTS("parts.csv", "command", "seconds"),
    /// A row names a system that was left out, and says why.
    NOT_RUN("not-run.csv", "experiment system", "why");

    /// The columns that identify a cell of an experiment: the system and the workload.
    private static final String CELL =
            "experiment system clients in_flight key_bytes value_bytes pairs read_percent distribution due_per_second seed";
    /// The columns that identify a load.
    private static final String LOAD = "system pairs key_bytes value_bytes";

    private final String file;
    private final String identity;
    private final String others;

    Sheet(String file, String identity, String others) {
        this.file = file;
        this.identity = identity;
        this.others = others;
    }

    String file() {
        return file;
    }

    /// Returns the names of the columns, in the order of the file.
    List<String> columns() {
        return List.of((identity + " " + others).split("\\s"));
    }

    /// Returns whether two rows have the same cell or load.
    boolean isOfOne(Row one, Row other) {
        return Stream.of(identity.split(" ")).allMatch(column -> one.has(column, other.text(column)));
    }
}

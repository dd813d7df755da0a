package dev.longboat.bench.results;

import java.util.List;
import java.util.stream.Stream;

/// A table of results, kept as a file of comma-separated values. Immutable.
///
/// The columns of all sheets:
/// - `experiment`: `latency`, `scale`, `engine`, `prefix`, `restart`,
///   `aged`, `quiet`, `kubernetes`, `three-nodes`, `three-nodes-fresh`, `correctness`,
///   `engine-batches`, or the name after `--as`
/// - `system`: the system, by its name in `docs/performance.md`
/// - `clients`: clients at once, each with a connection of its own
/// - `in_flight`: operations that one client has in flight in a session
/// - `key_bytes`: length of a key
/// - `value_bytes`: length of a value
/// - `pairs`: pairs in the store
/// - `read_percent`: reads, in percent of all operations
/// - `distribution`: which pairs are chosen
/// - `due_per_second`: operations due in a second, for all clients together; 0 in a closed loop
/// - `seed`: seed of the random choices
/// - `slice`: number of the slice, from 1; `all` for all of them together
/// - `operation`: `read`, `write`, or `all`
/// - `operations`: completed operations
/// - `seconds`: duration
/// - `per_second`: operations, or pairs, per second
/// - `mean_us`: mean latency in microseconds
/// - `p50_us`: median latency
/// - `p90_us`: 90th percentile
/// - `p99_us`: 99th percentile
/// - `p999_us`: 99.9th percentile
/// - `max_us`: the slowest operation
/// - `server_cpu_s`: CPU time of the store's process in seconds; for a cluster, that of all nodes,
///   as in the other columns of the server; for a library, that of the benchmark
/// - `client_cpu_s`: CPU time of the benchmark in seconds
/// - `server_rss_bytes`: memory of the store's process at the end
/// - `server_read_bytes`: bytes that it read from block devices
/// - `server_written_bytes`: bytes that it wrote to block devices
/// - `second`: seconds since the run began
/// - `end`: how the server had ended before this start: `stop` (SIGTERM) or `kill` (SIGKILL)
/// - `cache_dropped`: whether the store's files were removed from the page cache before
/// - `trial`: number of the start after an end of this kind, or of the run, from 1
/// - `first_read_s`: from the start of the process to its first answer
/// - `cold_mean_us`: mean latency of the gets right after the start
/// - `cold_p50_us`: their median
/// - `cold_p99_us`: their 99th percentile
/// - `cold_done_s`: from the start of the process to the answer of the last one
/// - `warm_mean_us`: mean latency of the same gets when they are made for the sixth time
/// - `warm_p50_us`: their median
/// - `warm_p99_us`: their 99th percentile
/// - `rss_bytes`: memory of the server at the end
/// - `user_bytes`: bytes of the values of a prefix
/// - `extra_rss_bytes`: how much the server's memory rose during a round, at most
/// - `written_bytes`: bytes that the server wrote to block devices during the job
/// - `directory_bytes`: size of its directory
/// - `job`: the job of `aged`, `quiet` or `engine-batches`, or the test of `correctness`
/// - `figure`: what is measured of it, with the unit
/// - `layout`: `server`
/// - `phase`: `warm`, or `restarted`
/// - `p50_ms`: median time of a job's calls
/// - `p95_ms`: 95th percentile
/// - `p99_ms`: 99th percentile
/// - `scene`: the scene of `kubernetes`
/// - `list_s`: time of its list
/// - `start_ms`: time of the server's start
/// - `recovered_s`: from the kill until writes are served without a backlog
/// - `first_ms`: time of the job's first call
/// - `writer_max_ms`: the longest wait of the writer beside it
/// - `batch_size`: changes in one transaction
/// - `heap_bytes`: limit of the JVM's heap
/// - `peak_rss_bytes`: the most memory that the process had during the job
/// - `call_ms`: the p99 of a call of `calls`, or the whole time of a command
/// - `amount`: the measured number
/// - `command`: the arguments of a part, with `+` for each comma
/// - `why`: why a system was left out
public enum Sheet {
    /// A row has the figures of one system under one workload, for one slice or for all slices
    /// together.
    FIGURES("figures.csv", Sheet.CELL, """
            slice operation operations seconds per_second mean_us p50_us p90_us p99_us p999_us max_us server_cpu_s
            client_cpu_s server_rss_bytes server_read_bytes server_written_bytes"""),
    /// A row has the figures of one start of a server, and of the gets after it.
    RESTARTS("restarts.csv", Sheet.LOAD, Sheet.START),
    /// The same for a start with none of the store's files in the page cache.
    UNCACHED("uncached.csv", Sheet.LOAD, Sheet.START),

    /// A row has the figures of one read of a whole prefix.
    PREFIXES("prefixes.csv", Sheet.CELL, "slice seconds user_bytes server_cpu_s extra_rss_bytes"),
    /// A row has the figures of one job in one run of `engine --batches`. Its `p99_ms` is that of
    /// a batch, and 0 for a job that only reads.
    BATCHES(
            "batches.csv",
            "experiment system pairs key_bytes value_bytes clients batch_size heap_bytes trial job",
            "seconds server_cpu_s peak_rss_bytes written_bytes p99_ms"),
    /// A row has the figures of one job in one run of `calls`. Its `call_ms` is the p99 of a call,
    /// or the whole time of a command.
    CALLS("calls.csv", "experiment job system clients value_bytes pairs trial", "per_second call_ms"),

    /// A row has one count of a crash test or a concurrency test.
    CORRECTNESS("correctness.csv", "experiment job figure", "amount"),
    /// A row has the times of a job at a server with a long history, warm or after a restart.
    AGED("aged.csv", "experiment job system phase", "p50_ms p95_ms start_ms first_ms writer_max_ms"),
    /// A row has the times of a job at a quiet system, in the slice that ends at `second`.
    QUIET("quiet.csv", "experiment layout second system job", "p50_ms p95_ms server_cpu_s server_rss_bytes"),
    /// A row has the figures of one system in one scene.
    KUBERNETES("kubernetes.csv", "experiment scene system", """
            p50_ms p99_ms list_s start_ms server_rss_bytes directory_bytes server_cpu_s client_cpu_s
            recovered_s"""),

    /// A row names a part of a `Plan` that has ended well, and says how long it took.
    PARTS("parts.csv", "command", "seconds"),
    /// A row names a system that was left out, and says why.
    NOT_RUN("not-run.csv", "experiment system", "why");

    /// The columns that identify a cell of an experiment: the system and the workload.
    private static final String CELL =
            "experiment system clients in_flight key_bytes value_bytes pairs read_percent distribution due_per_second seed";
    /// The columns that identify a load.
    private static final String LOAD = "system pairs key_bytes value_bytes";
    /// The figures of a start.
    private static final String START = """
            end cache_dropped trial first_read_s cold_mean_us cold_p50_us cold_p99_us cold_done_s warm_mean_us
            warm_p50_us warm_p99_us rss_bytes""";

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

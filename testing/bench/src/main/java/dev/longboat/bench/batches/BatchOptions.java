package dev.longboat.bench.batches;

import dev.longboat.bench.load.Bytes;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/// The options of `lbbench engine --batches`. Confined to the main thread.
public final class BatchOptions {
    static final int THREADS_MAX = 256;

    @Option(
            names = "--batches",
            required = true,
            description = "Run nine jobs on 2000000 pairs of 16 and 100 bytes, each system in a JVM of its own: load,"
                    + " get, get-missing, scan, seek, overwrite, delete, scan-rest, load-sorted.")
    boolean wanted;

    @Option(names = "--until", paramLabel = "JOB", description = "Stop after this job.")
    String until = BatchJob.LOAD_SORTED.toString();

    @Option(names = "--runs", paramLabel = "N", description = "Runs of each system, in turn (default 1).")
    int runs = 1;

    @Option(names = "--threads", paramLabel = "N", description = "Threads that share each job (default 1).")
    int threads = 1;

    @Option(names = "--batch-size", paramLabel = "N", description = "Changes in a transaction (default 1000).")
    int batchSize = 1000;

    @Option(names = "--heap", paramLabel = "SIZE", description = "Heap of each JVM (default 512m).")
    String heap = "512m";

    @Option(
            names = "--java-option",
            paramLabel = "OPTION",
            description = "An option for each JVM, such as a profiler's. May be given again.")
    List<String> javaOptions = new ArrayList<>();

    /// @throws IllegalArgumentException when an option makes no sense
    void check() {
        if (runs < 1 || batchSize < 1 || threads < 1 || threads > THREADS_MAX) {
            throw new IllegalArgumentException(
                    "--runs and --batch-size must be above 0, and --threads from 1 to " + THREADS_MAX);
        }
        var _ = BatchJob.until(until);
        var _ = Bytes.parse(heap);
    }
}

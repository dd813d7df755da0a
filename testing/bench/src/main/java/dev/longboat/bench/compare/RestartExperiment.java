package dev.longboat.bench.compare;

import dev.longboat.bench.load.Dataset;
import dev.longboat.bench.load.LiveLine;
import dev.longboat.bench.load.PageCache;
import dev.longboat.bench.load.Pair;
import dev.longboat.bench.load.ResidentMemory;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.ExperimentNames;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.results.Tables;
import dev.longboat.bench.systems.Contestant;
import dev.longboat.bench.systems.Product;
import dev.longboat.engine.StoreOptions;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Experiment 2 measures how long a server with many pairs takes from exec to its first served
/// read, after an orderly stop and after a kill. It also compares the first gets with later ones.
/// Confined to the main thread.
@Command(
        name = ExperimentNames.RESTART,
        description = "Experiment 2: loads many pairs, stops and kills the server, times its starts and first gets.")
public final class RestartExperiment implements Callable<Integer> {
    private static final int LAST_WRITES = 1_000;

    /// About how many bytes the journal holds for a pair besides its key and value.
    private static final int ENTRY_BYTES = 100;

    private static final int WARM_PASSES = 5;
    private static final String STOP = "stop";
    private static final String KILL = "kill";

    @Mixin
    private StoresOptions stores = new StoresOptions();

    @Option(
            names = "--times",
            paramLabel = "N",
            description = "Starts after each kind of end (default ${DEFAULT-VALUE}).")
    private int times = 3;

    @Option(
            names = "--gets",
            paramLabel = "N",
            description = "Cold, then warm, after each start (default ${DEFAULT-VALUE}).")
    private int gets = 2_000;

    @Option(
            names = "--batch",
            paramLabel = "N",
            description =
                    "Load the servers in transactions of N pairs; etcd takes up to 128 (default ${DEFAULT-VALUE}).")
    private int batch = 1;

    @Option(
            names = "--uncached",
            paramLabel = "N",
            description = "Further starts with none of the store's files in the page cache; needs no root"
                    + " (default ${DEFAULT-VALUE}).")
    private int uncachedTimes = 1;

    @Override
    public Integer call() throws Exception {

        Experiment experiment = new Experiment(ExperimentNames.RESTART, stores, new LoadOptions(), "longboat");
        for (Workload workload : stores.workloads("4k")) {
            for (Contestant contestant : experiment.contestants()) {
                if (!experiment.results().has(Sheet.RESTARTS, store(contestant.product(), workload))) {
                    measure(contestant.product().loadedIn(batch), workload, experiment);
                }
            }
        }
        String batches = batch > 1
                ? "; loaded in transactions of " + batch + " pairs, etcd's --snapshot-count divided by that"
                : "";
        return experiment.end(times + " starts after each kind of end" + batches);
    }

    private static Row store(Product product, Workload workload) {
        return Row.EMPTY
                .with("system", product.name())
                .with("pairs", workload.pairs())
                .with("key_bytes", workload.keyBytes())
                .with("value_bytes", workload.valueBytes());
    }

    private void measure(Product product, Workload workload, Experiment experiment)
            throws IOException, InterruptedException {
        try (Scratch scratch = new Scratch()) {
            Path directory = scratch.directory().resolve(product.name());
            List<String> ends = new ArrayList<>(Collections.nCopies(times, STOP));
            try (Target target = product.starter().start(directory, workload)) {
                if (target.pid() != ProcessHandle.current().pid()) {
                    ends.addAll(Collections.nCopies(times, KILL));
                }
                StoresUnderTest.load(product, target, workload, workload.pairs(), experiment.line());
                warm(target, workload, times);
                end(STOP, product, target, workload, experiment.line());
            }
            if (product.loading().batch() > 1) {
                // So quick a load outruns etcd's removal of old logs, which a start makes up for.
                try (Target unmeasured = product.starter().start(directory, workload)) {
                    unmeasured.stop();
                }
            }
            List<Row> rows = new ArrayList<>();
            for (int trial = 0; trial < ends.size(); trial++) {
                experiment.line().begin("starting " + product.name() + " after a " + ends.get(trial));
                String next = trial + 1 < ends.size() ? ends.get(trial + 1) : STOP;
                rows.add(store(product, workload)
                        .with("end", ends.get(trial))
                        .with("cache_dropped", false)
                        .with("trial", trial % times + 1)
                        .with(start(product, directory, workload, trial, next, experiment.line())));
            }
            experiment.results().append(Sheet.RESTARTS, rows);
            List<Row> uncached = new ArrayList<>();
            for (int trial = 0; trial < uncachedTimes; trial++) {
                experiment.line().begin("starting " + product.name() + " without the page cache");
                PageCache.evict(directory);
                uncached.add(store(product, workload)
                        .with("end", STOP)
                        .with("cache_dropped", true)
                        .with("trial", trial + 1)
                        .with(start(product, directory, workload, ends.size() + trial, STOP, experiment.line())));
            }
            experiment.results().append(Sheet.UNCACHED, uncached);
            experiment.line().end();
            rows.addAll(uncached);
            Tables.restarts(new Rows(rows)).print();
        }
    }

    /// Starts a server on the data that was left by the end before, measures it, and ends it.
    ///
    /// @param next how this server is to end
    private Row start(Product product, Path directory, Workload workload, int trial, String next, LiveLine line)
            throws IOException, InterruptedException {

        try (Target target = product.starter().start(directory, workload)) {
            long serving = System.nanoTime();
            Histogram cold = gets(target, workload, trial);
            double coldDone = (target.startup().toNanos() + System.nanoTime() - serving) / 1e9;
            Histogram warm = warm(target, workload, trial);
            long resident = ResidentMemory.of(target.pid()).nowBytes();
            end(next, product, target, workload, line);
            return Row.EMPTY
                    .with("first_read_s", target.startup().toNanos() / 1e9)
                    .with("cold_mean_us", cold.getMean() / 1e3)
                    .with("cold_p50_us", cold.getValueAtPercentile(50) / 1e3)
                    .with("cold_p99_us", cold.getValueAtPercentile(99) / 1e3)
                    .with("cold_done_s", coldDone)
                    .with("warm_mean_us", warm.getMean() / 1e3)
                    .with("warm_p50_us", warm.getValueAtPercentile(50) / 1e3)
                    .with("warm_p99_us", warm.getValueAtPercentile(99) / 1e3)
                    .with("rss_bytes", resident);
        }
    }

    /// Repeats the gets of a trial several times. The server that was loaded gets them too, so that
    /// the client's code for gets is warm when the first start is measured.
    ///
    /// @return the latencies of the last pass
    private Histogram warm(Target target, Workload workload, int trial) throws IOException {
        for (int pass = 1; pass < WARM_PASSES; pass++) {
            gets(target, workload, trial);
        }
        return gets(target, workload, trial);
    }

    /// Gets pairs all over the store. The pairs are the same for the same trial.
    private Histogram gets(Target target, Workload workload, int trial) throws IOException {
        Histogram nanos = new Histogram(3);
        Dataset dataset = workload.dataset();
        try (Connection connection = target.connect("", 1)) {
            for (int i = 0; i < gets; i++) {
                Pair pair = dataset.pick(trial, i);
                String key = pair.key();
                long start = System.nanoTime();
                pair.check(connection.read(key).join());
                nanos.recordValue(System.nanoTime() - start);
            }
            return nanos;
        }
    }

    /// Ends a server. Before a stop it writes a little, so that the server was not idle. Before a
    /// kill it writes almost as much as the next start of our server can have to replay. With more,
    /// the server would flush, and the replay would be short again.
    private static void end(String end, Product product, Target target, Workload workload, LiveLine line)
            throws IOException, InterruptedException {
        long writes = end.equals(KILL) ? replayedPairs(workload) : LAST_WRITES;
        StoresUnderTest.load(product, target, workload, Math.min(writes, workload.pairs()), line);
        if (end.equals(KILL)) {
            target.kill();
        } else {
            target.stop();
        }
    }

    /// Returns how many pairs a server can take before it flushes its memtable, less a sixteenth
    /// for safety. A start replays all of them. The limit is `replayBytesMax`, or for small pairs
    /// `memtableRowsMax`.
    static long replayedPairs(Workload workload) {
        StoreOptions options = StoreOptions.defaults();
        long pairBytes = (long) workload.keyBytes() + workload.valueBytes() + ENTRY_BYTES;
        long pairs = Math.min(options.replayBytesMax() / pairBytes, options.memtableRowsMax());
        return pairs * 15 / 16;
    }
}

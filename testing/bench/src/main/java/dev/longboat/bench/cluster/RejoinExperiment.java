package dev.longboat.bench.cluster;

import dev.longboat.bench.load.Bytes;
import dev.longboat.bench.load.Clients;
import dev.longboat.bench.load.Dataset;
import dev.longboat.bench.load.Insistence;
import dev.longboat.bench.load.LiveLine;
import dev.longboat.bench.load.Measured;
import dev.longboat.bench.load.Pair;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Tables;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Door;
import dev.longboat.rig.Node;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Fills a cluster, wipes the disk of a follower, and starts it with the same command while clients
/// work at a fixed rate. It measures how long the node takes to vote again, and what that costs the
/// clients. Confined to the main thread.
@Command(
        name = "rejoin",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Wipes a node of a loaded cluster: how long it takes to come back, and what clients notice.")
public final class RejoinExperiment implements Callable<Integer> {
    private static final Duration PHASE_MAX = Duration.ofHours(3);
    private static final int LOADING_CLIENTS = 4;
    private static final int LOADING_IN_FLIGHT = 1024;
    private static final int CLIENTS = 8;
    private static final int SAMPLES = 2_000;

    @Option(
            names = "--gigabytes",
            paramLabel = "N",
            description = "Values in the store; the disk needs three times as much (default ${DEFAULT-VALUE}).")
    private double gigabytes = 1;

    @Option(names = "--value-bytes", paramLabel = "SIZE", description = "Length of a value (default ${DEFAULT-VALUE}).")
    private String valueBytes = "16k";

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Operations due in a second, half of them writes (default ${DEFAULT-VALUE}).")
    private double perSecond = 500;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "How long clients warm up, and are measured before and after (default ${DEFAULT-VALUE}).")
    private int seconds = 15;

    @Option(names = "--damage", description = "Remove one table of the node, and not its whole directory.")
    private boolean damages;

    @Option(
            names = "--server",
            paramLabel = "PATH",
            description = "The lbserver of another build (default: that of this one).")
    private Path server = ServerSettings.ours();

    private final LiveLine line = LiveLine.here();

    @Override
    public Integer call() throws Exception {
        int bytes = Math.toIntExact(Bytes.parse(valueBytes));
        Workload workload = Workload.of(Math.round(gigabytes * 1e9 / Math.max(1, bytes)), bytes)
                .withReadPercent(50)
                .withClients(CLIENTS)
                .withPerSecond(perSecond);
        try (Scratch scratch = new Scratch();
                Cluster cluster = Cluster.found(scratch.directory(), server);
                Insistence entry = new Insistence(cluster::connect)) {
            fill(cluster, entry, workload);
            try (Clients clients = new Clients(cluster, entry, "", workload)) {
                run(clients, "warming up");
                entry.takeRepeats();
                measure(cluster, entry, clients, workload);
            }
        }
        return 0;
    }

    private void fill(Cluster cluster, Insistence entry, Workload workload) throws IOException, InterruptedException {
        line.begin("loading");
        Workload loading = workload.loading(LOADING_CLIENTS).withInFlight(LOADING_IN_FLIGHT);
        try (Clients clients = new Clients(cluster, entry, "session", loading)) {
            double took = clients.run(PHASE_MAX, line).seconds();
            line.end();
            System.out.printf(
                    Locale.ROOT,
                    "Three nodes took %,d values of %s in %.1f s; %d writes had to be repeated.%n",
                    workload.pairs(),
                    Bytes.text(workload.valueBytes()),
                    took,
                    entry.takeRepeats());
        }
    }

    private void measure(Cluster cluster, Insistence entry, Clients clients, Workload workload) throws Exception {
        List<String> before = row("before", run(clients, "before"), entry);
        Node node = cluster.others(cluster.awaitWhole()).getFirst();
        FutureTask<Duration> back = wipe(node, cluster);
        line.begin(node + " comes back");
        List<String> during = row("while it came back", clients.run(PHASE_MAX, line, back::isDone), entry);
        double took = back.get().toMillis() / 1e3;
        List<String> after = row("after", run(clients, "after"), entry);
        line.end();
        System.out.printf(
                Locale.ROOT,
                "%s was %s, and voted again %.1f s after its start.%n",
                node,
                damages ? "damaged" : "wiped",
                took);
        List<String> header =
                List.of(workload.summary(), "operations", "repeated", "p50 us", "p99 us", "p99.9 us", "max us");
        new Grid(header, List.of(before, during, after)).print();
        sample(node, workload.dataset());
        System.out.printf(Locale.ROOT, "%n%,d values that were read at %s are right.%n", SAMPLES, node);
    }

    /// Kills a node, and starts it again without its data, or without one table.
    ///
    /// @return how long it takes from its start until it is ready and has a vote
    private FutureTask<Duration> wipe(Node node, Cluster cluster) throws IOException {
        node.process().kill();
        Scratch.remove(damages ? oldestTable(node) : node.directory());
        node.start();
        FutureTask<Duration> back = new FutureTask<>(() -> {
            cluster.awaitWhole(PHASE_MAX);
            return node.process().sinceStart();
        });
        Thread.ofPlatform().daemon().start(back);
        return back;
    }

    private static Path oldestTable(Node node) throws IOException {
        try (Stream<Path> files = Files.walk(node.directory())) {
            return files.filter(file -> file.toString().endsWith(".tbl"))
                    .min(Comparator.naturalOrder())
                    .orElseThrow(() -> new IOException(node + " has no table yet: give more --gigabytes"));
        }
    }

    private Measured run(Clients clients, String title) throws InterruptedException {
        line.begin(title);
        return clients.run(Duration.ofSeconds(seconds), line);
    }

    private static void sample(Node node, Dataset dataset) throws IOException {
        try (Connection connection = Door.NATIVE.open(node.endpoint(), 1)) {
            for (int turn = 0; turn < SAMPLES; turn++) {
                Pair pair = dataset.pick(0, turn);
                pair.check(connection.read(pair.key()).join());
            }
        }
    }

    private static List<String> row(String when, Measured measured, Insistence entry) {
        Histogram nanos = measured.all();
        return List.of(
                when,
                Long.toString(measured.operations()),
                Long.toString(entry.takeRepeats()),
                Tables.number(nanos.getValueAtPercentile(50) / 1e3),
                Tables.number(nanos.getValueAtPercentile(99) / 1e3),
                Tables.number(nanos.getValueAtPercentile(99.9) / 1e3),
                Tables.number(nanos.getMaxValue() / 1e3));
    }
}

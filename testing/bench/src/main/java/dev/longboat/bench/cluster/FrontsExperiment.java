package dev.longboat.bench.cluster;

import dev.longboat.api.Freshness;
import dev.longboat.bench.load.Clients;
import dev.longboat.bench.load.Insistence;
import dev.longboat.bench.load.LiveLine;
import dev.longboat.bench.load.Measured;
import dev.longboat.bench.load.Usage;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Tables;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.LongboatConnection;
import dev.longboat.rig.Node;
import dev.longboat.rig.ProcessorQuota;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures what front servers do for reads. Clients that know only the three voters read as fast
/// as they can, with each kind of freshness, while one front server after the other is added.
/// Confined to the main thread.
@Command(
        name = "fronts",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Reads at three voters and 0, 1 and 2 front servers, with each kind of freshness.")
public final class FrontsExperiment implements Callable<Integer> {
    private static final int FRONTS_MAX = 2;
    private static final int PAIRS = 10_000;
    private static final int VALUE_BYTES = 256;
    private static final int LOADING_IN_FLIGHT = 256;
    private static final Duration LOADING_MAX = Duration.ofMinutes(1);

    /// How long new clients work before they are measured. They learn of the nodes meanwhile.
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private record Kind(String name, Freshness freshness) {}

    private static final List<Kind> KINDS = List.of(
            new Kind("newest", Freshness.NEWEST),
            new Kind("within 1 s", Freshness.within(Duration.ofSeconds(1))),
            new Kind("own writes", Freshness.OWN_WRITES));

    /// What a node has done since it started.
    private record Work(long reads, double cpuSeconds) {
        static Work of(Node node) {
            try (LongboatClient client = LongboatClient.connect(node.endpoint())) {
                return new Work(
                        client.stat().totals().gets(),
                        Usage.of(node.process().pid()).cpuSeconds());
            }
        }

        Work since(Work before) {
            return new Work(reads - before.reads, cpuSeconds - before.cpuSeconds);
        }
    }

    @Option(names = "--clients", paramLabel = "N", description = "Clients (default ${DEFAULT-VALUE}).")
    private int clientCount = 16;

    @Option(
            names = "--read-percent",
            paramLabel = "N",
            description = "Reads among 100 operations; the others write (default ${DEFAULT-VALUE}).")
    private int readPercent = 99;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "How long each of the nine rows is measured (default ${DEFAULT-VALUE}).")
    private int seconds = 6;

    @Option(
            names = "--node-percent",
            paramLabel = "N",
            description = "Gives each node only N percent of one processor, as if it had a slow machine of its own."
                    + " At least 10; needs root.")
    private Optional<Integer> nodePercent = Optional.empty();

    private final LiveLine line = LiveLine.here();
    private final List<Node> fronts = new ArrayList<>();
    private final List<ProcessorQuota> quotas = new ArrayList<>();
    private final List<List<String>> totals = new ArrayList<>();
    private final List<List<String>> shares = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<String> obstacle = nodePercent.flatMap(
                percent -> percent < 10 ? Optional.of("--node-percent is at least 10") : ProcessorQuota.missing());
        if (obstacle.isPresent()) {
            throw new IOException(obstacle.get());
        }
        Workload workload =
                Workload.of(PAIRS, VALUE_BYTES).withReadPercent(readPercent).withClients(clientCount);
        try (Scratch scratch = new Scratch();
                Cluster cluster = Cluster.found(scratch.directory(), FrontsExperiment::quicklyWarm)) {
            try {
                fill(cluster, workload);
                while (fronts.size() < FRONTS_MAX) {
                    addFront(cluster);
                }
                List<Node> all = nodes(cluster);
                for (Node node : all) {
                    warmUp(cluster, node, workload);
                }
                limit(all);
                measureAllKinds(cluster, workload);
                while (!fronts.isEmpty()) { // In this order, code that gets warmer cannot look like a gain.
                    fronts.removeLast().close();
                    measureAllKinds(cluster, workload);
                }
                line.end();
                print(workload, all);
            } finally {
                fronts.forEach(Node::close);
                for (ProcessorQuota quota : quotas) {
                    quota.close();
                }
            }
        }
        return 0;
    }

    /// With its optimizing compiler, each of five servers would take minutes to become steady.
    private static ServerSettings quicklyWarm(ServerSettings usual) {
        return usual.with("LB_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    }

    private void fill(Cluster cluster, Workload workload) throws IOException, InterruptedException {
        line.begin("loading");
        try (Insistence entry = new Insistence(cluster::connect);
                Clients clients = new Clients(
                        cluster, entry, "session", workload.loading(1).withInFlight(LOADING_IN_FLIGHT))) {
            clients.run(LOADING_MAX, line);
        }
    }

    private void addFront(Cluster cluster) throws IOException {
        String name = "f" + (fronts.size() + 1);
        line.begin(name + " joins");
        Path directory = Files.createDirectories(cluster.directory().resolve(name));
        Node front = cluster.awaitWhole().front(name, quicklyWarm(ServerSettings.below(directory)));
        fronts.add(front);
        front.start();
        front.awaitReady();
    }

    private void limit(List<Node> nodes) throws IOException {
        if (nodePercent.isPresent()) {
            for (Node node : nodes) {
                quotas.add(new ProcessorQuota(node.process().pid(), nodePercent.get()));
            }
        }
    }

    private List<Node> nodes(Cluster cluster) {
        return Stream.concat(cluster.nodes().stream(), fronts.stream()).toList();
    }

    private void measureAllKinds(Cluster cluster, Workload workload) throws IOException, InterruptedException {
        for (Kind kind : KINDS) {
            measure(cluster, workload, kind);
        }
    }

    /// Sends all reads to one node. While its code is cold, clients would rightly avoid it.
    private void warmUp(Cluster cluster, Node node, Workload workload) throws IOException, InterruptedException {
        for (Kind kind : KINDS) {
            line.begin("warming up " + node);
            try (Clients clients = clients(cluster, node.endpoint(), workload, kind)) {
                clients.run(Duration.ofSeconds(seconds).dividedBy(4), line);
            }
        }
    }

    private static Clients clients(Cluster cluster, String endpoints, Workload workload, Kind kind) throws IOException {
        ClientOptions options = ClientOptions.DEFAULTS.freshness(kind.freshness());
        return new Clients(cluster, (_, _) -> LongboatConnection.calls(endpoints, options), "", workload);
    }

    private void measure(Cluster cluster, Workload workload, Kind kind) throws IOException, InterruptedException {
        String title = kind.name() + ", fronts: " + fronts.size();
        line.begin(title);
        List<Node> nodes = nodes(cluster);
        try (Clients clients = clients(cluster, cluster.endpoints(), workload, kind)) {
            clients.run(SETTLING, line);
            List<Work> before = nodes.stream().map(Work::of).toList();
            Measured measured = clients.run(Duration.ofSeconds(seconds), line);
            List<Work> works = IntStream.range(0, nodes.size())
                    .mapToObj(i -> Work.of(nodes.get(i)).since(before.get(i)))
                    .toList();
            totals.add(total(title, measured, works));
            shares.add(share(title, cluster.awaitWhole(), works));
        }
    }

    private static List<String> total(String title, Measured measured, List<Work> works) {
        long reads = measured.reads().getTotalCount();
        return List.of(
                title,
                Tables.number(reads / measured.seconds()),
                Tables.number(measured.reads().getValueAtPercentile(50) / 1e3),
                Tables.number(measured.reads().getValueAtPercentile(99) / 1e3),
                microsEach(works.stream().mapToDouble(Work::cpuSeconds).sum(), reads),
                microsEach(measured.clients().cpuSeconds(), reads));
    }

    private static List<String> share(String title, Node leader, List<Work> works) {
        long reads = Math.max(1, works.stream().mapToLong(Work::reads).sum());
        List<String> row = new ArrayList<>(List.of(title, leader.toString()));
        for (Work work : works) {
            row.add(Math.round(100.0 * work.reads() / reads) + " % at " + microsEach(work.cpuSeconds(), work.reads()));
        }
        row.addAll(Collections.nCopies(Cluster.NODES + FRONTS_MAX - works.size(), ""));
        return row;
    }

    private static String microsEach(double cpuSeconds, long reads) {
        return reads == 0 ? "-" : Tables.number(cpuSeconds * 1e6 / reads);
    }

    private void print(Workload workload, List<Node> nodes) {
        new Grid(
                        List.of(
                                workload.summary(),
                                "reads/s",
                                "p50 us",
                                "p99 us",
                                "nodes' CPU us/read",
                                "clients' CPU us/read"),
                        totals)
                .print();
        List<String> header = new ArrayList<>(List.of("share of reads, at CPU us/read", "leader"));
        nodes.forEach(node -> header.add(node.toString()));
        new Grid(header, shares).print();
        System.out.printf(
                Locale.ROOT,
                "%nAll nodes and clients share %d processors, %s. The nodes ran without the optimizing compiler.%n",
                Runtime.getRuntime().availableProcessors(),
                nodePercent
                        .map(percent -> "and each node has " + percent + " % of one")
                        .orElse("so a front server adds none"));
    }
}

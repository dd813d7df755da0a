package dev.longboat.bench.cluster;

import dev.longboat.bench.etcd.EtcdKvClient;
import dev.longboat.bench.etcd.EtcdSystem;
import dev.longboat.bench.etcd.QuietJob;
import dev.longboat.bench.etcd.SceneTable;
import dev.longboat.bench.etcd.SystemOptions;
import dev.longboat.bench.load.LiveLine;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.EtcdCluster;
import dev.longboat.rig.Ports;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Measures what a [LockProbe] notices when the leader of a young cluster ends and comes back,
/// beside etcd. Each cluster has the machine to itself. Confined to the main thread.
@Command(
        name = "node-restart",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "A lock and a list at a follower while the leader ends, and then at the restarted node, beside etcd.")
public final class NodeRestartExperiment implements Callable<Integer> {
    private static final int CANNOT_RUN = 77;
    private static final int WARM_UP_ROUNDS = 300;

    /// How the leader ends.
    enum End {
        STOP,
        KILL
    }

    @Mixin
    private SystemOptions systems = new SystemOptions();

    @Option(
            names = "--faults",
            split = ",",
            paramLabel = "KIND",
            description = "A series of stop and kill (default one of each). Of repeated scenes, the median counts.")
    private List<End> faults = List.of(End.values());

    @Option(
            names = "--days",
            paramLabel = "D",
            description = "The history; a day has 1.2 million changes (default ${DEFAULT-VALUE}).")
    private double days = 1;

    @Option(names = "--seconds", paramLabel = "S", description = "Length of a scene (default ${DEFAULT-VALUE}).")
    private double seconds = 15;

    private final LockProbe probe = new LockProbe();
    private final List<Row> rows = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!(days > 0 && seconds > 0)) {
            throw new IllegalArgumentException("--days and --seconds must be above 0");
        }
        Optional<String> missing = systems.missing();
        if (missing.isPresent()) {
            System.err.println(missing.get());
            return CANNOT_RUN;
        }
        warmUpClient();
        for (EtcdSystem system : systems.chosen()) {
            try (Scratch scratch = new Scratch()) {
                if (system.equals(EtcdSystem.ETCD)) {
                    measureEtcd(scratch.directory());
                } else {
                    measureLongboat(system, scratch.directory());
                }
            }
        }
        SceneTable.of(
                        new Rows(rows),
                        new SceneTable.Column("median ms", "p50_ms", 1),
                        new SceneTable.Column("longest ms", "max_ms", 1),
                        new SceneTable.Column("refused", "refused", 1),
                        new SceneTable.Column("ready after s", "start_s", 1))
                .print();
        return 0;
    }

    private void warmUpClient() throws IOException {
        System.err.println("warming up the client");
        try (Scratch scratch = new Scratch();
                ServerProcess server = systems.forWarmUp().start(scratch.directory());
                EtcdKvClient client = new EtcdKvClient(server.port())) {
            QuietJob.loadAged(client, 0.001, _ -> {});
            for (int round = 0; round < WARM_UP_ROUNDS; round++) {
                probe.round(client);
            }
        }
    }

    private void measureLongboat(EtcdSystem system, Path directory) throws IOException, InterruptedException {
        List<Integer> ports = Ports.free(Cluster.NODES);
        Iterator<Integer> unused = ports.iterator();
        try (Cluster cluster = Cluster.found(
                directory,
                (ServerSettings usual) -> system.settings(usual).arguments("--etcd-port=" + unused.next()))) {
            measure(system, new FailoverCluster.Longboat(cluster), ports::get);
        }
    }

    private void measureEtcd(Path directory) throws IOException, InterruptedException {
        List<Path> places = IntStream.range(0, Cluster.NODES)
                .mapToObj(node -> directory.resolve("data" + node))
                .toList();
        try (EtcdCluster cluster = EtcdCluster.found(directory, places, List.of())) {
            measure(
                    EtcdSystem.ETCD,
                    new FailoverCluster.Etcd(cluster),
                    node -> cluster.node(node).port());
        }
    }

    private void measure(EtcdSystem system, FailoverCluster cluster, IntUnaryOperator ports)
            throws IOException, InterruptedException {
        try (EtcdKvClient client = new EtcdKvClient(ports.applyAsInt(cluster.awaitLeader()))) {
            LiveLine line = LiveLine.here();
            line.begin("loading " + system.name() + ", percent");
            QuietJob.loadAged(client, days, share -> line.show(Math.round(100 * share), 100));
            line.end();
        }
        int follower = (cluster.awaitLeader() + 1) % Cluster.NODES;
        add(system, "calm, at a follower", probe.run(ports.applyAsInt(follower), seconds));
        for (End end : faults) {
            int leader = cluster.awaitLeader();
            if (leader == follower) { // The client must be at a node that has served it before.
                follower = (leader + 1) % Cluster.NODES;
                probe.run(ports.applyAsInt(follower), seconds);
            }
            add(
                    system,
                    end == End.STOP ? "the leader is stopped" : "the leader is killed",
                    strike(end, cluster, leader, ports.applyAsInt(follower)));
            long startNanos = System.nanoTime();
            cluster.restart(leader);
            double startSeconds = (System.nanoTime() - startNanos) / 1e9;
            follower = leader;
            add(
                    system,
                    "at the node restarted after a " + end.name().toLowerCase(Locale.ROOT),
                    probe.run(ports.applyAsInt(follower), seconds).with("start_s", startSeconds));
        }
    }

    /// Ends the leader after a fifth of the scene.
    private Row strike(End end, FailoverCluster cluster, int leader, int port)
            throws IOException, InterruptedException {
        try (ExecutorService client = Executors.newSingleThreadExecutor()) {
            CompletableFuture<Row> figures = CompletableFuture.supplyAsync(() -> probe.run(port, seconds), client);
            Thread.sleep(Math.round(seconds * 1000 / 5));
            switch (end) {
                case STOP -> cluster.stop(leader);
                case KILL -> cluster.kill(leader);
            }
            return figures.join();
        }
    }

    private void add(EtcdSystem system, String scene, Row figures) {
        System.err.println(system.name() + ", " + scene + ": median " + figures.text("p50_ms") + " ms, longest "
                + figures.text("max_ms") + " ms");
        rows.add(figures.with("system", system.name()).with("scene", scene));
    }
}

package dev.longboat.bench.cluster;

import com.google.protobuf.ByteString;
import dev.longboat.bench.checking.Trial;
import dev.longboat.bench.etcd.EtcdClient;
import dev.longboat.bench.results.Grid;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.EtcdCluster;
import dev.longboat.rig.LoopDisk;
import dev.longboat.rig.Node;
import dev.longboat.rig.Peer;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how much time clients lose when the leader fails in four ways, beside etcd. Each node
/// has a file system of its own, which can be frozen. Confined to the main thread.
@Command(name = "failover", description = "The time that clients lose when the leader fails, beside etcd. Needs root.")
public final class FailoverExperiment implements Callable<Integer> {
    private static final long DISK_BYTES = 2L << 30;
    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final Duration STALL = Duration.ofMillis(400);

    /// What happens to the leader, and for how long it lasts. The faults that restart a node come
    /// last, because it then competes for the processors while its JIT works.
    enum Fault {
        HUNG_DISK(6),
        SLOW_DISK(20),
        KILL(4),
        STOP(3);

        private final Duration time;

        Fault(int seconds) {
            this.time = Duration.ofSeconds(seconds);
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Option(names = "--faults", paramLabel = "KIND", split = ",", description = "Some of ${COMPLETION-CANDIDATES}.")
    private List<Fault> faults = List.of(Fault.values());

    @Option(names = "--rounds", paramLabel = "N", description = "How often each strikes (default ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--traffic", paramLabel = "S", description = "Work before the first (default ${DEFAULT-VALUE}).")
    private int trafficSeconds = 30;

    private final List<List<String>> rows = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || trafficSeconds < 0) {
            throw new IllegalArgumentException("--rounds must be positive, and --traffic not negative");
        }
        Optional<String> missing = LoopDisk.missing(LoopDisk.FileSystem.EXT4).or(() -> Tool.missing("fsfreeze"));
        if (missing.isPresent()) {
            return Trial.notRun(missing.get());
        }
        try (Scratch scratch = new Scratch();
                LoopDisk first = newDisk();
                LoopDisk second = newDisk();
                LoopDisk third = newDisk()) {
            List<LoopDisk> disks = List.of(first, second, third);
            try (Cluster cluster = Cluster.found(scratch.directory().resolve("longboat"), onEmptied(disks))) {
                measure("longboat", cluster, disks);
            }
            missing = Peer.ETCD.missing();
            System.out.println("etcd: " + missing.map(why -> "not run: " + why).orElseGet(Peer.ETCD::settings));
            if (missing.isEmpty()) {
                try (Cluster cluster = EtcdCluster.foundEtcd(scratch.directory().resolve("etcd"), onEmptied(disks))) {
                    measure("etcd", cluster, disks);
                }
            }
        }
        rows.sort(Comparator.comparing(List::getFirst));
        new Grid(List.of("the leader", "mean lost s", "longest pause s", "failed puts"), rows).print();
        return 0;
    }

    private static LoopDisk newDisk() throws IOException {
        return new LoopDisk(LoopDisk.FileSystem.EXT4, DISK_BYTES, LoopDisk.Layer.NONE);
    }

    /// Returns the change of settings that gives each node the next of these disks.
    private static UnaryOperator<ServerSettings> onEmptied(List<LoopDisk> disks) throws IOException {
        for (LoopDisk disk : disks) {
            disk.renew();
        }
        Iterator<LoopDisk> unused = disks.iterator();
        return usual -> new ServerSettings(unused.next().data(), usual.log(), Map.of(), List.of());
    }

    private void measure(String system, Cluster cluster, List<LoopDisk> disks)
            throws IOException, InterruptedException {
        try (WriteProbe _ = probe(cluster, cluster.awaitWhole())) {
            Thread.sleep(Duration.ofSeconds(trafficSeconds));
        }
        for (Fault fault : faults) {
            WriteProbe.Loss sum = new WriteProbe.Loss(0, 0, 0);
            for (int round = 1; round <= rounds; round++) {
                System.err.println(system + ", " + fault + " " + round);
                Node leader = cluster.awaitWhole();
                sum = sum.and(
                        strike(fault, cluster, leader, disks.get(cluster.nodes().indexOf(leader))));
                if (!leader.process().isAlive()) {
                    leader.start();
                }
            }
            rows.add(List.of(
                    fault + ", " + system,
                    seconds(sum.lostNanos() / rounds),
                    seconds(sum.longestNanos()),
                    "" + sum.failed()));
        }
    }

    /// Our client knows all nodes. That of etcd is at a follower, and so need not find another.
    private static WriteProbe probe(Cluster cluster, Node leader) {
        if (cluster instanceof EtcdCluster) {
            EtcdClient client =
                    new EtcdClient(cluster.others(leader).getFirst().port(), ClientOptions.DEFAULTS.deadline());
            return new WriteProbe(
                    key -> client.put(ByteString.copyFromUtf8(key), ByteString.copyFromUtf8(key)), client::close);
        }
        LongboatClient client = LongboatClient.connect(cluster.endpoints());
        return new WriteProbe(key -> client.put(key, key), client::close);
    }

    private static WriteProbe.Loss strike(Fault fault, Cluster cluster, Node leader, LoopDisk disk)
            throws IOException, InterruptedException {
        try (WriteProbe probe = probe(cluster, leader)) {
            Thread.sleep(WARM_UP);
            long begun = System.nanoTime();
            long end = begun + fault.time.toNanos();
            switch (fault) {
                case STOP -> cluster.stop(leader);
                case KILL -> leader.process().kill();
                case HUNG_DISK -> disk.stall(fault.time);
                case SLOW_DISK -> {
                    while (System.nanoTime() - end < 0) {
                        disk.stall(STALL);
                    }
                }
            }
            TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
            return probe.finish(begun);
        }
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.2f", nanos / 1e9);
    }
}

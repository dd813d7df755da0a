package dev.longboat.bench.cluster;

import dev.longboat.bench.results.Grid;
import dev.longboat.labs.Labs;
import dev.longboat.labs.volumes.LoopDisk;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.EtcdCluster;
import dev.longboat.rig.Peer;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how much time clients lose when the leader fails in four ways, beside etcd. Each node
/// has a file system of its own, which can be frozen. Confined to the main thread.
@Command(
        name = "failover",
        description =
                "The time that clients lose to a stop, a kill, a hung disk and a slow disk of the leader, beside etcd. Needs root.")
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

    @Option(
            names = "--faults",
            paramLabel = "KIND",
            split = ",",
            description = "Some of ${COMPLETION-CANDIDATES} (default: all).")
    private List<Fault> faults = List.of(Fault.values());

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "How often each fault strikes (default ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(
            names = "--traffic",
            paramLabel = "S",
            description = "How long each cluster works before the first fault (default ${DEFAULT-VALUE}).")
    private int trafficSeconds = 30;

    private final List<List<String>> rows = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || trafficSeconds < 0) {
            throw new IllegalArgumentException("--rounds must be positive, and --traffic not negative");
        }
        Optional<String> missing = LoopDisk.missing(LoopDisk.FileSystem.EXT4).or(() -> Tool.missing("fsfreeze"));
        if (missing.isPresent()) {
            System.out.println("not run: " + missing.get());
            return Labs.NOT_RUN;
        }
        try (Scratch scratch = new Scratch();
                LoopDisk first = newDisk();
                LoopDisk second = newDisk();
                LoopDisk third = newDisk()) {
            List<LoopDisk> disks = List.of(first, second, third);
            measureLongboat(scratch.directory().resolve("longboat"), disks);
            measureEtcd(scratch.directory().resolve("etcd"), disks);
        }
        rows.sort(Comparator.comparing(List::getFirst));
        new Grid(
                        List.of(
                                "fault of the leader",
                                "lasts s",
                                "mean lost s",
                                "most lost s",
                                "longest pause s",
                                "failed puts",
                                "new leader"),
                        rows)
                .print();
        return 0;
    }

    private static LoopDisk newDisk() throws IOException {
        return new LoopDisk(LoopDisk.FileSystem.EXT4, DISK_BYTES, LoopDisk.Layer.NONE);
    }

    private static List<Path> emptied(List<LoopDisk> disks) throws IOException {
        for (LoopDisk disk : disks) {
            disk.renew();
        }
        return disks.stream().map(LoopDisk::data).toList();
    }

    private void measureLongboat(Path directory, List<LoopDisk> disks) throws IOException, InterruptedException {
        Iterator<Path> places = emptied(disks).iterator();
        try (Cluster cluster = Cluster.found(
                directory,
                (ServerSettings usual) -> new ServerSettings(places.next(), usual.log(), Map.of(), List.of()))) {
            measure("longboat", new FailoverCluster.Longboat(cluster), disks);
        }
    }

    private void measureEtcd(Path directory, List<LoopDisk> disks) throws IOException, InterruptedException {
        Optional<String> missing = Peer.ETCD.missing();
        System.out.println("etcd: " + missing.map(why -> "not run: " + why).orElseGet(Peer.ETCD::settings));
        if (missing.isEmpty()) {
            try (EtcdCluster cluster = EtcdCluster.found(directory, emptied(disks), List.of())) {
                measure("etcd", new FailoverCluster.Etcd(cluster), disks);
            }
        }
    }

    private void measure(String system, FailoverCluster cluster, List<LoopDisk> disks)
            throws IOException, InterruptedException {
        try (FailoverCluster.Client client = cluster.connect(cluster.awaitLeader());
                WriteProbe _ = new WriteProbe(client.put())) {
            Thread.sleep(Duration.ofSeconds(trafficSeconds));
        }
        for (Fault fault : faults) {
            List<WriteProbe.Loss> losses = new ArrayList<>();
            int moves = 0;
            for (int round = 1; round <= rounds; round++) {
                int leader = cluster.awaitLeader();
                losses.add(strike(fault, cluster, leader, disks.get(leader)));
                System.err.println(system + ", " + fault + " " + round + ": "
                        + seconds(losses.getLast().lostNanos()) + " s lost");
                if (fault == Fault.STOP || fault == Fault.KILL) {
                    cluster.restart(leader);
                }
                moves += cluster.awaitLeader() == leader ? 0 : 1;
            }
            LongSummaryStatistics lost =
                    losses.stream().mapToLong(WriteProbe.Loss::lostNanos).summaryStatistics();
            rows.add(List.of(
                    fault + ", " + system,
                    Long.toString(fault.time.toSeconds()),
                    seconds(lost.getSum() / rounds),
                    seconds(lost.getMax()),
                    seconds(losses.stream()
                            .mapToLong(WriteProbe.Loss::longestNanos)
                            .max()
                            .orElseThrow()),
                    Long.toString(
                            losses.stream().mapToLong(WriteProbe.Loss::failed).sum()),
                    moves + " of " + rounds));
        }
    }

    private static WriteProbe.Loss strike(Fault fault, FailoverCluster cluster, int leader, LoopDisk disk)
            throws IOException, InterruptedException {
        try (FailoverCluster.Client client = cluster.connect(leader);
                WriteProbe probe = new WriteProbe(client.put())) {
            Thread.sleep(WARM_UP);
            long begun = System.nanoTime();
            long end = begun + fault.time.toNanos();
            switch (fault) {
                case STOP -> cluster.stop(leader);
                case KILL -> cluster.kill(leader);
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

package dev.longboat.bench.backup;

import dev.longboat.api.RangeQuery;
import dev.longboat.bench.load.Bytes;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Ports;
import dev.longboat.rig.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures what three nodes under load lose with all their disks, and for how long there is no
/// backup after the death of the node that sends them. Confined to the main thread.
@Command(
        name = "backup-loss",
        mixinStandardHelpOptions = true,
        description = "What a cluster loses with all its disks, and the gap after the death of its sending node.")
public final class BackupLossExperiment implements Callable<Integer> {
    private static final int NODES = 3;
    private static final Duration LOAD = Duration.ofSeconds(20);

    /// Longer than the loss may be, so that backups must have gone on under the new leader.
    private static final Duration AFTER_TRANSFER = Duration.ofSeconds(6);

    @Option(
            names = "--to",
            paramLabel = "PLACE",
            description =
                    "An empty directory or s3://BUCKET/PREFIX for the backups, which stay there (default: a temporary directory).")
    private String to = "";

    @Option(names = "--size", paramLabel = "SIZE", description = "Of the store (default ${DEFAULT-VALUE}).")
    private String size = "2g";

    private final List<BackedUpServer> nodes = new ArrayList<>();
    private Path directory = Path.of("");
    private String plan = "";
    private long filledKeys;

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Integer> ports = Ports.free(NODES);
        plan = IntStream.range(0, NODES)
                .mapToObj(node -> "n" + node + "=127.0.0.1:" + ports.get(node))
                .collect(Collectors.joining(","));
        try (Scratch scratch = new Scratch();
                Closeable _ = () -> nodes.forEach(BackedUpServer::close)) {
            directory = scratch.directory().resolve("nodes");
            to = to.isEmpty() ? scratch.directory() + "/kept" : to;
            startEmpty();
            try (LongboatClient client = connect()) {
                BackedUpServer.fill(client, Bytes.parse(size));
                filledKeys = client.count(RangeQuery.prefix(BackedUpServer.FILLED));
            }
            loseSender();
            loseAll(false);
            loseAll(true);
        }
        return 0;
    }

    private BackedUpServer launch(int node) throws IOException {
        return BackedUpServer.launch(directory.resolve("n" + node), to, "--node=n" + node, "--cluster=" + plan);
    }

    private void startEmpty() throws IOException {
        nodes.clear();
        Scratch.remove(directory);
        for (int node = 0; node < NODES; node++) {
            nodes.add(launch(node));
        }
        for (BackedUpServer node : nodes) {
            node.awaitStart();
        }
    }

    private LongboatClient connect() {
        return LongboatClient.connect(
                nodes.stream().map(node -> node.process().endpoint()).collect(Collectors.joining(",")));
    }

    private void loseSender() throws IOException, InterruptedException {
        var _ = BackedUpServer.awaitBackup(nodes);
        int sender = 0;
        for (int node = 1; node < NODES; node++) {
            if (nodes.get(node).lastBackupLine().compareTo(nodes.get(sender).lastBackupLine()) > 0) {
                sender = node;
            }
        }
        try (LongboatClient client = connect();
                PacedWriters _ = new PacedWriters(client)) {
            Thread.sleep(LOAD);
            nodes.get(sender).process().kill();
            System.out.printf(
                    Locale.ROOT,
                    "the sender dies: the next backup is there after %.0f s%n",
                    BackedUpServer.awaitBackup(nodes));
        }
        nodes.set(sender, launch(sender));
        nodes.get(sender).awaitStart();
    }

    private void loseAll(boolean changesLeader) throws IOException, InterruptedException {
        var _ = BackedUpServer.awaitBackup(nodes);
        Map<String, PacedWriters.Put> missing;
        long began = System.nanoTime();
        long killed;
        try (LongboatClient client = connect();
                PacedWriters writers = new PacedWriters(client)) {
            Thread.sleep(LOAD);
            if (changesLeader) {
                var _ = client.cluster().transfer();
                Thread.sleep(AFTER_TRANSFER);
            }
            nodes.parallelStream().forEach(node -> node.process().kill());
            killed = System.nanoTime();
            missing = writers.acknowledged();
        }
        double rate = missing.size() * 1e9 / (killed - began);
        long restarted = System.nanoTime();
        startEmpty();
        double seconds = (System.nanoTime() - restarted) / 1e9;
        try (LongboatClient client = connect();
                var pairs = client.prefix(PacedWriters.PREFIX)) {
            if (client.count(RangeQuery.prefix(BackedUpServer.FILLED)) != filledKeys) {
                throw new IOException("the cluster is back without all of its " + filledKeys + " older keys");
            }
            pairs.stream().forEach(pair -> missing.remove(pair.key().text()));
            long oldest = missing.values().stream()
                    .mapToLong(PacedWriters.Put::acknowledgedNanos)
                    .min()
                    .orElse(killed);
            System.out.printf(
                    Locale.ROOT,
                    "all disks are lost%s, at %.0f puts a second: the last %.1f s are missing; all serve %,d MiB after %.0f s%n",
                    changesLeader ? " after a change of leader" : "",
                    rate,
                    (killed - oldest) / 1e9,
                    client.stat().diskBytes() >> 20,
                    seconds);
        }
    }
}

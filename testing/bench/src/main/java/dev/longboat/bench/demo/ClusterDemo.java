package dev.longboat.bench.demo;

import dev.longboat.bench.checking.Findings;
import dev.longboat.bench.checking.Tally;
import dev.longboat.bench.cluster.CallHistory;
import dev.longboat.bench.cluster.ClusterClient;
import dev.longboat.bench.cluster.HistoryChecker;
import dev.longboat.bench.cluster.VersionLog;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.Node;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Shows that a cluster outlives its leader. It starts three nodes, writes, kills the leader, goes
/// on writing, starts the leader again, and compares all three. Confined to the main thread.
record ClusterDemo(Tally tally) {
    private static final int WRITES = 500;
    private static final int ATTEMPTS_MAX = 5;

    void run(Path directory) throws IOException {
        System.out.println("Starting three nodes with temporary stores ...");
        CallHistory history = new CallHistory(tally);
        try (Cluster cluster = Cluster.found(directory, ServerSettings.ours());
                LongboatClient client = LongboatClient.connect(cluster.endpoints())) {
            Node leader = cluster.awaitWhole();
            cluster.nodes().forEach(node -> System.out.println("  " + node + " answers at " + node.endpoint() + "."));
            System.out.printf(
                    "They formed a cluster in %s and elected %s.%n", Findings.seconds(cluster.startup()), leader);
            ClusterClient caller = new ClusterClient("the client", client, history, tally);
            write(caller, 0, WRITES);
            System.out.println("A client that knows all three has written " + WRITES + " keys.");

            System.out.println("Killing the leader, " + leader + ", with SIGKILL ...");
            long killed = System.nanoTime();
            leader.process().kill();
            write(caller, WRITES, WRITES + 1);
            String took = Findings.seconds(Duration.ofNanos(System.nanoTime() - killed));
            System.out.println("The other two elected a leader, and acknowledged the next write after " + took + ".");
            long revision = write(caller, WRITES + 1, 2 * WRITES);
            System.out.println("The client has written " + WRITES + " more keys without " + leader + ".");

            leader.start();
            System.out.println(leader + " was started again. Now " + cluster.awaitWhole() + " leads.");
            List<VersionLog> held =
                    cluster.nodes().stream().map(node -> read(node, revision)).toList();
            HistoryChecker.check(history.calls(), held.getFirst().versions(), tally);
            held.forEach(other -> held.getFirst().expectSame(other, "another node", tally));
        }
    }

    /// Writes the keys with some numbers, and returns the last revision.
    private static long write(ClusterClient caller, int from, int to) throws IOException {
        long revision = 0;
        for (int i = from, failures = 0; i < to; ) {
            Answer answer = caller.put(VersionLog.PREFIX + i);
            if (answer instanceof Answer.Done done) {
                revision = done.revision();
                i++;
                failures = 0;
            } else if (++failures < ATTEMPTS_MAX) {
                System.out.println("  A write is answered with " + answer + ", so the client sends it again.");
            } else {
                throw new IOException(failures + " attempts at a write have failed, the last with " + answer);
            }
        }
        return revision;
    }

    private static VersionLog read(Node node, long revision) {
        try (LongboatClient client = LongboatClient.connect(node.endpoint())) {
            VersionLog held = VersionLog.of(client, revision);
            System.out.println("  " + node + " holds " + held.versions().size() + " values.");
            return held;
        }
    }
}

package dev.longboat.labs.demo;

import dev.longboat.client.LongboatClient;
import dev.longboat.labs.checking.Durations;
import dev.longboat.labs.checking.Tally;
import dev.longboat.labs.cluster.CallHistory;
import dev.longboat.labs.cluster.ClusterClient;
import dev.longboat.labs.cluster.HistoryChecker;
import dev.longboat.labs.cluster.VersionLog;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.Node;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Shows that a cluster outlives its leader. It starts three nodes, writes, kills the leader, goes
/// on writing, starts the leader again, and compares all three. Confined to the main thread.
@Command(
        name = "demo-cluster",
        description = "Starts three nodes, writes, kills the leader, goes on, and compares what each node holds.")
public final class ClusterDemo implements Callable<Integer> {
    private static final int ATTEMPTS_MAX = 5;

    @Option(
            names = "--writes",
            paramLabel = "N",
            description = "Before the kill, and again after it (default ${DEFAULT-VALUE}).")
    private int writes = 500;

    private final Tally tally = new Tally();
    private final CallHistory history = new CallHistory(tally);
    private long lastRevision;

    @Override
    public Integer call() throws IOException {
        if (writes < 1) {
            throw new IllegalArgumentException("--writes must be positive");
        }
        System.out.println("Starting three nodes with temporary stores ...");
        try (Scratch scratch = new Scratch();
                Cluster cluster = Cluster.found(scratch.directory(), ServerSettings.ours());
                LongboatClient client = LongboatClient.connect(cluster.endpoints())) {
            Node leader = cluster.awaitWhole();
            cluster.nodes().forEach(node -> System.out.println("  " + node + " answers at " + node.endpoint() + "."));
            System.out.println("They formed a cluster in " + Durations.seconds(cluster.startup()) + " and elected "
                    + leader + ".");
            ClusterClient caller = new ClusterClient("the client", client, history, tally);
            write(caller, 0, writes);
            System.out.println("A client that knows all three has written " + writes + " keys.");
            goOnWithout(leader, caller);
            leader.start();
            Node next = cluster.awaitWhole();
            System.out.println(leader + " was started again, and was ready after "
                    + Durations.seconds(leader.process().sinceStart()) + ". Now " + next + " leads.");
            compare(cluster.nodes());
        }
        tally.violations().forEach(System.out::println);
        boolean isRight = tally.violations().isEmpty();
        System.out.println(
                isRight
                        ? "All three hold the same, and none of the " + tally.writes() + " acknowledged writes is lost."
                        : "FAILURE: the cluster has broken a promise.");
        return isRight ? 0 : 1;
    }

    private void goOnWithout(Node leader, ClusterClient caller) throws IOException {
        System.out.println("Killing the leader, " + leader + ", with SIGKILL ...");
        long killed = System.nanoTime();
        leader.process().kill();
        write(caller, writes, writes + 1);
        System.out.println("The other two elected a leader, and acknowledged the next write "
                + Durations.seconds(Duration.ofNanos(System.nanoTime() - killed)) + " after the kill.");
        write(caller, writes + 1, 2 * writes);
        System.out.println("The client has written " + writes + " more keys without " + leader + ".");
    }

    /// Writes the keys with some numbers. A write that fails is told, and made again.
    private void write(ClusterClient caller, int from, int to) throws IOException {
        for (int i = from; i < to; i++) {
            lastRevision = write(caller, VersionLog.PREFIX + i);
        }
    }

    private static long write(ClusterClient caller, String key) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            switch (caller.put(key)) {
                case Answer.Done done -> {
                    return done.revision();
                }
                case Answer.Unknown _ ->
                    System.out.println("  The outcome of a write is unknown, so the client writes that key again.");
                case Answer.Refused _, Answer.Unreached _ ->
                    System.out.println("  A write was not applied, so the client sends it again.");
            }
        }
        throw new IOException(key + " could not be written in " + ATTEMPTS_MAX + " attempts");
    }

    /// Compares the versions of the first node with the client's answers, and those of the others
    /// with them.
    private void compare(List<Node> nodes) {
        List<VersionLog> held = nodes.stream().map(this::read).toList();
        HistoryChecker.check(history.calls(), held.getFirst().versions(), tally);
        for (int i = 1; i < nodes.size(); i++) {
            held.getFirst().expectSame(held.get(i), nodes.get(i).toString(), tally);
        }
    }

    private VersionLog read(Node node) {
        try (LongboatClient client = LongboatClient.connect(node.endpoint())) {
            VersionLog held = VersionLog.of(client, lastRevision);
            System.out.println("  " + node + " holds " + held.versions().size() + " values.");
            return held;
        }
    }
}

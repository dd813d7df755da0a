package dev.longboat.bench.cluster;

import dev.longboat.bench.checking.Findings;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.ClusterCalls.ClusterStatus;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.internal.ScrubReport;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.FileDamage;
import dev.longboat.rig.Node;
import dev.longboat.rig.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/// Damages a node, lets it find that, and waits until the cluster has healed. It does nothing for
/// the repair, except that it starts a process again that has ended, as a service manager would.
/// Confined to the main thread.
record DamageRound(Cluster cluster, VersionLoad load, Node node, Findings findings) {
    static final String ENDED = "processes that ended, and were started again";

    private static final String NO_REPAIR = "no repair counted";
    private static final Duration HEALING_MAX = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final long SCRUB_BYTES_PER_SECOND = 1L << 30;

    /// Returns what has happened, for people.
    String run(FileDamage damage, Random random) throws IOException {
        NodeState before = node.state();
        VersionLoad.Version version = load.reserved(random);
        boolean restarts = damage.finder() != FileDamage.Finder.SCRUB; // A read must not find the bytes in a cache.
        if (restarts && damage.part() == FileDamage.Part.NEWEST_SEGMENT) {
            node.process().kill(); // Only then does a start need that segment.
        } else if (restarts) {
            node.process().stop(0);
        }
        Path file = damage.strike(node.directory(), version.value().bytes(), random);
        if (restarts) {
            node.start();
        }
        long struckNanos = System.nanoTime();
        boolean isOneValue = damage.part() == FileDamage.Part.VALUE && resumesUnrepaired(before);
        long begunNanos = isOneValue ? System.nanoTime() : struckNanos;
        switch (damage.finder()) {
            case READ -> read(isOneValue, version);
            case SCRUB -> scrub();
            case START -> {}
        }
        awaitHealthy();
        Duration took = Duration.ofNanos(System.nanoTime() - begunNanos);
        String remedy = remedy(before, node.state());
        findings.time("until Healthy, " + (isOneValue ? "one value" : remedy), took);

        scrub(); // The next damage must be the only one.
        awaitHealthy();
        String inTheEnd = remedy(before, node.state());
        findings.count("damages, " + inTheEnd, 1);
        return node.directory().relativize(file) + ": " + remedy + ", Healthy after " + Findings.seconds(took)
                + (inTheEnd.equals(remedy) ? "" : "; after a scrub " + inTheEnd);
    }

    /// Gives the node its former role, and returns false if its start has found the damage already.
    private boolean resumesUnrepaired(NodeState before) throws IOException {
        Node leader = cluster.awaitWhole();
        if (before.getRole() == NodeState.Role.LEADER) {
            leader.handOverTo(node);
        }
        return remedy(before, node.state()).equals(NO_REPAIR);
    }

    private static String remedy(NodeState before, NodeState after) {
        if (!after.getId().equals(before.getId())) {
            return "rejoined under a new id";
        }
        if (after.getDamage().getStoresRepaired() > before.getDamage().getStoresRepaired()) {
            return "store replaced";
        }
        return after.getDamage().getFilesRepaired() > before.getDamage().getFilesRepaired()
                ? "file repaired"
                : NO_REPAIR;
    }

    private void read(boolean isOneValue, VersionLoad.Version version) throws IOException {
        await("answer", client -> client.get("no such key").isEmpty());
        if (!isOneValue) {
            await("list all keys", client -> {
                load.listAll(client);
                return true;
            });
            return;
        }
        try (LongboatClient client = connect(node)) {
            var _ = client.cluster().describe();
            long begunNanos = System.nanoTime();
            load.read(client, version);
            findings.time("the read that finds a damaged value", Duration.ofNanos(System.nanoTime() - begunNanos));
        }
    }

    private void scrub() throws IOException {
        await(
                "begin a scrub",
                client -> client.scrub(ScrubReport.Action.START, SCRUB_BYTES_PER_SECOND)
                                .state()
                        != ScrubReport.State.PAUSED);
        await(
                "end its scrub",
                client -> client.scrub(ScrubReport.Action.STATUS, 0).state() == ScrubReport.State.IDLE);
    }

    /// Replaces the node as the guide says.
    void replace() throws IOException {
        node.process().stop(0);
        Scratch.remove(node.directory());
        node.start();
        awaitHealthy();
        findings.time("until Healthy, node replaced", node.process().sinceStart());
    }

    private void awaitHealthy() throws IOException {
        await("become healthy", client -> {
            ClusterStatus status = client.cluster().status();
            return status.health() == ClusterStatus.Health.HEALTHY && status.failuresTolerated() == 1;
        });
    }

    /// Returns a client of one node alone, which shows every failure.
    static LongboatClient connect(Node node) {
        return LongboatClient.connect(node.endpoint(), ClientOptions.DEFAULTS.retryAttemptsMax(1));
    }

    private void await(String what, Predicate<LongboatClient> isDone) throws IOException {
        long endNanos = System.nanoTime() + HEALING_MAX.toNanos();
        while (!holds(isDone)) {
            if (System.nanoTime() - endNanos > 0) {
                throw node.process().failure("did not " + what + " within " + HEALING_MAX.toSeconds() + " s");
            }
            if (!node.process().isAlive()) {
                findings.count(ENDED, 1);
                node.start();
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /// Each attempt has its own connection, because one that has failed pauses for seconds.
    private boolean holds(Predicate<LongboatClient> condition) {
        try (LongboatClient client = connect(node)) {
            return condition.test(client);
        } catch (LongboatException _) {
            return false;
        }
    }
}

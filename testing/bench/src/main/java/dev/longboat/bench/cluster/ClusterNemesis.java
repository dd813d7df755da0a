package dev.longboat.bench.cluster;

import dev.longboat.bench.checking.Findings;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.LoopDisk;
import dev.longboat.rig.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/// Injects one fault after another into a cluster under load, as Jepsen's nemesis does. Confined to
/// the main thread.
///
/// Each fault strikes a cluster that is whole and serves all clients. A fault of one node lasts at
/// least until the others have acknowledged a write, and a little longer, so that a node which
/// answered from its old state would be caught.
final class ClusterNemesis {
    private static final int IN_10_AT_THE_LEADER = 8;
    private static final int CALM_MILLIS_MAX = 200;
    private static final int FAULT_MILLIS_MAX = 2_500;
    private static final int LINGER_MILLIS = 250;

    private final Rack rack;
    private final Cluster cluster;
    private final ClusterLoad load;
    private final Random random;
    private final Findings findings;
    private Node leader;

    ClusterNemesis(Rack rack, Cluster cluster, ClusterLoad load, Random random, Findings findings)
            throws IOException, InterruptedException {
        this.rack = rack;
        this.cluster = cluster;
        this.load = load;
        this.random = random;
        this.findings = findings;
        this.leader = recover();
    }

    /// Does a fault, and waits until the cluster has recovered.
    ///
    /// @return what has happened, for a reader
    /// @throws IOException when the cluster does not serve in time, or a node ends by itself
    String endure(FaultKind faultKind) throws IOException, InterruptedException {
        Thread.sleep(random.nextInt(CALM_MILLIS_MAX));
        leader = cluster.awaitWhole();
        Node victim = random.nextInt(10) < IN_10_AT_THE_LEADER ? leader : other(leader);
        String story = switch (faultKind) {
            case KILL -> kill(victim);
            case PAUSE -> pause(victim);
            case CUT -> cut(victim, cluster.others(victim));
            case ONE_WAY -> cutOneWay(victim);
            case BRIDGE -> cut(victim, List.of(other(victim)));
            case SLOW_DISK -> slowDisk(victim);
            case HAND_OVER -> handOver();
            case STOP -> stop(victim);
            case WIPE -> wipe(victim);
            case POWER_CUT -> cutPower();
        };
        findings.count(faultKind.plural(), 1);
        long mended = System.nanoTime();
        leader = recover();
        return story + "; whole under " + leader + " " + Findings.seconds(since(mended)) + " later";
    }

    private Node recover() throws IOException, InterruptedException {
        Node found = cluster.awaitWhole();
        load.awaitAllServed();
        return found;
    }

    // ---- Processes ----

    /// Kills a node. Half of the time it is started again at once, and may come back during the
    /// election. Otherwise the others must first acknowledge a write alone.
    private String kill(Node victim) throws IOException, InterruptedException {
        boolean atOnce = random.nextBoolean();
        load.drain();
        long killed = System.nanoTime();
        victim.process().kill();
        if (atOnce) {
            victim.start();
        }
        Duration took = Duration.ofNanos(load.awaitWrite(ClusterLoad::isRoaming) - killed);
        if (!atOnce) {
            victim.start();
        }
        expectNoErrors(title(victim) + " was killed", ClusterLoad::isRoaming);
        if (victim.equals(leader)) {
            findings.count("kills that struck the leader", 1);
            findings.time("kill of the leader to the next acknowledged write", took);
            if (!atOnce) {
                findings.time("the same, of those where it stayed away until then", took);
            }
        }
        return title(victim) + (atOnce ? " killed and started at once" : " killed") + nextWrite(took);
    }

    private String pause(Node victim) throws IOException, InterruptedException {
        victim.process().freeze();
        Duration took = hold();
        victim.process().thaw();
        return title(victim) + " paused" + nextWrite(took);
    }

    // ---- The network ----

    private String cut(Node victim, List<Node> others) throws IOException, InterruptedException {
        block(others, List.of(victim));
        block(List.of(victim), others);
        return title(victim) + " cut off from " + others + holdAndHeal();
    }

    private String cutOneWay(Node victim) throws IOException, InterruptedException {
        if (random.nextBoolean()) {
            block(List.of(victim), cluster.others(victim));
            return title(victim) + " cannot connect to the others" + holdAndHeal();
        }
        block(cluster.others(victim), List.of(victim));
        return "the others cannot connect to " + title(victim) + holdAndHeal();
    }

    private void block(List<Node> from, List<Node> to) throws IOException {
        rack.block(
                from.stream().map(this::slot).toList(),
                to.stream().map(this::slot).toList());
    }

    private String holdAndHeal() throws IOException, InterruptedException {
        Duration took = hold();
        rack.heal();
        findings.time("partition to the next acknowledged write", took);
        return nextWrite(took);
    }

    /// Lets a fault last.
    ///
    /// @return how long it took until a write was acknowledged
    private Duration hold() throws IOException, InterruptedException {
        long struck = System.nanoTime();
        long millis = random.nextInt(FAULT_MILLIS_MAX);
        Duration took = Duration.ofNanos(load.awaitWrite(_ -> true) - struck);
        Thread.sleep(Math.max(LINGER_MILLIS, millis - took.toMillis()));
        return took;
    }

    // ---- Disks ----

    private String slowDisk(Node victim) throws IOException {
        int stalls = 1 << random.nextInt(4);
        Duration each = Duration.ofMillis(FAULT_MILLIS_MAX / stalls);
        for (int i = 0; i < stalls; i++) {
            slot(victim).disk().stall(each);
        }
        return "the disk of " + title(victim) + " stood still for " + stalls + " x " + Findings.seconds(each);
    }

    private String wipe(Node victim) throws IOException {
        victim.process().kill();
        slot(victim).disk().renew();
        victim.start();
        return title(victim) + " killed and wiped";
    }

    private String cutPower() throws IOException, InterruptedException {
        cluster.freeze();
        for (Rack.Slot slot : rack.slots()) {
            slot.disk().cut(random.nextInt(4) == 0 ? LoopDisk.Log.WRITTEN : LoopDisk.Log.LOST);
        }
        cluster.kill();
        long back = System.nanoTime();
        for (Node node : cluster.nodes()) {
            slot(node).disk().remount();
            node.start();
        }
        Duration took = Duration.ofNanos(load.awaitWrite(_ -> true) - back);
        findings.time("return of the power to the next acknowledged write", took);
        return "all lost their power" + nextWrite(took);
    }

    // ---- What an operator plans ----

    private String handOver() throws IOException, InterruptedException {
        Node next = other(leader);
        Node asked = cluster.nodes().get(random.nextInt(Cluster.NODES));
        load.drain();
        long begun = System.nanoTime();
        asked.handOverTo(next);
        Duration took = Duration.ofNanos(load.awaitWrite(ClusterLoad::isRoaming) - begun);
        findings.time("planned hand-over to the next acknowledged write", took);
        String story = title(leader) + " handed over to " + next;
        load.awaitAllServed();
        expectNoErrors(story, _ -> true);
        return story + nextWrite(took);
    }

    /// Stops a node in order. Only the client that knows no other node may notice.
    private String stop(Node victim) throws IOException, InterruptedException {
        load.drain();
        long begun = System.nanoTime();
        victim.process().stop(0);
        String story = title(victim) + " stopped within " + Findings.seconds(since(begun));
        victim.start();
        load.awaitWrite(ClusterLoad::isRoaming);
        expectNoErrors(story, client -> !client.equals(ClusterLoad.clientOf(victim)));
        return story;
    }

    private void expectNoErrors(String story, Predicate<String> clients) throws IOException, InterruptedException {
        List<CallHistory.Failure> errors = load.drain().stream()
                .filter(failure -> clients.test(failure.client()))
                .filter(failure -> !failure.client().equals(ClusterLoad.PROXIED))
                .toList();
        findings.count("errors of clients in kills, planned hand-overs and stops", errors.size());
        findings.tally()
                .compared(
                        errors.isEmpty(),
                        () -> story + ", and clients got " + errors.size() + " errors, such as " + errors.getFirst());
    }

    private Node other(Node node) {
        return cluster.others(node).get(random.nextInt(Cluster.NODES - 1));
    }

    private Rack.Slot slot(Node node) {
        return rack.slots().get(cluster.nodes().indexOf(node));
    }

    private String title(Node node) {
        return (node.equals(leader) ? "leader " : "follower ") + node;
    }

    private static String nextWrite(Duration took) {
        return ", next write after " + Findings.seconds(took);
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}

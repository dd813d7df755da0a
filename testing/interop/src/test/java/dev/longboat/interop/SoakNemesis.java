package dev.longboat.interop;

import static org.awaitility.Awaitility.await;

import dev.longboat.rig.FileDamage;
import dev.longboat.rig.LoopDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.ToDoubleFunction;

/// Kills the nodes of a [SoakCluster], cuts their power, damages their files and slows their disks.
/// Each method returns when the cluster is healthy again. Confined to one thread.
final class SoakNemesis {
    /// After so many turns, there has been a fault of each kind.
    static final int TURNS_FOR_ALL_KINDS = 5;

    private static final int STALLS = 40;
    private static final Duration STALL = Duration.ofMillis(400);
    private static final int DAMAGE_ATTEMPTS_MAX = 5;

    private final Random random = new Random(1);
    private final SoakCluster cluster;
    private final Violations violations;
    private int turn;

    SoakNemesis(SoakCluster cluster, Violations violations) {
        this.cluster = cluster;
        this.violations = violations;
    }

    /// Returns the node that no fault hits alone. Restarts would hide a leak of its memory.
    Server spared() {
        return cluster.servers().getLast();
    }

    int turns() {
        return turn;
    }

    /// Causes the next fault in turn.
    void strike(boolean mayHitAll) throws IOException, InterruptedException {
        reviveCrashed();
        switch (turn++ % 7) {
            case 0 -> kill("the leader", leader());
            case 1 -> {
                if (mayHitAll) {
                    cutAllPower();
                } else {
                    cutPower("the follower", List.of(follower()));
                }
            }
            case 2 -> damage("the leader", leader(), FileDamage.Part.TABLE_BLOCK);
            case 3 -> slowDisk("the leader", leader());
            case 4 -> damage("the follower", follower(), FileDamage.Part.OLD_SEGMENT);
            case 5 -> cutPower("the leader", List.of(leader()));
            default -> kill("the follower", follower());
        }
    }

    void cutAllPower() throws IOException, InterruptedException {
        reviveCrashed();
        cutPower("all nodes", cluster.servers());
    }

    void loseAllDisks() throws IOException {
        reviveCrashed();
        cluster.servers().forEach(Server::kill);
        for (Server server : cluster.servers()) {
            cluster.disk(server).renew();
        }
        recover("loss of all disks");
    }

    private void reviveCrashed() throws IOException {
        for (Server server : cluster.servers()) {
            if (!server.process().isAlive()) {
                violations.add(server + ": " + server.process().failure("ended by itself"));
                cluster.awaitHealthy();
            }
        }
    }

    private Server leader() throws IOException {
        if (Servers.leaderOf(cluster.servers()).equals(spared())) {
            cluster.lbclient()
                    .run("cluster", "transfer", cluster.servers().getFirst().toString());
        }
        return other(follower());
    }

    private Server follower() {
        return other(Servers.leaderOf(cluster.servers()));
    }

    private Server other(Server server) {
        return cluster.servers().get(server.equals(cluster.servers().getFirst()) ? 1 : 0);
    }

    private void kill(String role, Server victim) throws IOException {
        victim.kill();
        recover("kill of " + role + " [" + victim + "]");
    }

    private void cutPower(String role, List<Server> victims) throws IOException, InterruptedException {
        try {
            for (Server victim : victims) {
                victim.process().freeze();
            }
            for (Server victim : victims) {
                cluster.disk(victim).cut(LoopDisk.Log.LOST);
            }
        } finally {
            victims.forEach(Server::kill);
        }
        for (Server victim : victims) {
            cluster.disk(victim).remount();
        }
        recover("power cut of " + role + " " + victims);
    }

    private void slowDisk(String role, Server victim) throws IOException {
        for (int i = 0; i < STALLS; i++) {
            cluster.disk(victim).stall(STALL);
        }
        recover("slow disk of " + role + " [" + victim + "]");
    }

    /// Damages a file of a running node, which must find and repair that. A compaction may delete
    /// the file first, and then another one is damaged.
    private void damage(String role, Server victim, FileDamage.Part part) throws IOException {
        FileDamage damage = new FileDamage(part, FileDamage.Harm.CHANGED, FileDamage.Finder.SCRUB);
        double before = repairs(victim);
        for (int attempt = 0; attempt < DAMAGE_ATTEMPTS_MAX; attempt++) {
            Path file;
            try {
                file = damage.strike(cluster.disk(victim).data(), new byte[0], random);
            } catch (NoSuchFileException _) {
                continue;
            }
            long start = System.nanoTime();
            scrub(victim);
            await("the end of " + file).atMost(Duration.ofMinutes(5)).until(() -> Files.notExists(file));
            reviveCrashed();
            recover("damage in " + file.getFileName() + " of " + role + " [" + victim + "]", start);
            if (repairs(victim) > before) {
                return;
            }
        }
        violations.add(victim + " has counted no repair of " + damage);
    }

    private void scrub(Server server) {
        try {
            cluster.lbclient(List.of(server)).run("scrub", "start", "--rate=100000000");
        } catch (IOException e) { // So it ends if a read has found the damage already.
            System.out.println("       " + e.getMessage());
        }
    }

    private double repairs(Server server) throws IOException {
        ToDoubleFunction<String> metrics = cluster.metrics(server);
        return metrics.applyAsDouble("longboat_repairs_total{kind=\"file\"}")
                + metrics.applyAsDouble("longboat_repairs_total{kind=\"store\"}");
    }

    private void recover(String fault) throws IOException {
        recover(fault, System.nanoTime());
    }

    private void recover(String fault, long start) throws IOException {
        cluster.awaitHealthy();
        System.out.printf(Locale.ROOT, "       %s: healthy after %.0f s%n", fault, (System.nanoTime() - start) / 1e9);
    }
}

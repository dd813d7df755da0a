package dev.longboat.interop;

import dev.longboat.labs.volumes.LoopDisk;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// Kills the nodes of a [SoakCluster] and cuts their power. Each method returns when the cluster is
/// healthy again. Confined to one thread.
final class SoakNemesis {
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

    /// Causes the next fault in turn.
    void strike(boolean mayHitAll) throws IOException, InterruptedException {
        reviveCrashed();
        switch (turn++ % 4) {
            case 0 -> kill("the leader", leader());
            case 1 -> {
                if (mayHitAll) {
                    cutAllPower();
                } else {
                    cutPower("the follower", List.of(follower()));
                }
            }
            case 2 -> cutPower("the leader", List.of(leader()));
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

    private void recover(String fault) throws IOException {
        long start = System.nanoTime();
        cluster.awaitHealthy();
        System.out.printf(Locale.ROOT, "       %s: healthy after %.0f s%n", fault, (System.nanoTime() - start) / 1e9);
    }
}

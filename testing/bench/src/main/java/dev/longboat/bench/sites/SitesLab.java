package dev.longboat.bench.sites;

import dev.longboat.bench.checking.Findings;
import dev.longboat.bench.checking.Lab;
import dev.longboat.bench.checking.Trial;
import dev.longboat.bench.sites.SiteNemesis.Faults;
import dev.longboat.rig.Isolation;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Network;
import dev.longboat.rig.Node;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.Tool;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/// The laboratory of sites. A [SiteNemesis] injects faults into three of them under [SiteLoad].
/// From time to time the load stops and everything is healed, and then they must soon agree with
/// each other and with the [AcknowledgedWrites]. Confined to the main thread.
///
/// Three sites and a Mosquitto run in network namespaces under 100 writes a second, three in ten on
/// keys that all sites write. Broker kills, site kills and cut links overlap. After every 44 faults
/// the links are healed. Within ten seconds all sites must then show the same keys, versions and
/// conflicts, with every acknowledged put and delete.
public final class SitesLab extends Lab {
    private static final Duration EQUAL_MAX = Duration.ofSeconds(10);
    /// Sites that are late get this long, so that the report tells slow from wrong.
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private static final Duration POLL = Duration.ofMillis(200);

    private static final int ROUNDS_PER_HEALING = 44;
    private static final int WRITES_PER_SECOND = 100;

    private final Faults faults;

    /// @param counts how often each kind of fault strikes; empty for the usual mixture
    public SitesLab(Trial trial, Map<String, Integer> counts) {
        super(trial);
        if (!Set.of("broker", "site", "cut").containsAll(counts.keySet())
                || counts.values().stream().anyMatch(count -> count < 0)) {
            throw new IllegalArgumentException("--faults takes broker=N, site=N and cut=N, with no N below 0");
        }
        int rounds = trial.rounds;
        this.faults = counts.isEmpty()
                ? new Faults(rounds - rounds / 7 - rounds / 10, rounds / 7, rounds / 10)
                : new Faults(
                        counts.getOrDefault("broker", 0),
                        counts.getOrDefault("site", 0),
                        counts.getOrDefault("cut", 0));
    }

    /// Says what this machine lacks for this; empty when it has everything.
    public static Optional<String> missing() {
        return Mosquitto.missing().or(Isolation::missing).or(() -> Tool.missing("nft"));
    }

    /// Makes all rounds. This process must run in [Isolation].
    public void run() throws IOException, InterruptedException {
        try (Scratch scratch = new Scratch();
                Network network = new Network()) {
            try (SiteNemesis nemesis = new SiteNemesis(network, scratch.directory())) {
                endure(nemesis);
            } catch (IOException | ExecutionException | StatusRuntimeException e) {
                tally.failed("the sites do not serve", e);
            }
            trial.keepIfWanted(scratch::keep, scratch.directory());
        }
    }

    private void endure(SiteNemesis nemesis) throws IOException, InterruptedException, ExecutionException {
        int healings = Math.ceilDiv(faults.total(), ROUNDS_PER_HEALING);
        List<AcknowledgedWrites> logbooks = new ArrayList<>();
        for (int i = 0; i < healings && findings.isClean() && trial.hasTime(); i++) {
            Faults part = faults.part(i, healings);
            AcknowledgedWrites writes = new AcknowledgedWrites("lab/" + i + "/");
            logbooks.add(writes);
            try (var _ = new SiteLoad(nemesis.sites(), WRITES_PER_SECOND, random, writes, tally)) {
                nemesis.rage(part, random);
            }
            count(part);
            nemesis.heal();
            Duration took = settle(nemesis.sites(), writes);
            System.err.println((i + 1) + "/" + healings + ": " + part + ", settled after " + Findings.seconds(took));
        }
        findings.count("kills of the broker that met no site", nemesis.idleKills());
        if (findings.isClean()) {
            // Later faults must not have harmed what was right before.
            logbooks.forEach(writes -> writes.check(writes.snapshots(nemesis.sites()), tally));
        }
    }

    private void count(Faults part) {
        for (int i = 0; i < part.total(); i++) {
            findings.round();
        }
        findings.count("kills of the broker", part.brokerKills());
        findings.count("kills of sites", part.siteKills());
        findings.count("cut lines", part.cuts());
        findings.count("healings", 1);
    }

    /// Reads the sites until they are equal, whatever they say of themselves, and checks them.
    ///
    /// @return how long that took, including the last reading
    private Duration settle(List<Node> sites, AcknowledgedWrites writes) throws InterruptedException {
        long healed = System.nanoTime();
        // A whole reading takes seconds, which would count if it began too early.
        while (!writes.lookAlike(sites) && System.nanoTime() - healed < PATIENCE.toNanos()) {
            Thread.sleep(POLL);
        }
        findings.time(
                "from a healing until the newest versions are equal", Duration.ofNanos(System.nanoTime() - healed));
        while (true) {
            Map<String, SiteSnapshot> snapshots = writes.snapshots(sites);
            Duration took = Duration.ofNanos(System.nanoTime() - healed);
            if (Set.copyOf(snapshots.values()).size() == 1 || took.compareTo(PATIENCE) >= 0) {
                writes.check(snapshots, tally);
                tally.compared(
                        took.compareTo(EQUAL_MAX) <= 0,
                        () -> "the sites were not equal for " + Findings.seconds(took) + " after a healing");
                findings.count(
                        "conflicts",
                        snapshots.values().iterator().next().conflicts().size());
                findings.time("from a healing until all are equal", took);
                return took;
            }
            Thread.sleep(POLL);
        }
    }
}

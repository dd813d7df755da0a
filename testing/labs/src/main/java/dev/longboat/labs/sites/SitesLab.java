package dev.longboat.labs.sites;

import dev.longboat.labs.checking.Durations;
import dev.longboat.labs.checking.Reason;
import dev.longboat.labs.run.Findings;
import dev.longboat.labs.run.Plan;
import dev.longboat.labs.run.Trial;
import dev.longboat.labs.sites.SiteNemesis.Faults;
import dev.longboat.rig.Isolation;
import dev.longboat.rig.Network;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.SiteServer;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The laboratory of sites. A [SiteNemesis] injects faults into three of them under [SiteLoad].
/// From time to time the load stops and everything is healed, and then they must soon agree with
/// each other and with the [AcknowledgedWrites]. Confined to the main thread.
///
/// Three sites and a Mosquitto run in network namespaces under 100 writes a second, three in ten on
/// keys that all sites write. Broker kills, site kills and cut links overlap. After every 44 faults
/// the links are healed. Within ten seconds all sites must then show the same keys, versions and
/// conflicts, with every acknowledged put and delete.
@Command(
        name = "sites",
        description = "Kills the broker and the sites of a loaded fleet and cuts their lines. After each healing all"
                + " must be equal within 10 s, and have every acknowledged write.")
public final class SitesLab implements Callable<Integer> {
    private static final Duration EQUAL_MAX = Duration.ofSeconds(10);
    /// Sites that are late get this long, so that the report tells slow from wrong.
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private static final Duration POLL = Duration.ofMillis(200);

    @Option(names = "--rounds", paramLabel = "N", description = "Faults of all kinds (default ${DEFAULT-VALUE}).")
    private int rounds = 100;

    @Option(
            names = "--faults",
            paramLabel = "KIND=N",
            split = ",",
            description = "These faults in place of --rounds: broker and site, which are kills, and cut.")
    private Map<String, Integer> counts = new HashMap<>();

    @Option(
            names = "--rounds-per-healing",
            paramLabel = "N",
            description = "Faults until all is healed and compared (default ${DEFAULT-VALUE}).")
    private int roundsPerHealing = 44;

    @Option(names = "--minutes", paramLabel = "N", description = "End at the first healing after this time.")
    private int minutes = (int) Duration.ofDays(365).toMinutes();

    @Option(names = "--rate", paramLabel = "N", description = "Writes in a second (default ${DEFAULT-VALUE}).")
    private int perSecond = 100;

    @Option(names = "--seed", paramLabel = "N", description = "Writes, victims and moments (default: the time).")
    private long seed = System.currentTimeMillis();

    @Option(names = "--keep", description = "Keep the stores and the logs, even if nothing is wrong.")
    private boolean keep;

    private final Findings findings = new Findings("Longboat");

    @Override
    public Integer call() throws Exception {
        Faults faults = faults();
        Optional<String> missing = SiteNemesis.missing();
        if (missing.isEmpty() && !Isolation.isInEffect()) {
            return Isolation.runAgain("-XX:TieredStopAtLevel=1");
        }
        Plan plan = new Plan();
        plan.seed = seed;
        return new Trial("Three sites and their broker under faults", plan).runAlone(missing, _ -> {
            try (Scratch scratch = new Scratch();
                    Network network = new Network()) {
                try (SiteNemesis nemesis = new SiteNemesis(network, scratch.directory())) {
                    endure(nemesis, faults);
                } catch (IOException | ExecutionException | StatusRuntimeException e) {
                    findings.tally().compared(false, () -> Reason.of(e));
                }
                if (keep || !findings.isClean()) {
                    scratch.keep();
                    System.err.println("The stores and the logs stay in " + scratch.directory());
                }
            }
            return findings;
        });
    }

    private Faults faults() {
        if (rounds < 0 || roundsPerHealing < 1 || perSecond < 1) {
            throw new IllegalArgumentException("--rounds, --rounds-per-healing and --rate must be positive");
        }
        if (!Set.of("broker", "site", "cut").containsAll(counts.keySet())
                || counts.values().stream().anyMatch(count -> count < 0)) {
            throw new IllegalArgumentException("--faults takes broker=N, site=N and cut=N, with no N below 0");
        }
        return counts.isEmpty()
                ? new Faults(rounds - rounds / 7 - rounds / 10, rounds / 7, rounds / 10)
                : new Faults(
                        counts.getOrDefault("broker", 0),
                        counts.getOrDefault("site", 0),
                        counts.getOrDefault("cut", 0));
    }

    private void endure(SiteNemesis nemesis, Faults faults)
            throws IOException, InterruptedException, ExecutionException {
        Random random = new Random(seed);
        long end = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
        int healings = Math.ceilDiv(faults.total(), roundsPerHealing);
        List<AcknowledgedWrites> logbooks = new ArrayList<>();
        for (int i = 0; i < healings && findings.isClean() && System.nanoTime() - end < 0; i++) {
            Faults part = faults.part(i, healings);
            AcknowledgedWrites writes = new AcknowledgedWrites("lab/" + i + "/");
            logbooks.add(writes);
            try (var _ = new SiteLoad(nemesis.sites(), perSecond, random, writes, findings.tally())) {
                nemesis.rage(part, random);
            }
            count(part);
            nemesis.heal();
            Duration took = settle(nemesis.sites(), writes);
            System.err.printf(
                    "%d/%d: %d kills of the broker, %d of sites, %d cuts; %s %s after the healing%n",
                    i + 1,
                    healings,
                    part.brokerKills(),
                    part.siteKills(),
                    part.cuts(),
                    took.compareTo(PATIENCE) < 0 ? "equal" : "still wrong",
                    Durations.seconds(took));
        }
        findings.count("kills of the broker that met no site", nemesis.idleKills());
        if (findings.isClean()) {
            // Later faults must not have harmed what was right before.
            logbooks.forEach(writes -> writes.check(writes.snapshots(nemesis.sites()), findings.tally()));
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
    private Duration settle(List<SiteServer> sites, AcknowledgedWrites writes) throws InterruptedException {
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
                writes.check(snapshots, findings.tally());
                findings.tally()
                        .compared(
                                took.compareTo(EQUAL_MAX) <= 0,
                                () -> "the sites were not equal for " + Durations.seconds(took) + " after a healing");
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

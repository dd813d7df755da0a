package dev.longboat.labs.cluster;

import dev.longboat.labs.run.Findings;
import dev.longboat.labs.run.Plan;
import dev.longboat.labs.run.Trial;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.Isolation;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The laboratory of the cluster. It founds a cluster on a [Rack], puts it under [ClusterLoad], and
/// lets a [ClusterNemesis] inject faults. After some rounds it checks everything, and a new cluster
/// begins. Confined to the main thread.
///
/// Three servers run in network namespaces, each on its own file system, under 200 calls a second.
/// The faults are `kill`, `pause`, `cut`, `one-way`, `bridge`, `slow-disk`, `hand-over`, `stop`,
/// `wipe` and `power-cut`, and mostly hit the leader. All nodes and a watch must have each
/// acknowledged write once, and each key's history must be linearizable. The cluster must recover
/// within a minute of each fault. One client's writes are cut off, delayed and duplicated by
/// proxies. A kill, a stop or a hand-over must cause no error for the clients that know all nodes.
@Command(
        name = "cluster",
        description =
                "Kills, pauses and cuts off the nodes of a loaded cluster, and checks every reply to its clients.")
public final class ClusterLab implements Callable<Integer> {
    private static final String UNDECIDED = "stores whose histories were not decided";

    @Option(names = "--rounds", paramLabel = "N", description = "Faults of all kinds (default ${DEFAULT-VALUE}).")
    private int rounds = 100;

    @Option(
            names = "--faults",
            paramLabel = "KIND=N",
            split = ",",
            description = "These faults in place of --rounds: kill, pause, cut, one-way, bridge, slow-disk, hand-over,"
                    + " stop, wipe, power-cut.")
    private Map<String, Integer> faults = new HashMap<>();

    @Option(names = "--minutes", paramLabel = "N", description = "Begin no round after this time (default: any time).")
    private int minutes = (int) Duration.ofDays(365).toMinutes();

    @Option(
            names = "--rounds-per-store",
            paramLabel = "N",
            description = "Rounds until all is checked and a new cluster begins (default ${DEFAULT-VALUE}).")
    private int roundsPerStore = 50;

    @Option(names = "--rate", paramLabel = "N", description = "Calls in a second (default ${DEFAULT-VALUE}).")
    private int perSecond = 200;

    @Option(names = "--seed", paramLabel = "N", description = "Faults, victims and moments (default: the time).")
    private long seed = System.currentTimeMillis();

    @Option(names = "--keep", description = "Keep the disks and the logs, even if nothing is wrong.")
    private boolean keep;

    private final Findings findings = new Findings("Longboat");
    private final long started = System.nanoTime();

    @Override
    public Integer call() throws Exception {
        if (rounds < 0 || roundsPerStore < 1 || perSecond < 1) {
            throw new IllegalArgumentException("--rounds, --rounds-per-store and --rate must be positive");
        }
        Random random = new Random(seed);
        Deque<FaultKind> ahead = new ArrayDeque<>(draw(random));
        Optional<String> missing = Rack.missing();
        if (missing.isEmpty() && !Isolation.isInEffect()) {
            return Isolation.runAgain("-XX:TieredStopAtLevel=1");
        }
        Plan plan = new Plan();
        plan.seed = seed;
        return new Trial("A cluster of three under faults", plan).runAlone(missing, _ -> {
            try (Rack rack = new Rack()) {
                while (goesOn(ahead)) {
                    roundsOfAStore(rack, ahead, random);
                }
                if (keep || !findings.isClean()) {
                    rack.keep();
                }
            }
            return findings;
        });
    }

    private List<FaultKind> draw(Random random) {
        Map<FaultKind, Integer> counts = new HashMap<>();
        faults.forEach((name, count) -> counts.put(FaultKind.named(name), count));
        return counts.isEmpty() ? FaultKind.draw(rounds, random) : FaultKind.draw(counts, random);
    }

    private boolean goesOn(Deque<FaultKind> ahead) {
        return !ahead.isEmpty()
                && findings.isClean()
                && System.nanoTime() - started < Duration.ofMinutes(minutes).toNanos();
    }

    private void roundsOfAStore(Rack rack, Deque<FaultKind> ahead, Random random) throws InterruptedException {
        findings.store();
        try (Cluster cluster = rack.found();
                ClusterLoad load = new ClusterLoad(cluster, perSecond, random.nextLong(), findings)) {
            ClusterNemesis nemesis = new ClusterNemesis(rack, cluster, load, random, findings);
            for (int i = 0; i < roundsPerStore && goesOn(ahead); i++) {
                round(nemesis, ahead);
            }
            load.checker();
            findings.count(UNDECIDED, 0);
        } catch (IOException e) {
            findings.count(UNDECIDED, 1);
            findings.tally().compared(false, () -> "round " + findings.rounds() + ": " + e.getMessage());
        }
    }

    private void round(ClusterNemesis nemesis, Deque<FaultKind> ahead) throws IOException, InterruptedException {
        findings.round();
        FaultKind faultKind = ahead.remove();
        int all = findings.rounds() + ahead.size();
        LocalTime now = LocalTime.now(ZoneOffset.UTC);
        System.err.printf(Locale.ROOT, "%tT.%<tL %d/%d %s: ", now, findings.rounds(), all, faultKind);
        String story = "failed";
        long begun = System.nanoTime();
        try {
            story = nemesis.endure(faultKind);
        } finally {
            System.err.println(story);
        }
        findings.time("a round", Duration.ofNanos(System.nanoTime() - begun));
    }
}

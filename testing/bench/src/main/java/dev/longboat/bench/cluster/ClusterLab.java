package dev.longboat.bench.cluster;

import dev.longboat.bench.checking.Lab;
import dev.longboat.bench.checking.Trial;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.Isolation;
import dev.longboat.rig.LoopDisk;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The fault test of a cluster. It founds a cluster on a [Rack], puts it under [ClusterLoad], and
/// lets a [ClusterNemesis] inject faults. After some rounds it checks everything, and a new cluster
/// begins. Confined to the main thread.
///
/// Three servers run in network namespaces, each on its own file system, under 200 calls a second.
/// The faults are those of [FaultKind], and mostly hit the leader. All nodes and a watch must have
/// each acknowledged write once, and each key's history must be linearizable. The cluster must
/// recover within a minute of each fault. One client's writes are cut off, delayed and duplicated
/// by proxies. A kill, a stop or a hand-over must cause no error for clients that know all nodes.
public final class ClusterLab extends Lab {
    private static final String UNDECIDED = "stores whose histories were not decided";
    private static final int CALLS_PER_SECOND = 200;

    private final List<FaultKind> faults;

    /// @param counts how often each kind of fault strikes; empty for the usual mixture
    public ClusterLab(Trial trial, Map<String, Integer> counts) {
        super(trial);
        this.faults = FaultKind.draw(counts, trial.rounds, random);
        trial.rounds = faults.size();
    }

    /// Says what this machine lacks for this; empty when it has everything.
    public static Optional<String> missing() {
        return Isolation.missing()
                .or(() -> LoopDisk.missing(LoopDisk.FileSystem.EXT4))
                .or(() -> Tool.missing("nft", "fsfreeze"));
    }

    /// Makes all rounds. This process must run in [Isolation].
    public void run() throws IOException, InterruptedException {
        try (Rack rack = new Rack()) {
            while (trial.goesOn()) {
                roundsOfAStore(rack);
            }
            for (Rack.Slot slot : rack.slots()) {
                trial.keepIfWanted(slot.disk()::keep, slot.disk().directory());
            }
        }
    }

    private void roundsOfAStore(Rack rack) throws InterruptedException {
        findings.count("stores", 1);
        try (Cluster cluster = rack.found();
                ClusterLoad load = new ClusterLoad(cluster, CALLS_PER_SECOND, random.nextLong(), findings)) {
            ClusterNemesis nemesis = new ClusterNemesis(rack, cluster, load, random, findings);
            for (int i = 0; i < Trial.ROUNDS_PER_STORE && trial.goesOn(); i++) {
                FaultKind fault = faults.get(findings.rounds());
                findings.round();
                LocalTime now = LocalTime.now(ZoneOffset.UTC);
                System.err.printf(Locale.ROOT, "%tT.%<tL %d/%d %s: ", now, findings.rounds(), trial.rounds, fault);
                System.err.println(nemesis.endure(fault));
            }
            load.checker();
            findings.count(UNDECIDED, 0);
        } catch (IOException e) {
            findings.count(UNDECIDED, 1);
            tally.failed("round " + findings.rounds(), e);
        }
    }
}

package dev.longboat.bench.cluster;

import dev.longboat.bench.checking.Lab;
import dev.longboat.bench.checking.Trial;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.FileDamage;
import dev.longboat.rig.Node;
import dev.longboat.rig.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/// Damages one file after another in a loaded cluster, then replaces every node, and at last reads
/// every acknowledged version at every node. Confined to the main thread.
public final class DamageLab extends Lab {
    /// A disk that needs many more repairs counts as failing, and gets none.
    private static final int ROUNDS_PER_STORE = 30;

    private static final int CALLS_PER_SECOND = 100;

    public DamageLab(Trial trial) {
        super(trial);
    }

    /// Makes all rounds, or ends with the first store that has a violation.
    public void run() throws IOException {
        List<FileDamage> damages = FileDamage.draw(List.of(FileDamage.Part.values()), trial.rounds, random);
        findings.count(DamageRound.ENDED, 0);
        while (trial.goesOn()) {
            try (Scratch scratch = new Scratch()) {
                roundsOfAStore(scratch.directory(), damages);
                trial.keepIfWanted(scratch::keep, scratch.directory());
            }
        }
    }

    private void roundsOfAStore(Path directory, List<FileDamage> damages) {
        findings.count("stores", 1);
        try (Cluster cluster = Cluster.found(directory, Rack::frugal);
                VersionLoad load = new VersionLoad(cluster.endpoints(), tally)) {
            load.fill();
            load.start(CALLS_PER_SECOND, new Random(random.nextLong()));
            for (int i = 0; i < ROUNDS_PER_STORE && trial.goesOn(); i++) {
                round(cluster, load, damages.get(findings.rounds()));
            }
            for (Node node : cluster.nodes()) {
                new DamageRound(cluster, load, node, findings).replace();
                report(node + " is replaced", load);
            }
            List<VersionLoad.Version> versions = load.finish();
            for (Node node : cluster.nodes()) {
                try (LongboatClient client = DamageRound.connect(node)) {
                    versions.parallelStream().forEach(version -> load.read(client, version));
                }
            }
            findings.count("versions read at every node in the end", versions.size());
        } catch (IOException | LongboatException e) {
            tally.failed("round " + findings.rounds(), e);
        }
    }

    private void round(Cluster cluster, VersionLoad load, FileDamage damage) throws IOException {
        findings.round();
        Node leader = cluster.awaitWhole();
        Node victim = random.nextBoolean() ? leader : cluster.others(leader).get(random.nextInt(Cluster.NODES - 1));
        String role = victim.equals(leader) ? "leader" : "follower";
        LocalTime now = LocalTime.now(ZoneOffset.UTC);
        System.err.printf(
                Locale.ROOT, "%tT %d/%d %s %s, %s: ", now, findings.rounds(), trial.rounds, role, victim, damage);
        report(new DamageRound(cluster, load, victim, findings).run(damage, random), load);
    }

    private void report(String story, VersionLoad load) {
        System.err.println(story);
        List<String> failures = load.takeFailures();
        failures.stream().distinct().forEach(failure -> System.err.println("    a call has failed: " + failure));
        findings.count("calls that failed", failures.size());
    }
}

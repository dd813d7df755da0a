package dev.longboat.labs.damage;

import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.labs.cluster.Rack;
import dev.longboat.labs.run.Findings;
import dev.longboat.labs.run.Plan;
import dev.longboat.labs.run.Trial;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.Node;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Damages one file after another in a loaded cluster, then replaces every node, and at last reads
/// every acknowledged version at every node. Confined to the main thread.
@Command(
        name = "damage",
        description = "Damages files of a loaded cluster, replaces every node, and reads every version at each.")
public final class DamageLab implements Callable<Integer> {
    /// A disk that needs many more repairs counts as failing, and gets none.
    private static final int ROUNDS_PER_STORE = 30;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Damages; a new cluster begins after 30 (default ${DEFAULT-VALUE}).")
    private int rounds = ROUNDS_PER_STORE;

    @Option(names = "--parts", paramLabel = "PART", split = ",", description = "Only these: ${COMPLETION-CANDIDATES}.")
    private List<FileDamage.Part> parts = List.of(FileDamage.Part.values());

    @Option(names = "--minutes", paramLabel = "N", description = "Begin no round after this time (default: any time).")
    private int minutes = (int) Duration.ofDays(365).toMinutes();

    @Option(names = "--rate", paramLabel = "N", description = "Calls in a second (default ${DEFAULT-VALUE}).")
    private int perSecond = 100;

    @Option(names = "--seed", paramLabel = "N", description = "Damages and victims (default: the time).")
    private long seed = System.currentTimeMillis();

    @Option(names = "--keep", description = "Keep the directories and the logs, even if nothing is wrong.")
    private boolean keep;

    private final Findings findings = new Findings("Longboat");
    private final long startedNanos = System.nanoTime();

    @Override
    public Integer call() throws Exception {
        if (rounds < 0 || perSecond < 1) {
            throw new IllegalArgumentException("--rounds and --rate must be positive");
        }
        Plan plan = new Plan();
        plan.seed = seed;
        Random random = new Random(seed);
        List<FileDamage> damages = FileDamage.draw(parts, rounds, random);
        findings.count(DamageRound.ENDED, 0);
        return new Trial("A cluster of three with damaged files", plan).runAlone(Optional.empty(), _ -> {
            for (int first = 0; first < rounds && goesOn(); first += ROUNDS_PER_STORE) {
                try (Scratch scratch = new Scratch()) {
                    if (keep) {
                        scratch.keep(); // Even if the run is interrupted.
                    }
                    roundsOfAStore(
                            scratch.directory(),
                            damages.subList(first, Math.min(rounds, first + ROUNDS_PER_STORE)),
                            random);
                    if (keep || !findings.isClean()) {
                        scratch.keep();
                        System.err.println("The directories and logs stay in " + scratch.directory());
                    }
                }
            }
            return findings;
        });
    }

    private boolean goesOn() {
        return findings.isClean()
                && System.nanoTime() - startedNanos
                        < Duration.ofMinutes(minutes).toNanos();
    }

    private void roundsOfAStore(Path directory, List<FileDamage> damages, Random random) {
        findings.store();
        try (Cluster cluster = Cluster.found(
                        directory,
                        (ServerSettings usual) ->
                                new ServerSettings(usual.data(), usual.log(), Rack.FRUGAL, Rack.OPTIONS));
                VersionLoad load = new VersionLoad(cluster.endpoints(), findings.tally())) {
            load.fill();
            load.start(perSecond, new Random(random.nextLong()));
            for (FileDamage damage : damages) {
                if (goesOn()) {
                    round(cluster, load, damage, random);
                }
            }
            List<DamageRound> everyNode = cluster.nodes().stream()
                    .map(node -> new DamageRound(cluster, load, node, findings))
                    .toList();
            for (DamageRound each : everyNode) {
                each.replace();
                report(each.node() + " is replaced", load);
            }
            List<VersionLoad.Version> versions = load.finish();
            for (DamageRound each : everyNode) {
                try (LongboatClient client = each.connect()) {
                    versions.parallelStream().forEach(version -> load.read(client, version));
                }
            }
            findings.count("versions read at every node in the end", versions.size());
        } catch (IOException | LongboatException e) {
            findings.tally().compared(false, () -> "round " + findings.rounds() + ": " + e);
        }
    }

    private void round(Cluster cluster, VersionLoad load, FileDamage damage, Random random) throws IOException {
        findings.round();
        Node leader = cluster.awaitWhole();
        boolean atLeader = random.nextBoolean();
        Node victim = atLeader ? leader : cluster.others(leader).get(random.nextInt(Cluster.NODES - 1));
        System.err.printf(
                Locale.ROOT,
                "%tT %d/%d %s %s, %s: ",
                LocalTime.now(ZoneOffset.UTC),
                findings.rounds(),
                rounds,
                atLeader ? "leader" : "follower",
                victim,
                damage);
        report(new DamageRound(cluster, load, victim, findings).run(damage, random), load);
    }

    private void report(String story, VersionLoad load) {
        System.err.println(story);
        List<String> failures = load.takeFailures();
        failures.stream().distinct().forEach(failure -> System.err.println("    a call has failed: " + failure));
        findings.count("calls that failed", failures.size());
    }
}

package dev.longboat.bench.hostile;

import dev.longboat.bench.checking.Findings;
import dev.longboat.bench.checking.Trial;
import dev.longboat.bench.hostile.honest.Complaints;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/// Lets honest clients share a server with hostile ones, in rounds. Confined to the main thread.
///
/// Honest clients work all the time, in turn beside twenty honest and twenty hostile ones. A seed
/// draws each round's attack and settings.
///
/// `--list` names the attacks, and `--only` chooses some. It is a violation if an
/// answer is wrong; if honest clients get less than a quarter of their throughput, more than ten
/// times their p99 (250 ms is always allowed), or 1 % of refusals; if the server exits or fails its
/// health check for three seconds; or if it keeps heap, descriptors or disk space after the
/// attackers have left. Times are not judged if other programs used more than a tenth of the CPU,
/// unless you pass `--busy`.
public final class HostileLab {
    /// The logger of gRPC. It is turned off, because it would report every hostile client that is
    /// cut off.
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    /// If other programs use more than this share of the processors, measured times prove nothing.
    private static final double OTHERS_MAX = 0.1;

    private static final int HOSTILE_CLIENTS = 20;
    private static final List<String> HEAPS = List.of("300m", "1g");

    @Option(names = "--list", description = "For hostile: name the attacks, and attack nobody.")
    private boolean list;

    @Option(names = "--only", paramLabel = "ATTACK", split = ",", description = "For hostile: only these attacks.")
    private List<String> only = List.of();

    @Option(names = "--seconds", paramLabel = "N", description = "For hostile: length of a slice (default 6).")
    private int seconds = 6;

    @Option(names = "--slices", paramLabel = "N", description = "For hostile: slices of either kind (default 2).")
    private int slices = 2;

    @Option(names = "--busy", description = "For hostile: judge times even if other programs use the processors.")
    private boolean busy;

    /// Makes the rounds, and returns the exit code. A violation does not end them.
    public int run(Trial trial) throws Exception {
        GRPC.setLevel(Level.OFF);
        if (list) {
            AbuseKind.ALL.forEach(kind -> System.out.printf("%-24s %s%n", kind.name(), kind.words()));
            return 0;
        }
        List<AbuseKind> choices = choices();
        return trial.run("Hostile clients", Tool.missing("prlimit"), () -> {
            List<AbuseScenario> scenarios = AbuseScenario.draw(trial.seed, trial.rounds, choices, HEAPS);
            for (int i = 0; i < scenarios.size() && trial.hasTime(); i++) {
                try (Scratch scratch = new Scratch()) {
                    run(scenarios.get(i), scratch.directory(), trial);
                }
            }
            List<String> left = AbuseScenario.notTried(choices, scenarios.subList(0, trial.findings.rounds()));
            if (!left.isEmpty()) {
                System.err.println("These attacks were not tried: " + String.join(",", left));
            }
        });
    }

    private List<AbuseKind> choices() {
        Map<String, AbuseKind> kinds = AbuseKind.ALL.stream().collect(Collectors.toMap(AbuseKind::name, kind -> kind));
        only.stream().filter(name -> !kinds.containsKey(name)).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("no attack is called " + name + "; --list names them");
        });
        return only.isEmpty() ? AbuseKind.ALL : only.stream().map(kinds::get).toList();
    }

    private void run(AbuseScenario scenario, Path directory, Trial trial) throws Exception {
        Findings findings = trial.findings;
        findings.round();
        AbuseKind kind = scenario.abuseKind();
        String occasion = "seed " + trial.seed + ", round " + findings.rounds() + ", " + kind;
        ServerSettings settings = ServerSettings.below(directory)
                .arguments(scenario.settings().toArray(String[]::new))
                .with("LB_HEAP", scenario.heap())
                .limits(new ServerSettings.Limits(0, kind.setup().filesMax()));
        System.err.printf(
                "%s: clients %s (%s); %s; %s%n",
                occasion, kind.words(), scenario.intensity(), settings.summary(), scenario.neighbours());
        AbuseRun.Crowd crowd = new AbuseRun.Crowd(trial.clients, HOSTILE_CLIENTS, Duration.ofSeconds(seconds), slices);
        Complaints complaints = new Complaints(occasion, findings.tally());
        int before = findings.tally().violations().size();
        Processors start = Processors.now();
        System.err.println("    " + new AbuseRun(scenario, crowd, complaints).run(settings));
        judgeTimes(complaints, Processors.now().othersSince(start), findings);
        findings.tally().violations().stream()
                .skip(before)
                .forEach(violation -> System.err.println("    " + violation));
    }

    private void judgeTimes(Complaints complaints, double others, Findings findings) {
        if (busy || others < OTHERS_MAX) {
            complaints.reportLate();
            return;
        }
        findings.count("rounds in which no times were judged", 1);
        System.err.printf(
                "    other programs used %.0f%% of the processors, so times are not judged (%d would be too long)%n",
                100 * others, complaints.late());
    }
}

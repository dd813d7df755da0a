package dev.longboat.labs.hostile;

import dev.longboat.labs.hostile.honest.Complaints;
import dev.longboat.labs.hostile.honest.Neighbour;
import dev.longboat.labs.hostile.honest.ServiceLevel;
import dev.longboat.labs.run.Findings;
import dev.longboat.labs.run.Plan;
import dev.longboat.labs.run.Trial;
import dev.longboat.labs.volumes.PlainVolume;
import dev.longboat.labs.volumes.Volume;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Lets honest clients share a server with hostile ones, in rounds. Confined to the main thread.
///
/// Honest clients work all the time, in turn beside twenty honest and twenty hostile ones. A seed
/// draws each round's attack and settings.
///
/// `lbbench hostile --list` names the attacks, and `--only` chooses some. It is a violation if an
/// answer is wrong; if honest clients get less than a quarter of their throughput, more than ten
/// times their p99 (250 ms is always allowed), or 1 % of refusals; if the server exits or fails its
/// health check for three seconds; or if it keeps heap, descriptors or disk space after the
/// attackers have left. Times are not judged if other programs used more than a tenth of the CPU,
/// unless you pass `--busy`.
@Command(
        name = "hostile",
        description = "Lets honest clients share a server with hostile ones: they are answered right, and in time.")
public final class HostileLab implements Callable<Integer> {
    /// The logger of gRPC. It is turned off, because it would report every hostile client that is
    /// cut off.
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    /// If other programs use more than this share of the processors, measured times prove nothing.
    private static final double OTHERS_MAX = 0.1;

    @Option(
            names = "--only",
            paramLabel = "ATTACK",
            split = ",",
            description = "Of all attacks only these; --list names them.")
    private List<String> only = List.of();

    @Option(
            names = "--beside",
            paramLabel = "CLIENT",
            split = ",",
            description = "Honest clients in place of the drawn ones: ${COMPLETION-CANDIDATES}.")
    private List<Neighbour> beside = List.of();

    @Option(names = "--list", description = "Name the attacks, and attack nobody.")
    private boolean list;

    @Option(names = "--heap", paramLabel = "SIZE", split = ",", description = "Heaps to draw from (default 300m,1g).")
    private List<String> heaps = List.of("300m", "1g");

    @Option(names = "--server", paramLabel = "FILE", description = "The lbserver to start (default: of this build).")
    private Path server = ServerSettings.ours();

    @Option(names = "--hostile", paramLabel = "N", description = "Hostile clients at once (default ${DEFAULT-VALUE}).")
    private int hostile = 20;

    @Option(names = "--seconds", paramLabel = "N", description = "Length of a slice (default ${DEFAULT-VALUE}).")
    private int seconds = 6;

    @Option(names = "--slices", paramLabel = "N", description = "Slices of either kind (default ${DEFAULT-VALUE}).")
    private int slices = 2;

    @Option(names = "--busy", description = "Judge times even if other programs use the processors.")
    private boolean busy;

    @Mixin
    private Plan plan = new Plan();

    @Override
    public Integer call() throws Exception {
        GRPC.setLevel(Level.OFF);
        if (list) {
            AbuseKind.ALL.forEach(kind -> System.out.printf("%-24s %s%n", kind.name(), kind.words()));
            return 0;
        }
        List<AbuseScenario> scenarios = AbuseScenario.draw(plan.seed, plan.rounds, choices(), heaps).stream()
                .map(scenario -> beside.isEmpty() ? scenario : scenario.beside(beside))
                .toList();
        return new Trial("Hostile clients", plan).runAlone(missing(), _ -> {
            Findings findings = new Findings("Longboat");
            try (Volume volume = new PlainVolume()) {
                for (AbuseScenario scenario : scenarios) {
                    if (plan.hasTimeFor(findings)) {
                        run(scenario, volume, findings);
                    }
                }
            }
            List<String> left = AbuseScenario.notTried(choices(), scenarios.subList(0, findings.rounds()));
            if (!left.isEmpty()) {
                System.err.println("These attacks were not tried: " + String.join(",", left));
            }
            return findings;
        });
    }

    private List<AbuseKind> choices() {
        Map<String, AbuseKind> kinds = AbuseKind.ALL.stream().collect(Collectors.toMap(AbuseKind::name, kind -> kind));
        only.stream().filter(name -> !kinds.containsKey(name)).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("no attack is called " + name + "; --list names them");
        });
        return only.isEmpty() ? AbuseKind.ALL : only.stream().map(kinds::get).toList();
    }

    private static Optional<String> missing() {
        return Tool.find("prlimit").isPresent() ? Optional.empty() : Optional.of("there is no prlimit");
    }

    private void run(AbuseScenario scenario, Volume volume, Findings findings) throws Exception {
        volume.renew();
        findings.store();
        findings.round();
        String occasion = "seed " + plan.seed + ", round " + findings.rounds() + ", " + scenario.abuseKind();
        System.err.printf(
                "%s: %d clients %s (%s); heap %s, %s; neighbours %s%n",
                occasion,
                hostile,
                scenario.abuseKind().words(),
                scenario.intensity(),
                scenario.heap(),
                String.join(" ", scenario.settings()),
                scenario.neighbours().stream().map(Neighbour::text).sorted().toList());
        ServerSettings settings = new ServerSettings(volume.data(), volume.log(), Map.of(), scenario.settings())
                .with("LB_HEAP", scenario.heap())
                .limits(new ServerSettings.Limits(
                        0, scenario.abuseKind().setup().filesMax()))
                .launcher(server);
        AbuseRun.Crowd crowd = new AbuseRun.Crowd(plan.clients, hostile, Duration.ofSeconds(seconds), slices);
        Complaints complaints = new Complaints(occasion, findings.tally());
        int before = findings.tally().violations().size();
        Processors start = Processors.now();
        String went = new AbuseRun(scenario, crowd, ServiceLevel.Terms.USUAL, complaints).run(settings);
        System.err.println("    " + went);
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

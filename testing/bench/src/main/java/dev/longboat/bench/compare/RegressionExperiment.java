package dev.longboat.bench.compare;

import dev.longboat.api.Key;
import dev.longboat.bench.load.Clients;
import dev.longboat.bench.load.LiveLine;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.systems.Contestant;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Compares two builds in rounds of short experiments. Confined to the main thread.
///
/// Every round has new servers, because two processes of one build differ by what their JITs
/// happen to compile, which slices of one process do not show. The builds go first in turn.
@Command(
        name = "regression",
        description = {
            "This build beside another: quiet, busy and just restarted, in about 16 minutes.",
            "The exit code is 1 if a figure is worse by more than the noise."
        })
public final class RegressionExperiment implements Callable<Integer> {
    @Option(names = "--old", required = true, paramLabel = "FILE", description = "The lbserver to compare with.")
    private Path baseline = Path.of("");

    @Option(names = "--new", paramLabel = "FILE", description = "The lbserver to judge (default: that of this build).")
    private Path candidate = ServerSettings.ours();

    @Option(names = "--rounds", paramLabel = "N", description = "Repetitions (default ${DEFAULT-VALUE}).")
    private int rounds = 6;

    @Option(
            names = "--scale",
            paramLabel = "FACTOR",
            description = "Multiplies the times and the pairs of a round (default ${DEFAULT-VALUE}).")
    private double scale = 1;

    @Option(
            names = "--accept",
            paramLabel = "TEXT",
            description = "Figures whose name begins so may be worse. May be given again.")
    private List<String> accepted = List.of();

    @Option(names = "--out", paramLabel = "DIR", description = "Where the results go (default ${DEFAULT-VALUE}).")
    private Path out = Path.of("target", "regression");

    @Option(names = "--resume", description = "Keep the finished rounds, which must be of the same two builds.")
    private boolean resume;

    @Override
    public Integer call() throws Exception {
        if (!(rounds >= 2 && scale >= 0.01)) {
            throw new IllegalArgumentException("--rounds must be 2 or more, and --scale 0.01 or more");
        }
        String compared = aotCache(baseline) + "\n" + aotCache(candidate) + "\nscale " + scale + "\n";
        if (!resume) {
            for (int round = 1; Files.exists(directory(round)); round++) {
                Files.deleteIfExists(finished(round));
            }
        }
        RegressionReport report = new RegressionReport(accepted);
        List<String> builds = List.of(RegressionReport.OLD, RegressionReport.NEW);
        boolean isWarm = false;
        for (int round = 1; round <= rounds; round++) {
            if (!Files.exists(finished(round))) {
                if (!isWarm) { // This program's own JIT would slow the build that goes first.
                    busy(List.of(RegressionReport.OLD), out.resolve("warm-up"));
                    isWarm = true;
                }
                System.err.println("round " + round + " of " + rounds);
                measure(round % 2 == 1 ? builds : builds.reversed(), directory(round));
                Files.writeString(finished(round), compared);
            } else if (!Files.readString(finished(round)).equals(compared)) {
                throw new IllegalArgumentException(
                        "round " + round + " was measured with other builds or another --scale. Leave out --resume");
            }
            report.add(new Results(directory(round)));
        }
        System.out.println("old: " + baseline + "\nnew: " + candidate);
        report.table().print();
        List<String> failures = report.failures();
        System.out.println();
        failures.forEach(name -> System.out.println("Worse by more than the noise: " + name));
        return failures.isEmpty() ? 0 : 1;
    }

    private Path directory(int round) {
        return out.resolve("round-" + round);
    }

    private Path finished(int round) {
        return directory(round).resolve("finished");
    }

    /// Returns the path and the time of a build's AOT cache, which every build makes anew. It looks
    /// at a running server, because Java silently ignores a cache that it cannot use.
    private static String aotCache(Path lbserver) throws IOException {
        if (!Files.isRegularFile(lbserver) || !Files.isExecutable(lbserver)) {
            throw new IllegalArgumentException(lbserver + " is no program");
        }
        try (Scratch scratch = new Scratch();
                ServerProcess server = ServerProcess.start(
                        ServerSettings.below(scratch.directory()).launcher(lbserver), Key.of("absent"))) {
            Path cache = Files.readAllLines(Path.of("/proc/" + server.pid() + "/maps")).stream()
                    .filter(mapping -> mapping.endsWith("/lbserver.aot"))
                    .map(mapping -> Path.of(mapping.substring(mapping.indexOf('/'))))
                    .findAny()
                    .orElseThrow(() -> new IllegalArgumentException(
                            lbserver + " runs without its AOT cache. Run scripts/preload of that build"));
            return cache + " " + Files.getLastModifiedTime(cache);
        }
    }

    private void measure(List<String> builds, Path directory) throws Exception {
        run(
                new ScaleExperiment(),
                directory,
                systems(builds, ""),
                "--as=" + RegressionReport.QUIET
                        + " --pairs=100 --clients=1 --rate=50 --reads=50 --settle=0 --slices=2 --warm-up=" + 10 * scale
                        + " --seconds=" + 3 * scale);
        busy(builds, directory);
        for (String build : builds) {
            equalWork(build, new Results(directory));
        }
        run(
                new RestartExperiment(),
                directory,
                systems(builds, ""),
                "--times=1 --uncached=0 --pairs=" + Math.round(20_000 * scale) + " --gets=" + Math.round(300 * scale));
    }

    private void busy(List<String> builds, Path directory) throws Exception {
        run(
                new ScaleExperiment(),
                directory,
                systems(builds, "", "/session"),
                "--as=" + RegressionReport.BUSY + " --clients=1,32 --reads=100,50 --slices=2 --pairs="
                        + Math.round(10_000 * scale)
                        + " --settle=0 --traffic=" + 15 * scale + " --warm-up=" + 0.3 * scale + " --seconds="
                        + 0.6 * scale);
    }

    /// Makes a fixed number of calls at a new server, as fast as it takes them. In a fixed time,
    /// the faster build would write more, and so need more memory.
    private void equalWork(String build, Results results) throws IOException, InterruptedException {
        Contestant server = Contestant.parse(build + "/session=" + launcher(build));
        Workload workload = Workload.of(Math.round(10_000 * scale), 512)
                .withReadPercent(50)
                .withClients(8)
                .withInFlight(32)
                .withOperations(Math.round(200_000 * scale));
        LiveLine line = LiveLine.here();
        try (StoresUnderTest started = StoresUnderTest.open(List.of(server), workload, line);
                Clients clients = new Clients(started.target(server), server.door(), workload)) {
            line.begin("equal work for " + build);
            Row cell = Results.cell(RegressionReport.EQUAL_WORK, build, workload);
            results.forget(Sheet.FIGURES, row -> row.has(cell));
            results.add(cell, List.of(clients.run(Duration.ofHours(1), line)));
        }
        line.end();
    }

    private Path launcher(String build) {
        return build.equals(RegressionReport.OLD) ? baseline : candidate;
    }

    private List<String> systems(List<String> builds, String... doors) {
        return Stream.of(doors)
                .flatMap(door -> builds.stream().map(build -> "--systems=" + build + door + "=" + launcher(build)))
                .toList();
    }

    /// Runs an experiment without printing its tables.
    private static void run(Callable<Integer> experiment, Path directory, List<String> systems, String options)
            throws Exception {
        List<String> words = new ArrayList<>(systems);
        words.addAll(List.of(options.split(" ")));
        words.addAll(List.of("--value-bytes=512", "--out=" + directory));
        PrintStream usual = System.out;
        System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        try {
            CommandLine.populateCommand(experiment, words.toArray(String[]::new))
                    .call();
        } finally {
            System.setOut(usual);
        }
    }
}

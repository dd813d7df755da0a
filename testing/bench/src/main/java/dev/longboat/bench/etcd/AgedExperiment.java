package dev.longboat.bench.etcd;

import dev.longboat.bench.results.Facts;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.labs.Labs;
import dev.longboat.rig.EtcdApi;
import dev.longboat.rig.Peer;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures lists, counts, locks and queues in a store with a day of history, beside etcd and
/// beside a store with a tenth of that history. Confined to the main thread.
@Command(
        name = AgedExperiment.NAME,
        description = {
            "Lists, counts, locks and queues after a busy day, beside etcd and beside a tenth of the history.",
            "Exits with 1 if a call is refused or an aim is missed. scripts/etcd-tool etcd installs etcd."
        })
public final class AgedExperiment implements Callable<Integer> {
    public static final String NAME = "aged";

    private static final int WARM_UP_OBJECTS = 1000;
    private static final double WARM_UP_DAYS = 0.002;
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// What `--without` can leave out.
    enum Part {
        ETCD,
        TENTH,
        RESTART
    }

    @Option(
            names = "--scenes",
            split = ",",
            paramLabel = "NAME",
            description = "Some of ${COMPLETION-CANDIDATES} (default all).")
    private Set<AgedScene> scenes = new LinkedHashSet<>(List.of(AgedScene.values()));

    @Option(
            names = "--days",
            paramLabel = "D",
            description = "Length of the history, such as 0.1. A day leaves 300,000 or more dead keys or versions"
                    + " in each scene (default ${DEFAULT-VALUE}).")
    private double days = 1;

    @Option(
            names = "--objects",
            paramLabel = "N",
            description = "Live keys of the scene objects (default ${DEFAULT-VALUE}).")
    private int objects = 150_000;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "Time for each job, shared by the servers (default ${DEFAULT-VALUE}).")
    private double seconds = 4;

    @Option(
            names = "--calls",
            paramLabel = "N",
            description = "Fewest calls of a job, however long they take (default ${DEFAULT-VALUE}).")
    private int calls = 5;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            description = "Time for each job on other keys before any load, for the JIT (default ${DEFAULT-VALUE}).")
    private double warmUp = 3;

    @Option(
            names = "--without",
            split = ",",
            paramLabel = "PART",
            description = "Leaves out some of etcd, tenth, restart.")
    private Set<Part> without = new LinkedHashSet<>();

    @Option(names = "--lbserver", paramLabel = "FILE", description = "The lbserver of another build.")
    private Path lbserver = ServerSettings.ours();

    @Option(names = "--ignore-aims", description = "Exit with 0 although an aim for the speed is missed.")
    private boolean ignoreAims;

    @Option(names = "--out", paramLabel = "DIR", description = "Where the results go (default ${DEFAULT-VALUE}).")
    private Path out = Path.of("target", "bench");

    @Option(names = "--resume", description = "Measure nothing if a run without refusals has left its results there.")
    private boolean resume;

    private final AgedReport report = new AgedReport();
    private final List<AgedServer> servers = new ArrayList<>();
    private final long startNanos = System.nanoTime();

    @Override
    public Integer call() throws IOException {
        checkOptions();
        Results results = new Results(out);
        Rows earlier = results.rows(Sheet.AGED);
        if (resume && !earlier.isEmpty() && earlier.most("refused") == 0) {
            AgedReport.warmTable(earlier).print();
            AgedReport.restartedTable(earlier).print();
            return 0;
        }
        if (!without.contains(Part.ETCD)) {
            Optional<String> missing = Peer.ETCD.missing();
            if (missing.isPresent()) {
                System.err.println(missing.get() + ". Run scripts/etcd-tool etcd, or add --without etcd.");
                return Labs.NOT_RUN;
            }
            System.out.println(Peer.ETCD.settings());
        }
        System.out.printf(Locale.ROOT, "days of history: %s; objects: %,d%n", days, objects);
        try {
            startServers();
            if (warmUp > 0) {
                warmUpServers();
            }
            scenes.forEach(this::loadAndMeasure);
            report.printWarm();
            if (!without.contains(Part.RESTART)) {
                measureRestarts();
                report.printRestarted();
            }
        } finally {
            for (AgedServer server : servers) {
                server.close();
            }
        }
        results.forget(NAME);
        results.append(Sheet.AGED, report.rows());
        Facts.write(results, NAME, days + " days of history, " + seconds + " s for each job", List.of());
        System.out.println(
                "\nEvery response was right. Aims missed: " + report.misses().size());
        report.misses().forEach(System.out::println);
        return report.misses().isEmpty() || (ignoreAims && !report.hasRefusals()) ? 0 : 1;
    }

    private void checkOptions() {
        if (!(days > 0 && objects > 0 && calls > 0)) {
            throw new IllegalArgumentException("--days, --objects and --calls must be above 0");
        }
        if (!(seconds >= 0 && warmUp >= 0)) {
            throw new IllegalArgumentException("--seconds and --warm-up must be 0 or more");
        }
        if (!Files.isRegularFile(lbserver) || !Files.isExecutable(lbserver)) {
            throw new IllegalArgumentException("--lbserver: " + lbserver + " is no program");
        }
    }

    private void startServers() throws IOException {
        progress("starting the servers");
        AgedServer.Launcher ours = directory -> EtcdApi.launchLongboat(lbserver, directory);
        servers.add(new AgedServer(AgedReport.LONGBOAT, ours));
        if (!without.contains(Part.ETCD)) {
            servers.add(new AgedServer(
                    AgedReport.ETCD,
                    directory -> Peer.ETCD.launchForBatches(
                            AgedScene.TXN_OPERATIONS, directory.resolve("data"), directory.resolve("log"))));
        }
        if (!without.contains(Part.TENTH)) {
            servers.add(new AgedServer(AgedReport.TENTH, ours));
        }
    }

    /// The keys are others than those that are measured, so this fills no cache for them.
    private void warmUpServers() {
        List<AgedServer> jvms = servers.stream()
                .filter(server -> !server.name().equals(AgedReport.ETCD))
                .toList();
        for (AgedScene scene : scenes) {
            progress(scene + ": warming up");
            AgedKeys keys = scene.keys("/warm-up/", WARM_UP_OBJECTS);
            jvms.forEach(server -> load(server, scene, keys, WARM_UP_DAYS));
            scene.jobs().forEach(job -> takeTurns(jvms, job, keys, 0, warmUp));
        }
    }

    /// Longboat is loaded last, so only the servers that it is compared with have time to settle.
    private void loadAndMeasure(AgedScene scene) {
        progress(scene + ": loading");
        AgedKeys keys = keys(scene);
        servers.subList(1, servers.size()).parallelStream()
                .forEach(
                        server -> load(server, scene, keys, server.name().equals(AgedReport.TENTH) ? days / 10 : days));
        load(servers.getFirst(), scene, keys, days);
        for (AgedJob job : scene.jobs()) {
            progress(report.addWarm(scene + ", " + job, takeTurns(servers, job, keys, calls, seconds)));
        }
    }

    private void load(AgedServer server, AgedScene scene, AgedKeys keys, double length) {
        AtomicLong shownNanos = new AtomicLong(System.nanoTime());
        try (EtcdKvClient client = new EtcdKvClient(server.port())) {
            scene.load(client, keys, length, share -> {
                if (System.nanoTime() - shownNanos.get() > PROGRESS_NANOS) {
                    shownNanos.set(System.nanoTime());
                    progress(scene + ": loading " + server.name() + ", " + Math.round(100 * share) + " %");
                }
            });
        }
    }

    /// Each server has the machine to itself. One start serves one job of every scene, so each job
    /// is the first to read its prefix.
    private void measureRestarts() throws IOException {
        for (AgedServer server : servers) {
            server.stop();
        }
        int starts =
                scenes.stream().mapToInt(scene -> scene.jobs().size()).max().orElse(0);
        for (AgedServer server : servers) {
            for (int start = 0; start < starts && !server.name().equals(AgedReport.TENTH); start++) {
                progress("restarting " + server.name() + ", " + (start + 1) + " of " + starts);
                measureFirstCalls(server, start);
            }
        }
    }

    private void measureFirstCalls(AgedServer server, int jobIndex) throws IOException {
        Map<AgedScene, AgedKeys> prefixes = new LinkedHashMap<>();
        scenes.stream()
                .filter(scene -> jobIndex < scene.jobs().size())
                .forEach(scene -> prefixes.put(scene, keys(scene)));
        Duration startup = server.startAgain();
        prefixes.forEach((scene, keys) -> {
            AgedJob job = scene.jobs().get(jobIndex);
            takeTurns(List.of(server), job, keys, 0, 0)
                    .forEach((name, times) -> report.addRestarted(scene + ", " + job, name, startup, times));
        });
        server.stop();
    }

    /// Calls each server once, and then in turns until both the calls and the seconds are reached.
    private static Map<String, AgedSeries.Times> takeTurns(
            List<AgedServer> servers, AgedJob job, AgedKeys keys, int calls, double seconds) {
        Map<String, AgedSeries> series = new LinkedHashMap<>();
        try {
            servers.forEach(server -> series.put(server.name(), new AgedSeries(server.port(), job, keys)));
            callEach(series, job);
            long start = System.nanoTime();
            for (int call = 0; call < calls || (System.nanoTime() - start) / 1e9 < seconds; call++) {
                callEach(series, job);
            }
            Map<String, AgedSeries.Times> times = new LinkedHashMap<>();
            series.forEach((server, one) -> times.put(server, one.finish()));
            return times;
        } finally {
            series.values().forEach(AgedSeries::close);
        }
    }

    private static void callEach(Map<String, AgedSeries> series, AgedJob job) {
        series.forEach((server, one) -> {
            if (!one.call()) {
                throw new IllegalStateException(server + " gave a wrong response in the job '" + job + "'");
            }
        });
    }

    private AgedKeys keys(AgedScene scene) {
        return scene.keys("/registry/", objects);
    }

    private void progress(String what) {
        System.err.printf(Locale.ROOT, "%4.0f s  %s%n", (System.nanoTime() - startNanos) / 1e9, what);
    }
}

package dev.longboat.bench.etcd;

import dev.longboat.api.Key;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Tables;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.EtcdApi;
import dev.longboat.rig.EtcdCluster;
import dev.longboat.rig.Node;
import dev.longboat.rig.Peer;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the first lock, queue call and full list in the store of [AgedExperiment], after a
/// start and at a new leader. One system runs at a time. Confined to the main thread.
///
/// Each call runs in an [AgedSeries], so one put has gone before it, and a writer works beside it.
/// A cluster gets only the scenes of the lock and the queue. Nothing reads them before its leader
/// hands over; that of etcd does so by stopping. The client stays at a former follower.
@Command(
        name = "first-calls",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "The first calls in a store with a day of history, after a start and at a new leader, beside etcd.")
public final class FirstCallsExperiment implements Callable<Integer> {
    private static final int CANNOT_RUN = 77;
    private static final List<AgedScene> DRAINED = List.of(AgedScene.LOCK, AgedScene.QUEUE);

    /// When the calls are made.
    enum Moment {
        START,
        LATER,
        LEADER,
        DRAINED
    }

    @Option(
            names = "--moments",
            split = ",",
            paramLabel = "NAME",
            description =
                    "start (at once), later (after --wait), leader (at a new one), drained (lock and queue, at once)."
                            + " Each may be repeated (default all, once).")
    private List<Moment> moments = List.of(Moment.values());

    @Option(
            names = "--wait",
            paramLabel = "S",
            description = "Seconds after a start, or after a cluster's load (default ${DEFAULT-VALUE}).")
    private int waitSeconds = 10;

    @Option(names = "--days", paramLabel = "D", description = "Length of the history (default ${DEFAULT-VALUE}).")
    private double days = 1;

    @Option(names = "--objects", paramLabel = "N", description = "Keys of the list (default ${DEFAULT-VALUE}).")
    private int objects = 150_000;

    @Option(
            names = "--stores",
            paramLabel = "DIR",
            description = "Keeps the stores of the single servers here, and uses them again.")
    private Optional<Path> stores = Optional.empty();

    @Option(
            names = "--beside",
            split = ",",
            paramLabel = "NAME=FILE",
            description = "Also measures the lbserver of other builds.")
    private Map<String, Path> others = new LinkedHashMap<>();

    /// The milliseconds of each call, by job and system.
    private final Map<String, Map<String, String>> cells = new LinkedHashMap<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!(days > 0 && objects > 0 && waitSeconds >= 0)) {
            throw new IllegalArgumentException("--days and --objects must be above 0, and --wait 0 or more");
        }
        others.forEach((name, program) -> {
            if (!Files.isExecutable(program)
                    || List.of(AgedReport.LONGBOAT, AgedReport.ETCD).contains(name)) {
                throw new IllegalArgumentException("--beside needs a new name and a program: " + name + "=" + program);
            }
        });
        Optional<String> missing = Peer.ETCD.missing();
        if (missing.isPresent()) {
            System.err.println(missing.get() + ". Run scripts/etcd-tool etcd.");
            return CANNOT_RUN;
        }
        List<String> systems = new ArrayList<>(List.of(AgedReport.LONGBOAT, AgedReport.ETCD));
        systems.addAll(others.keySet());
        try (Scratch scratch = new Scratch()) {
            for (Moment moment : moments) {
                for (String system : systems) {
                    if (moment == Moment.LEADER) {
                        measureNewLeader(system);
                    } else {
                        measureStart(system, loaded(system, stores.orElse(scratch.directory())), moment);
                    }
                }
            }
        }
        List<List<String>> rows = new ArrayList<>();
        cells.forEach((job, times) -> rows.add(row(job, times.values().stream())));
        new Grid(row("first call, ms", systems.stream()), rows).print();
        return 0;
    }

    private static List<String> row(String name, Stream<String> rest) {
        return Stream.concat(Stream.of(name), rest).toList();
    }

    /// Returns the directory of a server with all scenes. It gets its name once they are loaded.
    private Path loaded(String system, Path parent) throws IOException {
        Path whole = parent.resolve(system + "-" + days + "-" + objects);
        if (!Files.exists(whole)) {
            Path loading = Path.of(whole + ".loading");
            Scratch.remove(loading);
            try (ServerProcess server = start(system, Files.createDirectories(loading))) {
                load(system, server.port(), List.of(AgedScene.values()));
                server.stop();
            }
            Files.move(loading, whole);
        }
        return whole;
    }

    private void load(String system, int port, List<AgedScene> scenes) {
        try (EtcdKvClient client = new EtcdKvClient(port)) {
            for (AgedScene scene : scenes) {
                System.err.println(system + ": loading " + scene);
                scene.load(client, keys(scene), days, _ -> {});
            }
        }
    }

    private ServerProcess start(String system, Path directory) throws IOException {
        ServerProcess server = system.equals(AgedReport.ETCD)
                ? Peer.ETCD.launchForBatches(
                        AgedScene.TXN_OPERATIONS, directory.resolve("data"), directory.resolve("log"))
                : EtcdApi.launchLongboat(program(system), directory);
        return server.awaited(Key.of("absent"), ServerProcess.START_MAX);
    }

    private Path program(String system) {
        return others.getOrDefault(system, ServerSettings.ours());
    }

    private void measureStart(String system, Path directory, Moment moment) throws IOException, InterruptedException {
        AgedKeys listed = keys(AgedScene.OBJECTS); // Sorting them would give the server a pause.
        try (ServerProcess server = start(system, directory)) {
            String when = "straight after a start";
            if (moment == Moment.LATER) {
                when = waitSeconds + " s after a start";
                Thread.sleep(Duration.ofSeconds(waitSeconds));
                measureDrained(system, server.port(), when);
            }
            if (moment == Moment.DRAINED) {
                measureDrained(system, server.port(), when);
            } else {
                measure(system, server.port(), AgedJob.ALL_PAGES, listed, "full list, " + when);
            }
            server.stop();
        }
    }

    private void measureNewLeader(String system) throws IOException, InterruptedException {
        try (Scratch scratch = new Scratch()) {
            QuietSystem follower = system.equals(AgedReport.ETCD)
                    ? QuietSystem.etcdCluster(scratch.directory())
                    : QuietSystem.cluster(system, program(system), scratch.directory());
            try (Target _ = follower.target()) {
                load(system, follower.port(), DRAINED);
                Thread.sleep(Duration.ofSeconds(waitSeconds));
                changeLeader(follower.target());
                measureDrained(system, follower.port(), "after a change of leader");
            }
        }
    }

    private static void changeLeader(Target cluster) throws IOException {
        if (cluster instanceof Cluster ours) {
            Node leader = ours.awaitWhole();
            leader.handOverTo(ours.others(leader).getFirst());
            ours.awaitWhole();
        } else if (cluster instanceof EtcdCluster etcd) {
            etcd.node(etcd.leader()).stop();
        }
    }

    private void measureDrained(String system, int port, String when) {
        DRAINED.forEach(scene -> measure(system, port, scene.jobs().getFirst(), keys(scene), scene + ", " + when));
    }

    private void measure(String system, int port, AgedJob job, AgedKeys keys, String name) {
        try (AgedSeries series = new AgedSeries(port, job, keys)) {
            boolean isRight = series.call();
            AgedSeries.Times times = series.finish();
            if (!isRight || !times.refusals().isEmpty()) {
                throw new IllegalStateException(
                        system + ": " + name + ": " + (isRight ? times.refusals() : "a wrong response"));
            }
            note(system, name, times.first());
            note(system, name + ": writer's longest wait", times.writer());
        }
    }

    private void note(String system, String name, CallTimes times) {
        String millis = Tables.number(times.millis(100));
        System.err.println(system + ": " + name + ": " + millis + " ms");
        cells.computeIfAbsent(name, _ -> new LinkedHashMap<>())
                .merge(system, millis, (earlier, next) -> earlier + "; " + next);
    }

    private AgedKeys keys(AgedScene scene) {
        return scene.keys("/registry/", objects);
    }
}

package dev.longboat.bench.kubernetes;

import dev.longboat.bench.etcd.EtcdSystem;
import dev.longboat.bench.etcd.SceneTable;
import dev.longboat.bench.etcd.SystemOptions;
import dev.longboat.bench.load.Usage;
import dev.longboat.bench.results.Facts;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.ResultOptions;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.labs.Labs;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Measures a server under the load of a large Kubernetes cluster, beside etcd. Each system has the
/// machine to itself. Only this program is warmed up, at a server that is then thrown away.
/// Confined to the main thread.
@Command(
        name = KubernetesExperiment.NAME,
        description = {
            "Writes at a fixed rate with a watch, beside a list of all Pods and after a kill, beside etcd.",
            "Times count from when a write was due. A failed call, a missed event or a missed key ends the run."
        })
public final class KubernetesExperiment implements Callable<Integer> {
    public static final String NAME = "kubernetes";

    private static final int NODES_MAX = 100_000;
    private static final double MIB = 1 << 20;

    /// Kubernetes compacts, so etcd never has more history than this.
    private static final int ETCD_MINUTES = 10;

    /// What happens beside the writes, or just before them.
    enum Scene {
        FILLED,
        LIST,
        KILL;

        String title(boolean isReused) {
            return switch (this) {
                case FILLED -> isReused ? "reopened" : "just filled";
                case LIST -> isReused ? "reopened and beside the list" : "beside the list";
                case KILL -> "beside the list after a kill";
            };
        }
    }

    @Mixin
    private SystemOptions systems = new SystemOptions();

    @Option(
            names = "--scenes",
            split = ",",
            paramLabel = "NAME",
            description = "Some of filled, list and kill (default all). Of a repeated one, the median counts.")
    private List<Scene> scenes = List.of(Scene.values());

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Workers, each with 30 Pods of 8 kB (default ${DEFAULT-VALUE}).")
    private int nodes = 5000;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "Length of the history; etcd gets at most 10 (default ${DEFAULT-VALUE}).")
    private int minutes = 60;

    @Option(
            names = "--mix",
            paramLabel = "NAME",
            description =
                    "What the history has: heartbeats (default), or all kinds, with 2.2 GB an hour at 5,000 nodes.")
    private History.Mix mix = History.Mix.HEARTBEATS;

    @Option(names = "--rate", paramLabel = "N", description = "Writes a second (default ${DEFAULT-VALUE}).")
    private int rate = 550;

    @Option(names = "--seconds", paramLabel = "S", description = "Length of a scene (default ${DEFAULT-VALUE}).")
    private double seconds = 30;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            description = "Time for this program's own JIT (default ${DEFAULT-VALUE}).")
    private int warmUp = 4;

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            description = "Keeps each system's data and log in DIR/NAME, and fills only those that are not there.")
    private Optional<Path> keep = Optional.empty();

    @Mixin
    private ResultOptions output = new ResultOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkOptions();
        Optional<String> missing = systems.missing();
        if (missing.isPresent()) {
            System.err.println(missing.get());
            return Labs.NOT_RUN;
        }
        Results results = output.open(NAME);
        for (EtcdSystem system : systems.chosen()) {
            if (results.rows(Sheet.KUBERNETES).where("system", system.name()).isEmpty()) {
                warmUpClient();
                try (Scratch scratch = new Scratch()) {
                    results.append(
                            Sheet.KUBERNETES, measure(system, directory(system, keep.orElse(scratch.directory()))));
                }
                Facts.write(
                        results,
                        NAME,
                        new History(nodes, minutes, mix) + " --rate " + rate + " --seconds " + seconds,
                        List.of());
            }
        }
        table(results.rows(Sheet.KUBERNETES)).print();
        return 0;
    }

    private void checkOptions() throws IOException {
        if (nodes < 1 || nodes > NODES_MAX) {
            throw new IllegalArgumentException("--nodes must be from 1 to " + NODES_MAX);
        }
        if (!(rate > 0 && seconds > 0 && minutes >= 0 && warmUp >= 0)) {
            throw new IllegalArgumentException(
                    "--rate and --seconds must be above 0, and --minutes and --warm-up 0 or more");
        }
        if (scenes.isEmpty() || !scenes.equals(scenes.stream().sorted().toList())) {
            throw new IllegalArgumentException("--scenes needs some of filled, list and kill, in that order");
        }
        if (keep.isPresent()) {
            for (EtcdSystem system : systems.chosen()) {
                var _ = directory(system, keep.get()).isFilled();
            }
        }
    }

    private FilledDirectory directory(EtcdSystem system, Path parent) {
        History history = new History(nodes, minutes, mix);
        return new FilledDirectory(
                parent.resolve(system.name()), system.equals(EtcdSystem.ETCD) ? history.atMost(ETCD_MINUTES) : history);
    }

    private void warmUpClient() throws IOException, InterruptedException {
        System.err.println("warming up the client");
        History small = new History(50, 0, mix);
        try (Scratch scratch = new Scratch();
                ServerProcess server = systems.forWarmUp().start(scratch.directory())) {
            small.fill(server.port(), _ -> {});
            for (int second = 0; second < warmUp; second++) {
                new Traffic(new SteadyWrites(small.nodes(), 1500, 1), true).run(server.port());
            }
        }
    }

    private List<Row> measure(EtcdSystem system, FilledDirectory directory) throws IOException, InterruptedException {
        boolean isReused = directory.isFilled();
        List<Row> rows = new ArrayList<>();
        long killNanos = System.nanoTime();
        ServerProcess server = system.start(directory.path());
        try {
            if (!isReused) {
                directory.fill(server.port());
            }
            for (Scene scene : scenes) {
                boolean isJustStarted = isReused && rows.isEmpty(); // Every run ends with a kill.
                if (scene == Scene.KILL && !isJustStarted) {
                    killNanos = System.nanoTime();
                    server.close();
                    server = system.start(directory.path());
                }
                System.err.println(system.name() + ", process " + server.pid() + ": " + scene.title(isReused));
                boolean isAfterKill = scene == Scene.KILL || isJustStarted;
                Row row = play(scene, server, isAfterKill ? OptionalLong.of(killNanos) : OptionalLong.empty())
                        .with("experiment", NAME)
                        .with("system", system.name())
                        .with("scene", scene.title(isReused));
                rows.add(isAfterKill ? row.with("start_ms", server.startup().toMillis()) : row);
            }
            return rows;
        } finally {
            server.close();
        }
    }

    private Row play(Scene scene, ServerProcess server, OptionalLong killNanos)
            throws IOException, InterruptedException {
        long self = ProcessHandle.current().pid();
        Usage clientBefore = Usage.of(self);
        Usage serverBefore = Usage.of(server.pid());
        Row times = new Traffic(new SteadyWrites(nodes, rate, seconds), scene != Scene.FILLED, killNanos)
                .run(server.port());
        Usage used = Usage.of(server.pid()).since(serverBefore);
        System.err.println("  the longest write of each second, ms: " + times.text("longest_ms_by_second"));
        return times.with("server_cpu_s", used.cpuSeconds())
                .with("client_cpu_s", Usage.of(self).since(clientBefore).cpuSeconds())
                .with("server_rss_bytes", used.residentBytes())
                .with("directory_bytes", Results.bytesIn(server.directory()));
    }

    /// Returns the summary of [Sheet#KUBERNETES].
    public static Grid table(Rows figures) {
        return SceneTable.of(
                figures,
                new SceneTable.Column("median ms", "p50_ms", 1),
                new SceneTable.Column("p99 ms", "p99_ms", 1),
                new SceneTable.Column("list s", "list_s", 1),
                new SceneTable.Column("start s", "start_ms", 1000),
                new SceneTable.Column("kill to no backlog, s", "recovered_s", 1),
                new SceneTable.Column("resident MiB", "server_rss_bytes", MIB),
                new SceneTable.Column("disk MiB", "directory_bytes", MIB),
                new SceneTable.Column("CPU s", "server_cpu_s", 1),
                new SceneTable.Column("client's CPU s", "client_cpu_s", 1));
    }
}

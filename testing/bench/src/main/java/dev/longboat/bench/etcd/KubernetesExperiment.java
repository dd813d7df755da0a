package dev.longboat.bench.etcd;

import dev.longboat.bench.load.Usage;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.results.Tables;
import dev.longboat.rig.Peer;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures a server under the load of a large Kubernetes cluster. Each system has the machine to
/// itself. Only this program is warmed up, at a server that is then thrown away. Confined to the
/// main thread.
@Command(name = KubernetesExperiment.NAME, description = "Steady writes with a watch, beside a list and after a kill.")
public final class KubernetesExperiment extends EtcdExperiment {
    public static final String NAME = "kubernetes";

    private static final int WRITES_PER_SECOND = 550;

    /// Kubernetes compacts, so etcd never has more history than this.
    private static final int ETCD_MINUTES = 10;

    /// The file in which a kept directory names its [History], once that is written.
    private static final String FILLED_FILE = "filled";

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

    /// A column of the table, with its name in the sheet and what it is divided by.
    private record Column(String title, String name, double unit) {
        String cell(Rows own) {
            return own.first().text(name).isEmpty()
                    ? ""
                    : own.spread(name).per(unit).text();
        }

        String ratio(Rows own, Rows etcd) {
            return etcd.median(name) > 0 ? Tables.number(own.median(name) / etcd.median(name)) : "";
        }
    }

    private static final List<Column> COLUMNS = List.of(
            new Column("median ms", "p50_ms", 1),
            new Column("p99 ms", "p99_ms", 1),
            new Column("list s", "list_s", 1),
            new Column("start s", "start_ms", 1000),
            new Column("kill to no backlog, s", "recovered_s", 1),
            new Column("resident MiB", "server_rss_bytes", MIB),
            new Column("disk MiB", "directory_bytes", MIB),
            new Column("CPU s", "server_cpu_s", 1),
            new Column("client's CPU s", "client_cpu_s", 1));

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "Some of longboat and etcd (default both), and NAME=FILE for the lbserver of any build.")
    private List<String> systems = List.of("longboat", ETCD);

    @Option(names = "--scenes", split = ",", paramLabel = "NAME", description = "Any of filled, list and kill.")
    private List<Scene> scenes = List.of(Scene.values());

    @Option(names = "--nodes", paramLabel = "N", description = "Workers with 30 Pods each (default ${DEFAULT-VALUE}).")
    private int nodes = 5000;

    @Option(names = "--minutes", paramLabel = "N", description = "Length of the history (default ${DEFAULT-VALUE}).")
    private int minutes = 60;

    @Option(names = "--mix", paramLabel = "NAME", description = "The history: heartbeats (default), or all four kinds.")
    private History.Mix mix = History.Mix.HEARTBEATS;

    @Option(names = "--seconds", paramLabel = "S", description = "Length of a scene (default ${DEFAULT-VALUE}).")
    private double seconds = 30;

    @Option(names = "--warm-up", paramLabel = "S", description = "For this program's JIT (default ${DEFAULT-VALUE}).")
    private int warmUp = 4;

    @Option(names = "--keep", paramLabel = "DIR", description = "Keep the data in DIR/NAME, and fill them only once.")
    private Optional<Path> keep = Optional.empty();

    @Option(names = "--server-options", paramLabel = "WORDS", description = "LB_JAVA_OPTS for the servers alone.")
    private Optional<String> javaOptions = Optional.empty();

    public KubernetesExperiment() {
        super(NAME, Sheet.KUBERNETES);
    }

    @Override
    String extent() throws IOException {
        require(nodes >= 1 && nodes <= 100_000, "--nodes must be from 1 to 100000");
        require(seconds > 0 && minutes >= 0 && warmUp >= 0, "--seconds must be above 0, and no time below 0");
        for (String system : systems) {
            require(
                    system.matches("longboat|etcd|(?!etcd=)\\w[\\w.-]*=.+"),
                    "--systems: '" + system + "' is not longboat, etcd or NAME=FILE");
        }
        require(!systems.isEmpty() && names().size() == systems.size(), "--systems needs different names");
        for (String system : names()) {
            launcher(system).ifPresent(EtcdExperiment::requireProgram);
            var _ = isKept(system);
        }
        return new History(nodes, minutes, mix) + " --seconds " + seconds
                + javaOptions.map(words -> " --server-options=" + words).orElse("");
    }

    private List<String> names() {
        return systems.stream().map(text -> text.split("=", 2)[0]).distinct().toList();
    }

    private Optional<Path> launcher(String system) {
        return systems.stream()
                .filter(text -> text.startsWith(system + "="))
                .findFirst()
                .map(text -> Path.of(text.split("=", 2)[1]));
    }

    private History history(String system) {
        return new History(nodes, system.equals(ETCD) ? Math.min(minutes, ETCD_MINUTES) : minutes, mix);
    }

    /// Returns whether `--keep` has the history of a system already, and refuses other data there.
    private boolean isKept(String system) throws IOException {
        if (keep.isEmpty()) {
            return false;
        }
        require(!Files.isRegularFile(keep.get()), "--keep: " + keep.get() + " is no directory");
        Path own = keep.get().resolve(system);
        if (!Files.exists(ServerSettings.below(own).data())) {
            return false;
        }
        Path marker = own.resolve(FILLED_FILE);
        String found = Files.exists(marker) ? Files.readString(marker) : "no finished filling";
        require(
                found.equals(history(system).toString()),
                "--keep: " + own + " has the data of " + found + ", but this run needs " + history(system)
                        + "; remove it, or name another directory");
        return true;
    }

    @Override
    boolean needsEtcd() {
        return systems.contains(ETCD);
    }

    @Override
    boolean isDone(Rows known) {
        return known.distinct("system").containsAll(names());
    }

    @Override
    ServerSettings settings(String system, ServerSettings usual) {
        ServerSettings own = launcher(system).map(usual::launcher).orElse(usual);
        return javaOptions.map(words -> own.with("LB_JAVA_OPTS", words)).orElse(own);
    }

    @Override
    List<Row> measure(Path directory, Rows known) throws IOException, InterruptedException {
        // etcd is best for the warm-up, because it has no JIT of its own.
        String partner = Peer.ETCD.missing().isEmpty() ? ETCD : names().getFirst();
        try (ServerProcess other = start(partner, directory.resolve("warm-up"), 1)) {
            new History(50, 0, mix).fill(other.port());
            for (int second = 0; second < warmUp; second++) {
                new SteadyWrites(50, 1500, 1).play(other.port(), true, System.nanoTime());
            }
        }
        List<Row> rows = new ArrayList<>();
        for (String system : names()) {
            if (known.where("system", system).isEmpty()) {
                rows.addAll(play(system, keep.orElse(directory)));
                Scratch.remove(directory.resolve(system));
            }
        }
        return rows;
    }

    private List<Row> play(String system, Path directory) throws IOException, InterruptedException {
        List<Row> rows = new ArrayList<>();
        long self = ProcessHandle.current().pid();
        boolean isReused = isKept(system);
        long startNanos = System.nanoTime();
        ServerProcess server = start(system, directory, 1);
        try {
            if (!isReused) {
                System.err.println(system + ": filling");
                Path marker = directory.resolve(system).resolve(FILLED_FILE);
                Files.deleteIfExists(marker);
                history(system).fill(server.port());
                Files.writeString(marker, history(system).toString());
            }
            for (Scene scene : scenes) {
                System.err.println(system + ": " + scene.title(isReused));
                boolean isJustStarted = isReused && rows.isEmpty(); // Every run ends with a kill.
                long beginNanos = isJustStarted ? startNanos : System.nanoTime();
                Row row = Row.EMPTY.with("system", system).with("scene", scene.title(isReused));
                if (scene == Scene.KILL && !isJustStarted) {
                    server.close();
                    server = start(system, directory, 1);
                }
                Usage clientBefore = Usage.of(self);
                Usage serverBefore = Usage.of(server);
                Row times = new SteadyWrites(nodes, WRITES_PER_SECOND, seconds)
                        .play(server.port(), scene != Scene.FILLED, beginNanos);
                Usage used = Usage.of(server).since(serverBefore);
                row = row.with(times)
                        .with("server_cpu_s", used.cpuSeconds())
                        .with("client_cpu_s", Usage.of(self).since(clientBefore).cpuSeconds())
                        .with("server_rss_bytes", used.residentBytes())
                        .with("directory_bytes", Results.bytesIn(server.directory()));
                rows.add(
                        scene == Scene.KILL || isJustStarted
                                ? row.with("start_ms", server.startup().toMillis())
                                : row.with("recovered_s", ""));
            }
            return rows;
        } finally {
            server.close();
        }
    }

    @Override
    int show(Rows figures) {
        table(figures).print();
        return 0;
    }

    /// Returns the summary of [Sheet#KUBERNETES]. Where a scene was repeated, the median counts.
    public static Grid table(Rows figures) {
        List<List<String>> lines = new ArrayList<>();
        figures.by(row -> row.text("scene")).forEach((scene, all) -> {
            Rows etcd = all.where("system", ETCD);
            all.by(row -> row.text("system")).forEach((system, own) -> {
                String name = scene + ": " + system;
                lines.add(Grid.cells(name, COLUMNS.stream().map(column -> column.cell(own))));
                if (!system.equals(ETCD) && !etcd.isEmpty()) {
                    lines.add(Grid.cells(name + " ÷ etcd", COLUMNS.stream().map(column -> column.ratio(own, etcd))));
                }
            });
        });
        return new Grid(Grid.cells("scene", COLUMNS.stream().map(Column::title)), lines);
    }
}

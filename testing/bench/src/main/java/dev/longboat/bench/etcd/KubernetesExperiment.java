package dev.longboat.bench.etcd;

import dev.longboat.bench.load.Usage;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.results.Tables;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    /// What happens beside the writes, or just before them.
    enum Scene {
        FILLED("just filled"),
        LIST("beside the list"),
        KILL("beside the list after a kill");

        private final String title;

        Scene(String title) {
            this.title = title;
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

    @Option(names = "--scenes", split = ",", paramLabel = "NAME", description = "Any of filled, list and kill.")
    private List<Scene> scenes = List.of(Scene.values());

    @Option(names = "--nodes", paramLabel = "N", description = "Workers with 30 Pods each (default ${DEFAULT-VALUE}).")
    private int nodes = 5000;

    @Option(names = "--minutes", paramLabel = "N", description = "History of heartbeats (default ${DEFAULT-VALUE}).")
    private int minutes = 60;

    @Option(names = "--seconds", paramLabel = "S", description = "Length of a scene (default ${DEFAULT-VALUE}).")
    private double seconds = 30;

    @Option(names = "--warm-up", paramLabel = "S", description = "For this program's JIT (default ${DEFAULT-VALUE}).")
    private int warmUp = 4;

    public KubernetesExperiment() {
        super(NAME, Sheet.KUBERNETES);
    }

    @Override
    String extent() {
        require(nodes >= 1 && nodes <= 100_000, "--nodes must be from 1 to 100000");
        require(seconds > 0 && minutes >= 0 && warmUp >= 0, "--seconds must be above 0, and no time below 0");
        return "--nodes " + nodes + " --minutes " + minutes + " --seconds " + seconds;
    }

    @Override
    List<Row> measure(Path directory) throws IOException, InterruptedException {
        try (ServerProcess other = start(ETCD, directory.resolve("warm-up"), 1)) {
            fill(other.port(), 50, 0);
            for (int second = 0; second < warmUp; second++) {
                new SteadyWrites(50, 1500, 1).play(other.port(), true, System.nanoTime());
            }
        }
        List<Row> rows = new ArrayList<>(measure("longboat", directory, minutes));
        rows.addAll(measure(ETCD, directory, Math.min(minutes, ETCD_MINUTES)));
        return rows;
    }

    /// Writes all Pods and Leases, and then the heartbeats of some minutes.
    static void fill(int port, int nodes, int minutes) {
        try (EtcdClient client = new EtcdClient(port);
                TxnBatches batches = new TxnBatches(client, 128, 8)) {
            for (int pod = 0; pod < nodes * Kind.PODS_PER_NODE; pod++) {
                batches.add(EtcdClient.putOp(Kind.POD.key(pod), Kind.POD.value(pod)));
            }
            for (long write = 0; write < nodes * (1L + minutes * Kind.HEARTBEATS_PER_MINUTE); write++) {
                batches.add(Kind.LEASE.put(nodes, write));
            }
        }
    }

    private List<Row> measure(String system, Path directory, int history) throws IOException, InterruptedException {
        List<Row> rows = new ArrayList<>();
        long self = ProcessHandle.current().pid();
        ServerProcess server = start(system, directory, 1);
        try {
            System.err.println(system + ": filling");
            fill(server.port(), nodes, history);
            for (Scene scene : scenes) {
                System.err.println(system + ": " + scene.title);
                long beginNanos = System.nanoTime();
                Row row = Row.EMPTY.with("system", system).with("scene", scene.title);
                if (scene == Scene.KILL) {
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
                        scene == Scene.KILL
                                ? row.with("start_ms", server.startup().toMillis())
                                : row.with("recovered_s", ""));
            }
            return rows;
        } finally {
            server.close();
            Scratch.remove(directory.resolve(system));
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

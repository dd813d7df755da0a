package dev.longboat.bench.etcd;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.bench.etcd.EtcdBenchmark.Load;
import dev.longboat.bench.load.ResidentMemory;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Tables;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.EtcdApi;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures our etcd API beside a real etcd, with etcd's own `benchmark` as the client. Confined to
/// the main thread.
@Command(
        name = "etcd-api",
        description = "The etcd API beside etcd, by etcd's own benchmark; make bench-etcd installs both programs.")
public final class EtcdApiExperiment implements Callable<Integer> {
    private static final List<Integer> CLIENTS = List.of(1, 32);
    private static final int OBJECT_BYTES = 2048;
    private static final int REQUESTS_MIN = 100;
    private static final Key FIRST_READ = Key.of(EtcdBenchmark.READ_KEY);
    private static final Duration START_MAX = Duration.ofMinutes(10);

    /// Starts a server over a directory, and does not wait for it.
    private interface Launcher {
        ServerProcess launch(Path directory) throws IOException;
    }

    @Option(names = "--etcd", required = true, paramLabel = "FILE", description = "The program etcd.")
    private Path etcd = Path.of("");

    @Option(names = "--benchmark", required = true, paramLabel = "FILE", description = "The program benchmark of etcd.")
    private Path benchmark = Path.of("");

    @Option(names = "--seconds", paramLabel = "S", description = "Length of a slice (default ${DEFAULT-VALUE}).")
    private double seconds = 2;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Rounds over all loads that do not count (default ${DEFAULT-VALUE}).")
    private int warmUp = 5;

    @Option(
            names = "--slices",
            paramLabel = "N",
            description = "Rounds that count, of which the median is taken (default ${DEFAULT-VALUE}).")
    private int slices = 3;

    @Option(
            names = "--objects",
            paramLabel = "N",
            description = "Objects of 2 KiB, for memory and restart (default ${DEFAULT-VALUE}).")
    private long objects = 1_000_000;

    @Override
    public Integer call() throws IOException {
        if (seconds <= 0 || warmUp < 1 || slices < 1 || objects < 1) {
            throw new IllegalArgumentException("--seconds, --warm-up, --slices and --objects must be above 0");
        }
        String theirName = Tool.of(etcd.toString(), "--version")
                .firstLine()
                .orElseThrow(() -> new IllegalArgumentException(etcd + " does not run"))
                .replace(" Version:", "");
        Launcher theirs = directory -> EtcdApi.launchEtcd(etcd, directory);

        new Grid(List.of("per second", "Longboat", theirName, "ratio"), throughputs(theirs)).print();

        Map<String, Double> ourCosts = costs(EtcdApi::launchLongboat);
        Map<String, Double> theirCosts = costs(theirs);
        List<List<String>> rows = new ArrayList<>();
        ourCosts.forEach((what, ours) -> rows.add(row(what, ours, theirCosts.getOrDefault(what, 0.0))));
        String title = String.format(Locale.ROOT, "%,d objects of 2 KiB", objects);
        new Grid(List.of(title, "Longboat", theirName, "ratio"), rows).print();
        return 0;
    }

    /// Runs both servers, and gives them a slice of each load in turn, round after round.
    private List<List<String>> throughputs(Launcher launcher) throws IOException {
        try (Scratch ourPlace = new Scratch();
                Scratch theirPlace = new Scratch();
                ServerProcess ours = EtcdApi.launchLongboat(ourPlace.directory());
                ServerProcess theirs = launcher.launch(theirPlace.directory())) {
            prepare(ours);
            prepare(theirs);
            List<List<Series>> cells = new ArrayList<>();
            for (Load load : Load.values()) {
                for (int clients : CLIENTS) {
                    cells.add(List.of(new Series(ours, load, clients), new Series(theirs, load, clients)));
                }
            }
            for (int round = 1; round <= warmUp + slices; round++) {
                System.err.println("round " + round + " of " + (warmUp + slices));
                for (Series series : cells.stream().flatMap(List::stream).toList()) {
                    series.runSlice();
                }
            }
            return cells.stream()
                    .map(cell -> row(
                            cell.getFirst().title(),
                            cell.getFirst().median(),
                            cell.getLast().median()))
                    .toList();
        }
    }

    private static void prepare(ServerProcess server) throws IOException {
        server.awaited(FIRST_READ, START_MAX);
        try (Connection connection = server.connect("", 1)) {
            Value value = Value.of(new byte[EtcdBenchmark.VALUE_BYTES]);
            connection.write(List.of(Change.set(EtcdBenchmark.READ_KEY, value))).join();
            if (connection.read(EtcdBenchmark.READ_KEY).join().isEmpty()) {
                throw new IOException("a server has not stored the key that is to be read");
            }
        }
    }

    /// Fills a new server that has the machine to itself, and ends and starts it in both ways.
    private Map<String, Double> costs(Launcher launcher) throws IOException {
        Map<String, Double> costs = new LinkedHashMap<>();
        try (Scratch place = new Scratch()) {
            try (ServerProcess server = launcher.launch(place.directory())) {
                System.err.println("filling a server");
                server.awaited(FIRST_READ, START_MAX);
                long start = System.nanoTime();
                new EtcdBenchmark(benchmark).fill(server.port(), objects, OBJECT_BYTES);
                costs.put("writing them, s", (System.nanoTime() - start) / 1e9);
                addMemory(costs, server, "after writing");
                server.kill();
            }
            try (ServerProcess server = launcher.launch(place.directory())) {
                server.awaited(FIRST_READ, START_MAX);
                costs.put("first read after a kill, s", server.startup().toMillis() / 1e3);
                server.stop();
            }
            try (ServerProcess server = launcher.launch(place.directory())) {
                server.awaited(FIRST_READ, START_MAX);
                costs.put("first read after a stop, s", server.startup().toMillis() / 1e3);
                addMemory(costs, server, "after a restart");
            }
        }
        return costs;
    }

    /// etcd maps its file, whose pages count as its memory, though the system can take them back.
    private static void addMemory(Map<String, Double> costs, ServerProcess server, String when) throws IOException {
        double mib = 1 << 20;
        costs.put(
                "resident memory " + when + ", MiB",
                ResidentMemory.of(server.pid()).nowBytes() / mib);
        costs.put("without mapped files " + when + ", MiB", ResidentMemory.anonymousBytes(server.pid()) / mib);
    }

    private static List<String> row(String what, double ours, double theirs) {
        return List.of(what, Tables.number(ours), Tables.number(theirs), Tables.number(ours / theirs));
    }

    /// The slices of one server under one load.
    private final class Series {
        private final ServerProcess server;
        private final Load load;
        private final int clients;
        private final List<Double> rates = new ArrayList<>();

        Series(ServerProcess server, Load load, int clients) {
            this.server = server;
            this.load = load;
            this.clients = clients;
        }

        /// The program takes a number of requests and no time, so the last slice sizes the next.
        void runSlice() throws IOException {
            double expected = rates.isEmpty() ? 0 : rates.getLast() * seconds / load.operationsPerRequest(clients);
            long requests = Math.max(REQUESTS_MIN, Math.round(expected));
            rates.add(new EtcdBenchmark(benchmark).run(server.port(), load, clients, requests));
        }

        String title() {
            return load + ", " + clients + (clients == 1 ? " client" : " clients");
        }

        double median() {
            return rates.stream().skip(warmUp).sorted().toList().get(slices / 2);
        }
    }
}

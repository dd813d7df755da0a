package dev.longboat.bench.etcd;

import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.results.Tables;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures lists, counts, locks and queues in a store with a day of history, beside etcd and
/// beside a store with a tenth of that history. Confined to the main thread.
@Command(
        name = AgedExperiment.NAME,
        description = "Lists, locks and queues after a busy day. Fails if an aim is missed.")
public final class AgedExperiment extends EtcdExperiment {
    public static final String NAME = "aged";

    static final String TENTH = "a tenth";

    private static final String WARM = "warm";
    private static final String RESTARTED = "restarted";
    private static final int CALLS_MIN = 5;

    /// What `--without` can leave out.
    enum Part {
        ETCD,
        TENTH,
        RESTART
    }

    @Option(names = "--scenes", split = ",", paramLabel = "NAME", description = "Some of ${COMPLETION-CANDIDATES}.")
    private Set<AgedScene> scenes = new LinkedHashSet<>(List.of(AgedScene.values()));

    @Option(names = "--days", paramLabel = "D", description = "Length of the history (default ${DEFAULT-VALUE}).")
    private double days = 1;

    @Option(names = "--objects", paramLabel = "N", description = "Live keys of that scene (default ${DEFAULT-VALUE}).")
    private int objects = 150_000;

    @Option(names = "--seconds", paramLabel = "S", description = "Time for each job (default ${DEFAULT-VALUE}).")
    private double seconds = 4;

    @Option(names = "--warm-up", paramLabel = "S", description = "The same on other keys (default ${DEFAULT-VALUE}).")
    private double warmUp = 3;

    @Option(names = "--ignore-aims", description = "Exit with 0 although an aim for the speed is missed.")
    private boolean ignoreAims;

    @Option(names = "--without", split = ",", paramLabel = "PART", description = "Leave out etcd, tenth or restart.")
    private Set<Part> without = new LinkedHashSet<>();

    public AgedExperiment() {
        super(NAME, Sheet.AGED);
    }

    @Override
    String extent() {
        require(days > 0 && objects > 0, "--days and --objects must be above 0");
        require(seconds >= 0 && warmUp >= 0, "--seconds and --warm-up must be 0 or more");
        return days + " days of history, " + seconds + " s for each job"
                + (without.isEmpty() ? "" : ", without " + without.toString().toLowerCase(Locale.ROOT));
    }

    @Override
    boolean needsEtcd() {
        return !without.contains(Part.ETCD);
    }

    @Override
    List<Row> measure(Path directory, Rows known) throws IOException {
        List<Row> rows = new ArrayList<>();
        List<String> restarted = needsEtcd() ? List.of(LONGBOAT, ETCD) : List.of(LONGBOAT);
        Map<String, ServerProcess> servers = new LinkedHashMap<>();
        try {
            for (String system : restarted) {
                servers.put(system, start(system, directory, AgedScene.TXN_OPERATIONS));
            }
            if (!without.contains(Part.TENTH)) {
                servers.put(TENTH, start(TENTH, directory, 1));
            }
            List<ServerProcess> ours = named(servers, List.of(LONGBOAT, TENTH));
            for (AgedScene scene : scenes) { // Other keys than those that are measured, so this fills no cache.
                AgedKeys keys = scene.keys("/warm-up/", 1000);
                ours.forEach(server -> load(server, scene, keys, 0.002));
                scene.jobs().forEach(job -> takeTurns(ours, job, keys, 0, warmUp));
            }
            scenes.forEach(scene -> rows.addAll(loadAndMeasure(scene, servers)));
            for (ServerProcess server : named(servers, restarted)) {
                server.stop();
            }
        } finally {
            servers.values().forEach(ServerProcess::close);
        }
        if (!without.contains(Part.RESTART)) {
            for (String system : restarted) {
                rows.addAll(restarts(system, directory));
            }
        }
        return rows;
    }

    /// Returns those of some systems that take part.
    private static List<ServerProcess> named(Map<String, ServerProcess> servers, List<String> systems) {
        return servers.entrySet().stream()
                .filter(server -> systems.contains(server.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private List<Row> loadAndMeasure(AgedScene scene, Map<String, ServerProcess> servers) {
        System.err.println(scene + ": loading and measuring");
        AgedKeys keys = scene.keys("/registry/", objects);
        // Longboat is loaded last, so only the others have time to settle.
        for (String system : List.of(ETCD, TENTH, LONGBOAT)) {
            if (servers.containsKey(system)) {
                load(servers.get(system), scene, keys, system.equals(TENTH) ? days / 10 : days);
            }
        }
        List<Row> rows = new ArrayList<>();
        for (AgedJob job : scene.jobs()) {
            Iterator<Row> times = takeTurns(List.copyOf(servers.values()), job, keys, CALLS_MIN, seconds)
                    .iterator();
            for (String system : servers.keySet()) {
                rows.add(row(scene, job, system, WARM).with(times.next()));
            }
        }
        return rows;
    }

    private static void load(ServerProcess server, AgedScene scene, AgedKeys keys, double days) {
        try (EtcdClient client = new EtcdClient(server.port())) {
            scene.load(client, keys, days);
        }
    }

    /// The server has the machine to itself. One start serves one job of every scene, so each job
    /// is the first to read its prefix.
    private List<Row> restarts(String system, Path directory) throws IOException {
        List<Row> rows = new ArrayList<>();
        int starts =
                scenes.stream().mapToInt(scene -> scene.jobs().size()).max().orElse(0);
        for (int index = 0; index < starts; index++) {
            System.err.println("restarting " + system);
            Map<AgedScene, AgedKeys> prefixes = new LinkedHashMap<>();
            scenes.forEach(scene -> prefixes.put(scene, scene.keys("/registry/", objects)));
            try (ServerProcess server = start(system, directory, AgedScene.TXN_OPERATIONS)) {
                int skipped = index;
                prefixes.forEach((scene, keys) -> scene.jobs().stream()
                        .skip(skipped)
                        .findFirst()
                        .ifPresent(job -> {
                            Row times =
                                    takeTurns(List.of(server), job, keys, 0, 0).getFirst();
                            rows.add(row(scene, job, system, RESTARTED)
                                    .with(times)
                                    .with("start_ms", server.startup().toMillis()));
                        }));
                server.stop();
            }
        }
        return rows;
    }

    /// Calls each server once, and then in turns until both the calls and the seconds are reached.
    private static List<Row> takeTurns(
            List<ServerProcess> servers, AgedJob job, AgedKeys keys, int calls, double seconds) {
        List<AgedSeries> series = new ArrayList<>();
        try {
            servers.forEach(server -> series.add(new AgedSeries(server.port(), job, keys)));
            long start = System.nanoTime();
            for (int call = 0; call < calls || (System.nanoTime() - start) / 1e9 < seconds; call++) {
                series.forEach(AgedSeries::call);
            }
            return series.stream().map(AgedSeries::finish).toList();
        } finally {
            series.forEach(AgedSeries::close);
        }
    }

    private static Row row(AgedScene scene, AgedJob job, String system, String phase) {
        return Row.EMPTY.with("job", scene + ": " + job).with("system", system).with("phase", phase);
    }

    @Override
    int show(Rows figures) {
        warmTable(figures).print();
        if (!figures.where("phase", RESTARTED).isEmpty()) {
            restartedTable(figures).print();
        }
        List<String> misses = misses(figures.where("phase", WARM));
        misses.forEach(System.out::println);
        return misses.isEmpty() || ignoreAims ? 0 : 1;
    }

    /// Names the aims that were missed. A system that was left out sets no aim.
    static List<String> misses(Rows warm) {
        List<String> misses = new ArrayList<>();
        for (Row ours : warm.where("system", LONGBOAT)) {
            Rows job = warm.where("job", ours.text("job"));
            Rows tenth = job.where("system", TENTH);
            Rows etcd = job.where("system", ETCD);
            if (!tenth.isEmpty() && ours.number("p50_ms") > 2 * tenth.most("p50_ms")) {
                misses.add(ours.text("job") + ": the median is above twice that with a tenth of the history");
            }
            Stream.of("p50_ms", "p95_ms")
                    .filter(column -> !etcd.isEmpty() && ours.number(column) > 2 * etcd.most(column) + 2)
                    .forEach(column -> misses.add(ours.text("job") + ": " + column + " is above twice etcd's plus 2"));
        }
        return misses;
    }

    /// Returns the summary of [Sheet#AGED] right after the load, with a row for each job.
    public static Grid warmTable(Rows figures) {
        return table(figures.where("phase", WARM), List.of("median", "p95"), "p50_ms", "p95_ms");
    }

    /// Returns the summary of [Sheet#AGED] after a restart, with a row for each job.
    public static Grid restartedTable(Rows figures) {
        List<String> titles = List.of("start", "first call", "writer's longest wait");
        return table(figures.where("phase", RESTARTED), titles, "start_ms", "first_ms", "writer_max_ms");
    }

    private static Grid table(Rows figures, List<String> titles, String... columns) {
        Stream<String> header = titles.stream()
                .flatMap(title -> figures.distinct("system").stream().map(system -> title + ": " + system));
        List<List<String>> rows = new ArrayList<>();
        figures.by(row -> row.text("job")).forEach((job, all) -> {
            Stream<Double> cells =
                    Stream.of(columns).flatMap(column -> all.list().stream().map(row -> row.number(column)));
            rows.add(Grid.cells(job, cells.map(Tables::number)));
        });
        return new Grid(Grid.cells("job, ms", header), rows);
    }
}

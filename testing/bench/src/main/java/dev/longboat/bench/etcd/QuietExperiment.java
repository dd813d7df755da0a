package dev.longboat.bench.etcd;

import dev.longboat.bench.load.LiveLine;
import dev.longboat.bench.results.Facts;
import dev.longboat.bench.results.ResultOptions;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.labs.Labs;
import dev.longboat.rig.Peer;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Measures servers that get only a few calls a second, from their first minute, beside etcd.
/// Confined to the main thread.
///
/// All systems run at once. Their calls are spread evenly over time, so each call meets a machine
/// at rest. Longboat is started and loaded last, and the calls begin at once. Only this program is
/// warmed up, at an etcd that is then thrown away: a slow client would bring every ratio nearer to
/// 1.
@Command(
        name = QuietExperiment.NAME,
        description = {
            "Latency and memory at a few calls a second, with no warm-up, beside etcd.",
            "Each job runs ten times a second. scripts/etcd-tool etcd installs etcd."
        })
public final class QuietExperiment implements Callable<Integer> {
    public static final String NAME = "quiet";

    private static final int ROUNDS_PER_SECOND = 10;

    /// What is measured.
    enum Layout {
        /// A fresh server with 100 keys of 600 bytes.
        SERVER,
        /// A follower of three nodes with a history.
        CLUSTER;

        List<QuietJob> jobs() {
            return this == SERVER
                    ? List.of(QuietJob.GET, QuietJob.TXN, QuietJob.LIST)
                    : List.of(QuietJob.LOCK, QuietJob.AGED_LIST);
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(
            names = "--layouts",
            split = ",",
            paramLabel = "NAME",
            description = "Some of ${COMPLETION-CANDIDATES} (default both).")
    private Set<Layout> layouts = new LinkedHashSet<>(List.of(Layout.values()));

    @Option(
            names = "--slices",
            paramLabel = "N",
            description = "Periods that are shown apart (default ${DEFAULT-VALUE}).")
    private int slices = 2;

    @Option(names = "--seconds", paramLabel = "S", description = "Length of each (default ${DEFAULT-VALUE}).")
    private double seconds = 60;

    @Option(
            names = "--days",
            paramLabel = "D",
            description = "The cluster's history; a day has 1.2 million changes (default ${DEFAULT-VALUE}).")
    private double days = 1;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            description =
                    "Time for this program's own JIT, at a server that is not measured (default ${DEFAULT-VALUE}).")
    private double warmUp = 15;

    @Option(
            names = "--beside",
            split = ",",
            paramLabel = "NAME=FILE",
            description = "Also measures the lbserver of other builds.")
    private Map<String, Path> others = new LinkedHashMap<>();

    @Mixin
    private ResultOptions output = new ResultOptions();

    @Override
    public Integer call() throws IOException {
        checkOptions();
        Optional<String> missing = Peer.ETCD.missing();
        if (missing.isPresent()) {
            System.err.println(missing.get() + ". Run scripts/etcd-tool etcd.");
            return Labs.NOT_RUN;
        }
        System.out.println(Peer.ETCD.settings());
        Results results = output.open(NAME);
        Rows earlier = results.rows(Sheet.QUIET);
        List<Layout> due = layouts.stream()
                .filter(layout -> earlier.where("layout", layout).isEmpty())
                .toList();
        if (!due.isEmpty()) {
            Facts.write(
                    results, NAME, slices + " slices of " + seconds + " s, " + days + " days of history", List.of());
            warmUpClient();
        }
        for (Layout layout : due) {
            results.append(Sheet.QUIET, measure(layout));
        }
        QuietReport.table(results.rows(Sheet.QUIET)).print();
        return 0;
    }

    private void checkOptions() {
        if (!(slices > 0 && seconds > 0 && days > 0 && warmUp >= 0)) {
            throw new IllegalArgumentException(
                    "--slices, --seconds and --days must be above 0, and --warm-up 0 or more");
        }
        others.forEach((name, lbserver) -> {
            if (name.equals(AgedReport.ETCD) || name.equals(AgedReport.LONGBOAT)) {
                throw new IllegalArgumentException("--beside: the name " + name + " is taken");
            }
            if (!Files.isRegularFile(lbserver) || !Files.isExecutable(lbserver)) {
                throw new IllegalArgumentException("--beside: " + lbserver + " is no program");
            }
        });
    }

    private void warmUpClient() throws IOException {
        System.err.println("warming up the client");
        try (Scratch scratch = new Scratch()) {
            QuietSystem etcd = QuietSystem.etcdServer(scratch.directory());
            try (Target _ = etcd.target();
                    QuietSeries series = new QuietSeries(etcd)) {
                load(Layout.SERVER, etcd);
                for (long start = System.nanoTime(); (System.nanoTime() - start) / 1e9 < warmUp; ) {
                    Layout.SERVER.jobs().forEach(series::call);
                }
            }
        }
    }

    private List<Row> measure(Layout layout) throws IOException {
        Map<String, Path> builds = new LinkedHashMap<>(others);
        builds.put(AgedReport.LONGBOAT, ServerSettings.ours());
        List<QuietSystem> systems = new ArrayList<>();
        try (Scratch scratch = new Scratch()) {
            try {
                System.err.println(layout + ": starting and loading etcd");
                systems.add(
                        layout == Layout.SERVER
                                ? QuietSystem.etcdServer(scratch.directory())
                                : QuietSystem.etcdCluster(scratch.directory()));
                load(layout, systems.getLast());
                for (Map.Entry<String, Path> build : builds.entrySet()) {
                    System.err.println(layout + ": starting and loading " + build.getKey());
                    Path directory = Files.createTempDirectory(scratch.directory(), "build");
                    systems.add(
                            layout == Layout.SERVER
                                    ? QuietSystem.server(build.getKey(), build.getValue(), directory)
                                    : QuietSystem.cluster(build.getKey(), build.getValue(), directory));
                    load(layout, systems.getLast());
                }
                return callAll(layout, systems.reversed());
            } finally {
                for (QuietSystem system : systems) {
                    system.target().close();
                }
            }
        }
    }

    private void load(Layout layout, QuietSystem system) {
        try (EtcdKvClient client = new EtcdKvClient(system.port())) {
            switch (layout) {
                case SERVER -> QuietJob.loadSmall(client);
                case CLUSTER -> {
                    LiveLine line = LiveLine.here();
                    line.begin("loading " + system.name() + ", percent");
                    QuietJob.loadAged(client, days, share -> line.show(Math.round(100 * share), 100));
                    line.end();
                }
            }
        }
    }

    private List<Row> callAll(Layout layout, List<QuietSystem> systems) {
        List<QuietSeries> series = systems.stream().map(QuietSeries::new).toList();
        try {
            List<Row> rows = new ArrayList<>();
            for (int slice = 1; slice <= slices; slice++) {
                System.err.println(layout + ": slice " + slice + " of " + slices);
                takeTurns(layout.jobs(), series);
                Row cells = Row.EMPTY
                        .with("experiment", NAME)
                        .with("layout", layout)
                        .with("second", slice * seconds);
                series.forEach(one -> rows.addAll(one.endSlice(cells)));
            }
            return rows;
        } finally {
            series.forEach(QuietSeries::close);
        }
    }

    /// Makes the calls of one slice. The order rotates, so that no system is always the first.
    private void takeTurns(List<QuietJob> jobs, List<QuietSeries> series) {
        List<QuietSeries> order = new ArrayList<>(series);
        long stepNanos = TimeUnit.SECONDS.toNanos(1) / ROUNDS_PER_SECOND / jobs.size() / series.size();
        long dueNanos = System.nanoTime();
        for (int round = 0; round < seconds * ROUNDS_PER_SECOND; round++) {
            for (QuietJob job : jobs) {
                for (QuietSeries one : order) {
                    dueNanos += stepNanos;
                    while (dueNanos - System.nanoTime() > 0) {
                        LockSupport.parkNanos(dueNanos - System.nanoTime());
                    }
                    one.call(job);
                }
            }
            Collections.rotate(order, 1);
        }
    }
}

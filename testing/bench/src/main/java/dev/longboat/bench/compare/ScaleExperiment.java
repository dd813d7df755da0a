package dev.longboat.bench.compare;

import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.ExperimentNames;
import dev.longboat.bench.results.Row;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Experiment 3 adds more and more clients, for reads only and for half writes, until the
/// throughput of no system grows any more. Confined to the main thread.
@Command(name = ExperimentNames.SCALE, description = "Experiment 3: latency and throughput with more and more clients.")
public final class ScaleExperiment implements Callable<Integer> {
    /// The least factor between two throughputs that counts as growth.
    private static final double GROWTH = 1.05;

    /// Up to this number of clients, a step without growth is taken for noise.
    private static final int CLIENTS_MIN = 32;

    private static final String SYSTEMS =
            "longboat,longboat/unary,longboat/basic,longboat/shared,longboat/session,etcd,redis,echo";

    @Mixin
    private StoresOptions stores = new StoresOptions();

    @Mixin
    private LoadOptions load = new LoadOptions();

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "Keep the results under this name, apart from others (default ${DEFAULT-VALUE}).")
    private String name = ExperimentNames.SCALE;

    @Option(
            names = "--traffic",
            paramLabel = "SECONDS",
            description = "Load for each store before it is measured, whatever its JIT does (default 0).")
    private double trafficSeconds;

    @Override
    public Integer call() throws Exception {
        Experiment experiment = new Experiment(name, stores, load, SYSTEMS);
        for (Workload store : stores.workloads("4k")) {
            try (StoresUnderTest started = experiment.start(load.applied(store))) {
                started.work(store, LoadOptions.duration(trafficSeconds));
                for (int percent : load.reads(100, 50)) {
                    climb(experiment, started, load.applied(store).withReadPercent(percent));
                }
            }
        }
        return experiment.end();
    }

    private void climb(Experiment experiment, StoresUnderTest started, Workload workload) throws Exception {
        Map<String, Row> before = Map.of();
        for (int clients : load.clients(1, 2, 4, 8, 16, 32, 64, 128)) {
            Map<String, Row> now = experiment.measure(started, workload.withClients(clients));
            if (!load.clientsGiven() && clients > CLIENTS_MIN && !grew(before, now)) {
                return;
            }
            before = now;
        }
    }

    private static boolean grew(Map<String, Row> before, Map<String, Row> now) {
        return now.entrySet().stream().anyMatch(entry -> {
            double rate = before.getOrDefault(entry.getKey(), Row.EMPTY).number("per_second");
            return entry.getValue().number("per_second") > GROWTH * rate;
        });
    }
}

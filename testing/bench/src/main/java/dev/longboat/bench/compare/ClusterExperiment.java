package dev.longboat.bench.compare;

import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.ExperimentNames;
import dev.longboat.bench.systems.Product;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Measures clusters twice: their puts when each has had the same short time of traffic, and puts
/// and reads when the JIT has settled. Confined to the main thread.
@Command(
        name = ExperimentNames.CLUSTER,
        description = "Three nodes beside three of etcd: fresh, after a fixed time of traffic, and then warm.")
public final class ClusterExperiment implements Callable<Integer> {
    @Mixin
    private StoresOptions stores = new StoresOptions();

    @Mixin
    private LoadOptions load = new LoadOptions();

    @Option(
            names = "--traffic",
            paramLabel = "S",
            description = "How long each cluster works before it is measured as fresh (default ${DEFAULT-VALUE}).")
    private double trafficSeconds = 30;

    @Option(names = "--fresh-only", description = "End when the fresh clusters are measured.")
    private boolean freshOnly;

    @Override
    public Integer call() throws Exception {
        String ours = "longboat" + Product.CLUSTER_SUFFIX;
        String systems = ours + "," + ours + "/unary,etcd" + Product.CLUSTER_SUFFIX;
        Experiment warm = new Experiment(ExperimentNames.CLUSTER, stores, load, systems);
        Experiment fresh = warm.named(ExperimentNames.FRESH_CLUSTER);
        for (Workload store : stores.workloads("512")) {
            Workload workload = load.applied(store);
            try (StoresUnderTest started = StoresUnderTest.open(warm.contestants(), workload, warm.line())) {
                started.work(workload, LoadOptions.duration(trafficSeconds));
                System.out.println("\nFresh, after " + trafficSeconds + " s of traffic each.");
                for (int clients : load.clients(1, 32)) {
                    fresh.measure(started, workload.withReadPercent(0).withClients(clients));
                }
                if (!freshOnly) {
                    started.settle(warm.contestants(), workload, load.settle());
                    System.out.println("\nWarm.");
                    for (int percent : load.reads(0, 100)) {
                        for (int clients : load.clients(1, 32, 64)) {
                            warm.measure(
                                    started, workload.withReadPercent(percent).withClients(clients));
                        }
                    }
                }
            }
        }
        int worst = fresh.end("after " + trafficSeconds + " s of traffic");
        return freshOnly ? worst : Math.max(worst, warm.end());
    }
}

package dev.longboat.bench.compare;

import dev.longboat.bench.load.Workload;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Compares the ways to make a write durable, with one writer. A journal that commits faster than
/// the best of them does not really make its writes durable. Confined to the main thread.
@Command(
        name = SyncExperiment.NAME,
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "How long the disk takes until one write is durable, by the way it is written.")
public final class SyncExperiment implements Callable<Integer> {
    static final String NAME = "sync";

    @Mixin
    private StoresOptions stores = new StoresOptions();

    @Mixin
    private LoadOptions load = new LoadOptions();

    @Override
    public Integer call() throws Exception {
        Experiment experiment =
                new Experiment(NAME, stores, load, "disk", "disk-growing", "disk-cached", "disk-cached-growing");
        for (Workload store : stores.workloads("512", "4k", "16k", "64k", "256k", "1m", "4m")) {
            Workload writes = load.applied(store).withReadPercent(0);
            try (StoresUnderTest started = StoresUnderTest.open(experiment.contestants(), writes, experiment.line())) {
                for (int clients : load.clients(1)) {
                    experiment.measure(started, writes.withClients(clients));
                }
            }
        }
        return experiment.end();
    }
}

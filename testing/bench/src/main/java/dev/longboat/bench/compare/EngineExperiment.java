package dev.longboat.bench.compare;

import dev.longboat.bench.batches.BatchExperiment;
import dev.longboat.bench.batches.BatchOptions;
import dev.longboat.bench.load.Distribution;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.ExperimentNames;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Compares libraries with each other and with the bare disk, in our process: durable puts of new
/// and of known keys, and gets. With `--batches`, a [BatchExperiment] runs instead. Confined to the
/// main thread.
@Command(
        name = ExperimentNames.ENGINE,
        description = "The embedded engine beside RocksDB and the disk; with --batches, also LMDB and MVStore.")
public final class EngineExperiment implements Callable<Integer> {
    @Mixin
    private StoresOptions stores = new StoresOptions();

    @Mixin
    private LoadOptions load = new LoadOptions();

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "Keep the results under this name, apart from others (default ${DEFAULT-VALUE}).")
    private String name = ExperimentNames.ENGINE;

    @ArgGroup(exclusive = false, heading = "%nMillions of small pairs, written in batches:%n")
    private @Nullable BatchOptions batches;

    @Override
    public Integer call() throws Exception {
        if (batches != null) {
            String kept = name.equals(ExperimentNames.ENGINE) ? ExperimentNames.BATCHES : name;
            return new BatchExperiment(kept, batches, stores.systems()).run(stores.sortedPairs(), stores.results(kept));
        }
        Experiment experiment = new Experiment(name, stores, load, "store,rocksdb,disk");
        for (Workload store : stores.workloads("4k")) {
            Workload workload = load.applied(store);
            try (StoresUnderTest started = experiment.start(workload)) {

                for (int percent : load.reads(100, 0)) {
                    List<Distribution> distributions = percent == 0
                            ? List.of(Distribution.GROWING, Distribution.UNIFORM)
                            : List.of(workload.distribution());
                    for (Distribution distribution : distributions) {
                        Workload mixed = workload.withReadPercent(percent).withDistribution(distribution);
                        for (int clients : percent == 0 ? load.clients(1, 32) : load.clients(1, 2)) {
                            if (percent > 0) {
                                started.fillPageCache();
                            }
                            experiment.measure(started, mixed.withClients(clients));
                        }
                    }
                }
            }
        }
        return experiment.end();
    }
}

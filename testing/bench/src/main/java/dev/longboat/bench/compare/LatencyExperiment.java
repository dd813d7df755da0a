package dev.longboat.bench.compare;

import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.ExperimentNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Experiment 1 measures how long one client waits, with values of 512 bytes to 4 MiB, for reads
/// only and for half writes. Confined to the main thread.
@Command(
        name = ExperimentNames.LATENCY,
        description = "Experiment 1: latency against the length of values, by one client.")
public final class LatencyExperiment implements Callable<Integer> {
    @Mixin
    private StoresOptions stores = new StoresOptions();

    @Mixin
    private LoadOptions load = new LoadOptions();

    @Option(
            names = "--reuse",
            description = "Start and warm up the servers once, and overwrite their pairs for each length of values.")
    private boolean reuse;

    @Override
    public Integer call() throws Exception {
        Experiment experiment =
                new Experiment(ExperimentNames.LATENCY, stores, load, "longboat,longboat/basic,etcd,redis,echo,disk");
        List<List<Workload>> lengths = new ArrayList<>();
        for (Workload store : stores.workloads("512", "4k", "512k", "1m", "4m")) {
            List<Workload> workloads = load.clients(1).stream()
                    .flatMap(clients -> load.reads(100, 50).stream()
                            .map(percent ->
                                    load.applied(store).withClients(clients).withReadPercent(percent)))
                    .toList();
            boolean isDone = true;
            for (Workload workload : workloads) {
                isDone &= experiment.open(workload).isEmpty();
            }
            if (!isDone) {
                lengths.add(workloads);
            }
        }
        // With new stores for each length, none is affected by the measurements of another.
        int together = reuse ? lengths.size() : 1;
        for (int i = 0; i < lengths.size(); i += together) {
            measure(experiment, lengths.subList(i, i + together));
        }
        return experiment.end();
    }

    /// Measures lengths of values in the same stores.
    ///
    /// @param lengths the workloads of each length
    private void measure(Experiment experiment, List<List<Workload>> lengths) throws IOException, InterruptedException {
        try (StoresUnderTest started = experiment.start(lengths.getFirst().getFirst())) {
            for (int i = 0; i < lengths.size(); i++) {
                if (i > 0) {
                    started.reload(lengths.get(i).getFirst(), load.settle().dividedBy(5));
                }
                for (Workload workload : lengths.get(i)) {
                    experiment.measure(started, workload);
                }
            }
        }
    }
}

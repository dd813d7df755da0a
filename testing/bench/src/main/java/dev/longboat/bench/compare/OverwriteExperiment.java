package dev.longboat.bench.compare;

import dev.longboat.bench.load.Clients;
import dev.longboat.bench.load.Measured;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.ExperimentNames;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.systems.Contestant;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Overwrites known pairs again and again, and measures how long the slowest writes take and how
/// much disk space the store uses for its live data. Confined to the main thread.
///
/// The libraries run one after another and not in turn. Otherwise the background work of one
/// library, which is a part of its costs, would fall into the slices of the next.
@Command(
        name = ExperimentNames.OVERWRITE,
        description = "Known pairs overwritten in rounds, embedded beside RocksDB: stalls, and space on disk.")
public final class OverwriteExperiment implements Callable<Integer> {
    private static final Duration ROUND_MAX = Duration.ofHours(1);

    @Mixin
    private StoresOptions stores = new StoresOptions();

    @Mixin
    private LoadOptions load = new LoadOptions();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "A round writes as many pairs as there are (default ${DEFAULT-VALUE}).")
    private int rounds = 20;

    @Override
    public Integer call() throws Exception {
        Experiment experiment =
                new Experiment(ExperimentNames.OVERWRITE, stores, load, "store-newest", "rocksdb", "rocksdb-blob");
        for (Workload store : stores.workloads("4k")) {
            for (int clients : load.clients(32)) {
                Workload round = load.applied(store)
                        .withReadPercent(0)
                        .withClients(clients)
                        .withOperations(store.pairs());
                for (Contestant contestant : experiment.open(round)) {
                    overwrite(experiment, contestant, round);
                }
                experiment.show(round);
            }
        }
        return experiment.end();
    }

    private void overwrite(Experiment experiment, Contestant contestant, Workload round)
            throws IOException, InterruptedException {
        List<Measured> measured = new ArrayList<>();
        List<Row> space = new ArrayList<>();
        Row cell = Results.cell(ExperimentNames.OVERWRITE, contestant.name(), round);
        try (StoresUnderTest started = StoresUnderTest.open(List.of(contestant), round, experiment.line());
                Clients clients = new Clients(started.target(contestant), contestant.door(), round)) {
            for (int i = 1; i <= rounds; i++) {
                experiment.line().begin("round " + i + " " + contestant.name() + ", " + round.summary());
                measured.add(clients.run(ROUND_MAX, experiment.line()));
                space.add(cell.with("slice", i)
                        .with("live_bytes", round.dataset().bytes())
                        .with(
                                "directory_bytes",
                                Results.bytesIn(started.target(contestant).directory())));
            }
        }
        experiment.results().forget(Sheet.SPACE, row -> row.has(cell)); // left by a run that was cut off
        experiment.results().append(Sheet.SPACE, space);
        experiment.keep(contestant.name(), round, measured);
    }
}

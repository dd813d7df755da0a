package dev.longboat.bench.compare;

import dev.longboat.bench.load.Dataset;
import dev.longboat.bench.load.ResidentMemory;
import dev.longboat.bench.load.Usage;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.ExperimentNames;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.results.Tables;
import dev.longboat.bench.systems.Contestant;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Target;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Reads everything below a prefix in one call, and measures the speed and the memory that the
/// server needs for it. Confined to the main thread.
///
/// The systems are read in turn. The first rounds count too, because a server's memory grows with
/// its first long answer.
@Command(
        name = ExperimentNames.PREFIX,
        description = "All pairs of one prefix read at once, in rounds: speed, and memory of the server.")
public final class PrefixExperiment implements Callable<Integer> {
    @Mixin
    private StoresOptions stores = new StoresOptions();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "How often each system is read (default ${DEFAULT-VALUE}).")
    private int rounds = 9;

    @Override
    public Integer call() throws Exception {
        Experiment experiment = new Experiment(ExperimentNames.PREFIX, stores, new LoadOptions(), "longboat,etcd");
        for (Workload workload : stores.workloads("4k")) {
            Rows known = experiment.results().rows(Sheet.PREFIXES);
            List<Contestant> open = experiment.contestants().stream()
                    .filter(each -> known.where(Results.cell(ExperimentNames.PREFIX, each.name(), workload))
                            .isEmpty())
                    .toList();
            if (!open.isEmpty()) {
                read(experiment, open, workload);
            }
        }
        experiment.line().end();
        Tables.prefixes(experiment.results()).print();
        return experiment.end(rounds + " rounds");
    }

    private void read(Experiment experiment, List<Contestant> contestants, Workload workload) throws Exception {
        Map<Contestant, Connection> connections = new LinkedHashMap<>();
        List<Row> rows = new ArrayList<>();
        try (StoresUnderTest started = StoresUnderTest.open(contestants, workload, experiment.line())) {
            for (Contestant contestant : contestants) {
                connections.put(contestant, started.target(contestant).connect(contestant.door(), 1));
            }
            for (int round = 1; round <= rounds; round++) {
                for (Map.Entry<Contestant, Connection> each : connections.entrySet()) {
                    String name = each.getKey().name();
                    experiment.line().begin("round " + round + " " + name + ", " + workload.summary());
                    rows.add(Results.cell(ExperimentNames.PREFIX, name, workload)
                            .with("slice", round)
                            .with(read(started.target(each.getKey()), each.getValue(), workload)));
                }
            }
        } finally {
            connections.values().forEach(Connection::close);
        }
        experiment.results().append(Sheet.PREFIXES, rows);
    }

    private static Row read(Target target, Connection connection, Workload workload) throws Exception {
        ResidentMemory.forgetPeak(target.pid());
        ResidentMemory before = ResidentMemory.of(target.pid());
        Usage used = Usage.of(target.pid());
        Dataset dataset = workload.dataset();
        AtomicLong pairs = new AtomicLong();
        AtomicLong bytes = new AtomicLong();
        long started = System.nanoTime();
        connection.scan(dataset.prefix(), (key, value) -> {
            dataset.check(key, value);
            pairs.incrementAndGet();
            bytes.addAndGet(value.size());
        });
        double seconds = (System.nanoTime() - started) / 1e9;
        if (pairs.get() != workload.pairs() || bytes.get() != workload.pairs() * workload.valueBytes()) {
            throw new IllegalStateException("the prefix gave " + pairs + " of " + workload.pairs() + " pairs");
        }
        return Row.EMPTY
                .with("seconds", seconds)
                .with("user_bytes", bytes)
                .with("server_cpu_s", Usage.of(target.pid()).since(used).cpuSeconds())
                .with("extra_rss_bytes", ResidentMemory.of(target.pid()).peakBytes() - before.nowBytes());
    }
}

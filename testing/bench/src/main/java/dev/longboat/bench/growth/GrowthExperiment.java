package dev.longboat.bench.growth;

import dev.longboat.bench.results.Facts;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.ResultOptions;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.results.Spread;
import dev.longboat.bench.results.Tables;
import dev.longboat.rig.Scratch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs the [GrowthJobs] in stores of several sizes. A job stays the same, so its cost should too.
/// With `--churn`, a [Churn] runs instead. Confined to the main thread.
@Command(
        name = GrowthExperiment.NAME,
        description =
                "The same jobs in an embedded store and in one ten times as large: watches, lists, a lone writer.")
public final class GrowthExperiment implements Callable<Integer> {
    public static final String NAME = "growth";

    /// The size of a first run that does not count, so that no size pays for the JIT.
    private static final long WARM_UP_CHANGES = 50_000;

    @Option(
            names = "--changes",
            paramLabel = "N",
            split = ",",
            description = "Changes in each store (default 100000,1000000). 10000000 needs about 10 GB of disk.")
    private List<Long> sizes = List.of(100_000L, 1_000_000L);

    @Option(names = "--puts", paramLabel = "N", description = "Puts of the lone writer (default ${DEFAULT-VALUE}).")
    private int puts = 20_000;

    @Option(
            names = "--wait",
            paramLabel = "S",
            description = "Pause between a trim and the reopening before a list (default ${DEFAULT-VALUE}).")
    private double waitSeconds = 15;

    @Option(
            names = "--churn",
            paramLabel = "N",
            description = "Measure only the space of N jobs and N sessions, from 10000, under a short rule.")
    private int churn;

    @Mixin
    private ResultOptions output = new ResultOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (churn != 0) {
            new Churn().run(churn);
            return 0;
        }
        if (sizes.stream().anyMatch(size -> size < GrowthJobs.KEYS_LISTED || size % GrowthJobs.KEYS_LISTED != 0)) {
            throw new IllegalArgumentException("--changes must be multiples of " + GrowthJobs.KEYS_LISTED);
        }
        if (puts < 1 || !(waitSeconds >= 0)) {
            throw new IllegalArgumentException("--puts must be above 0, and --wait not below 0");
        }
        Results results = output.open(NAME);
        Rows known = results.rows(Sheet.GROWTH);
        List<Long> open = sizes.stream()
                .distinct()
                .filter(size -> known.where("changes", size).isEmpty())
                .toList();
        if (!open.isEmpty()) {
            var _ = measure(Math.min(WARM_UP_CHANGES, open.getFirst()), Math.ceilDiv(puts, 2), Duration.ZERO);
        }
        for (long changes : open) {
            System.err.println("measuring with " + Tables.count(changes) + " changes");
            results.append(Sheet.GROWTH, measure(changes, puts, Duration.ofMillis(Math.round(waitSeconds * 1000))));
        }
        table(results.rows(Sheet.GROWTH)).print();
        Facts.write(results, NAME, puts + " puts, a wait of " + waitSeconds + " s", List.of());
        System.out.println("\nFigures: " + results.directory());
        return 0;
    }

    private static List<Row> measure(long changes, int puts, Duration wait) throws IOException, InterruptedException {
        try (Scratch scratch = new Scratch()) {
            Row size = Row.EMPTY.with("experiment", NAME).with("changes", changes);
            return new GrowthJobs(scratch.directory(), changes)
                    .run(puts, wait).stream().map(size::with).toList();
        }
    }

    /// Returns a table with a row for each figure of a job. It has a column for each size, and one
    /// for the ratio of each size's figure to that of the size before it.
    public static Grid table(Rows growth) {
        List<Long> sizes =
                growth.distinct("changes").stream().map(Long::valueOf).sorted().toList();
        List<String> header = new ArrayList<>(List.of("job"));
        for (int i = 0; i < sizes.size(); i++) {
            header.add(Tables.count(sizes.get(i)) + " changes");
            if (i > 0) {
                header.add("ratio");
            }
        }
        List<List<String>> lines = new ArrayList<>();
        for (Map.Entry<String, Rows> figure :
                growth.by(row -> row.text("job") + ": " + row.text("figure")).entrySet()) {
            List<String> line = new ArrayList<>(List.of(figure.getKey()));
            double before = 0;
            for (int i = 0; i < sizes.size(); i++) {
                Spread amount = figure.getValue().where("changes", sizes.get(i)).spread("amount");
                line.add(amount.text());
                if (i > 0) {
                    line.add(before > 0 ? Tables.number(amount.figure() / before) : "");
                }
                before = amount.figure();
            }
            lines.add(line);
        }
        return new Grid(header, lines);
    }
}

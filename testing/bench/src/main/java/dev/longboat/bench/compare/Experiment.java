package dev.longboat.bench.compare;

import dev.longboat.bench.load.LiveLine;
import dev.longboat.bench.load.Measured;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.Facts;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.results.Tables;
import dev.longboat.bench.results.Threshold;
import dev.longboat.bench.systems.Contestant;
import dev.longboat.bench.systems.Product;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The parts that experiments share. They find out which systems can take part, measure cells slice
/// by slice, keep and print the results, and check the thresholds. Confined to the main thread.
final class Experiment {
    private final String name;
    private final StoresOptions stores;
    private final LoadOptions load;
    private final Results results;
    private final List<Contestant> contestants;
    private final List<Threshold> thresholds;
    private final LiveLine line = LiveLine.here();
    private final List<String> violations = new ArrayList<>();

    /// @param systems those that take part when the options name none, with commas between them
    Experiment(String name, StoresOptions stores, LoadOptions load, String systems) throws IOException {
        this.name = name;
        this.stores = stores;
        this.load = load;
        this.thresholds = load.thresholds();
        List<Contestant> asked = stores.contestants(systems);
        checkWorkloads(stores, load);
        this.results = stores.results(name);
        this.contestants = present(asked);
        if (contestants.isEmpty()) {
            throw new IllegalArgumentException("none of the systems can run here");
        }
    }

    private Experiment(String name, Experiment other) throws IOException {
        this.name = name;
        this.stores = other.stores;
        this.load = other.load;
        this.thresholds = other.thresholds;
        this.results = stores.results(name);
        this.contestants = other.contestants;
    }

    /// Refuses options from which no workload can be made, before earlier results are removed.
    private static void checkWorkloads(StoresOptions stores, LoadOptions load) {
        for (Workload store : stores.workloads("4k")) {
            Workload workload = load.applied(store);
            for (int clients : load.clients()) {
                var _ = workload.withClients(clients);
            }
            for (int percent : load.reads()) {
                var _ = workload.withReadPercent(percent);
            }
        }
    }

    /// Returns an experiment with the same systems and options, whose results have another name.
    Experiment named(String other) throws IOException {
        return new Experiment(other, this);
    }

    /// Leaves out the systems that cannot run here, and reports them.
    private List<Contestant> present(List<Contestant> asked) throws IOException {
        List<Contestant> present = new ArrayList<>();
        Set<Product> told = new HashSet<>();
        for (Contestant contestant : asked) {
            Product product = contestant.product();
            Optional<String> missing = product.missing().get();
            Row row = Row.EMPTY.with("experiment", name).with("system", contestant.name());
            results.forget(Sheet.NOT_RUN, known -> known.has(row));
            if (missing.isEmpty()) {
                present.add(contestant);
            } else {
                results.append(Sheet.NOT_RUN, List.of(row.with("why", missing.get())));
            }
            if (told.add(product)) {
                System.out.println(product.name() + ": "
                        + missing.map(why -> "not run: " + why).orElseGet(product.settings()));
            }
        }
        return present;
    }

    List<Contestant> contestants() {
        return contestants;
    }

    Results results() {
        return results;
    }

    LiveLine line() {
        return line;
    }

    /// Returns the systems that have not yet been measured under a workload.
    List<Contestant> open(Workload workload) throws IOException {
        List<Contestant> open = new ArrayList<>();
        for (Contestant contestant : contestants) {
            if (!results.has(Results.cell(name, contestant.name(), workload))) {
                open.add(contestant);
            }
        }
        return open;
    }

    /// Starts and loads all stores, and lets them settle.
    StoresUnderTest start(Workload workload) throws IOException, InterruptedException {
        StoresUnderTest started = StoresUnderTest.open(contestants, workload, line);
        try {
            started.settle(contestants, workload, load.settle());
            return started;
        } catch (IOException | InterruptedException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    /// Measures all systems under a workload, except those that have results already.
    ///
    /// @return the merged figures of each system, for all its operations
    Map<String, Row> measure(StoresUnderTest started, Workload workload) throws IOException, InterruptedException {
        for (StoresUnderTest.Turn turn : started.measure(open(workload), workload, load)) {
            keep(turn.name(), workload, turn.measured());
        }
        return show(workload);
    }

    /// Keeps the slices of a system that was measured under a workload. The figures of our own
    /// systems are also checked against the thresholds.
    ///
    /// @param system the name of the system
    private void keep(String system, Workload workload, List<Measured> slices) throws IOException {
        List<Row> rows = results.add(Results.cell(name, system, workload), slices);
        if (system.startsWith("longboat") || system.startsWith("store")) {
            for (Threshold threshold : thresholds) {
                rows.stream()
                        .filter(row -> threshold.concerns(row) && !threshold.holds(row))
                        .forEach(row -> violations.add(threshold.violation(row)));
            }
        }
    }

    /// Prints the merged figures of a workload.
    ///
    /// @return these figures, for all operations, by the names of the systems
    private Map<String, Row> show(Workload workload) throws IOException {
        Map<String, Row> shown = new LinkedHashMap<>();
        Rows merged = results.merged();
        for (Contestant contestant : contestants) {
            Row cell = Results.cell(name, contestant.name(), workload);
            merged.where(cell).forEach(row -> shown.put(contestant.name(), row));
        }
        line.end();
        System.out.println("\n" + workload.summary() + ":");
        Tables.cell(results.rows(Sheet.FIGURES), shown).print();
        return shown;
    }

    /// Ends the experiment and returns the exit code: 1 when a threshold was not kept.
    int end() throws IOException {
        return end(String.format(
                Locale.ROOT, "%d slices of %.1f s", load.slices(), load.slice().toMillis() / 1e3));
    }

    /// Ends an experiment that measured something other than slices, and returns the exit code.
    ///
    /// @param extent how much was measured
    int end(String extent) throws IOException {
        Facts.write(results, name, extent, contestants);
        System.out.println("\nFigures: " + results.directory());
        violations.forEach(violation -> System.out.println("threshold not kept: " + violation));
        return violations.isEmpty() ? 0 : 1;
    }
}

package dev.longboat.bench.batches;

import dev.longboat.bench.load.Bytes;
import dev.longboat.bench.results.Facts;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Sheet;
import dev.longboat.rig.Child;
import dev.longboat.rig.EmbeddedEngine;
import dev.longboat.rig.Scratch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// Starts a [BatchRun] for each system in turn, and keeps and prints their figures. Confined to the
/// main thread.
public final class BatchExperiment {
    private static final Duration RUN_MAX = Duration.ofDays(1);

    private final String name;
    private final BatchOptions options;
    private final List<Build> systems = new ArrayList<>();

    /// A library, and the jars that come before our own on its class path. Immutable.
    private record Build(String name, String library, List<Path> jars) {}

    /// @param name the name under which the results are kept
    /// @param systems names of libraries, or `NAME-embedded=FILE`; empty for all libraries
    /// @throws IllegalArgumentException when an option or a system is wrong
    public BatchExperiment(String name, BatchOptions options, List<String> systems) throws IOException {
        options.check();
        this.name = name;
        this.options = options;
        for (String system : systems.isEmpty() ? BatchStore.NAMES : systems) {
            String[] sides = system.split("=", 2);
            if (sides.length == 2 && sides[0].endsWith("-embedded")) {
                this.systems.add(new Build(sides[0], BatchStore.LONGBOAT, EmbeddedEngine.jars(Path.of(sides[1]))));
            } else if (BatchStore.NAMES.contains(system)) {
                this.systems.add(new Build(system, system, List.of()));
            } else {
                throw new IllegalArgumentException("--batches cannot measure '" + system + "'; it takes "
                        + String.join(", ", BatchStore.NAMES) + " and NAME-embedded=FILE");
            }
        }
    }

    /// Measures the runs that the results lack. If a system fails, the others go on.
    ///
    /// @return the exit code: 1 when a system failed or gave a wrong answer
    public int run(List<SortedPairs> stores, Results results) throws IOException, InterruptedException {
        int status = 0;
        for (SortedPairs pairs : stores) {
            Row shape = Row.EMPTY
                    .with("experiment", name)
                    .with("pairs", pairs.count())
                    .with("key_bytes", pairs.keyBytes())
                    .with("value_bytes", pairs.valueBytes())
                    .with("clients", options.threads)
                    .with("batch_size", options.batchSize)
                    .with("heap_bytes", Bytes.parse(options.heap));
            for (int run = 1; run <= options.runs; run++) {
                for (Build system : systems) {
                    Row cell = shape.with("system", system.name).with("trial", run);
                    if (!results.has(Sheet.BATCHES, cell.with("job", options.until))) {
                        results.forget(Sheet.BATCHES, row -> row.has(cell));
                        System.err.println(system.name + ", run " + run + " of " + options.runs);
                        try {
                            results.append(Sheet.BATCHES, measure(system, pairs, cell));
                        } catch (IOException e) {
                            System.err.println(system.name + ": " + e.getMessage());
                            status = 1;
                        }
                    }
                }
            }
            System.out.println("\n" + pairs.count() + " pairs of " + pairs.keyBytes() + " and " + pairs.valueBytes()
                    + " bytes; " + extent() + ":");
            BatchTable.of(results.rows(Sheet.BATCHES).where(shape)).print();
        }
        Files.createDirectories(results.directory());
        Facts.write(results, name, extent(), List.of());
        System.out.println("\nFigures: " + results.directory());
        return status;
    }

    private String extent() {
        return "batches of " + options.batchSize + ", threads " + options.threads + ", heap " + options.heap + ", runs "
                + options.runs;
    }

    private List<Row> measure(Build system, SortedPairs pairs, Row cell) throws IOException, InterruptedException {
        try (Scratch scratch = new Scratch()) {
            Path log = scratch.directory().resolve("log");
            try (Child child = new Child(command(system, pairs, scratch.directory()), Map.of(), log)) {
                if (!child.awaitEnd(RUN_MAX).equals(OptionalInt.of(0))) {
                    throw child.failure("failed");
                }
            }
            List<Row> rows = new ArrayList<>();
            for (String line : Files.readAllLines(log)) {
                System.err.println("  " + line);
                if (line.startsWith(BatchRun.FIGURES)) {
                    Row row = cell;
                    for (String word : line.split(" ", -1)) {
                        String[] sides = word.split("=", 2);
                        row = row.with(sides[0], sides[1]);
                    }
                    rows.add(row);
                }
            }
            return rows;
        }
    }

    private List<String> command(Build system, SortedPairs pairs, Path scratch) {
        List<String> classPath = new ArrayList<>();
        system.jars.forEach(jar -> classPath.add(jar.toString()));
        classPath.add(System.getProperty("java.class.path"));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + Bytes.parse(options.heap),
                "-XX:+ExitOnOutOfMemoryError",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow"));
        command.addAll(options.javaOptions);
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), BatchRun.class.getName()));
        Stream.of(
                        system.library,
                        scratch.resolve("data"),
                        pairs.count(),
                        pairs.keyBytes(),
                        pairs.valueBytes(),
                        pairs.seed(),
                        options.threads,
                        options.batchSize,
                        options.until)
                .forEach(word -> command.add(word.toString()));
        return command;
    }
}

package dev.longboat.bench.etcd;

import dev.longboat.api.Key;
import dev.longboat.bench.checking.Trial;
import dev.longboat.bench.results.Facts;
import dev.longboat.bench.results.ResultOptions;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.rig.Peer;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// An experiment that calls Longboat and etcd through the etcd API, both with their default
/// settings. A refused call or a wrong response ends it. Confined to the main thread.
abstract class EtcdExperiment implements Callable<Integer> {
    static final String LONGBOAT = "Longboat";
    static final String ETCD = "etcd";
    static final double MIB = 1 << 20;

    @Option(names = "--lbserver", paramLabel = "FILE", description = "The lbserver of another build.")
    private Path lbserver = ServerSettings.ours();

    @Mixin
    private ResultOptions output = new ResultOptions();

    private final String name;
    private final Sheet sheet;

    EtcdExperiment(String name, Sheet sheet) {
        this.name = name;
        this.sheet = sheet;
    }

    /// Checks the options, and returns how much they let it measure.
    abstract String extent() throws IOException;

    /// Returns the rows of its sheet, and leaves no server running.
    ///
    /// @param known the rows that `--resume` has kept
    abstract List<Row> measure(Path directory, Rows known) throws IOException, InterruptedException;

    /// Prints the figures, and returns the exit code.
    abstract int show(Rows figures);

    boolean needsEtcd() {
        return true;
    }

    /// Returns whether `--resume` leaves nothing to measure.
    boolean isDone(Rows known) {
        return !known.isEmpty();
    }

    /// Returns how the Longboat with this name is run.
    ServerSettings settings(String system, ServerSettings usual) {
        return usual;
    }

    @Override
    public final Integer call() throws IOException, InterruptedException {
        String extent = extent();
        requireProgram(lbserver);
        if (needsEtcd()) {
            if (Peer.ETCD.missing().isPresent()) {
                return Trial.notRun("there is no etcd. Run scripts/etcd-tool etcd.");
            }
            System.out.println(Peer.ETCD.settings());
        }
        Results results = output.open(name);
        Rows known = results.rows(sheet);
        if (!isDone(known)) {
            try (Scratch scratch = new Scratch()) {
                results.append(
                        sheet,
                        measure(scratch.directory(), known).stream()
                                .map(row -> row.with("experiment", name))
                                .toList());
            }
            Facts.write(results, name, extent, List.of());
        }
        return show(results.rows(sheet));
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    static void requireProgram(Path file) {
        require(Files.isRegularFile(file) && Files.isExecutable(file), file + " is no program");
    }

    /// Starts etcd, or Longboat under any other name, over the data that it has left below a
    /// directory. Waits until it has served a read.
    ///
    /// @param batch how many operations the Txns have with which it is filled
    final ServerProcess start(String system, Path directory, int batch) throws IOException {
        ServerSettings usual = ServerSettings.below(Files.createDirectories(directory.resolve(system)));
        String javaOptions = System.getenv().getOrDefault("LBBENCH_SERVER_OPTS", "");
        ServerProcess server = system.equals(ETCD)
                ? Peer.ETCD.launchForBatches(batch, usual.data(), usual.log())
                : ServerProcess.launchEtcdApi(
                        settings(system, usual.launcher(lbserver).with("LB_JAVA_OPTS", javaOptions)));
        return server.awaited(Key.of("absent"), Duration.ofMinutes(10));
    }

    /// Waits until a moment of the monotonic clock.
    static void sleepUntil(long dueNanos) {
        while (dueNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
    }
}

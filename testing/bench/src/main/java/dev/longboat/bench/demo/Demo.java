package dev.longboat.bench.demo;

import dev.longboat.bench.checking.Tally;
import dev.longboat.bench.checking.Trial;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Scratch;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs one demonstration over temporary stores, and says whether every answer was right. Confined
/// to the main thread.
@Command(name = "demo", description = "Starts real servers with temporary stores, shows a claim, checks every answer.")
public final class Demo implements Callable<Integer> {
    /// What is shown.
    enum Kind {
        SERVER,
        CLUSTER,
        SITES,
        CLASSIC,
        COUNTER
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "KIND",
            description = "server (default), cluster, sites, classic (the timestamp API) or counter.")
    private Kind kind = Kind.SERVER;

    @Option(names = "--clients", paramLabel = "N", description = "For server: clients (default ${DEFAULT-VALUE}).")
    private int clients = 10;

    @Option(names = "--operations", paramLabel = "N", description = "For server: of each (default ${DEFAULT-VALUE}).")
    private int operations = 10_000;

    @Option(names = "--seed", paramLabel = "N", description = "What the clients do (default ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Override
    public Integer call() throws InterruptedException {
        if (clients < 1 || operations < 1) {
            throw new IllegalArgumentException("--clients and --operations must be above 0");
        }
        Optional<String> missing = Mosquitto.missing().filter(_ -> kind == Kind.SITES || kind == Kind.COUNTER);
        if (missing.isPresent()) {
            return Trial.notRun(missing.get());
        }
        Tally tally = new Tally();
        try (Scratch scratch = new Scratch()) {
            Path directory = scratch.directory();
            switch (kind) {
                case SERVER -> new ServerDemo(clients, operations, seed, tally).run(directory);
                case CLUSTER -> new ClusterDemo(tally).run(directory);
                case SITES -> new SitesDemo(tally).run(directory);
                case CLASSIC -> new ClassicDemo(seed, tally).run(directory);
                case COUNTER -> new CounterDemo(tally).run(directory);
            }
        } catch (IOException | ExecutionException | StatusRuntimeException e) {
            tally.failed("the demonstration has ended early", e);
        }
        boolean hasFailed = tally.printViolations();
        System.out.println(
                hasFailed ? "FAILURE" : "SUCCESS: every answer was right, and no acknowledged write is lost.");
        return hasFailed ? 1 : 0;
    }
}

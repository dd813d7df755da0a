package dev.longboat.bench.demo;

import dev.longboat.bench.checking.Tally;
import dev.longboat.rig.Door;
import dev.longboat.rig.Ports;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Implements `lbbench check`. Several clients make random operations on one door at once and
/// compare every answer with what they expect. At the end, all pairs are compared with all
/// expectations. Confined to the main thread.
@Command(name = "check", description = "Lets clients work at once on each API, and checks every reply and all pairs.")
public final class Check implements Callable<Integer> {
    @Option(
            names = "--door",
            paramLabel = "DOOR",
            split = ",",
            description = "native, unary, session, basic, timestamp, counter, text, or all (default ${DEFAULT-VALUE}).")
    private List<String> doors = List.of("all");

    @Option(names = "--clients", paramLabel = "N", description = "Clients at once (default ${DEFAULT-VALUE}).")
    private int clients = 20;

    @Option(names = "--operations", paramLabel = "N", description = "Of each client (default ${DEFAULT-VALUE}).")
    private int operations = 50;

    @Option(names = "--keys", paramLabel = "N", description = "Of each client (default ${DEFAULT-VALUE}).")
    private int keys = 10;

    @Option(names = "--seed", paramLabel = "N", description = "What the clients do (default: the time).")
    private long seed = System.currentTimeMillis();

    private long done;
    private int violations;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (clients < 1 || operations < 1 || keys < 1) {
            throw new IllegalArgumentException("clients, operations and keys are 1 and more");
        }
        List<Door> checked = doors.contains("all")
                ? List.of(Door.values())
                : doors.stream().map(Door::named).toList();
        System.out.printf("%d clients, %d operations each on %d keys each, seed %d%n", clients, operations, keys, seed);
        int textPort = Ports.free();
        boolean right = true;
        try (Scratch scratch = new Scratch();
                ServerProcess server = ServerProcess.start(
                        ServerSettings.below(scratch.directory()).arguments("--text-port=" + textPort))) {
            for (Door door : checked) {
                right &= check(door, door == Door.TEXT ? "localhost:" + textPort : server.endpoint());
            }
            server.stop();
        }
        return right ? 0 : 1;
    }

    /// Returns how many calls the clients have made and checked, at all doors together.
    public long done() {
        return done;
    }

    /// Returns how many answers were wrong.
    public int violations() {
        return violations;
    }

    /// Checks one door and prints the result in one line.
    private boolean check(Door door, String endpoint) throws InterruptedException {
        Tally tally = new Tally();
        long started = System.nanoTime();
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            List<Future<CheckedClient>> runs = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                CheckedClient client =
                        new CheckedClient(door, "check/" + door + "/" + i + "/", keys, 31 * seed + i, tally);
                runs.add(client.start(threads, endpoint, operations));
            }
            CheckedClient.verifyAll(runs, door, endpoint);
            done += tally.violations().isEmpty() ? (long) clients * operations : 0;
        } catch (IOException | ExecutionException | RuntimeException e) {
            tally.failed("a client has ended early", e);
        }
        double seconds = (System.nanoTime() - started) / 1e9;
        String verdict = tally.violations().isEmpty()
                ? "SUCCESS"
                : "FAILURE: " + tally.violations().getFirst();
        System.out.printf(
                Locale.ROOT, "%-8s %,8.0f operations/s  %s%n", door, clients * (operations / seconds), verdict);
        violations += tally.violations().size();
        return tally.violations().isEmpty();
    }
}

package dev.longboat.labs.demo;

import dev.longboat.client.ClusterCalls.ClusterStatus;
import dev.longboat.client.ClusterCalls.NodeState;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.labs.checking.Durations;
import dev.longboat.labs.checking.Reason;
import dev.longboat.labs.checking.Tally;
import dev.longboat.rig.Child;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Door;
import dev.longboat.rig.Ports;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Shows that clients of the timestamp interface cannot tell a cluster from one server. It starts
/// three replicas and two front servers by the classic scripts, and kills the leader while clients
/// work. They repeat nothing, so every answer must be right at once. Confined to the main thread.
@Command(
        name = "demo-classic",
        description = "Starts three replicas and two front servers by scripts/classic, and kills the leader under"
                + " clients of the timestamp interface. They must notice nothing.")
public final class ClassicDemo implements Callable<Integer> {
    private static final List<String> REPLICAS = List.of("bd1", "bd2", "bd3");
    private static final int FRONTS = 2;
    private static final int CLIENTS = 8;
    private static final int KEYS = 10;
    private static final Duration START_MAX = Duration.ofMinutes(2);
    private static final long LOOK_MILLIS = 20;

    @Option(names = "--operations", paramLabel = "N", description = "Of each client (default ${DEFAULT-VALUE}).")
    private int operations = 600;

    @Option(names = "--seed", paramLabel = "N", description = "What the clients do (default: the time).")
    private long seed = System.currentTimeMillis();

    private final Tally tally = new Tally();
    private final Map<String, Child> servers = new LinkedHashMap<>();
    private final List<String> fronts = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        System.out.println("Starting three replicas and two front servers with temporary stores ...");
        try (Scratch scratch = new Scratch()) {
            try {
                start(scratch.directory());
                work();
            } catch (ExecutionException e) {
                tally.compared(false, () -> Reason.of(e));
            } finally {
                servers.values().forEach(Child::close);
            }
        }
        tally.violations().forEach(System.out::println);
        boolean isRight = tally.violations().isEmpty();
        System.out.println(
                isRight
                        ? "Every answer was that of a single server, and both front servers list the right pairs."
                        : "FAILURE with seed " + seed + ": a client has noticed.");
        return isRight ? 0 : 1;
    }

    private void start(Path directory) throws IOException {
        List<Integer> ports = Ports.free(REPLICAS.size() + FRONTS);
        List<String> places = REPLICAS.stream()
                .map(name -> name + "=127.0.0.1:" + ports.get(REPLICAS.indexOf(name)))
                .toList();
        Map<String, String> environment = Map.of(
                "CLASSIC_REPLICAS",
                String.join(",", places),
                "LB_DATA",
                directory.toString(),
                "LB_PORT",
                "0",
                "LB_HTTP_PORT",
                "off");
        for (String name : REPLICAS) {
            servers.put(
                    name,
                    new Child(List.of(script("replica.sh"), name), environment, directory.resolve(name + ".log")));
        }
        for (int port : ports.subList(REPLICAS.size(), ports.size())) {
            List<String> command = List.of(script("server.sh"), "--porta", String.valueOf(port));
            servers.put("front-" + port, new Child(command, environment, directory.resolve(port + ".log")));
            fronts.add("127.0.0.1:" + port);
        }
    }

    /// Returns the path of one of the classic scripts.
    static String script(String name) {
        return ServerSettings.ours()
                .resolveSibling("../scripts/classic/" + name)
                .toString();
    }

    private void work() throws IOException, InterruptedException, ExecutionException {
        String leader = awaitLeader();
        System.out.printf(
                "%d clients make %d operations each at %s.%n", CLIENTS, operations, String.join(" and ", fronts));
        List<Future<CheckedClient>> runs = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            for (int i = 0; i < CLIENTS; i++) {
                CheckedClient client = new CheckedClient(Door.TIMESTAMP, "demo/" + i + "/", KEYS, seed + i, tally);
                String front = fronts.get(i % FRONTS);
                runs.add(threads.submit(() -> {
                    client.run(front, operations);
                    return client;
                }));
            }
            // Two operations of three are writes.
            while (tally.writes() < CLIENTS * operations / 3 && runs.stream().noneMatch(Future::isDone)) {
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            }
            System.out.printf("Killing the leader, %s, with SIGKILL after %d writes ...%n", leader, tally.writes());
            Objects.requireNonNull(servers.get(leader)).kill();
        }
        System.out.printf("The clients have ended after %d writes.%n", tally.writes());
        for (String front : fronts) {
            try (Connection connection = Door.TIMESTAMP.open(front, 1)) {
                for (Future<CheckedClient> run : runs) {
                    run.get().verify(connection);
                }
            }
        }
    }

    /// Waits until all servers are ready, and returns the name of the leader.
    private String awaitLeader() throws IOException, InterruptedException {
        long end = System.nanoTime() + START_MAX.toNanos();
        while (System.nanoTime() - end < 0) {
            for (Child server : servers.values()) {
                if (!server.isAlive()) {
                    throw server.failure("ended");
                }
            }
            try (LongboatClient client = LongboatClient.connect(fronts.getFirst())) {
                ClusterStatus status = client.cluster().status();
                if (status.nodes().stream().filter(NodeState::ready).count() == servers.size()) {
                    return status.leader();
                }
            } catch (LongboatException _) {
                // The front server does not listen yet.
            }
            TimeUnit.MILLISECONDS.sleep(10 * LOOK_MILLIS);
        }
        throw new IOException("the servers are not ready after " + Durations.seconds(START_MAX));
    }
}

package dev.longboat.bench.demo;

import dev.longboat.bench.checking.Tally;
import dev.longboat.client.ClusterCalls.ClusterStatus;
import dev.longboat.client.ClusterCalls.NodeState;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.rig.Child;
import dev.longboat.rig.Door;
import dev.longboat.rig.Ports;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows that clients of the timestamp interface cannot tell a cluster from one server. It starts
/// three replicas and two front servers by the classic scripts, and kills the leader while clients
/// work. They repeat nothing, so every answer must be right at once. Confined to the main thread.
record ClassicDemo(long seed, Tally tally) {
    private static final List<String> REPLICAS = List.of("bd1", "bd2", "bd3");
    private static final int FRONTS = 2;
    private static final int CLIENTS = 8;
    private static final int OPERATIONS = 600;
    private static final int KEYS = 10;

    void run(Path directory) throws IOException, InterruptedException, ExecutionException {
        System.out.println("Starting three replicas and two front servers with temporary stores ...");
        String places = REPLICAS.stream()
                .map(name -> name + "=127.0.0.1:" + Ports.reserve(1).getFirst())
                .collect(Collectors.joining(","));
        Map<String, String> environment =
                Map.of("CLASSIC_REPLICAS", places, "LB_DATA", "" + directory, "LB_PORT", "0", "LB_HTTP_PORT", "off");
        Map<String, Child> servers = new LinkedHashMap<>();
        try {
            for (String name : REPLICAS) {
                servers.put(name, start(directory, environment, "replica.sh", name));
            }
            for (int port : Ports.free(FRONTS)) {
                servers.put("127.0.0.1:" + port, start(directory, environment, "server.sh", "--porta", "" + port));
            }
            List<String> fronts =
                    servers.keySet().stream().skip(REPLICAS.size()).toList();
            for (Child server : servers.values()) {
                server.await("was not ready", () -> leader(fronts.getFirst()).isPresent());
            }
            work(fronts, servers);
        } finally {
            servers.values().forEach(Child::close);
        }
    }

    /// Returns the command that runs one of the classic scripts.
    static List<String> script(String name, String... arguments) {
        Path script = ServerSettings.ours().resolveSibling("../scripts/classic/" + name);
        return Stream.concat(Stream.of(script.toString()), Stream.of(arguments)).toList();
    }

    /// Starts a classic script, whose log is named after its last argument.
    static Child start(Path directory, Map<String, String> environment, String name, String... arguments)
            throws IOException {
        List<String> command = script(name, arguments);
        return new Child(command, environment, directory.resolve(command.getLast() + ".log"));
    }

    /// Returns the name of the leader; empty until all servers are ready.
    private static Optional<String> leader(String front) {
        try (LongboatClient client = LongboatClient.connect(front)) {
            ClusterStatus status = client.cluster().status();
            long ready = status.nodes().stream().filter(NodeState::ready).count();
            return ready == REPLICAS.size() + FRONTS ? Optional.of(status.leader()) : Optional.empty();
        } catch (LongboatException _) {
            return Optional.empty(); // The front server does not listen yet.
        }
    }

    private void work(List<String> fronts, Map<String, Child> servers)
            throws IOException, InterruptedException, ExecutionException {
        String leader = leader(fronts.getFirst()).orElseThrow(() -> new IOException("a server is no longer ready"));
        System.out.printf("%d clients make %d operations each at %s.%n", CLIENTS, OPERATIONS, fronts);
        List<Future<CheckedClient>> runs = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            for (int i = 0; i < CLIENTS; i++) {
                CheckedClient client = new CheckedClient(Door.TIMESTAMP, "demo/" + i + "/", KEYS, seed + i, tally);
                runs.add(client.start(threads, fronts.get(i % FRONTS), OPERATIONS));
            }
            // Two operations of three are writes.
            while (tally.writes() < CLIENTS * OPERATIONS / 3 && runs.stream().noneMatch(Future::isDone)) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
            System.out.printf("Killing the leader, %s, with SIGKILL after %d writes ...%n", leader, tally.writes());
            Objects.requireNonNull(servers.get(leader)).kill();
        }
        System.out.printf("The clients have ended after %d writes.%n", tally.writes());
        for (String front : fronts) {
            CheckedClient.verifyAll(runs, Door.TIMESTAMP, front);
        }
    }
}

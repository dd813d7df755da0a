package dev.longboat.labs.demo;

import dev.longboat.api.Key;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.ServerStat;
import dev.longboat.labs.checking.Tally;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The test that the assignment asks for. It starts a server with a temporary store, lets clients
/// write, read and check what they read, prints the server's totals, and stops the server in order.
/// Confined to the main thread, but for what its clients use.
@Command(
        name = "demo",
        description = "Starts a server with a temporary store, drives it with clients, verifies every answer.")
public final class Demo implements Callable<Integer> {
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());
    private static final int MISMATCHES_SHOWN = 10;

    @Option(names = "--clients", paramLabel = "N", description = "Clients at once (default ${DEFAULT-VALUE}).")
    int clients = 10;

    @Option(names = "--operations", paramLabel = "N", description = "Of each client (default ${DEFAULT-VALUE}).")
    int operations = 10_000;

    @Option(names = "--value-bytes", paramLabel = "N", description = "Longest value (default ${DEFAULT-VALUE}).")
    int valueBytesMax = 4096;

    @Option(names = "--seed", paramLabel = "N", description = "What the clients do (default ${DEFAULT-VALUE}).")
    long seed = 1;

    final Latencies sets = new Latencies("set");
    final Latencies gets = new Latencies("get");
    final Latencies prefixes = new Latencies("prefix");
    final Tally tally = new Tally();

    @Override
    public Integer call() throws Exception {
        try (Scratch scratch = new Scratch()) {
            System.out.println("Starting lbserver over " + scratch.directory() + " ...");
            ServerSettings settings = ServerSettings.below(scratch.directory());
            try (ServerProcess server = ServerProcess.start(settings, Key.of("first read"))) {
                System.out.printf(
                        Locale.ROOT,
                        "It answers at %s after %.1f s. %d clients, %d operations each, seed %d:%n",
                        server.endpoint(),
                        server.startup().toMillis() / 1e3,
                        clients,
                        operations,
                        seed);
                try (LongboatClient client = LongboatClient.connect(server.endpoint())) {
                    ServerStat.Totals before = client.stat().totals(); // The wait for the server was already a get.
                    long started = System.nanoTime();
                    drive(server.endpoint());
                    report(before, client.stat(), Duration.ofNanos(System.nanoTime() - started));
                }
                server.stop();
                System.out.println("lbserver stopped.");
                return tally.violations().isEmpty() ? 0 : 1;
            }
        }
    }

    private void drive(String endpoint) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                DemoClient client = new DemoClient(this, i);
                running.add(threads.submit(() -> client.run(endpoint)));
            }
            threads.shutdown();
            while (!threads.awaitTermination(1, TimeUnit.SECONDS)) {
                System.out.println("  " + progress());
            }
            for (Future<?> client : running) {
                client.get();
            }
        }
        System.out.println("  " + progress());
    }

    /// Returns how many answers were wrong.
    public int violations() {
        return tally.violations().size();
    }

    /// Returns how many calls the clients have made and checked.
    public long done() {
        return sets.count() + gets.count() + prefixes.count();
    }

    /// Returns a line such as ` 34% 34012 of 100000: 17050 sets, 15245 gets, 1717 prefixes, 0
    /// mismatches`.
    private String progress() {
        long planned = Math.max(1, (long) clients * operations);
        return "%3d%% %d of %d: %d sets, %d gets, %d prefixes, %d mismatches"
                .formatted(
                        done() * 100 / planned,
                        done(),
                        planned,
                        sets.count(),
                        gets.count(),
                        prefixes.count(),
                        tally.violations().size());
    }

    private void report(ServerStat.Totals before, ServerStat stat, Duration took) {
        long servedSets = stat.totals().sets() - before.sets();
        long servedGets = stat.totals().gets() - before.gets();
        long servedPrefixes = stat.totals().prefixes() - before.prefixes();
        tally.compared(
                servedSets == sets.count() && servedGets == gets.count() && servedPrefixes == prefixes.count(),
                () -> "the server counts other operations than its clients");
        System.out.printf("%nserver start time    %s%n", SECONDS.format(stat.startTime()));
        System.out.printf("#total_sets          %d%n", servedSets);
        System.out.printf("#total_gets          %d%n", servedGets);
        System.out.printf("#total_getprefixes   %d%n", servedPrefixes);
        System.out.printf("keys, revision       %d, %d%n", stat.keys(), stat.revision());
        System.out.printf(
                Locale.ROOT,
                "throughput           %.0f operations/s over %.1f s%n",
                done() * 1e9 / took.toNanos(),
                took.toMillis() / 1e3);
        for (Latencies kind : List.of(sets, gets, prefixes)) {
            System.out.println("latency              " + kind.summary());
        }
        List<String> mismatches = tally.violations();
        System.out.printf("verified             %d operations, %d mismatches%n", done(), mismatches.size());
        mismatches.stream().limit(MISMATCHES_SHOWN).forEach(mismatch -> System.out.println("  " + mismatch));
    }
}

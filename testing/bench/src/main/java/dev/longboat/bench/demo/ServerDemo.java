package dev.longboat.bench.demo;

import dev.longboat.bench.checking.ExpectedPairs;
import dev.longboat.bench.checking.Findings;
import dev.longboat.bench.checking.StampedValue;
import dev.longboat.bench.checking.Tally;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.ServerStat;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Held;
import dev.longboat.rig.LongboatConnection;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// The test that the assignment asks for. It starts a server, lets clients write, read and check
/// what they read, prints the server's totals, and stops the server in order. Confined to the main
/// thread, but for what its clients use.
///
/// A client writes only its own keys, so it knows what they must hold. It also reads the keys of
/// other clients, whose values can be checked by themselves.
public final class ServerDemo {
    private static final int KEYS = 2_000;
    private static final int VALUE_BYTES_MAX = 4096;

    private final int clients;
    private final int operations;
    private final long seed;
    private final Tally tally;
    private final Histogram sets = new ConcurrentHistogram(3);
    private final Histogram gets = new ConcurrentHistogram(3);
    private final Histogram prefixes = new ConcurrentHistogram(3);

    /// @param operations how many each client makes
    public ServerDemo(int clients, int operations, long seed, Tally tally) {
        this.clients = clients;
        this.operations = operations;
        this.seed = seed;
        this.tally = tally;
    }

    /// Runs the demonstration over an empty directory.
    public void run(Path directory) throws IOException, ExecutionException, InterruptedException {
        System.out.println("Starting lbserver over " + directory + " ...");
        try (ServerProcess server = ServerProcess.start(ServerSettings.below(directory))) {
            System.out.printf(
                    "It answers at %s after %s. %d clients, %d operations each, seed %d:%n",
                    server.endpoint(), Findings.seconds(server.startup()), clients, operations, seed);
            try (LongboatClient client = LongboatClient.connect(server.endpoint())) {
                ServerStat.Totals before = client.stat().totals(); // The wait for the server was already a get.
                long started = System.nanoTime();
                drive(server.endpoint());
                report(before, client.stat(), (System.nanoTime() - started) / 1e9);
            }
            server.stop();
            System.out.println("lbserver stopped.");
        }
    }

    private void drive(String endpoint) throws ExecutionException, InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            List<Future<?>> running = new ArrayList<>();
            IntStream.range(0, clients).forEach(i -> running.add(threads.submit(() -> work(i, endpoint))));
            threads.shutdown();
            while (!threads.awaitTermination(1, TimeUnit.SECONDS)) {
                System.out.printf("  %d of %d operations%n", done(), (long) clients * operations);
            }
            for (Future<?> client : running) {
                client.get();
            }
        }
    }

    private static String prefix(int client) {
        return "demo/client-%03d/".formatted(client);
    }

    private void work(int client, String endpoint) {
        Random random = new Random(seed * 1_000_003 + client);
        ExpectedPairs pairs =
                new ExpectedPairs(prefix(client), (key, write) -> StampedValue.of(key, write, VALUE_BYTES_MAX), tally);
        try (Connection connection = LongboatConnection.calls(endpoint, ClientOptions.DEFAULTS)) {
            for (int i = 0; i < operations; i++) {
                step(connection, pairs, random);
            }
        }
    }

    private void step(Connection connection, ExpectedPairs pairs, Random random) {
        int in100 = random.nextInt(100);
        String place = "key-%05d".formatted(random.nextInt(KEYS));
        String own = pairs.prefix() + place;
        if (in100 < 50) {
            Answer answer = time(sets, () -> pairs.settle(pairs.set(connection, own)));
            pairs.expect(answer instanceof Answer.Done, () -> "a set of " + own + " is answered with " + answer);
        } else if (in100 < 85) {
            pairs.found(own, time(gets, () -> connection.read(own).join()).map(Held::value));
        } else if (in100 < 95) {
            String other = prefix(random.nextInt(clients)) + place;
            Optional<Held> found = time(gets, () -> connection.read(other).join());
            boolean isWhole =
                    found.isEmpty() || StampedValue.isWhole(other, found.get().value(), VALUE_BYTES_MAX);
            pairs.expect(isWhole, () -> other + " holds bytes that nobody wrote under it");
        } else {
            String start = own.substring(0, own.length() - 1);
            pairs.foundKeys(start, time(prefixes, () -> pairs.scan(connection, start)));
        }
    }

    private static <T> T time(Histogram micros, Supplier<T> operation) {
        long started = System.nanoTime();
        T result = operation.get();
        micros.recordValue((System.nanoTime() - started) / 1000);
        return result;
    }

    /// Returns how many calls the clients have made and checked.
    public long done() {
        return sets.getTotalCount() + gets.getTotalCount() + prefixes.getTotalCount();
    }

    private void report(ServerStat.Totals before, ServerStat stat, double seconds) {
        System.out.println("\nserver start time    " + stat.startTime().truncatedTo(ChronoUnit.SECONDS));
        report("sets", stat.totals().sets() - before.sets(), sets);
        report("gets", stat.totals().gets() - before.gets(), gets);
        report("getprefixes", stat.totals().prefixes() - before.prefixes(), prefixes);
        System.out.printf("keys, revision       %d, %d%n", stat.keys(), stat.revision());
        System.out.printf(
                Locale.ROOT, "throughput           %.0f operations/s over %.1f s%n", done() / seconds, seconds);
        System.out.printf(
                "verified             %d operations, %d mismatches%n",
                done(), tally.violations().size());
    }

    private void report(String kind, long served, Histogram micros) {
        tally.compared(served == micros.getTotalCount(), () -> "the server counts other " + kind + " than its clients");
        System.out.printf(
                "#total_%-13s %-8d p50 %d, p99 %d, p99.9 %d, max %d us%n",
                kind,
                served,
                micros.getValueAtPercentile(50),
                micros.getValueAtPercentile(99),
                micros.getValueAtPercentile(99.9),
                micros.getMaxValue());
    }
}

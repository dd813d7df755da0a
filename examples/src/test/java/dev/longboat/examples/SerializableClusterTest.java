package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.KeyValue;
import dev.longboat.api.Outcome;
import dev.longboat.api.RangeQuery;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Transactions stay serializable on three real nodes, between processes and through a failover.
@Tag("ci")
final class SerializableClusterTest {
    private static final int THREADS = 8;
    private static final Duration HANG = Duration.ofMinutes(5);

    @TempDir
    private Path directory;

    /// One cluster serves both checks, because its start takes most of the time.
    @Test
    void transactions_areSerializable_betweenProcesses_andThroughAKillOfTheLeader() throws Exception {
        try (Cluster cluster = Cluster.found(directory, launcher(directory, "dev.longboat.server.LbServer"));
                LongboatClient client = LongboatClient.connect(cluster.endpoints())) {
            raceTwoProcesses(client, cluster.endpoints());
            transferThroughAKill(client, cluster.awaitWhole());
        }
    }

    /// In each race both processes have read before either commits.
    private void raceTwoProcesses(LongboatClient client, String endpoints) throws Exception {
        client.transact(tx -> tx.put("on-call/ada", "").put("on-call/bob", "").put("credit/ada", "1"));
        Path log = directory.resolve("rival.log");
        Process rival = new ProcessBuilder(
                        launcher(directory, Rival.class.getName()).toString(), endpoints)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Rival.race(client, "ada");
            assertThat(rival.waitFor()).as(Files.readString(log)).isZero();
        } finally {
            rival.destroyForcibly();
        }
        assertThat(client.count(RangeQuery.prefix("seat/"))).as("phantom").isEqualTo(1);
        assertThat(client.count(RangeQuery.prefix("on-call/")))
                .as("write skew in a range")
                .isEqualTo(1);
        assertThat(sum(client.prefix("credit/").stream()))
                .as("write skew on keys")
                .isZero();
    }

    /// The second process. Immutable.
    static final class Rival {
        private Rival() {}

        public static void main(String[] arguments) {
            try (LongboatClient client = LongboatClient.connect(arguments[0])) {
                race(client, "bob");
            }
        }

        static void race(LongboatClient client, String name) {
            Consumer<String> meet = barrier -> {
                // On this thread, the put would join the transaction.
                CompletableFuture.runAsync(() -> client.put(barrier + name, "")).join();
                await().atMost(HANG).until(() -> client.count(RangeQuery.prefix(barrier)) == 2);
            };
            client.transact(tx -> {
                if (tx.prefix("seat/").findAny().isEmpty()) {
                    tx.put("seat/" + name, "");
                }
                meet.accept("first/");
            });
            client.transact(tx -> {
                if (tx.prefix("on-call/").count() > 1) {
                    tx.delete("on-call/" + name);
                }
                meet.accept("second/");
            });
            client.transact(tx -> {
                if (sum(Stream.concat(tx.get("credit/ada").stream(), tx.get("credit/bob").stream())) > 0) {
                    tx.increment("credit/" + name, -1);
                }
                meet.accept("third/");
            });
        }
    }

    private static void transferThroughAKill(LongboatClient client, Node leader) throws Exception {
        AtomicLong done = new AtomicLong();
        AtomicLong unknown = new AtomicLong();
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Future<?>> workers = new ArrayList<>();
            for (int seed = 0; seed < THREADS; seed++) {
                Random random = new Random(seed);
                String tally = "transfers/" + seed;
                workers.add(threads.submit(() -> {
                    while (done.get() < 160 && !Thread.currentThread().isInterrupted()) {
                        Outcome outcome = transfer(client, random, tally);
                        if (outcome == Outcome.UNKNOWN) {
                            unknown.incrementAndGet();
                        } else if (outcome == Outcome.APPLIED && done.incrementAndGet() == 80) {
                            leader.process().kill();
                        }
                    }
                }));
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
        }
        assertThat(leader.process().isAlive()).isFalse();
        assertThat(sum(client.prefix("account/").stream())).isZero();
        assertThat(sum(client.prefix("transfers/").stream())).isBetween(done.get(), done.get() + unknown.get());
    }

    private static Outcome transfer(LongboatClient client, Random random, String tally) {
        try {
            client.transact(tx -> {
                int amount = 1 + random.nextInt(50);
                tx.increment("account/" + random.nextInt(10), -amount);
                tx.increment("account/" + random.nextInt(10), amount);
                tx.increment(tally);
            });
            return Outcome.APPLIED;
        } catch (LongboatException.OutcomeUnknown
                | LongboatException.AnswerLost
                | LongboatException.Unavailable
                | LongboatException.DeadlineExceeded
                | LongboatException.Conflict e) {
            return e.outcome();
        }
    }

    private static long sum(Stream<KeyValue> numbers) {
        return numbers.mapToLong(pair -> Long.parseLong(pair.value().text())).sum();
    }

    /// Writes a script that runs a class of this build.
    static Path launcher(Path directory, String mainClass) throws IOException {
        Path script = Files.writeString(directory.resolve(mainClass), """
                #!/bin/sh
                LB_MEMORY=16MiB exec '%s/bin/java' -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '%s' '%s' "$@"
                """.formatted(
                        System.getProperty("java.home"), System.getProperty("java.class.path"), mainClass));
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }
}

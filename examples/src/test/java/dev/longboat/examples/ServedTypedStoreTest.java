package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.Condition;
import dev.longboat.client.Freshness;
import dev.longboat.client.Key;
import dev.longboat.client.KeyRange;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Operation;
import dev.longboat.client.RangeCursor;
import dev.longboat.client.Session;
import dev.longboat.client.Sweep;
import dev.longboat.client.Transaction;
import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.JobLostException;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.rig.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Maps, locks and queues through the client, at a real server.
@Tag("ci")
final class ServedTypedStoreTest extends TypedStoreContract {
    private final int consolePort = Ports.free();
    private final ServedStore server;
    private final LongboatClient store;

    ServedTypedStoreTest(@TempDir Path directory) throws IOException {
        server = ServedStore.start(directory, "--http-port=" + consolePort);
        store = LongboatClient.connect(server.endpoint(), ClientOptions.DEFAULTS.deadline(HANG));
    }

    @AfterAll
    void close() {
        store.close();
        server.close();
    }

    @Override
    TypedStore store() {
        return store;
    }

    @Override
    Map<String, Consumer<String>> plainWrites() {
        return Map.of(
                "increment",
                key -> store.increment(key, -1),
                "put",
                key -> store.put(key, "999"),
                "putAll",
                key -> store.putAll(List.of(Operation.put(key, "999"))),
                "delete",
                key -> store.delete(key),
                "sweep",
                key -> store.sweep(KeyRange.prefix(key), new Sweep.Delete()),
                "revert",
                key -> store.revert(KeyRange.prefix(key), 1),
                "async put",
                key -> store.reading(Freshness.OWN_WRITES)
                        .async()
                        .put(key, "999")
                        .join(),
                "session delete",
                key -> {
                    try (Session session = store.session()) {
                        session.delete(Key.of(key)).join();
                    }
                });
    }

    @Override
    void writeIdly(String prefix) {
        Transaction unmet =
                Transaction.when(Condition.on(prefix + "none").exists()).then(Operation.delete(prefix + "stock"));
        store.putIfAbsent(prefix + "stock", "");
        store.commit(Transaction.of(
                new Operation.Nested(unmet), Operation.delete(prefix + "none"), Operation.put("elsewhere", "")));
        store.sweep(KeyRange.prefix(prefix + "none"), new Sweep.Delete());
        store.revert(KeyRange.prefix(prefix), store.put("elsewhere", "").revision());
        try (Session session = store.session()) {
            session.commit(unmet).join();
            session.delete(Key.of(prefix + "none")).join();
        }
    }

    @Override
    void transactAfterPut(String key, Runnable block) {
        store.transact(tx -> {
            tx.put(key, "");
            block.run();
        });
    }

    @Override
    RuntimeException outage() {
        try (LongboatClient hasty =
                LongboatClient.connect(server.endpoint(), ClientOptions.DEFAULTS.deadline(Duration.ofNanos(1)))) {
            return catchRuntimeException(() -> hasty.get("a"));
        }
    }

    @Override
    void expireLeases(Duration ttl) {
        store.leases(0, 1000).leases().stream()
                .filter(each -> each.lease().ttl().equals(ttl))
                .forEach(each -> store.revoke(each.lease().id()));
    }

    @Override
    boolean expires(String key) {
        return store.renew(key).isPresent();
    }

    @Test
    void closeOfAClient_reportsItsLocksAsLost_andThenReleasesThemAndItsJobs() throws InterruptedException {
        LongboatClient other = LongboatClient.connect(server.endpoint());
        JobQueue<String> queue = store.queue("closing/", Codec.TEXT);
        queue.add("a");
        Duration day = Duration.ofDays(1);
        try (FencedLock lock = other.reading(Freshness.OWN_WRITES)
                        .tryLock("closing", HANG, day)
                        .orElseThrow();
                ClaimedJob<String> job = other.queue("closing/", Codec.TEXT)
                        .withLease(day)
                        .claim(HANG)
                        .orElseThrow()) {
            other.reading(Freshness.OWN_WRITES).close();
            lock.requireHeld();
            var wasReported = elsewhere(() -> {
                try (FencedLock _ = store.lock("closing")) {
                    return lock.lost().isDone();
                }
            });
            assertThat(warningsOf("still holds", other::close))
                    .singleElement()
                    .asString()
                    .contains("the lock closing.");
            assertThat(List.of(lock.isHeld(), job.isHeld())).containsOnly(false);
            assertThat(wasReported.join()).isTrue();
            assertThatThrownBy(job::finish).isInstanceOf(JobLostException.class);
        }
        try (ClaimedJob<String> again = queue.claim(HANG).orElseThrow()) {
            assertThat(again.tries()).isOne();
        }
    }

    @Test
    void portOfTheConsole_isNamedAsTheMistake() {
        try (LongboatClient wrong =
                LongboatClient.connect("localhost:" + consolePort, ClientOptions.DEFAULTS.deadline(HANG))) {
            assertThatThrownBy(() -> wrong.put("k", "v"))
                    .hasMessageContaining("console")
                    .hasMessageNotContaining("Hex");
        }
    }

    /// The heap is so large that no collection comes by itself.
    @Test
    void forgottenCursors_doNotExhaustNativeMemory() throws Exception {
        store.putAll(IntStream.range(0, 300)
                .mapToObj(i -> Operation.put("u/" + i, "x".repeat(10_000)))
                .toList());
        Process program = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx2g",
                        "-Xmn1g",
                        "-XX:MaxDirectMemorySize=256m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Forgetful.class.getName(),
                        server.endpoint())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(program.inputReader().readAllAsString())
                    .contains("found 150, and kept 300")
                    .containsOnlyOnce("neither closed nor read");
        } finally {
            program.destroyForcibly();
        }
    }

    /// A program that closes only one of its cursors. Immutable.
    static final class Forgetful {
        private Forgetful() {}

        public static void main(String[] arguments) {
            try (LongboatClient client = LongboatClient.connect(arguments[0]);
                    RangeCursor kept = client.prefix("u/")) {
                long found = IntStream.range(0, 150)
                        .filter(_ -> client.prefix("u/").stream().findFirst().isPresent())
                        .count();
                System.out.println(
                        "found " + found + ", and kept " + kept.stream().count());
            }
        }
    }
}

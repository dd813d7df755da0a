package dev.longboat.bench.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.checking.ClientMix;
import dev.longboat.bench.checking.Tally;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.MemoryServer;
import dev.longboat.client.TestClients;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.LongboatConnection;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a client of a laboratory accepts a server that keeps what it acknowledged, and
/// detects every kind of loss (F1), with single calls and with sessions. A checker that accepts
/// errors would prove nothing.
final class WorkerTest {
    private static final int WRITES = 400;

    private final MemoryServer server = MemoryServer.start();
    private final Tally tally = new Tally();
    private final ClientMix workload = ClientMix.usual(0).large(2, 5, 3_000_000);
    private final Worker worker = new Worker(workload, 7, tally);

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 200})
    @Tag("ci")
    void serverThatKeepsEverything_isFoundRight_roundAfterRound(int window) throws Exception {
        for (int round = 1; round <= 3; round++) {
            workAndCut(window);
            assertThat(verify(server)).isEmpty();
        }
        assertThat(tally.writes()).isGreaterThan(3 * WRITES);
        assertThat(worker.inDoubt()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16})
    @Tag("ci")
    void serverThatForgetsEverything_isSeen(int window) throws Exception {
        workAndCut(window);
        try (MemoryServer empty = MemoryServer.start()) {
            assertThat(verify(empty)).hasSizeGreaterThan(70).anyMatch(wrong -> wrong.contains("is before"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16})
    @Tag("ci")
    void oneKeyGone_isSeen(int window) throws Exception {
        workAndCut(window);
        assertThat(verify(server)).isEmpty();
        change(server, (other, key) -> assertThat(other.delete(key)).isTrue());
        assertThat(verify(server)).anyMatch(wrong -> wrong.contains("holds nothing"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16})
    @Tag("ci")
    void bytesOfAnother_areSeen(int window) throws Exception {
        workAndCut(window);
        assertThat(verify(server)).isEmpty();
        change(server, (other, key) -> other.put(key, "something else"));
        assertThat(verify(server)).anyMatch(wrong -> wrong.contains("something else"));
    }

    private List<String> verify(MemoryServer server) {
        try (Connection connection = LongboatConnection.session(server.endpoint(), LongboatConnection.ONCE, 64)) {
            worker.verify(connection);
        }
        return tally.violations();
    }

    /// Lets the client work, stops the server meanwhile, and starts it again.
    private void workAndCut(int window) throws Exception {
        int port = server.port();
        long enough = tally.writes() + WRITES;
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> working = thread.submit(() -> {
                try (Connection connection = connect(window)) {
                    worker.work(connection, () -> false);
                }
            });
            while (tally.writes() < enough && !working.isDone()) {
                Thread.sleep(1); // the writes that the client has had answered are the condition
            }
            server.stop();
            working.get();
        }
        server.restart(port);
    }

    private Connection connect(int window) {
        return window == 1
                ? LongboatConnection.calls(server.endpoint(), LongboatConnection.ONCE)
                : LongboatConnection.session(server.endpoint(), LongboatConnection.ONCE, window);
    }

    /// Something that another client does to one of the worker's keys.
    private interface Change {
        void apply(LongboatClient other, String key);
    }

    private static void change(MemoryServer server, Change change) {
        try (LongboatClient other = TestClients.connect(server.endpoint())) {
            String key;
            try (var pairs = other.prefix("lab/client-0/small/")) {
                key = pairs.next().key().text();
            }
            change.apply(other, key);
        }
    }
}

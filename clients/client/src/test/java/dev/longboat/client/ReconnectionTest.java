package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.KeyVersion;
import dev.longboat.api.Outcome;
import dev.longboat.api.StoreException;
import dev.longboat.testkit.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A call makes a new connection after a failed one, and waits for it (K19). The relay is slower
/// than all retries together. [Spreading#ALWAYS] treats the server as a cluster.
final class ReconnectionTest {
    private final MemoryServer server = MemoryServer.start();
    private final int port = TestPorts.free();

    @AfterEach
    void close() {
        server.close();
    }

    /// Returns a client whose first call has found nobody at the port.
    private LongboatClient refused(ClientOptions options) {
        LongboatClient client = LongboatClient.connect("127.0.0.1:" + port, options);
        assertThatThrownBy(() -> client.get("k"))
                .isInstanceOf(LongboatException.Unavailable.class)
                .hasMessageContaining("refused");
        return client;
    }

    @ParameterizedTest
    @EnumSource(names = {"NEVER", "ALWAYS"})
    void call_waitsForTheConnectionThatIsBeingMade(Spreading spreading) throws IOException {
        try (LongboatClient client = refused(Faults.quick().spreading(spreading));
                DeadConnections _ = new DeadConnections(port, server.port(), Duration.ofMillis(300))) {
            CompletableFuture<KeyVersion> written = client.async().put("other", "v");
            assertThat(client.get("k")).isEmpty();
            assertThat(written.join().revision()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NEVER", "ALWAYS"})
    void connectionThatTakesTooLong_isNotReportedAsRefused(Spreading spreading) throws IOException {
        try (LongboatClient client = refused(Faults.quick().spreading(spreading).deadline(Duration.ofMillis(700)));
                DeadConnections relay = new DeadConnections(port, server.port(), Duration.ofMillis(300))) {
            relay.dieForGood();
            assertThatThrownBy(() -> client.put("k", "v"))
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            late -> assertThat(late.outcome()).isEqualTo(Outcome.NOT_APPLIED))
                    .hasMessageContaining("no answer");
        }
    }

    @Test
    void callRightAfterAFailure_waitsForAConnection_alsoWithTheUsualDelays() throws IOException {
        ClientOptions usual = ClientOptions.DEFAULTS.deadline(Duration.ofMinutes(5));
        try (LongboatClient client = refused(usual);
                DeadConnections _ = new DeadConnections(port, server.port(), Duration.ofSeconds(1))) {
            assertThat(client.get("k")).isEmpty();
        }
    }

    @Test
    void manyCalls_forceOneConnectionInAnInterval() throws IOException {
        AtomicInteger connections = new AtomicInteger();
        try (ServerSocket listener = new ServerSocket(0, 500, InetAddress.getLoopbackAddress());
                LongboatClient client = LongboatClient.connect(
                        "127.0.0.1:" + listener.getLocalPort(), ClientOptions.DEFAULTS.retryAttemptsMax(1))) {
            Thread.ofPlatform().daemon().start(() -> {
                while (!listener.isClosed()) {
                    try (Socket _ = listener.accept()) {
                        connections.incrementAndGet();
                    } catch (IOException e) {
                        // The test has closed the listener.
                    }
                }
            });
            long began = System.nanoTime();
            for (int i = 0; i < 200; i++) {
                assertThatThrownBy(() -> client.get("k")).isInstanceOf(LongboatException.class);
            }
            long intervals = Duration.ofNanos(System.nanoTime() - began).toMillis() / 100;
            assertThat((long) connections.get()).isLessThanOrEqualTo(intervals + 3);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NEVER", "ALWAYS"})
    void serverThatStaysDown_isReportedWithoutWaitingForTheDeadline(Spreading spreading) {
        try (LongboatClient client = refused(Faults.quick().spreading(spreading).deadline(Duration.ofDays(1)))) {
            assertThatThrownBy(() -> client.put("k", "v"))
                    .isInstanceOf(LongboatException.Unavailable.class)
                    .hasMessageContaining("refused");
        }
    }
}

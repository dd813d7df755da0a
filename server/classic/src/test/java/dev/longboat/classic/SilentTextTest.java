package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.StallTimeout;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: a silent client of the text protocol does not keep its room in the budget (N3). Method:
/// it stops halfway, and the test makes the looks of the stall timeout.
final class SilentTextTest {
    private static final int LOOKS = 5;

    private final ClassicServer server = new ClassicServer();
    private final ByteBudget budget = server.resources.budget();
    private final StallTimeout stallTimeout =
            new StallTimeout(budget, Duration.ofSeconds(LOOKS), Duration.ofSeconds(1));
    private final Socket socket = new Socket();

    @BeforeEach
    void connect() throws IOException {
        socket.setReceiveBufferSize(64 << 10);
        socket.setSoTimeout(HangTimeout.MILLIS);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.textPort()));
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
        server.close();
    }

    @Test
    void halfACommand_isCutOff_andNotCarriedOut() throws IOException {
        send("GET k\nPOST k " + "v".repeat(1 << 20));
        awaitCutOff();
        assertThat(socket.getInputStream().readAllBytes()).asString(UTF_8).startsWith("NULL\nERROR CALLER_SILENT ");
        assertThat(server.store.get(Key.of("k"))).isEmpty();
    }

    @Test
    @Tag("ci")
    void unreadValue_isCutOff() throws IOException {
        putLongValue();
        send("GET k\n");
        awaitCutOff();
    }

    @Test
    @Tag("ci")
    void unreadDump_isCutOff() throws IOException {
        putLongValue();
        send("DUMP\n");
        awaitCutOff();
    }

    @Test
    void valueThatIsReadSlowly_arrivesWhole() throws IOException {
        putLongValue();
        send("GET k\n");
        for (int part = 0; part < 64; part++) {
            assertThat(socket.getInputStream().readNBytes(TextService.VALUE_BYTES_MAX / 64))
                    .hasSize(TextService.VALUE_BYTES_MAX / 64);
            look();
        }
    }

    @Test
    void readThatWaitsForTheServer_isNotCutOff_andCountsWithItsKey() throws Exception {
        String key = "k".repeat(60_000);
        server.store.put(Key.of(key), "v".repeat(100_000).getBytes(UTF_8));
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try (AutoCloseable _ = () -> released.complete(true)) {
            for (int i = 0; i < ClassicServer.READERS; i++) {
                server.readers.execute(released::join);
            }
            send("GET none\nGET " + key + "\n");
            await().until(() -> server.waitingForAReader.size() == 1);
            send("G");
            for (int i = 0; i < 3 * LOOKS; i++) {
                look();
            }
            assertThat(budget.bytesOfConnections()).isEqualTo(key.length());
        }
        assertThat(socket.getInputStream().readNBytes(100_006)).hasSize(100_006);
    }

    /// A dump may pass over many deleted keys for each byte that it sends.
    @Test
    void shortRead_doesNotWaitForATurnOfEachDump() throws Exception {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        List<Socket> dumps = new ArrayList<>();
        try (AutoCloseable _ = () -> released.complete(true)) {
            for (int i = 0; i < ClassicServer.READERS; i++) {
                server.readers.execute(released::join);
            }
            for (int i = 0; i < 10; i++) {
                dumps.add(new Socket(InetAddress.getLoopbackAddress(), server.textPort()));
                dumps.getLast().getOutputStream().write("DUMP\n".getBytes(UTF_8));
            }
            await().until(() -> server.waitingForAReader.size() == dumps.size());
            CompletableFuture<Boolean> read = new CompletableFuture<>();
            server.resources.readers().executeAlone(() -> read.complete(true));

            server.waitingForAReader.remove().run();
            server.waitingForAReader.remove().run();

            assertThat(read).isDone();
        } finally {
            for (Socket dump : dumps) {
                dump.close();
            }
        }
    }

    @Test
    void longCommandThatIsAnswered_holdsNothing() throws IOException {
        send("GET k\nPOST k " + "v".repeat(4 << 20) + "\n");
        assertThat(socket.getInputStream().readNBytes(8)).asString(UTF_8).isEqualTo("NULL\nOK\n");
        await().until(() -> budget.bytesOfConnections() == 0);
    }

    private void putLongValue() {
        server.store.put(Key.of("k"), "v".repeat(TextService.VALUE_BYTES_MAX).getBytes(UTF_8));
    }

    private void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(UTF_8));
    }

    /// Makes one look, and lets the event loop do what follows from it.
    private void look() {
        stallTimeout.look();
        server.loops.submit(() -> {}).syncUninterruptibly();
    }

    private void awaitCutOff() {
        await().until(() -> budget.bytesHeld() > 0);
        await().until(() -> {
            look();
            return server.text.connections() == 0 && budget.bytesHeld() == 0;
        });
    }
}

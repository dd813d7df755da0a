package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.calls.ByteBudget;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: a GET of a long value in the text protocol harms no other connection (N3). Method: the
/// readers or the event loop are held up while it is under way.
final class LongValuesTest {
    private final ClassicServer server = new ClassicServer();
    private final CompletableFuture<Boolean> readersGo = new CompletableFuture<>();
    private final CompletableFuture<Boolean> loopGoes = new CompletableFuture<>();

    @AfterEach
    void close() {
        readersGo.complete(true);
        loopGoes.complete(true);
        server.close();
    }

    @Test
    void answerThatWaitsForTheEventLoop_isCounted() throws IOException {
        int bytes = 2 << 20;
        ByteBudget budget = server.resources.budget();
        try (Socket socket = askWhileReadersAreBusy(bytes)) {
            CompletableFuture<Boolean> held = new CompletableFuture<>();
            server.loops.execute(() -> {
                held.complete(true);
                loopGoes.join();
            });
            held.join();
            readersGo.complete(true);
            await().until(() -> budget.bytesOfConnections() == bytes);
            loopGoes.complete(true);
            assertThat(socket.getInputStream().readNBytes(bytes)).hasSize(bytes);
            await().until(() -> budget.bytesOfConnections() == 0);
        }
    }

    @Test
    void longValueInMemory_isLookedAtByAReader() throws IOException {
        int bytes = 100_000;
        try (Socket socket = askWhileReadersAreBusy(bytes)) {
            await().until(() -> server.waitingForAReader.size() == 1);
            readersGo.complete(true);
            assertThat(socket.getInputStream().readNBytes(bytes)).hasSize(bytes);
        }
    }

    private Socket askWhileReadersAreBusy(int valueBytes) throws IOException {
        server.store.put(Key.of("k"), "v".repeat(valueBytes).getBytes(UTF_8));
        for (int i = 0; i < ClassicServer.READERS; i++) {
            server.readers.execute(readersGo::join);
        }
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.textPort());
        socket.setSoTimeout(HangTimeout.MILLIS);
        socket.getOutputStream().write("GET k\n".getBytes(UTF_8));
        await().until(() -> server.resources.statistics().gets().sum() == 1);
        return socket;
    }
}

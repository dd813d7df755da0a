package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A client gives up a connection whose server has vanished without closing it. This takes the real
/// forty seconds, because gRPC has a clock of its own.
final class KeepAliveTest {
    /// An empty SETTINGS frame, with which a server of HTTP/2 begins.
    private static final byte[] GREETING = {0, 0, 0, 4, 0, 0, 0, 0, 0};

    @Test
    @Tag("long")
    void serverThatFallsSilent_isGivenUpBeforeTheDeadline() throws IOException {
        ClientOptions patient =
                ClientOptions.DEFAULTS.deadline(Duration.ofHours(1)).retryAttemptsMax(1);
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                LongboatClient client = LongboatClient.connect("127.0.0.1:" + listener.getLocalPort(), patient)) {
            Future<?> read = client.async().get("a");
            try (Socket connection = listener.accept()) {
                connection.getOutputStream().write(GREETING);

                assertThatThrownBy(() -> read.get(HangTimeout.SECONDS, TimeUnit.SECONDS))
                        .hasCauseInstanceOf(LongboatException.Unavailable.class)
                        .hasMessageContaining("Keepalive");
            }
        }
    }
}

package dev.longboat.cli.verbs.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.client.Endpoint;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Only an answer shows that a server speaks plaintext.
final class ServerChainTest {
    private static final String CLOSE_NOTIFY = "15030300020100";
    private static final String PROTOCOL_VERSION = "15030300020246";
    private static final String HTTP2_SETTINGS = "000000040000000000";

    @Test
    void handshakeThatTheServerGivesUp_isNoAnswer() {
        for (String answer : List.of("", CLOSE_NOTIFY)) {
            assertThatThrownBy(() -> chainAfter(answer)).isInstanceOf(SocketException.class);
        }
    }

    @Test
    @Tag("ci")
    void plaintextServer_hasNoCertificates() throws IOException {
        assertThat(chainAfter(PROTOCOL_VERSION)).isEmpty();
        assertThat(chainAfter(HTTP2_SETTINGS)).isEmpty();
    }

    /// Greets a server that sends these bytes and no more.
    private static List<X509Certificate> chainAfter(String hex) throws IOException {
        try (ExecutorService thread = Executors.newSingleThreadExecutor();
                ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            var _ = thread.submit(() -> {
                try (Socket client = server.accept()) {
                    client.getOutputStream().write(HexFormat.of().parseHex(hex));
                    client.shutdownOutput();
                    return client.getInputStream().transferTo(OutputStream.nullOutputStream());
                }
            });
            return ServerChain.of(new Endpoint("127.0.0.1", server.getLocalPort()), Duration.ofMinutes(2));
        }
    }
}

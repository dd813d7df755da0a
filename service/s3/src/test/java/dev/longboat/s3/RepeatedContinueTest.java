package dev.longboat.s3;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.backup.internal.ObjectStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An upload gets through a service that sends `100 Continue` twice.
final class RepeatedContinueTest {
    private static final String CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n";
    private static final String BODY = "x".repeat(100_000);

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<String> stored = new CopyOnWriteArrayList<>();

    @Test
    @Tag("ci")
    void upload_isRepeatedWithoutTheQuestion() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                ObjectStore bucket = S3Bucket.open(
                        "bucket",
                        "twice/",
                        new S3Options(
                                Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret"),
                                Optional.of(URI.create("http://127.0.0.1:" + server.getLocalPort())),
                                false))) {
            Thread.ofVirtual().start(() -> serve(server));

            assertThat(bucket.create("f/x", BODY.getBytes(US_ASCII))).isTrue();

            assertThat(asked).hasSize(1);
            assertThat(stored).containsExactly(BODY);
        }
    }

    private void serve(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                answer(socket);
            } catch (IOException | UncheckedIOException _) {
                // The client has hung up, or the test is over.
            }
        }
    }

    private void answer(Socket socket) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        List<String> head = in.lines()
                .takeWhile(line -> !line.isEmpty())
                .map(line -> line.toLowerCase(Locale.ROOT))
                .toList();
        if (head.getFirst().startsWith("get")) {
            respond(socket, 404, "<Error><Code>NoSuchKey</Code></Error>");
        } else if (head.contains("expect: 100-continue")) {
            socket.getOutputStream().write(CONTINUE.getBytes(US_ASCII));
            asked.add(body(in));
            socket.getOutputStream().write(CONTINUE.getBytes(US_ASCII));
            var _ = in.read(); // The client must close this connection, on which an answer is still due.
        } else {
            String body = body(in);
            respond(socket, (stored.isEmpty() && stored.add(body)) ? 200 : 412, "");
        }
    }

    private static String body(BufferedReader in) throws IOException {
        StringBuilder body = new StringBuilder();
        while (body.length() < BODY.length()) {
            body.append((char) in.read());
        }
        return body.toString();
    }

    private static void respond(Socket socket, int status, String text) throws IOException {
        socket.getOutputStream()
                .write(("HTTP/1.1 " + status + " -\r\nConnection: close\r\nContent-Length: " + text.length()
                                + "\r\n\r\n" + text)
                        .getBytes(US_ASCII));
    }
}

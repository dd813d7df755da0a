package dev.longboat.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Visitors send what never becomes a request that is answered (W6). The server is patient here, so
/// only its budget ends their connections.
final class GreedyVisitorTest {
    private static final int MIB = 1 << 20;
    private static final Duration HOUR = Duration.ofHours(1);

    private final OpenWeb web;

    GreedyVisitorTest(@TempDir Path directory) throws IOException {
        Site site =
                request -> new Answer.Bytes(200, "text/plain", request.path().getBytes(UTF_8), Map.of());
        web = new OpenWeb(directory, Map.of("/", site), 8 * MIB, new WebTimes(HOUR, HOUR, HOUR, HOUR, HOUR, HOUR));
    }

    @AfterEach
    void stop() {
        web.close();
    }

    /// Each of these lines takes thirty times its length of the heap.
    @Test
    void unfinishedHead_forWhichThereIsNoRoom_endsItsConnection() throws IOException {
        assertCutOff("GET / HTTP/1.1\r\n" + "a:\r\n".repeat(60_000));
    }

    @Test
    void longHead_isCounted_evenIfNoSiteGetsIt() throws IOException {
        web.budget().open().take(web.budget().bytesMax());
        assertCutOff("GET /health/live HTTP/1.1\r\nContent-Length: 1\r\n" + "a:\r\n".repeat(150) + "\r\n");
    }

    @Test
    void requestWithVeryManyHeaders_isRefused() throws IOException {
        assertThat(web.say("GET / HTTP/1.1\r\nConnection: close\r\n" + "a:\r\n".repeat(1000) + "\r\n"))
                .contains("more than 200 headers");
    }

    @Test
    void visitorWhoLeavesBeforeHisBody_leavesNothingInMemory() throws Exception {
        leaveAfter("PUT / HTTP/1.1\r\nContent-Length: 9\r\n\r\n");
        assertThat(web.forgetsItsConnections()).isTrue();
    }

    @Test
    void visitorWhoLeavesWithinHisHead_leavesNothingInMemory() throws Exception {
        leaveAfter("PU");
        assertThat(web.forgetsItsConnections()).isTrue();
    }

    private void leaveAfter(String bytes) throws IOException {
        try (Socket socket = web.connect()) {
            socket.getOutputStream().write(bytes.getBytes(UTF_8));
            socket.shutdownOutput();
            var _ = socket.getInputStream().readAllBytes();
        }
    }

    @Test
    void bodyThatIsNotCompleteInTime_endsItsConnection(@TempDir Path other) throws IOException {
        WebTimes times = new WebTimes(HOUR, HOUR, Duration.ofMillis(1), HOUR, HOUR, HOUR);
        try (OpenWeb impatient = new OpenWeb(other, Map.of(), 8 * MIB, times)) {
            assertThat(impatient.say("PUT / HTTP/1.1\r\nContent-Length: 9\r\n\r\nsome"))
                    .startsWith("HTTP/1.1 408");
        }
    }

    private void assertCutOff(String bytes) throws IOException {
        try {
            assertThat(web.say(bytes)).isEmpty();
        } catch (SocketException _) {
            // The server has closed the connection before it had read everything.
        }
    }

    /// A watch stays for ever, with its address, the decoded text and both ends of its range.
    @Test
    void longAddress_needsRoomForWhatIsMadeOfIt() throws IOException {
        String request = "GET /?prefix=" + "a".repeat(150_000) + " HTTP/1.1\r\nConnection: close\r\n\r\n";
        assertThat(web.say(request)).startsWith("HTTP/1.1 200");
        web.budget().open().take(4 * MIB);
        assertCutOff(request);
    }

    /// The decoder keeps a buffer as long as the longest line that it has read.
    @Test
    void longLine_isCountedAsLongAsItsConnectionLasts() throws IOException {
        try (Socket socket = web.connect()) {
            BufferedReader answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            for (String header : List.of("x".repeat(250_000), "x")) {
                socket.getOutputStream()
                        .write(("HEAD /health/live HTTP/1.1\r\na: " + header + "\r\n\r\n").getBytes(UTF_8));
                assertThat(answers.lines().takeWhile(line -> !line.isEmpty())).contains("HTTP/1.1 200 OK");
            }
            assertThat(web.budget().bytesOfConnections()).isBetween(150_000L, 300_000L);
        }
    }
}

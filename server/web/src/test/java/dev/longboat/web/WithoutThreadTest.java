package dev.longboat.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A site answers on the event loop, when the test lets it.
final class WithoutThreadTest {
    private static final String GET = "GET / HTTP/1.1\r\n\r\n";
    private static final String LAST = "GET / HTTP/1.1\r\nConnection: close\r\n\r\n";
    private static final Duration HOUR = Duration.ofHours(1);

    private final CompletableFuture<Answer.Bytes> answer = new CompletableFuture<>();
    private final Semaphore asked = new Semaphore(0);
    private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
    private final OpenWeb web;

    private final class Quick implements Site {
        @Override
        public Answer answer(Request request) {
            return text("on a thread");
        }

        @Override
        public Optional<CompletableFuture<Answer.Bytes>> tryAnswer(Request request) {
            asked.release();
            return Optional.of(answer);
        }
    }

    WithoutThreadTest(@TempDir Path directory) throws IOException {
        WebTimes times = new WebTimes(HOUR, HOUR, HOUR, HOUR, Duration.ofSeconds(2), HOUR);
        web = new OpenWeb(directory, Map.of("/", new Quick()), 100 << 20, times, requests);
    }

    @AfterEach
    void stop() {
        web.close();
    }

    private static Answer.Bytes text(String body) {
        return new Answer.Bytes(200, "text/plain", body.getBytes(UTF_8), Map.of());
    }

    private Socket ask(String request) throws Exception {
        Socket socket = web.connect();
        socket.getOutputStream().write(request.getBytes(UTF_8));
        assertThat(asked.tryAcquire(HangTimeout.SECONDS, TimeUnit.SECONDS)).isTrue();
        return socket;
    }

    @Test
    void pipelinedRequests_areAllAnswered_withTheUsualHeaders_andNoThread() throws IOException {
        web.service().load();
        requests.shutdown();
        answer.complete(text("at once"));
        assertThat(web.say(GET.repeat(99) + LAST).split("at once"))
                .hasSize(100)
                .allSatisfy(head -> assertThat(head).startsWith("HTTP/1.1 200").contains("X-Frame-Options: DENY"));
    }

    @Test
    void foreignPage_reachesNoSite() throws IOException {
        assertThat(web.say("GET / HTTP/1.1\r\nOrigin: http://evil.example\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 403");
        assertThat(asked.availablePermits()).isZero();
    }

    @Test
    void longAnswer_andOneToHead_areSentAsFromAThread() throws IOException {
        answer.complete(text("x".repeat(100_000)));
        assertThat(web.say(LAST)).endsWith("\r\n\r\n" + "x".repeat(100_000));
        assertThat(web.say(LAST.replace("GET", "HEAD"))).contains("100000").endsWith("\r\n\r\n");
    }

    @Test
    void serverThatStops_answersWhatItHasBegun_andTakesNothingNew() throws Exception {
        try (Socket socket = ask(LAST)) {
            requests.shutdown();
            assertThat(web.service().drain(Duration.ZERO)).isFalse();
            assertThat(web.say(LAST)).startsWith("HTTP/1.1 503");
            answer.complete(text("done"));
            assertThat(web.service().drain(HOUR)).isTrue();
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .endsWith("done");
        }
    }

    @Test
    void answerThatIsNotTaken_endsItsConnection() throws Exception {
        try (Socket _ = ask(GET)) {
            web.fillSocket();
            answer.complete(text("unread"));
            assertThat(web.connection().closeFuture().await(HangTimeout.MILLIS)).isTrue();
            assertThat(web.service().drain(HOUR)).isTrue();
        }
    }

    @Test
    void visitorWhoLeaves_leavesNothingBehind() throws Exception {
        ask(GET).close();
        assertThat(web.connection().closeFuture().await(HangTimeout.MILLIS)).isTrue();
        answer.complete(text("too late"));
        assertThat(web.service().drain(HOUR)).isTrue();
        assertThat(web.forgetsItsConnections()).isTrue();
    }
}

package dev.longboat.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.HangTimeout;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shows that a source of events can get rid of a client for which it waits, and can tell a quiet
/// one how far it has come.
final class EventStreamTest {
    private static final Duration LONG = Duration.ofHours(1);

    @Test
    @Tag("ci")
    void waitForASilentClient_ends_whenTheSourceSaysSo(@TempDir Path directory) throws Exception {
        CompletableFuture<Boolean> sent = new CompletableFuture<>();
        Site site = _ -> new Answer.Events(sink -> {
            AtomicInteger asked = new AtomicInteger();
            sink.endWhen(() -> asked.incrementAndGet() > 1); // The first question comes before the event.
            sent.complete(sink.send("", "x".repeat(32 << 20)));
        });
        WebTimes times = new WebTimes(LONG, LONG, LONG, LONG, LONG, LONG);
        try (OpenWeb web = new OpenWeb(directory, Map.of("/", site), 100 << 20, times);
                Socket silent = web.connect()) {
            silent.getOutputStream().write("GET /events HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));

            assertThat(sent.get(HangTimeout.SECONDS, TimeUnit.SECONDS)).isFalse();
        }
    }

    @Test
    void signOfLife_tellsHowFarTheStreamHasCome_butNeverLeadsBehindAnEvent(@TempDir Path directory) throws Exception {
        Site site = _ -> new Answer.Events(sink -> {
            sink.passTo("1");
            assertThat(sink.pause(0)).isTrue();
            assertThat(sink.send("2", "x")).isTrue();
            assertThat(sink.pause(0)).isTrue();
        });
        WebTimes times = new WebTimes(LONG, LONG, LONG, LONG, LONG, Duration.ZERO);
        try (OpenWeb web = new OpenWeb(directory, Map.of("/", site), 100 << 20, times)) {
            assertThat(web.get("/events").body()).isEqualTo("id: 1\n\nid: 2\ndata: x\n\n:\n\n");
        }
    }
}

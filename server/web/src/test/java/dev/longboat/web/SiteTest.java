package dev.longboat.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.access.GuardedStore;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.testkit.HangTimeout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a site can be written as if there were no network. It gets whole requests of known
/// callers, and its answers arrive. What foreign pages send reaches no site, nor does what comes
/// too slowly or is too long (W4, W5, W6). Method: small sites, a real HTTP client, and sockets for
/// what no client would send.
final class SiteTest {
    private static final int MIB = 1 << 20;

    /// How long the body of a request for `/echo` may be.
    private static final int ECHO_BYTES_MAX = 3 * MIB;

    private static final String TEXT = "text/plain; charset=utf-8";
    private static final WebTimes SHORT = new WebTimes(
            Duration.ofSeconds(5),
            Duration.ofSeconds(2),
            Duration.ofMinutes(1),
            Duration.ofMinutes(1),
            Duration.ofSeconds(2),
            Duration.ofMillis(100));

    /// Completes with the number of events that a client took before the stream ended.
    private final CompletableFuture<Integer> told = new CompletableFuture<>();

    /// Who has asked for `/caller`.
    private final Set<Caller> callers = ConcurrentHashMap.newKeySet();

    /// Where the events of `/no-events` would have gone.
    private final CompletableFuture<WeakReference<Answer.Sink>> emptyStream = new CompletableFuture<>();

    private final OpenWeb web;

    SiteTest(@TempDir Path directory) throws IOException {
        Map<String, Site> sites = Map.of("/", request -> text("page " + request.path()), "/api/v1", new Api());
        web = new OpenWeb(directory, sites, 100 * MIB, SHORT);
    }

    private final class Api implements Site {
        @Override
        public Answer answer(Request request) {
            return api(request);
        }

        @Override
        public int bodyBytesMax(String method, String path, GuardedStore store) {
            return switch (path) {
                case "/echo" -> ECHO_BYTES_MAX;
                case "/upload" -> 16 * MIB;
                default -> Site.super.bodyBytesMax(method, path, store);
            };
        }
    }

    @AfterEach
    void stop() {
        web.close();
    }

    private static Answer text(String text) {
        return new Answer.Bytes(200, TEXT, text.getBytes(UTF_8), Map.of());
    }

    private Answer api(Request request) {
        return switch (request.path()) {
            case "/echo" -> new Answer.Bytes(200, "application/octet-stream", request.body(), Map.of("X-Own", "yes"));
            case "/who" -> text("[" + request.visitor().store().principal().name() + "]");
            case "/caller" ->
                text(String.valueOf(
                        callers.add(request.visitor().connectionBudget().caller())));
            case "/conflict" -> throw new RefusedException(Failure.of(ErrorReason.CONFLICT, "say \"hello\" again"));
            case "/broken" -> throw new IllegalStateException("nobody may read this");
            case "/long" -> text("a line that comes again and again\n".repeat(100_000));
            case "/events" ->
                new Answer.Events(sink -> {
                    assertThat(sink.beginAt("r0")).isTrue();
                    for (int i = 1; i <= 3; i++) {
                        assertThat(sink.send("r" + i, "{\"n\": " + i + "}")).isTrue();
                    }
                });
            case "/endless" ->
                new Answer.Events(sink -> {
                    while (sink.pause(10_000)) {
                        // It waits for the end of the server.
                    }
                });
            case "/no-events" -> new Answer.Events(sink -> emptyStream.complete(new WeakReference<>(sink)));
            case "/download" ->
                new Answer.Download(output -> {
                    output.begin(TEXT, Map.of());
                    assertThat(output.write("one ".getBytes(UTF_8), () -> false))
                            .isTrue();
                    if (request.query().containsKey("fails")) {
                        throw new RefusedException(Failure.of(ErrorReason.CONFLICT, "midway"));
                    }
                    assertThat(output.write("two".getBytes(UTF_8), () -> false)).isTrue();
                });
            case "/flood" -> new Answer.Events(this::flood);
            default ->
                text(request.method() + " " + request.path() + " "
                        + request.query().getOrDefault("key", "none"));
        };
    }

    private void flood(Answer.Sink sink) {
        String event = "x".repeat(MIB);
        int count = 0;
        while (count < 1000 && sink.send("", event)) {
            count++;
        }
        told.complete(count);
    }

    @Test
    void request_reachesTheSiteWithTheLongestPath_whole() throws Exception {
        assertThat(web.get("/").body()).isEqualTo("page /");
        assertThat(web.get("/js/main.js").body()).isEqualTo("page /js/main.js");
        assertThat(web.get("/api/v10").body()).isEqualTo("page /api/v10");
        assertThat(web.get("/api/v1").body()).isEqualTo("GET / none");
        assertThat(web.get("/api/v1/value?key=%3Cb%3E+%00;%C3%A9").body()).isEqualTo("GET /value <b> \0;é");
        byte[] body = new byte[3 * MIB];
        Arrays.fill(body, (byte) 7);
        HttpResponse<byte[]> echo = web.send(
                web.request("/api/v1/echo")
                        .header("X-Longboat", "test")
                        .PUT(HttpRequest.BodyPublishers.ofByteArray(body)),
                HttpResponse.BodyHandlers.ofByteArray());
        assertThat(echo.body()).isEqualTo(body);
        assertThat(echo.headers().firstValue("X-Own")).contains("yes");
        assertThat(echo.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
        await().until(() -> web.budget().bytesHeld() == 0);
    }

    @Test
    void query_thatIsNotPercentEncoded_isUtf8Too() throws Exception {
        String sent = new String("año€à".getBytes(UTF_8), ISO_8859_1);

        assertThat(web.say(
                        "GET /api/v1/value?key=" + sent + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
                .endsWith("GET /value " + sent);
    }

    /// Tests invariant W4.
    @Test
    void site_getsTheStoreAsItsCallerMayUseIt() throws Exception {
        String token = web.login();
        assertThat(web.get("/api/v1/who").body()).isEqualTo("[]");
        assertThat(who("Authorization", "Bearer " + token)).isEqualTo("[root]");
        assertThat(who("Authorization", "Bearer lbt_wrong")).contains("UNAUTHENTICATED");
        assertThat(who("Cookie", "other=1; " + web.cookie() + "=" + token)).isEqualTo("[root]");
        assertThat(who("Cookie", web.cookie() + "=lbt_expired")).isEqualTo("[]");
    }

    private String who(String header, String value) throws Exception {
        return web.send(web.request("/api/v1/who").header(header, value)).body();
    }

    /// The store gives turns to callers. Whoever writes much must not count as many.
    @Test
    void requestsOfOneConnection_areThoseOfOneCaller() throws Exception {
        assertThat(web.get("/api/v1/caller").body()).isEqualTo("true");
        assertThat(web.get("/api/v1/caller").body()).isEqualTo("false");
        assertThat(web.say("GET /api/v1/caller HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
                .endsWith("true");
    }

    @Test
    void failure_isAStatusWithAReason() throws Exception {
        HttpResponse<String> conflict = web.get("/api/v1/conflict");
        assertThat(conflict.statusCode()).isEqualTo(409);
        assertThat(conflict.body()).isEqualTo("{\"reason\": \"CONFLICT\", \"message\": \"say \\\"hello\\\" again\"}");
        HttpResponse<String> broken = web.get("/api/v1/broken");
        assertThat(broken.statusCode()).isEqualTo(500);
        assertThat(broken.body()).contains("INTERNAL_ERROR", "incident").doesNotContain("nobody may read this");
        assertThat(web.say("GET /api/v1/value?key=%zz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 400 ");
    }

    @Test
    void addressThatMightNameAnotherKey_isRefused() throws Exception {
        assertThat(web.get("/api/v1/value?key=caf%E9").body()).contains("key is not UTF-8; use key_base64");
        assertThat(web.get("/api/v1/value?key=a&key=b").body()).contains("key is given twice");
        assertThat(web.get("/api/v1/value?key=caf%EF%BF%BD").statusCode()).isNotEqualTo(400);
    }

    @Test
    void failureOfAWrite_saysWhetherItMayHaveBeenApplied() throws Exception {
        assertThat(post("/api/v1/conflict")).contains("\"applied\": \"no\"");
        assertThat(post("/api/v1/broken")).contains("\"applied\": \"unknown\"");
    }

    private String post(String path) throws Exception {
        HttpRequest.Builder request = web.request(path).header("X-Longboat", "1");
        return web.send(request.POST(HttpRequest.BodyPublishers.noBody())).body();
    }

    /// Tests invariant W5.
    @Test
    void foreignPages_canNeitherReadNorChangeAnything() throws Exception {
        assertThat(web.say(head("evil.example", ""))).startsWith("HTTP/1.1 403 ");
        assertThat(web.say(head("localhost:9999", ""))).startsWith("HTTP/1.1 200 ");
        assertThat(web.say(head("localhost", "Origin: http://evil.example\r\n")))
                .startsWith("HTTP/1.1 403 ");
        assertThat(web.say(head("localhost:80", "Origin: http://localhost:81\r\n")))
                .startsWith("HTTP/1.1 403 ");
        assertThat(web.say(head("localhost:80", "Origin: http://localhost:80\r\n")))
                .startsWith("HTTP/1.1 200 ");
        HttpRequest.Builder simple = web.request("/api/v1/echo").POST(HttpRequest.BodyPublishers.ofString("x"));
        assertThat(web.send(simple).statusCode()).isEqualTo(403);
    }

    /// Tests invariant W5. Not even the work for an answer that nobody could read is done.
    @Test
    void foreignPages_mayHaveLinksToThePage_andAskTheInterfaceForNothing() throws Exception {
        for (String site : List.of("cross-site", "same-site")) {
            assertThat(fetchedFrom(site, "/")).isEqualTo(200);
            assertThat(fetchedFrom(site, "/api/v1/who")).isEqualTo(403);
        }
        assertThat(fetchedFrom("same-origin", "/api/v1/who")).isEqualTo(200);
        assertThat(fetchedFrom("none", "/api/v1/who")).isEqualTo(200);
    }

    /// Returns the status that a browser gets.
    ///
    /// @param site where the page lies that asks, as the browser tells it
    private int fetchedFrom(String site, String path) throws Exception {
        return web.send(web.request(path).header("Sec-Fetch-Site", site)).statusCode();
    }

    private static String head(String host, String more) {
        return "GET /api/v1/who HTTP/1.1\r\nHost: " + host + "\r\n" + more + "Connection: close\r\n\r\n";
    }

    /// Tests invariant W6.
    @Test
    @Tag("ci")
    void halfARequest_endsItsConnection_andHoldsUpNobody() throws Exception {
        try (Socket half = web.connect();
                Socket halfABody = web.connect()) {
            half.getOutputStream().write("GET /metrics HTTP/1.1\r\nHost: x\r\n".getBytes(UTF_8));
            halfABody
                    .getOutputStream()
                    .write(("PUT /api/v1/echo HTTP/1.1\r\nHost: localhost\r\nX-Longboat: test\r\n"
                                    + "Content-Length: 100\r\n\r\nhalf")
                            .getBytes(UTF_8));
            assertThat(web.get("/").statusCode()).isEqualTo(200);
            assertThat(half.getInputStream().readAllBytes()).isEmpty();
            assertThat(new String(halfABody.getInputStream().readAllBytes(), UTF_8))
                    .doesNotContain("200");
        }
        assertThat(web.get("/").statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "Content-Encoding, gzip, 415",
        "Content-Encoding, 'identity, br', 415",
        "Content-Range, bytes 5-9/10, 415",
        "Content-Encoding, Identity, 200"
    })
    void bodyThatIsPackedOrAPart_reachesNoSite(String header, String value, int status) throws Exception {
        try (HttpClient own = HttpClient.newHttpClient()) {
            HttpRequest put = web.request("/api/v1/echo")
                    .header("X-Longboat", "test")
                    .header(header, value)
                    .PUT(HttpRequest.BodyPublishers.ofString("hello"))
                    .build();
            assertThat(own.send(put, HttpResponse.BodyHandlers.ofString()).statusCode())
                    .isEqualTo(status);
        }
    }

    /// Tests invariant W6.
    @Test
    void whatIsTooLong_isRefused() throws Exception {
        try {
            assertThat(web.say("GET / HTTP/1.1\r\nX-Long: " + "x".repeat(300_000) + "\r\n\r\n"))
                    .startsWith("HTTP/1.1 431 ");
        } catch (SocketException _) {
            // The server has closed the connection before it had read everything.
        }
        assertThat(put("/api/v1/echo", ECHO_BYTES_MAX + 1).body()).contains("VALUE_TOO_LARGE");
        assertThat(put("/api/v1/value", Site.BODY_BYTES_MAX + 1).body()).contains("VALUE_TOO_LARGE");
        web.budget().open().take(web.budget().bytesMax());
        HttpResponse<String> full = put("/api/v1/echo", MIB);
        assertThat(full.statusCode()).isEqualTo(429);
        assertThat(full.body()).contains("OVERLOADED");
        assertThat(put("/api/v1/echo", ECHO_BYTES_MAX + 1).body()).contains("VALUE_TOO_LARGE");
        assertThat(web.get("/").statusCode()).isEqualTo(200);
    }

    @Test
    void bodyThatNeverFitsTheBudget_isRefusedForGood_withALimitThatFits() throws Exception {
        for (int bytes : new int[] {6 * MIB, 17 * MIB}) {
            HttpResponse<String> refused = put("/api/v1/upload", bytes);
            assertThat(refused.statusCode()).isEqualTo(400);
            assertThat(refused.body()).contains("VALUE_TOO_LARGE", "longer than 3276800 bytes");
        }
        assertThat(put("/api/v1/upload", 3_276_800).statusCode()).isEqualTo(200);
    }

    @Test
    void download_arrivesWhole_orIsCutOff() throws Exception {
        assertThat(web.get("/api/v1/download").body()).isEqualTo("one two");
        assertThatThrownBy(() -> web.get("/api/v1/download?fails=1")).isInstanceOf(IOException.class);
    }

    /// Sends a body on a connection of its own. One that follows the last answer very closely is
    /// counted like a long line, for as long as its connection lasts.
    private HttpResponse<String> put(String path, int bytes) throws Exception {
        try (HttpClient own = HttpClient.newHttpClient()) {
            return own.send(
                    web.request(path)
                            .header("X-Longboat", "test")
                            .PUT(HttpRequest.BodyPublishers.ofByteArray(new byte[bytes]))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void text_isCompressed_forThoseWhoCanReadThat() throws Exception {
        String text = web.get("/api/v1/long").body();
        HttpResponse<byte[]> answer = web.send(
                web.request("/api/v1/long").header("Accept-Encoding", "br, gzip;q=0.8"),
                HttpResponse.BodyHandlers.ofByteArray());
        assertThat(answer.headers().firstValue("Content-Encoding")).contains("gzip");
        assertThat(answer.body().length).isLessThan(text.length() / 10);
        try (GZIPInputStream unpacked = new GZIPInputStream(new ByteArrayInputStream(answer.body()))) {
            assertThat(new String(unpacked.readAllBytes(), UTF_8)).isEqualTo(text);
        }
    }

    @Test
    void events_arriveInOrder_untilTheirSourceEnds() throws Exception {
        HttpResponse<String> events = web.get("/api/v1/events");
        assertThat(events.headers().firstValue("Content-Type")).contains("text/event-stream");
        assertThat(events.body()).isEqualTo("""
                id: r0

                id: r1
                data: {"n": 1}

                id: r2
                data: {"n": 2}

                id: r3
                data: {"n": 3}

                """);
    }

    /// Tests invariant W6.
    @Test
    void streamThatHasEnded_isNotKeptByItsConnection() throws Exception {
        try (Socket client = web.connect()) {
            for (String path : List.of("no-events", "endless")) {
                String request = "GET /api/v1/" + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
                client.getOutputStream().write(request.getBytes(UTF_8));
            }
            assertThat(OpenWeb.areForgotten(List.of(emptyStream.get(HangTimeout.SECONDS, TimeUnit.SECONDS))))
                    .isTrue();
        }
    }

    /// Tests invariant W6. What the network itself holds is a few MiB.
    @Test
    @Tag("ci")
    void events_waitForAClientThatIsSlow_andEndIfItTakesNothing() throws Exception {
        try (Socket silent = web.connect()) {
            silent.getOutputStream().write("GET /api/v1/flood HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
            assertThat(told.get(HangTimeout.SECONDS, TimeUnit.SECONDS)).isLessThan(100);
            assertThat(web.get("/").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void quietStream_showsThatItLives_andEndsWithTheServer() throws Exception {
        try (Socket client = web.connect()) {
            String request = "GET /api/v1/endless HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            client.getOutputStream().write(request.getBytes(UTF_8));
            StringBuilder seen = new StringBuilder();
            while (!seen.toString().contains("\r\n:\n\n")) {
                int next = client.getInputStream().read();
                assertThat(next).describedAs("after %s", seen).isNotNegative();
                seen.append((char) next);
            }
            web.service().endEvents();
            assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
                    .endsWith("0\r\n\r\n");
        }
    }
}

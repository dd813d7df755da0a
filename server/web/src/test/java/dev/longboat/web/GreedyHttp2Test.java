package dev.longboat.web;

import static io.netty.handler.codec.http2.Http2FrameTypes.CONTINUATION;
import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static io.netty.handler.codec.http2.Http2FrameTypes.PING;
import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.SETTINGS;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.fail;

import dev.longboat.certs.Authority;
import dev.longboat.certs.KeyedCertificate;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Hooks;

/// Strangers write frames of HTTP/2 by hand, to make the server hold the heads of requests (W6).
@Tag("ci")
final class GreedyHttp2Test {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    /// `GET https://db1`, as HPACK writes it.
    private static final String GET = "\202\207\1\3db1";

    private static final String HEALTH = GET + "\4\14/health/live";

    private static final String WRONG_PORT = HEALTH.replace("db1", "d:x");

    /// A window that may not grow: one more byte is an error of its stream.
    private static final String LARGEST_WINDOW = "\177\377\377\377";

    /// A hundred headers of a hundred bytes.
    private static final String BALLAST = ("\0\1a\144" + "x".repeat(100)).repeat(100);

    private final Path directory;

    GreedyHttp2Test(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void unfinishedSecondHead_forWhichThereIsNoRoom_endsItsConnection() throws Exception {
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            send(socket, HEADERS, END_STREAM | END_HEADERS, 1, HEALTH);
            await(socket, HEADERS);
            web.budget().open().take(web.budget().bytesMax());
            assertThatIOException()
                    .isThrownBy(() -> {
                        send(socket, HEADERS, END_STREAM, 3, HEALTH);
                        for (int i = 0; i < 20; i++) {
                            send(socket, CONTINUATION, 0, 3, BALLAST);
                        }
                        await(socket, HEADERS);
                    })
                    .isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    /// The first header goes into the table of HPACK, and each further byte repeats it.
    @Test
    void headThatFewBytesMakeLong_endsItsConnection_whenThereIsNoRoom() throws Exception {
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            send(socket, HEADERS, END_STREAM | END_HEADERS, 1, HEALTH);
            await(socket, DATA);
            web.budget().open().take(web.budget().bytesMax());
            String cookies = "\100\6cookie\144" + "x".repeat(100) + "\276".repeat(1_000);
            send(socket, HEADERS, END_STREAM | END_HEADERS, 3, HEALTH + cookies);
            assertThatIOException()
                    .isThrownBy(() -> heldBytes(web, socket))
                    .isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void headInSeveralFrames_isNotCountedOnceItIsAnswered() throws Exception {
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            send(socket, HEADERS, END_STREAM, 1, HEALTH);
            send(socket, CONTINUATION, 0, 1, BALLAST);
            send(socket, CONTINUATION, END_HEADERS, 1, "");
            await(socket, HEADERS);
            assertThat(heldBytes(web, socket)).isZero();
        }
    }

    @Test
    void headsWhoseAnswersCannotLeave_areCounted_untilTheirStreamsEnd() throws Exception {
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            closeWindows(socket);
            for (int stream = 1; stream < 20; stream += 2) {
                send(socket, HEADERS, END_STREAM | END_HEADERS, stream, HEALTH + BALLAST);
                await(socket, HEADERS);
            }
            assertThat(heldBytes(web, socket)).isGreaterThan(10L * BALLAST.length());
            for (int stream = 1; stream < 20; stream += 2) {
                send(socket, RST_STREAM, 0, stream, "\0\0\0\10");
            }
            assertThat(heldBytes(web, socket)).isZero();
        }
    }

    @Test
    void shortAnswerThatCannotLeave_endsItsConnection() throws Exception {
        try (OpenWeb web = open(Duration.ofMillis(1));
                Socket socket = connect(web)) {
            closeWindows(socket);
            send(socket, HEADERS, END_STREAM | END_HEADERS, 1, HEALTH);
            assertThatIOException().isThrownBy(() -> await(socket, PING)).isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void manyShortHeadsWithoutRoom_areNotKeptForTheirRefusals() throws Exception {
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            web.budget().open().take(web.budget().bytesMax());
            for (int stream = 1; stream < 100; stream += 2) {
                send(socket, HEADERS, END_HEADERS, stream, HEALTH);
                if (isResetBeforeAPing(socket)) {
                    return;
                }
            }
            fail("every head was kept");
        }
    }

    private static boolean isResetBeforeAPing(Socket socket) throws IOException {
        send(socket, PING, 0, 0, "12345678");
        byte type;
        do {
            type = next(socket);
        } while (type != PING && type != RST_STREAM);
        return type == RST_STREAM;
    }

    @Test
    void burstOfShortRequestsThatAreReset_endsItsConnection_whenThereIsNoRoom() throws Exception {
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            send(socket, HEADERS, END_STREAM | END_HEADERS, 1, HEALTH);
            await(socket, DATA);
            web.budget().open().take(web.budget().bytesMax());
            ByteArrayOutputStream burst = new ByteArrayOutputStream();
            for (int stream = 3; stream < 100; stream += 2) {
                burst.writeBytes(frame(HEADERS, END_STREAM | END_HEADERS, stream, HEALTH));
                burst.writeBytes(frame(RST_STREAM, 0, stream, "\0\0\0\10"));
            }
            burst.writeTo(socket.getOutputStream());
            assertThatIOException()
                    .isThrownBy(() -> heldBytes(web, socket))
                    .isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    /// Such a request takes 8 kB of the heap, with its stream and the stack of its thread.
    @Test
    void shortRequestsWhoseAnswersCannotLeave_areCountedWithTheirStreams() throws Exception {
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            closeWindows(socket);
            for (int stream = 1; stream < 40; stream += 2) {
                send(socket, HEADERS, END_STREAM | END_HEADERS, stream, GET + "\4\2/x");
                await(socket, HEADERS);
            }
            assertThat(heldBytes(web, socket)).isGreaterThan(20 * 8_000);
        }
    }

    /// The heads are let in while they are short, and get their answers all at once.
    @Test
    void unreadAnswersOfOnePart_forWhichThereIsNoRoom_areLimited() throws Exception {
        Site site = _ -> new Answer.Bytes(200, "text/plain", new byte[60_000], Map.of());
        try (OpenWeb web = open(HOUR, Map.of("/site", site));
                Socket socket = connect(web)) {
            closeWindows(socket);
            for (int stream = 1; stream < 200; stream += 2) {
                send(socket, HEADERS, END_HEADERS, stream, GET + "\4\7/site/a");
                assertThat(isResetBeforeAPing(socket)).isFalse();
            }
            long heads = heldBytes(web, socket);
            web.budget().open().take(web.budget().bytesMax());
            long others = web.budget().bytesOfConnections() - heads;
            for (int stream = 1; stream < 200; stream += 2) {
                send(socket, DATA, END_STREAM, stream, "");
                await(socket, HEADERS);
            }
            assertThat(heldBytes(web, socket) - others - heads).isBetween(64 * 60_000L, 65 * 60_000L);
        }
    }

    @Test
    void answerThatIsRefused_leavesTheMemory_althoughItsRefusalIsNotRead() throws Exception {
        Queue<WeakReference<byte[]>> answers = new ConcurrentLinkedQueue<>();
        Site site = _ -> {
            byte[] body = new byte[4 << 20];
            answers.add(new WeakReference<>(body));
            return new Answer.Bytes(200, "text/plain", body, Map.of());
        };
        try (OpenWeb web = open(HOUR, Map.of("/site", site));
                Socket socket = connect(web)) {
            closeWindows(socket);
            send(socket, HEADERS, END_STREAM | END_HEADERS, 1, GET + "\4\7/site/a");
            await(socket, HEADERS);
            assertThat(OpenWeb.areForgotten(answers)).isTrue();
        }
    }

    /// Allows the server to send no byte of any body.
    private static void closeWindows(Socket socket) throws IOException {
        send(socket, SETTINGS, 0, 0, "\0\4\0\0\0\0");
    }

    @Test
    void requestThatIsResetBeforeItsBody_leavesNothingCounted() throws Exception {
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            send(socket, HEADERS, END_HEADERS, 1, HEALTH + BALLAST);
            assertThat(heldBytes(web, socket)).isPositive();
            send(socket, RST_STREAM, 0, 1, "\0\0\0\10");
            assertThat(heldBytes(web, socket)).isZero();
        }
    }

    @Test
    void requestsThatAreGivenUpBeforeTheirBodies_leaveNothingInMemory() throws Exception {
        try (OpenWeb web = open(HOUR)) {
            try (Socket socket = connect(web)) {
                send(socket, HEADERS, END_HEADERS, 1, HEALTH);
                send(socket, HEADERS, END_HEADERS, 3, HEALTH);
                send(socket, RST_STREAM, 0, 1, "\0\0\0\10");
                assertThat(heldBytes(web, socket)).isPositive();
            }
            assertThat(web.forgetsItsConnections()).isTrue();
        }
    }

    @Test
    void headOfAResetStream_leavesTheMemory_althoughTheSocketIsFull() throws Exception {
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            await(socket, SETTINGS);
            web.fillSocket();
            SeenHead head = SeenHead.on(web.connection());
            send(socket, HEADERS, END_STREAM | END_HEADERS, 1, HEALTH + BALLAST);
            send(socket, RST_STREAM, 0, 1, "\0\0\0\10");
            assertThat(head.isForgotten()).isTrue();
        }
    }

    @Test
    void headThatReactorRefuses_leavesTheMemory_althoughTheSocketIsFull() throws Exception {
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            await(socket, SETTINGS);
            web.fillSocket();
            SeenHead head = SeenHead.on(web.connection());
            send(socket, HEADERS, END_STREAM | END_HEADERS, 1, WRONG_PORT + BALLAST);
            assertThat(head.isForgotten()).isTrue();
        }
    }

    @Test
    void framesBehindAFullSocket_endTheirConnection_whenThereIsNoRoom() throws Exception {
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            send(socket, HEADERS, END_STREAM | END_HEADERS, 1, HEALTH);
            await(socket, DATA);
            web.fillSocket();
            web.budget().open().take(web.budget().bytesMax());
            try {
                for (int i = 0; i < 9_000; i++) { // Netty itself lets 10,000 answers to pings wait.
                    send(socket, PING, 0, 0, "12345678");
                }
            } catch (SocketException _) {
                // The connection has ended already.
            }
            assertThat(web.forgetsItsConnections()).isTrue();
        }
    }

    @Test
    void streamWhoseResetCannotLeave_endsItsConnection() throws Exception {
        try (OpenWeb web = open(Duration.ofMillis(1));
                Socket socket = connect(web)) {
            send(socket, HEADERS, END_HEADERS, 1, HEALTH + BALLAST);
            assertThat(heldBytes(web, socket)).isPositive();
            web.fillSocket();
            send(socket, WINDOW_UPDATE, 0, 1, LARGEST_WINDOW);
            assertThat(web.forgetsItsConnections()).isTrue();
        }
    }

    @Test
    void answerOfAStreamThatTheServerEnds_leavesTheMemory_althoughTheSocketIsFull() throws Exception {
        Queue<WeakReference<byte[]>> answers = new ConcurrentLinkedQueue<>();
        Site site = _ -> {
            byte[] body = new byte[100_000];
            answers.add(new WeakReference<>(body));
            return new Answer.Bytes(200, "text/plain", body, Map.of());
        };
        try (OpenWeb web = open(HOUR, Map.of("/site", site));
                Socket socket = connect(web)) {
            closeWindows(socket);
            send(socket, HEADERS, END_STREAM | END_HEADERS, 1, GET + "\4\7/site/a");
            send(socket, WINDOW_UPDATE, 0, 1, "\0\0\0\1");
            await(socket, DATA);
            web.fillSocket();
            send(socket, WINDOW_UPDATE, 0, 1, LARGEST_WINDOW);
            send(socket, WINDOW_UPDATE, 0, 1, LARGEST_WINDOW);
            assertThat(OpenWeb.areForgotten(answers)).isTrue();
        }
    }

    @Test
    void bodyThatFails_leavesNoErrorForTheLog() throws Exception {
        Queue<Throwable> logged = new ConcurrentLinkedQueue<>();
        Hooks.onErrorDropped(logged::add);
        try (OpenWeb web = open(HOUR);
                Socket socket = connect(web)) {
            send(socket, HEADERS, END_HEADERS, 1, HEALTH + BALLAST);
            assertThat(heldBytes(web, socket)).isPositive();
            send(socket, WINDOW_UPDATE, 0, 1, LARGEST_WINDOW);
            assertThat(heldBytes(web, socket)).isZero();
        } finally {
            Hooks.resetOnErrorDropped();
        }
        assertThat(logged).isEmpty();
    }

    /// Returns what is counted once the event loop has dealt with everything that was sent.
    private static long heldBytes(OpenWeb web, Socket socket) throws IOException {
        for (int i = 0; i < 10; i++) {
            send(socket, PING, 0, 0, "12345678");
            await(socket, PING);
        }
        return web.budget().bytesOfConnections();
    }

    private OpenWeb open(Duration unread) throws IOException {
        return open(unread, Map.of());
    }

    private OpenWeb open(Duration unread, Map<String, Site> sites) throws IOException {
        Instant made = Instant.parse("2026-01-01T00:00:00Z");
        KeyedCertificate own = Authority.create("test", made).server(List.of("db1"), made);
        SslContext encryption = SslContextBuilder.forServer(own.key(), own.chain())
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        "h2"))
                .build();
        WebTimes times = new WebTimes(HOUR, HOUR, HOUR, HOUR, unread, HOUR);
        return new OpenWeb(
                directory, sites, 8 << 20, times, Executors.newVirtualThreadPerTaskExecutor(), Optional.of(encryption));
    }

    private static Socket connect(OpenWeb web) throws Exception {
        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        SSLSocket socket = (SSLSocket) trusting.getSocketFactory().createSocket(web.connect(), "db1", 0, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1));
        send(socket, SETTINGS, 0, 0, "");
        return socket;
    }

    private static void send(Socket socket, byte type, int flags, int stream, String payload) throws IOException {
        socket.getOutputStream().write(frame(type, flags, stream, payload));
    }

    private static byte[] frame(byte type, int flags, int stream, String payload) {
        byte[] frame = new byte[9 + payload.length()];
        ByteBuffer.wrap(frame)
                .putInt((payload.length() << 8) + type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload.getBytes(ISO_8859_1));
        return frame;
    }

    /// Reads frames until one has this type.
    private static void await(Socket socket, byte type) throws IOException {
        byte came;
        do {
            came = next(socket);
        } while (came != type);
    }

    /// Reads a frame, and returns its type.
    private static byte next(Socket socket) throws IOException {
        DataInputStream frames = new DataInputStream(socket.getInputStream());
        int lengthAndType = frames.readInt();
        frames.skipNBytes(5L + (lengthAndType >>> 8));
        return (byte) lengthAndType;
    }
}

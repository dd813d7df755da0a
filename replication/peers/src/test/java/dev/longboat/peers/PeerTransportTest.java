package dev.longboat.peers;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.certs.Authority;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.disk.Clock;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Hello;
import dev.longboat.proto.peers.Question;
import dev.longboat.raft.NodeId;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimClock;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Calls a switchboard over real sockets, as a node and as all kinds of strangers.
@Tag("ci")
final class PeerTransportTest {
    private final Authority authority = Authority.create("test", Instant.now());
    private final PeersDriver driver = new PeersDriver(loopWithoutTimeouts(), loopWithoutTimeouts());
    private final Address address = Samples.freeAddress();
    private final List<byte[]> messages = new CopyOnWriteArrayList<>();

    /// Accepts the hello of whoever may call itself n2.
    private final class Handler implements InboundConnection.Handler {
        @Override
        public void take(NodeId from, byte[] message) {
            messages.add(message);
        }

        @Override
        public Answer.Builder answer(Question question, InboundConnection from) {
            if (!from.connection().vouchesFor("n2")) {
                return Answer.newBuilder().setRefusal("who?");
            }
            from.greet(Optional.of(Samples.N2.id()));
            return Answer.newBuilder().setHello(Hello.getDefaultInstance());
        }
    }

    /// Returns a loop on which no heartbeat is counted, so that a connection ends only for what its
    /// other side does.
    private static EventLoopGroup loopWithoutTimeouts() {

        return new SingleThreadIoEventLoop(null, Thread.ofPlatform().daemon().factory(), PeersDriver.ioHandlers()) {
            @Override
            public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
                return schedule(task, 1, TimeUnit.DAYS);
            }
        };
    }

    @AfterEach
    void stop() {
        driver.close();
    }

    private void listen(Optional<PeerTls> tls) throws IOException {
        PeerTransport transport = new PeerTransport(driver, tls, false);
        transport.listen(address);
        transport.serve(new Handler());
    }

    private OutboundConnection dial(Optional<PeerTls> tls) throws IOException {
        return new PeerTransport(driver, tls, false).dial(address);
    }

    private static boolean isGreeted(OutboundConnection outbound) throws IOException {
        return outbound.ask(Question.newBuilder().setHello(Hello.getDefaultInstance()))
                .hasHello();
    }

    private Optional<PeerTls> showing(KeyedCertificate own) throws IOException {
        return Optional.of(PeerTls.showing(own, ClusterCa.of(authority), Clock.system()));
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(address.host(), address.port());
        socket.setSoTimeout(HangTimeout.MILLIS);
        return socket;
    }

    private static boolean isClosed(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException _) {
            return true;
        }
    }

    @Test
    void letters_ofAnyLength_arriveWholeAndInOrder() throws IOException {
        listen(Optional.empty());
        OutboundConnection outbound = dial(Optional.empty());
        assertThat(isGreeted(outbound)).isTrue();
        List<byte[]> sent = new ArrayList<>();
        for (int length : new int[] {0, 1, 4096, 256 << 10, (256 << 10) + 1, 7, 64 << 20}) {
            sent.add(new byte[length]);
            new Random(length).nextBytes(sent.getLast());
            outbound.send(sent.getLast());
        }
        await().until(() -> messages.size() == sent.size());
        assertThat(Arrays.deepEquals(messages.toArray(), sent.toArray())).isTrue();
    }

    /// PE3, PE5.
    @Test
    void stranger_whoSendsGarbageALetterOrALongQuestion_isCutOff() throws IOException {
        listen(Optional.empty());
        List<byte[]> attempts = List.of(
                "GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII),
                new byte[] {1, 0, 0, 0, 1, 42},
                new byte[] {1, 0, 1, 0, 2},
                new byte[] {-1, -1, -1, -1, 2},
                new byte[] {2, 0, 0, 0, 2, -1, -1});
        for (byte[] attempt : attempts) {
            try (Socket socket = connect()) {
                socket.getOutputStream().write(attempt);
                assertThat(isClosed(socket)).isTrue();
            }
        }
        assertThat(messages).isEmpty();
    }

    /// PE5. Each update of the keys is answered, and the answers would pile up unread.
    @Test
    void stranger_whoKeepsUpdatingItsKeys_isCutOff() throws IOException {
        listen(showing(authority.node("n1", Instant.now())));
        JdkSslContext tls = (JdkSslContext)
                PeerTls.trusting(authority.fingerprint(), Clock.system()).client();
        try (SSLSocket socket = (SSLSocket)
                tls.context().getSocketFactory().createSocket(connect(), address.host(), address.port(), true)) {
            assertThatThrownBy(() -> {
                        for (int update = 0; update < 200; update++) {
                            socket.startHandshake();
                        }
                        throw new SocketException("closed: " + isClosed(socket));
                    })
                    .isInstanceOfAny(SocketException.class, SSLException.class);
        }
    }

    /// PE6.
    @Test
    void handshakeOfAStranger_takesNoTurnOfTheLoopOfNodes() throws IOException {
        listen(showing(authority.node("n1", Instant.now())));
        JdkSslContext tls = (JdkSslContext)
                PeerTls.trusting(authority.fingerprint(), Clock.system()).client();
        CompletableFuture<Void> shaken = new CompletableFuture<>();
        driver.loop().execute(shaken::join);
        try (SSLSocket socket = (SSLSocket)
                tls.context().getSocketFactory().createSocket(connect(), address.host(), address.port(), true)) {
            socket.startHandshake();
        } finally {
            shaken.complete(null);
        }
    }

    /// PE5.
    @Test
    void idleStrangers_makeRoomForANode() throws IOException {
        listen(Optional.empty());
        List<Socket> idle = new ArrayList<>();
        try {
            while (idle.size() < PreAuthConnections.COUNT_MAX) {
                idle.add(connect());
            }
            assertThat(isGreeted(dial(Optional.empty()))).isTrue();
            assertThat(isClosed(idle.getFirst())).isTrue();
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    /// PE5.
    @Test
    void floodFromOneHost_oustsNoCallerOfAnother() throws IOException {
        listen(Optional.empty());
        OutboundConnection node = dial(Optional.empty());
        InetAddress otherHost = InetAddress.ofLiteral("127.255.0.2");
        List<Socket> flood = new ArrayList<>();
        try {
            while (flood.size() <= PreAuthConnections.COUNT_MAX) {
                flood.add(new Socket(address.host(), address.port(), otherHost, 0));
            }
            flood.getFirst().setSoTimeout(HangTimeout.MILLIS);
            assertThat(isClosed(flood.getFirst())).isTrue();
            assertThat(isGreeted(node)).isTrue();
        } finally {
            for (Socket socket : flood) {
                socket.close();
            }
        }
    }

    /// PE5.
    @Test
    void outbox_dropsLettersWhenItIsFull_butNotQuestions() {
        SendQueue sendQueue = new SendQueue();
        Frame small = new Frame(Frame.Kind.MESSAGE, new byte[1]);
        assertThat(sendQueue.offer(new Frame(Frame.Kind.MESSAGE, new byte[(int) SendQueue.MESSAGE_BYTES_MAX + 1])))
                .isTrue();
        assertThat(sendQueue.offer(small)).isFalse();
        assertThat(sendQueue.offer(new Frame(Frame.Kind.QUESTION, new byte[] {9})))
                .isTrue();
        UnpooledByteBufAllocator heap = new UnpooledByteBufAllocator(false);
        var first = sendQueue.take(heap).orElseThrow();
        assertThat(ByteBufUtil.hexDump(first)).isEqualTo("010000000209");
        first.release();
        sendQueue.take(heap).orElseThrow().release();
        assertThat(sendQueue.offer(small)).isTrue();
    }

    @Test
    void lineIntoABlackHole_ends() throws IOException {
        try (PeersDriver ticking = new PeersDriver();
                ServerSocket _ =
                        new ServerSocket(address.port(), 1, address.resolve().getAddress())) {
            OutboundConnection outbound = new PeerTransport(ticking, Optional.empty(), false).dial(address);
            outbound.connection().greet();
            assertThatThrownBy(() -> isGreeted(outbound)).hasMessage("it does not answer");
        }
    }

    /// PE3.
    @Test
    void tls_vouchesOnlyForTheNodeThatTheAuthorityHasNamed() throws IOException {
        Instant now = Instant.now();
        listen(showing(authority.node("n1", now)));
        OutboundConnection node = dial(showing(authority.node("n2", now)));
        assertThat(isGreeted(node)).isTrue();
        assertThat(node.connection().vouchesFor("n1")).isTrue();
        assertThat(isGreeted(dial(showing(authority.node("n3", now))))).isFalse();
        assertThat(isGreeted(dial(Optional.of(PeerTls.trusting(authority.fingerprint(), Clock.system())))))
                .isFalse();

        Authority other = Authority.create("test", now);
        List<Optional<PeerTls>> refused = List.of(
                Optional.empty(),
                showing(authority.client("n2", now)),
                showing(authority.server(List.of("n2"), now)),
                showing(authority.node("n2", now.minus(Duration.ofDays(400)))),
                showing(other.node("n2", now)));
        for (Optional<PeerTls> tls : refused) {
            assertThatThrownBy(() -> isGreeted(dial(tls))).isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> isGreeted(dial(Optional.of(PeerTls.trusting(other.fingerprint(), Clock.system())))))
                .hasMessageContaining("not from the authority of this cluster");
    }

    @Test
    void certificate_isRenewedLongBeforeItEnds() throws IOException {
        SimClock clock = new SimClock(Instant.now().toEpochMilli());
        PeerTls tls = PeerTls.of(ClusterCa.of(authority), "n1", clock);
        assertThat(tls.renewed("n1", clock)).isSameAs(tls);
        clock.advance(Duration.ofDays(31));
        assertThat(tls.renewed("n1", clock).madeMillis()).isEqualTo(clock.wallMillis());
    }

    @Test
    void clearText_staysOnTheLoopback() {
        assertThatThrownBy(
                        () -> new PeerTransport(driver, Optional.empty(), false).dial(Address.parse("192.0.2.1:7001")))
                .isInstanceOf(EntranceException.class)
                .hasMessageContaining("--insecure");
    }
}

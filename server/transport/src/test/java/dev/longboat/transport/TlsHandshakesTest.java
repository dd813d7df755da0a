package dev.longboat.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.certs.Authority;
import dev.longboat.certs.KeyedCertificate;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: handshakes that are never finished take a limited part of the memory, and keep nobody out.
/// Method: strangers send the beginning of a first message, to a server that has room for ten.
@Tag("ci")
final class TlsHandshakesTest {
    private static final int BYTES = 4_000;

    private final ConnectionSlots slots =
            new ConnectionSlots(1_000, new TlsHandshakes(10L * BYTES * TlsHandshakes.HEAP_FACTOR));
    private final List<EmbeddedChannel> connections = new ArrayList<>();
    private final SslContext encryption;

    TlsHandshakesTest() throws SSLException {
        Instant made = Instant.parse("2026-01-01T00:00:00Z");
        KeyedCertificate own = Authority.create("test", made).server(List.of("db1"), made);
        encryption = SslContextBuilder.forServer(own.key(), own.chain()).build();
    }

    @AfterEach
    void close() {
        connections.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @Test
    void oldestHandshakes_areEnded_whenAllTogetherTakeTooMuch() {
        for (int i = 0; i < 20; i++) {
            beginHandshake(0);
            connections.forEach(EmbeddedChannel::runPendingTasks);
        }
        assertThat(connections).filteredOn(Channel::isOpen).isEqualTo(connections.subList(15, 20));
    }

    @Test
    void floodOfOneMachine_endsNoHandshakeOfAnother() {
        Channel honest = beginHandshake(1);
        for (int i = 0; i < 20; i++) {
            beginHandshake(2);
        }
        Channel later = beginHandshake(3);
        connections.forEach(EmbeddedChannel::runPendingTasks);
        assertThat(List.of(honest, later)).allMatch(Channel::isOpen);
    }

    @Test
    void whileEndedHandshakesAreStillInMemory_newOnesAreNotRead() {
        for (int machine = 0; machine < 11; machine++) {
            beginHandshake(machine);
        }
        assertThat(connections.get(9).isOpen()).isTrue();
        assertThat(connections.get(10).isOpen()).isFalse();
    }

    @Test
    void handshakeAtAnyPort_waitsForItsTurn_beforeAnyOtherGuardWorks() {
        assertThat(beginHandshake(0).pipeline().toMap().values())
                .extracting(handler -> handler.getClass().getSimpleName())
                .containsExactly(
                        "Remainders",
                        "WaitingHandshake",
                        "Counter",
                        "TlsAnswers",
                        "TlsRecords",
                        "SslHandler",
                        "Data",
                        "Flushes");
    }

    @Test
    void honestClient_comesIn_andStays() throws SSLException {
        for (int i = 0; i < 5; i++) {
            beginHandshake(0);
        }
        Channel server = shakeHands(_ -> {});
        for (int i = 0; i < 20; i++) {
            beginHandshake(0);
            connections.forEach(EmbeddedChannel::runPendingTasks);
        }
        assertThat(server.isOpen()).isTrue();
    }

    @Test
    void sessionThatWouldKeepManyKindsOfSignatures_endsItsConnection() throws SSLException {
        String[] kinds = Collections.nCopies(1_000, "ecdsa_secp256r1_sha256").toArray(String[]::new);
        assertThat(shakeHands(wishes -> wishes.setSignatureSchemes(kinds)).isOpen())
                .isFalse();
    }

    @Test
    void sessionThatWouldKeepALongName_endsItsConnection() throws SSLException {
        SNIServerName name = new SNIServerName(1, new byte[2_000]) {};
        assertThat(shakeHands(wishes -> wishes.setServerNames(List.of(name))).isOpen())
                .isFalse();
    }

    /// Returns the server's end of a connection whose client has finished its handshake.
    private Channel shakeHands(Consumer<SSLParameters> wishing) throws SSLException {
        EmbeddedChannel server = connect(0);
        SslHandler tls = SslContextBuilder.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build()
                .newHandler(server.alloc());
        SSLParameters wishes = tls.engine().getSSLParameters();
        wishing.accept(wishes);
        tls.engine().setSSLParameters(wishes);
        tls.setHandshakeTimeoutMillis(0);
        EmbeddedChannel client = new EmbeddedChannel(tls);
        connections.add(client);
        carry(client, server);
        carry(server, client);
        carry(client, server);
        assertThat(tls.handshakeFuture().isSuccess()).isTrue();
        return server;
    }

    private static void carry(EmbeddedChannel from, EmbeddedChannel to) {
        for (ByteBuf bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            to.writeInbound(bytes);
        }
    }

    private Channel beginHandshake(int machine) {
        ByteBuf record = Unpooled.buffer().writeMedium(0x160303).writeShort(BYTES - 5);
        EmbeddedChannel connection = connect(machine);
        connection.writeInbound(record.writeInt(0x01007f00).writeZero(BYTES - 9));
        return connection;
    }

    private EmbeddedChannel connect(int machine) {
        EmbeddedChannel connection = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(InetAddress.ofLiteral("192.0.2." + machine), 50_000);
            }
        };
        assertThat(slots.take(connection)).isEmpty();
        SslHandler tls = encryption.newHandler(connection.alloc());
        tls.setHandshakeTimeoutMillis(0);
        connection.pipeline().addLast(new FirstBytes(true, FirstBytes.Protocol.TEXT, new SparseLog()), tls);
        connections.add(connection);
        return connection;
    }
}

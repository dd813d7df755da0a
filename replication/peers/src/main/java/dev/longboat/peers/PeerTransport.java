package dev.longboat.peers;

import dev.longboat.access.Origin;
import dev.longboat.disk.Clock;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// The transport between nodes: it makes and accepts their TCP connections. They end with its
/// driver. Safe for concurrent use.
final class PeerTransport {
    private static final int CONNECT_MILLIS = 2000;
    private static final String NO_CONNECTION = "no connection can be made";
    private static final WriteBufferWaterMark IN_FLIGHT = new WriteBufferWaterMark(512 << 10, 1 << 20);

    private final PeersDriver driver;
    private final Optional<ClusterSecret> secret;
    private final boolean insecure;
    private final PreAuthConnections preAuth = new PreAuthConnections();
    private final CompletableFuture<String> firstCaller = new CompletableFuture<>();
    private final Set<PeerConnection> connections = ConcurrentHashMap.newKeySet();
    private volatile Optional<PeerTls> tls;
    private volatile Consumer<String> distrusted = _ -> {};
    private volatile Consumer<String> rejected = _ -> {};
    private volatile InboundConnection.@Nullable Handler handler;

    /// @param tls empty for clear text
    /// @param insecure whether clear text may leave this machine
    PeerTransport(PeersDriver driver, Optional<PeerTls> tls, boolean insecure) {
        this(driver, tls, Optional.empty(), insecure);
    }

    PeerTransport(PeersDriver driver, Optional<PeerTls> tls, Optional<ClusterSecret> secret, boolean insecure) {
        this.driver = driver;
        this.secret = secret;
        this.tls = tls;
        this.insecure = insecure;
    }

    Optional<PeerTls> tls() {
        return tls;
    }

    Optional<ClusterSecret> secret() {
        return secret;
    }

    /// The CA of the cluster; empty without TLS, and until the node has a cluster.
    Optional<ClusterCa> ca() {
        return tls.flatMap(PeerTls::ca);
    }

    /// Whether this node was started with a secret that a rotation of the CA has replaced.
    boolean hasRetiredSecret() {
        return ca().flatMap(ca -> secret.filter(ca::hasRetired)).isPresent();
    }

    /// Whether this node has only the secret, and not yet the authority of a cluster.
    boolean isNewcomer() {
        return tls.filter(PeerTls::isOfNewcomer).isPresent();
    }

    /// Reports the host of each caller who breaks off TLS with this node while it is a newcomer.
    /// The nodes of a cluster do so, because they trust only its authority.
    void onDistrust(Consumer<String> listener) {
        distrusted = listener;
    }

    /// Reports the host of each caller who rejects the certificate from this node's cluster.
    void onRejection(Consumer<String> listener) {
        rejected = listener;
    }

    /// Gives another certificate to the connections that begin from now on.
    synchronized void use(PeerTls next) {
        tls = Optional.of(next);
    }

    /// Makes a new certificate if that is due.
    synchronized void renew(String name, Clock clock) throws SSLException {
        if (tls.isPresent()) {
            use(tls.get().renewed(name, clock));
        }
    }

    /// Proves the new secret on a connection while there are two CAs. It then outlasts the old one,
    /// so that no message of Raft is lost.
    void proveDuringRotation(OutboundConnection outbound) throws IOException {
        Optional<ClusterSecret> fresh =
                ca().filter(ca -> ca.next().isPresent()).flatMap(ca -> secret.filter(ca::isNew));
        var _ = SecretHandshake.tryToProve(outbound, fresh);
    }

    /// Ends the connections that rest on a certificate alone, whose CA may have been dropped.
    void closeUnproved() {
        connections.stream().filter(each -> !each.isSecretProved()).forEach(PeerConnection::close);
    }

    /// Looks an address up.
    ///
    /// @throws EntranceException when clear text would leave this machine, and may not
    InetSocketAddress resolve(Address address) throws IOException {
        InetSocketAddress socket = address.resolve();
        if (tls.isEmpty() && !insecure && !socket.getAddress().isLoopbackAddress()) {
            throw new EntranceException(address + " is beyond this machine's loopback, and there is no TLS: anybody on"
                    + " the network could read and change all data. Bootstrap the cluster with --secure. --insecure allows"
                    + " it as it is");
        }
        return socket;
    }

    /// Takes an address. Callers are turned away until there is a handler.
    ///
    /// @throws BindException when it is taken, or does not belong to this machine
    void listen(Address address) throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(driver.preAuthLoop())
                .channelFactory((ChannelFactory<ServerChannel>) PeersDriver::listener)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                    }
                })
                .bind(resolve(address))
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new BindException(
                    "cannot listen for other nodes on " + address + ": " + Phrases.cause(bound.cause()));
        }
    }

    /// Returns the host of the first caller; empty if nobody has called when this time is up.
    Optional<String> awaitCaller(long millis) {
        return firstCaller
                .thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), millis, TimeUnit.MILLISECONDS)
                .join();
    }

    /// Brings what comes in to this handler from now on.
    void serve(InboundConnection.Handler next) {
        handler = next;
    }

    private void accept(Channel channel) {
        String caller = channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getHostString() : "";
        firstCaller.complete(caller);
        InboundConnection.Handler known = handler;
        Optional<PeerTls> secured = tls;
        if (known == null || secured.filter(it -> it.server().isEmpty()).isPresent()) {
            var _ = channel.close();
            return;
        }
        PeerConnection connection = new InboundConnection(channel, known, driver).connection();
        channel.pipeline().addLast(new PreAuthLimit(connection));
        secured.flatMap(PeerTls::server).ifPresent(context -> {
            SslHandler encryption = context.newHandler(channel.alloc());
            var _ = encryption.handshakeFuture().addListener(shaken -> {
                if (isNewcomer() && isBrokenOff(shaken.cause())) {
                    distrusted.accept(caller);
                } else if (isRejection(shaken.cause())) {
                    rejected.accept(caller);
                }
            });
            channel.pipeline().addLast(encryption);
        });
        attach(channel, connection, secured);
        preAuth.add(connection, Origin.of(channel.remoteAddress()));
    }

    /// Whether a caller spoke TLS and then gave up. A probe that only connects does not count.
    private static boolean isBrokenOff(@Nullable Throwable failure) {
        return failure instanceof SSLException
                && !(failure instanceof NotSslRecordException || failure instanceof SslHandshakeTimeoutException);
    }

    /// Whether a caller has sent the alert by which a node rejects a certificate. OpenSSL and Go,
    /// and so most probes, send other ones.
    private static boolean isRejection(@Nullable Throwable failure) {
        return failure instanceof SSLException
                && String.valueOf(failure.getMessage()).contains("Received fatal alert: certificate_unknown");
    }

    private void attach(Channel channel, PeerConnection connection, Optional<PeerTls> secured) {
        channel.config().setWriteBufferWaterMark(IN_FLIGHT).setOption(ChannelOption.TCP_NODELAY, true);
        channel.pipeline().addLast(connection);
        connections.add(connection);
        var _ = connection.ended().thenRun(() -> connections.remove(connection));
        if (!secured.equals(tls)) { // It may have come too late for closeUnproved.
            connection.close();
        }
    }

    /// Connects to an address, and waits for that. A newcomer gets the connection only when both
    /// sides have proved the secret.
    OutboundConnection dial(Address address) throws IOException {
        Optional<PeerTls> secured = tls;
        OutboundConnection outbound = connect(address, secured);
        try {
            if (secured.filter(PeerTls::isOfNewcomer).isPresent()) {
                SecretHandshake.initiate(outbound, secret.orElseThrow());
            }
            return outbound;
        } catch (IOException | RuntimeException e) {
            outbound.close();
            throw e;
        }
    }

    private OutboundConnection connect(Address address, Optional<PeerTls> secured) throws IOException {
        CompletableFuture<OutboundConnection> made = new CompletableFuture<>();
        ChannelFuture connected = new Bootstrap()
                .group(driver.loop())
                .channelFactory((ChannelFactory<Channel>) PeersDriver::socket)
                .option(ChannelOption.SO_REUSEADDR, true) // Its port may be one on which a node will listen.
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        secured.ifPresent(
                                it -> channel.pipeline().addLast(it.client().newHandler(channel.alloc())));
                        OutboundConnection outbound = new OutboundConnection(channel);
                        attach(channel, outbound.connection(), secured);
                        made.complete(outbound);
                    }
                })
                .connect(resolve(address));
        if (connected.awaitUninterruptibly(CONNECT_MILLIS) && connected.isSuccess()) {
            return made.join();
        }
        var _ = made.thenAccept(OutboundConnection::close);
        boolean isRefused = connected.cause() instanceof ConnectException
                && !(connected.cause() instanceof ConnectTimeoutException);
        throw isRefused ? new PortClosedException() : new ConnectException(NO_CONNECTION);
    }

    /// The machine has answered that nothing listens on the port.
    static final class PortClosedException extends ConnectException {
        private static final long serialVersionUID = 1L;

        PortClosedException() {
            super(NO_CONNECTION);
        }
    }
}

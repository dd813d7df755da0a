package dev.longboat.transport;

import dev.longboat.calls.StreamControl;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Accepts connections on every port of gRPC while there are places. Further connections get the
/// reason in an HTTP/2 message that every client shows, and are closed. Without this limit the
/// server would reach that of the system, and new clients would hang. Safe for concurrent use.
@ChannelHandler.Sharable
public final class ConnectionGate extends ChannelInboundHandlerAdapter {
    /// How many refused connections may be open at once to be told the reason. Any more are closed
    /// without a message.
    private static final int TURNED_AWAY_MAX = 32;

    /// How long a refused connection stays open, so that its client can read the reason. Closing it
    /// while the client still sends would lose the message.
    private static final int FAREWELL_MS = 5_000;

    private final ConnectionSlots slots;
    private final Backlogs backlogs;
    private final ReadSizes sizes;
    private final boolean encrypted;

    /// Takes the connections that speak HTTP/1.1; empty if the port has only gRPC.
    private final Optional<Consumer<Channel>> http;

    private final SparseLog log = new SparseLog();
    private final AtomicInteger turnedAway = new AtomicInteger();
    private final Map<Ends, Channel> connections = new ConcurrentHashMap<>();

    /// The two addresses that identify a connection. Immutable.
    private record Ends(
            @Nullable SocketAddress remote, @Nullable SocketAddress local) {}

    /// @param budgetBytes the budget of calls, from which the limits of the network follow
    /// @param encrypted whether the ports speak TLS
    public ConnectionGate(ConnectionSlots slots, long budgetBytes, boolean encrypted) {
        this(slots, new Backlogs(budgetBytes), new ReadSizes(budgetBytes), encrypted, Optional.empty());
    }

    private ConnectionGate(
            ConnectionSlots slots,
            Backlogs backlogs,
            ReadSizes sizes,
            boolean encrypted,
            Optional<Consumer<Channel>> http) {
        this.slots = slots;
        this.backlogs = backlogs;
        this.sizes = sizes;
        this.encrypted = encrypted;
        this.http = http;
    }

    /// Returns a gate with the same limits for a port that gRPC shares with HTTP/1.1.
    ///
    /// @param server takes a connection of HTTP, which has no event loop yet. It adds its handlers
    ///     while the connection is being registered
    public ConnectionGate sharedWith(Consumer<Channel> server) {
        return new ConnectionGate(slots, backlogs, sizes, encrypted, Optional.of(server));
    }

    @Override
    public void channelRead(ChannelHandlerContext listener, Object accepted) {
        Channel connection = (Channel) accepted;
        Optional<String> full = slots.take(connection);
        if (full.isEmpty()) {
            connection.config().setRecvByteBufAllocator(sizes);
            if (http.isEmpty()) {
                admit(listener, connection, FirstBytes.Protocol.GRPC);
            } else {
                LoggingAllocator.addTo(connection, log);
                ProtocolSwitch.begin(
                        connection, listener.channel().eventLoop(), protocol -> admit(listener, connection, protocol));
            }
            return;
        }
        if (turnedAway.incrementAndGet() > TURNED_AWAY_MAX) {
            turnedAway.decrementAndGet();
            connection.unsafe().closeForcibly();
            return;
        }
        turnAway(listener, connection, full.get());
    }

    /// Hands a connection to the server of its protocol.
    private void admit(ChannelHandlerContext listener, Channel connection, FirstBytes.Protocol protocol) {
        if (http.isPresent() && !listener.channel().isOpen()) { // The server has begun to stop meanwhile.
            var _ = connection.close();
            return;
        }
        connection.pipeline().addLast(new FirstBytes(encrypted, protocol, log));
        if (protocol == FirstBytes.Protocol.HTTP) {
            http.orElseThrow().accept(connection);
            return;
        }
        Ends ends = new Ends(connection.remoteAddress(), connection.localAddress());
        connections.put(ends, connection);
        var _ = connection.closeFuture().addListener(_ -> connections.remove(ends, connection));
        listener.fireChannelRead(connection);
    }

    private void turnAway(ChannelHandlerContext listener, Channel connection, String why) {
        GracefulClose gracefulClose = new GracefulClose();
        connection.pipeline().addLast(gracefulClose);
        var _ = connection.closeFuture().addListener(_ -> turnedAway.decrementAndGet());
        EventLoopGroup loops = listener.channel().eventLoop().parent();
        var _ = loops.register(connection)
                .addListener(_ -> gracefulClose.say(GracefulClose.goAway(GracefulClose.Reason.FULL, why), FAREWELL_MS));
    }

    /// Returns the streams of the connection that has these attributes in gRPC.
    public StreamControl streams(Attributes transport) {
        Channel connection = connections.get(new Ends(
                transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR), transport.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)));
        return connection == null ? StreamControl.NONE : Http2Streams.of(connection, backlogs);
    }
}

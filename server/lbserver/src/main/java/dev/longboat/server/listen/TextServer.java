package dev.longboat.server.listen;

import dev.longboat.calls.CallResources;
import dev.longboat.classic.TextService;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.tls.Tls;
import dev.longboat.transport.ConnectionSlots;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The network side of the text protocol: its ports and its event loops. Safe for concurrent use.
public final class TextServer implements Listener {
    private static final int LOOPS = 2;
    private static final int BACKLOG = 128;
    private static final Duration LOOK = Duration.ofMillis(10);

    private final Listening listening;
    private final TextService service;
    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(LOOPS, new DefaultThreadFactory("lb-text"), NioIoHandler.newFactory());
    private final List<Channel> listeners = new ArrayList<>();

    private TextServer(Listening listening, TextService service, ConnectionSlots slots, Optional<Tls> tls)
            throws IOException {
        this.listening = listening;
        this.service = service;
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new TextEntrance(service, slots, tls));
        for (InetSocketAddress socket : listening.sockets()) {
            ChannelFuture bound = bootstrap.bind(socket).awaitUninterruptibly();
            if (!bound.isSuccess()) {
                close();
                throw new IOException("the text port cannot be listened on", bound.cause());
            }
            listeners.add(bound.channel());
        }
    }

    /// Starts to listen and serve; empty when no text port is configured.
    ///
    /// @param grpc the addresses to listen on, with the ports of gRPC
    /// @param slots those of the connections on all ports
    /// @param tls encrypts every connection; empty for clear text
    /// @throws IOException when an address is taken, or does not belong to this machine
    public static Optional<TextServer> start(
            ServerConfig config, Listening grpc, CallResources resources, ConnectionSlots slots, Optional<Tls> tls)
            throws IOException {
        if (config.textPort().isEmpty()) {
            return Optional.empty();
        }
        Listening listening = grpc.withPort(config.textPort().getAsInt());
        return Optional.of(new TextServer(listening, new TextService(resources, config.textIdleSeconds()), slots, tls));
    }

    @Override
    public Listening listening() {
        return listening;
    }

    /// Takes no new connection, and tells every client that the server is stopping.
    @Override
    public void refuseNew() {
        listeners.forEach(listener -> listener.close().awaitUninterruptibly());
        service.stop();
    }

    /// Waits for the answers in flight, then ends the connections that are left.
    @Override
    public boolean drain(Duration most) throws InterruptedException {
        long deadline = System.nanoTime() + most.toNanos();
        while (service.connections() > 0 && System.nanoTime() < deadline) {
            TimeUnit.MILLISECONDS.sleep(LOOK.toMillis());
        }
        boolean drained = service.connections() == 0;
        close();
        return drained;
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}

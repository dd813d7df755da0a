package dev.longboat.server.listen;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.server.config.NodeConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.tls.StartupTls;
import dev.longboat.server.tls.Tls;
import dev.longboat.transport.SocketTransport;
import dev.longboat.web.HttpPort;
import dev.longboat.web.StartupHealth;
import dev.longboat.web.WebServer;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// The port of HTTP, on the addresses of the services. It is chosen before the store is opened, and
/// held until the server ends, so health checks are answered all the time. Safe for concurrent use.
public final class WebPort implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.WebPort");
    private static final int USUAL_PORT = 8080;

    /// How many ports are tried from the usual one on.
    private static final int TRIES = 100;

    private final ServerConfig config;
    private final Listening services;
    private final StartupTls tls;
    private volatile Supplier<String> trouble = () -> "starting";

    @GuardedBy("this")
    private Optional<Bound> bound = Optional.empty();

    @GuardedBy("this")
    private boolean closed;

    private record Bound(Listening listening, HttpPort port, EventLoopGroup loop) {}

    /// Returns a port that does not listen yet.
    public WebPort(ServerConfig config, Listening services) {
        this.config = config;
        this.services = services;
        this.tls = new StartupTls(config);
    }

    /// Lets `/health/ready` say this while there is no store to serve.
    ///
    /// @param sentence must not block
    public void waitsFor(Supplier<String> sentence) {
        trouble = sentence;
    }

    /// Listens if it can. If not, [#listen] reports that later, after faults that say more, such as
    /// a directory that another server uses.
    public void listenEarly() {
        try {
            var _ = listen();
        } catch (IOException _) {
            // The next attempt fails in the same way, or succeeds.
        }
    }

    /// Listens, unless it does so already.
    ///
    /// @return where; empty if there is no HTTP
    /// @throws IOException when the port that was chosen is taken
    public synchronized Optional<Listening> listen() throws IOException {
        if (bound.isEmpty() && !closed && isOn()) {
            EventLoopGroup loop = SocketTransport.loops(1, "lb-web-accept");
            try {
                bound = isUsual()
                        ? bindUsual(loop)
                        : Optional.of(bind(config.httpPort().getAsInt(), loop));
            } finally {
                if (bound.isEmpty()) {
                    end(loop);
                }
            }
        }
        return bound.map(Bound::listening);
    }

    /// There is no usual port where others could read along: that must be chosen.
    private boolean isOn() {
        return config.httpPort().isPresent() && (!isUsual() || services.isLoopback() || config.isEncrypted());
    }

    /// Whether the port was left to the server.
    boolean isUsual() {
        return config.httpPort().orElse(0) == ServerConfig.USUAL_HTTP_PORT;
    }

    /// Takes the usual port or the next one that is free, and that no other setting names.
    private Optional<Bound> bindUsual(EventLoopGroup loop) {
        Set<Integer> named = Listening.namedPorts(config);
        int first = USUAL_PORT + config.node().map(NodeConfig::placeOnMachine).orElse(0);
        for (int port = first; port < USUAL_PORT + TRIES; port++) {
            try {
                if (!named.contains(port)) {
                    return Optional.of(bind(port, loop));
                }
            } catch (IOException _) {
                // Somebody else has it.
            }
        }
        return Optional.empty();
    }

    private Bound bind(int port, EventLoopGroup loop) throws IOException {
        try (FreePorts free = new FreePorts(Listening.namedPorts(config))) {
            Listening listening = new Listening(services.sockets(), free).withPort(port);
            StartupHealth health = new StartupHealth(() -> trouble.get(), tls);
            return new Bound(
                    listening, HttpPort.open(listening.sockets(), loop, SocketTransport::listener, health), loop);
        }
    }

    /// Logs why there is no console, if there should be one.
    synchronized void warnIfMissing() {
        if (isOn() && bound.isEmpty()) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "there is no console, because no port from {0} to {1} is free; choose one with --http-port",
                    String.valueOf(USUAL_PORT),
                    String.valueOf(USUAL_PORT + TRIES - 1));
        }
    }

    /// Gives new connections to a server, until that is closed.
    ///
    /// @param serverTls what the port goes on to use after that
    synchronized void handTo(WebServer server, Optional<Tls> serverTls) {
        serverTls.ifPresent(tls::use);
        bound.ifPresent(it -> it.port().handTo(server));
    }

    @Override
    public synchronized void close() {
        closed = true;
        bound.ifPresent(it -> {
            it.port().close();
            end(it.loop());
        });
        bound = Optional.empty();
    }

    private static void end(EventLoopGroup loop) {
        var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}

package dev.longboat.client;

import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/// A server of the native interface, with a store in memory, on a free port of 127.0.0.1. Tests can
/// order faults from it. Safe for concurrent use.
public final class MemoryServer implements AutoCloseable {
    private final MemoryStore store;
    private final MemoryAccess access;
    private final MemoryDoor door;
    private final MemorySites sites = new MemorySites();
    private final MemoryNode node = new MemoryNode();
    private final FaultInterceptor faults = new FaultInterceptor();
    private final MemorySessions sessions;
    private Server server;

    private MemoryServer(MemoryStore store, MemoryAccess access, MemoryDoor door) {
        this.store = store;
        this.access = access;
        this.door = door;
        door.node = node::state;
        this.sessions = new MemorySessions(ServerInterceptors.intercept(door, access, faults));
        this.server = listen(0);
    }

    /// Starts a server with an empty store.
    public static MemoryServer start() {
        return start(256 * 1024);
    }

    /// Starts a server with an empty store, whose streams send chunks of this size.
    public static MemoryServer start(int chunkBytes) {
        MemoryStore store = new MemoryStore();
        return new MemoryServer(store, new MemoryAccess(), new MemoryDoor(store, chunkBytes));
    }

    /// Starts another server with the same store and users, like a further node of a cluster.
    public MemoryServer startTwin() {
        return new MemoryServer(store, access, door);
    }

    private Server listen(int port) {
        try {
            return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                    .addService(door)
                    .addService(access)
                    .addService(new MemoryMonitor())
                    .addService(node)
                    .addService(sites)
                    .addService(new MemoryAdvice())
                    .intercept(access)
                    .intercept(faults)
                    .intercept(sessions)
                    .maxInboundMessageSize(8 << 20)
                    .permitKeepAliveTime(10, TimeUnit.SECONDS)
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the port at which the server listens.
    public int port() {
        return server.getPort();
    }

    /// Returns the address at which the server listens.
    public String endpoint() {
        return "127.0.0.1:" + port();
    }

    /// Applies these faults to the next calls, one fault to each call.
    public void order(Fault... next) {
        faults.order(next);
    }

    FaultInterceptor faults() {
        return faults;
    }

    MemorySessions sessions() {
        return sessions;
    }

    /// Sends GOAWAY and stops listening, but leaves the open streams alone.
    void goAway() {
        server.shutdown();
    }

    int calls() {
        return faults.calls();
    }

    int reads() {
        return faults.reads();
    }

    /// Returns how fresh the last call wanted its answer, or an empty text.
    public String freshness() {
        return faults.freshness();
    }

    /// Returns what the server says of itself and its cluster.
    public MemoryNode node() {
        return node;
    }

    /// Returns what the server says of its site.
    public MemorySites sites() {
        return sites;
    }

    MemoryDoor door() {
        return door;
    }

    MemoryStore store() {
        return store;
    }

    /// Closes all connections and stops listening.
    public void stop() {
        server.shutdownNow();
        try {
            server.awaitTermination(10, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Starts to listen again on this port, with the same store.
    public void restart(int port) {
        server = listen(port);
    }

    @Override
    public void close() {
        stop();
    }
}

package dev.longboat.junit;

import dev.longboat.access.Access;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Draining;
import dev.longboat.calls.Limits;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.SingleServer;
import dev.longboat.calls.StallTimeout;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.etcd.EtcdOptions;
import dev.longboat.etcd.EtcdServices;
import dev.longboat.etcd.LocalMember;
import dev.longboat.etcd.gateway.Gateway;
import dev.longboat.etcd.gateway.Pages;
import dev.longboat.grpc.method.GrpcSetup;
import dev.longboat.transport.ConnectionGate;
import dev.longboat.transport.ConnectionSlots;
import dev.longboat.transport.SocketTransport;
import dev.longboat.transport.TlsHandshakes;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The etcd API over a new, temporary store, on a free port of the loopback. It needs no JUnit.
/// Safe for concurrent use.
public final class EmbeddedEtcd implements Closeable {
    private static final String HOST = "127.0.0.1";
    private static final int MEMORY_BYTES = 32 << 20;
    private static final int BUDGET_BYTES = 256 << 20;
    private static final int CONNECTIONS_MAX = 1000;
    private static final int READERS = 2;
    private static final int READS_WAITING_MAX = 10_000;
    private static final int PING_SECONDS = 4;

    /// What has been started, the newest first.
    private final Deque<Closeable> parts = new ConcurrentLinkedDeque<>();

    private final CompletableFuture<URI> endpoint = new CompletableFuture<>();

    private EmbeddedEtcd() {}

    /// Starts a server, which is ready when this returns.
    ///
    /// @throws IOException when there is no temporary directory, or no free port
    public static EmbeddedEtcd start() throws IOException {
        EmbeddedEtcd etcd = new EmbeddedEtcd();
        try {
            Store store = etcd.openStore();
            etcd.listen(store, etcd.resources(store));
            return etcd;
        } catch (IOException | RuntimeException e) {
            etcd.close();
            throw e;
        }
    }

    /// Where clients reach the server, such as `http://127.0.0.1:40123`.
    public URI endpoint() {
        return endpoint.join();
    }

    private Store openStore() throws IOException {
        Path directory = Files.createTempDirectory("longboat-etcd-");
        parts.push(() -> delete(directory));
        Store store = Store.open(
                directory,
                StoreOptions.defaults().toBuilder()
                        .memoryBytes(MEMORY_BYTES)
                        .ballastBytes(0)
                        .callbacksBlock(false)
                        .build());
        parts.push(store::close);
        return store;
    }

    private CallResources resources(Store store) {
        Access access = Access.open(store, Clock.system());
        parts.push(access::close);
        ThreadFactory threads = Thread.ofPlatform().daemon().name("lb-etcd-", 1).factory();
        ExecutorService readers = Executors.newFixedThreadPool(READERS, threads);
        parts.push(readers::close);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(threads);
        parts.push(timer::shutdownNow);
        ByteBudget budget = new ByteBudget(BUDGET_BYTES);
        // It ends calls whose rights are gone, but is patient with a test at a breakpoint.
        StallTimeout stalls = new StallTimeout(budget, Duration.ofHours(1), Duration.ofSeconds(1));
        var _ = timer.scheduleWithFixedDelay(stalls::look, 1, 1, TimeUnit.SECONDS);
        return new CallResources(
                access,
                new CallStatistics(Clock.system()),
                new ReaderPool(readers, READS_WAITING_MAX),
                budget,
                timer,
                new Draining(),
                MEMORY_BYTES,
                "embedded",
                new SingleServer(HOST, "embedded", store::revision));
    }

    private void listen(Store store, CallResources resources) throws IOException {
        EventLoopGroup loop = SocketTransport.loops(1, "lb-etcd-loop");
        parts.push(() -> loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly());
        LocalMember local = new LocalMember(() -> endpoint().toString(), store::statistics);
        EtcdServices etcd = new EtcdServices(resources, store::id, local, EtcdOptions.DEFAULTS);
        List<ServerServiceDefinition> services = etcd.definitions();
        Pages pages = new Pages(etcd.context(), store::statistics, () -> "", _ -> Optional.empty(), _ -> true);
        Gateway gateway = new Gateway(resources, services, EtcdOptions.DEFAULTS, pages, loop, Optional.empty());
        ConnectionSlots slots = new ConnectionSlots(CONNECTIONS_MAX, new TlsHandshakes(BUDGET_BYTES));
        ConnectionGate gate = new ConnectionGate(slots, BUDGET_BYTES, false).sharedWith(gateway::serve);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.ofLiteral(HOST), 0))
                .channelFactory(() -> SocketTransport.listener(gate))
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .directExecutor()
                .maxInboundMessageSize(Limits.INBOUND_BYTES_MAX)
                .permitKeepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addServices(services);
        Server server =
                GrpcSetup.prepare(resources, builder, gate::streams).build().start();
        parts.push(server::shutdownNow);
        parts.push(resources.draining()::begin);
        endpoint.complete(URI.create("http://" + HOST + ":" + server.getPort()));
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    /// Ends every connection and thread, and deletes the store.
    @Override
    public void close() throws IOException {
        Closeable newest = parts.poll();
        if (newest != null) {
            try (Closeable _ = this) { // Closes the older parts, even if this one fails.
                newest.close();
            }
        }
    }
}

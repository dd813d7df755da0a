package dev.longboat.classic;

import static org.awaitility.Awaitility.await;

import dev.longboat.access.Access;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Draining;
import dev.longboat.calls.Limits;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.SingleServer;
import dev.longboat.calls.StreamControl;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.grpc.method.GrpcSetup;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;

/// Every service of the room over a store on a simulated disk, with a channel to the gRPC ones. The
/// store has its own threads, so that commits are under way while the next request arrives.
/// Confined to the test's thread.
final class ClassicServer implements AutoCloseable {
    static final int READERS = 2;
    final SimClock clock = new SimClock();
    final BlockingQueue<Runnable> waitingForAReader = new LinkedBlockingQueue<>();
    final ThreadPoolExecutor readers = new ThreadPoolExecutor(READERS, READERS, 0, TimeUnit.SECONDS, waitingForAReader);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    final SimDisk disk = new SimDisk();
    final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final int idleSeconds;
    private final long bytesMax;
    private final StoreOptions options;
    volatile StreamControl streams = StreamControl.NONE;
    Store store;
    CallResources resources;
    TextService text;
    private Server server;
    private Channel listener;
    ManagedChannel channel;

    ClassicServer() {
        this(0, 320 << 20);
    }

    ClassicServer(int idleSeconds, long bytesMax) {
        this(idleSeconds, bytesMax, StoreOptions.defaults());
    }

    ClassicServer(int idleSeconds, long bytesMax, StoreOptions options) {
        this.options = options;
        this.idleSeconds = idleSeconds;
        this.bytesMax = bytesMax;
        start();
    }

    /// Returns a server without keys whose store has a table. A snapshot or a cursor that is never
    /// closed keeps the file of that table open, which [#closeAndAssertNothingIsHeld()] notices.
    static ClassicServer withATable() {
        ClassicServer server = new ClassicServer(
                0, 320 << 20, StoreOptions.builder().memtableRowsMax(20).build());
        for (int i = 0; i < 11; i++) {
            server.store.put("filler", "");
            server.store.delete("filler");
        }
        soon().until(() -> server.store.statistics().tables() > 0);
        return server;
    }

    /// Waits until all bytes are given back, closes the store, and waits until no file is open.
    void closeAndAssertNothingIsHeld() {
        soon().until(resources.budget()::bytesOfConnections, bytes -> bytes == 0);
        store.close();
        soon().until(disk::openFiles, List::isEmpty);
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(2));
    }

    private void start() {
        Randomness counting = new Counting();
        store = Store.open(new StorePorts(disk, clock, counting, true), options.withMemoryBytes(32 << 20));
        resources = new CallResources(
                Access.open(store, clock),
                new CallStatistics(clock),
                new ReaderPool(readers, 100),
                new ByteBudget(bytesMax),
                timer,
                new Draining(),
                32 << 20,
                "test",
                new SingleServer("localhost:50051", "test", store::revision));
        text = new TextService(resources, idleSeconds);
        try {
            NettyServerBuilder builder = GrpcSetup.prepare(
                            resources, NettyServerBuilder.forAddress(loopback()), _ -> streams)
                    .directExecutor()
                    .maxInboundMessageSize(Limits.INBOUND_BYTES_MAX)
                    .addService(new BasicService(resources, 32 << 20, ZoneId.of("Europe/Madrid")))
                    .addService(new CounterService(resources));
            new TimestampService(resources).services().forEach(builder::addService);
            server = builder.build().start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        listener = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .childHandler(text)
                .bind(loopback())
                .syncUninterruptibly()
                .channel();
        channel = connect();
    }

    /// Takes the whole budget, so that each connection has only its own few bytes.
    void exhaustBudget() {
        try (ConnectionBudget other = resources.budget().open()) {
            other.take(2 * bytesMax);
        }
    }

    /// Waits until the readers have done all that they were given.
    void awaitIdleReaders() {
        await().until(() -> readers.getCompletedTaskCount() == readers.getTaskCount());
    }

    /// Opens another connection to the gRPC services. The caller ends it.
    ManagedChannel connect() {
        return NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .maxInboundMessageSize(32 << 20)
                .build();
    }

    private static InetSocketAddress loopback() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    int textPort() {
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    /// Opens the same store again.
    void restart() {
        stop();
        start();
    }

    private void stop() {
        channel.shutdownNow();
        listener.close().syncUninterruptibly();
        text.stop();
        try {
            server.shutdownNow().awaitTermination();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        store.close();
    }

    @Override
    public void close() {
        stop();
        readers.shutdown();
        timer.shutdownNow();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /// Returns the numbers 1, 2, 3 and so on, so that each run is the same. Confined to the store's
    /// opening.
    private static final class Counting implements Randomness {
        private long next;

        @Override
        public long nextLong() {
            return ++next;
        }
    }
}

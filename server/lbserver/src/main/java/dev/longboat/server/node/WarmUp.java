package dev.longboat.server.node;

import dev.longboat.access.Access;
import dev.longboat.api.StoreException;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Draining;
import dev.longboat.calls.SingleServer;
import dev.longboat.calls.StreamControl;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.etcd.EtcdOptions;
import dev.longboat.etcd.EtcdServices;
import dev.longboat.etcd.LocalMember;
import dev.longboat.grpc.method.GrpcSetup;
import dev.longboat.peers.Member;
import dev.longboat.raft.Node;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.listen.CallThreads;
import dev.longboat.transport.NetworkSizes;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/// Gets the code of the etcd API compiled before a restarted node takes clients. The calls go to a
/// store in memory and pass no socket, so they neither touch the user's data nor need rights. The
/// node votes meanwhile. Immutable; holds no state.
final class WarmUp {
    private static final System.Logger LOGGER = System.getLogger(WarmUp.class.getName());
    private static final String NAME = "lb-warm-up";
    private static final Duration LENGTH_MAX = Duration.ofSeconds(5);

    /// A leader that exists has been heard by then.
    private static final Duration LEADERLESS_MAX = Duration.ofSeconds(1);

    /// The interpreter reports a method to the JIT after 128 calls.
    private static final int ROUNDS_MAX = 520;

    /// A younger cluster is still being set up, and somebody waits for the start.
    private static final long REVISION_MIN = 1000;

    private static final long HEAP_BYTES_MIN = 256 << 20;
    private static final int BUDGET_BYTES = 32 << 20;
    private static final int OBJECTS = 20;
    private static final int VALUE_BYTES = 600;

    private WarmUp() {}

    /// Warms up for some seconds, but only while another node leads, and so serves.
    static void run(ServerConfig config, Member member, CompletableFuture<?> stop) {
        Node node = member.node().join();
        try {
            if (config.etcd().isEmpty()
                    || node.store().revision() < REVISION_MIN
                    || Runtime.getRuntime().maxMemory() < HEAP_BYTES_MIN) {
                return;
            }
            member.admitsWhile(() -> false);
            long startNanos = System.nanoTime();
            long writes = call(round -> {
                var _ = node.store().barrier();
                Duration length = node.status()
                        .leader()
                        .map(leader -> leader.equals(node.id()) ? Duration.ZERO : LENGTH_MAX)
                        .orElse(LEADERLESS_MAX);
                return round < ROUNDS_MAX && System.nanoTime() - startNanos < length.toNanos() && !stop.isDone();
            });
            LOGGER.log(System.Logger.Level.INFO, "warmed up by {0} writes to a store in memory", writes);
        } catch (IOException | StatusRuntimeException | StoreException e) {
            LOGGER.log(System.Logger.Level.INFO, "the warm-up has ended early: {0}", e.getMessage());
        }
    }

    /// Makes rounds of calls, and returns how many of the calls have written.
    static long call(IntPredicate goesOn) throws IOException {
        EventLoopGroup loop =
                new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(NAME, true), LocalIoHandler.newFactory());
        CallThreads threads = CallThreads.start(1);
        try (Store store = Store.inMemory();
                Access access = Access.open(store, Clock.system())) {
            Server server = serve(store, resources(store, access, threads), loop);
            long before = store.revision();
            try (EtcdTraining client = new EtcdTraining(connect(server, loop))) {
                for (int round = 0; goesOn.test(round); round++) {
                    client.call(round % OBJECTS, new byte[VALUE_BYTES]);
                }
                return store.revision() - before;
            } finally {
                server.shutdownNow();
            }
        } finally {
            threads.end();
            var _ = loop.shutdownGracefully(1, 2, TimeUnit.SECONDS);
        }
    }

    private static CallResources resources(Store store, Access access, CallThreads threads) {
        return new CallResources(
                access,
                new CallStatistics(Clock.system()),
                threads.pool(OBJECTS, 0),
                new ByteBudget(BUDGET_BYTES),
                threads.timer(),
                new Draining(),
                BUDGET_BYTES,
                NAME,
                new SingleServer(NAME, NAME, store::revision));
    }

    private static Server serve(Store store, CallResources resources, EventLoopGroup loop) throws IOException {
        LocalMember local = new LocalMember(() -> NAME, store::statistics);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(LocalAddress.ANY)
                .channelType(LocalServerChannel.class)
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .withChildOption(ChannelOption.ALLOCATOR, NetworkSizes.POOL)
                .directExecutor()
                .addServices(new EtcdServices(resources, store::id, local, EtcdOptions.DEFAULTS).definitions());
        return GrpcSetup.prepare(resources, builder, _ -> StreamControl.NONE)
                .build()
                .start();
    }

    private static ManagedChannel connect(Server server, EventLoopGroup loop) {
        return NettyChannelBuilder.forAddress(server.getListenSockets().getFirst())
                .channelType(LocalChannel.class, LocalAddress.class)
                .eventLoopGroup(loop)
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .withOption(ChannelOption.ALLOCATOR, NetworkSizes.POOL)
                .overrideAuthority(NAME)
                .usePlaintext()
                .disableRetry()
                .directExecutor()
                .build();
    }
}

package dev.longboat.browser;

import static org.awaitility.Awaitility.await;

import dev.longboat.access.Access;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Draining;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.SingleServer;
import dev.longboat.calls.StreamControl;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.grpc.method.GrpcSetup;
import dev.longboat.grpc.server.AccessService;
import dev.longboat.grpc.server.AdminService;
import dev.longboat.grpc.server.LongboatService;
import dev.longboat.testkit.SimRandomness;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/// A real store behind the real doors of `longboat.v1`, with a clock that is behind: whatever
/// clients do here has happened some time ago. Confined to one thread.
final class PastServer implements AutoCloseable {
    /// Small files, so that there are several of them to be seen.
    private static final StoreOptions OPTIONS = StoreOptions.builder()
            .memoryBytes(64L << 20)
            .segmentBytes(1 << 20)
            .frameBytesMax(512 << 10)
            .zeroAheadBytes(256 << 10)
            .extentBytes(128 << 10)
            .build();

    private final ExecutorService readers = Executors.newFixedThreadPool(2);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Store store;
    private final Access access;
    private final Server server;

    /// Opens the store of a directory, and serves it.
    ///
    /// @param begin what time it is now, for this server
    PastServer(Path data, Instant begin) throws IOException {
        Clock clock = from(begin);
        this.store = open(data, clock, true);
        this.access = Access.open(store, clock);
        CallResources resources = new CallResources(
                access,
                new CallStatistics(clock),
                new ReaderPool(readers, 100),
                new ByteBudget(64 << 20),
                timer,
                new Draining(),
                64 << 20,
                "of the past",
                new SingleServer("localhost:50051", "of the past", store::revision));
        this.server = GrpcSetup.prepare(
                        resources,
                        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                        _ -> StreamControl.NONE)
                .directExecutor()
                .addService(new LongboatService(resources))
                .addService(new AdminService(resources))
                .addService(new AccessService(resources))
                .build()
                .start();
    }

    /// Opens the store of a directory, which may be new.
    ///
    /// @param threads whether it has threads of its own; if not, only one thread may use it
    static Store open(Path data, Clock clock, boolean threads) throws IOException {
        LinuxDisk disk = LinuxDisk.at(Files.createDirectories(data));
        return Store.open(new StorePorts(disk, clock, new SimRandomness(clock.wallMillis()), threads), OPTIONS);
    }

    /// Returns a clock that goes on from a time as fast as that of this machine.
    private static Clock from(Instant begin) {
        Clock here = Clock.system();
        long behind = here.wallMillis() - begin.toEpochMilli();
        return new Clock() {
            @Override
            public long wallMillis() {
                return here.wallMillis() - behind;
            }

            @Override
            public long monotonicNanos() {
                return here.monotonicNanos();
            }
        };
    }

    /// Returns the address for clients, as `host:port`.
    String endpoint() {
        return "127.0.0.1:" + server.getPort();
    }

    @Override
    public void close() {
        server.shutdownNow();
        await().pollInSameThread().until(server::isTerminated);
        access.close();
        store.close();
        readers.shutdown();
        timer.shutdownNow();
    }
}

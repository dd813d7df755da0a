package dev.longboat.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.access.Access;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Draining;
import dev.longboat.calls.Limits;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.SingleServer;
import dev.longboat.calls.StreamControl;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.grpc.method.GrpcSetup;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/// The etcd API over a store on a simulated disk and clock, on a free port of the loopback, with a
/// channel to it. The store has its own threads. Confined to the test's thread.
final class OpenEtcd implements AutoCloseable {
    final SimClock clock = new SimClock();
    final SimDisk disk = new SimDisk();
    final Store store;
    final CallResources resources;
    final EtcdServices services;
    final ManagedChannel channel;
    final KVGrpc.KVBlockingStub kv;
    private final ExecutorService readers = Executors.newFixedThreadPool(2);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Server server;

    OpenEtcd() {
        this(EtcdOptions.DEFAULTS, StoreOptions.defaults());
    }

    OpenEtcd(EtcdOptions options, StoreOptions storeOptions) {
        store = Store.open(
                new StorePorts(disk, clock, new Random(1)::nextLong, true), storeOptions.withMemoryBytes(32 << 20));
        resources = new CallResources(
                Access.open(store, clock),
                new CallStatistics(clock),
                new ReaderPool(readers, 1000),
                new ByteBudget(320 << 20),
                timer,
                new Draining(),
                32 << 20,
                "test",
                new SingleServer("localhost:50051", "test", store::revision));
        services = new EtcdServices(
                resources, store::id, new LocalMember(() -> "http://localhost:2379", store::statistics), options);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .directExecutor()
                .maxInboundMessageSize(Limits.INBOUND_BYTES_MAX)
                .addServices(services.definitions());
        try {
            server = GrpcSetup.prepare(resources, builder, _ -> StreamControl.NONE)
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
        kv = KVGrpc.newBlockingStub(channel);
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /// Leaves connections only the memory that is their own.
    void exhaustBudget() {
        resources.budget().open().take(resources.budget().bytesMax());
    }

    /// Begins a jetcd client of this server. The caller builds and closes it.
    ClientBuilder jetcd() {
        return Client.builder().endpoints("http://127.0.0.1:" + server.getPort());
    }

    @Override
    public void close() {
        channel.shutdownNow();
        try {
            server.shutdownNow().awaitTermination();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        store.close();
        readers.shutdown();
        timer.shutdownNow();
    }
}

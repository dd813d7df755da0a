package dev.longboat.grpc.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.rpc.ErrorInfo;
import dev.longboat.access.Access;
import dev.longboat.api.Retention;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Draining;
import dev.longboat.calls.Limits;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.SingleServer;
import dev.longboat.calls.Sites;
import dev.longboat.calls.StallTimeout;
import dev.longboat.calls.StreamControl;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.grpc.method.GrpcSetup;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GetResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.UnaryOperator;

/// A real store behind the native service, on a free port of the loopback, with a channel to it.
/// Confined to the test's thread.
public final class OpenService implements AutoCloseable {
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemoryBytes(32 << 20);

    public final Store store;
    public final Access access;
    public final CallResources resources;
    final ManagedChannel channel;

    /// The threads that read from the disk. A test can keep them busy.
    public final ExecutorService readers = Executors.newFixedThreadPool(2);
    public final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final Server server;

    private OpenService(Store store, long bytesMax) {
        this(store, bytesMax, Sites.NONE);
    }

    private OpenService(Store store, long bytesMax, Sites sites) {
        this.store = store;
        access = Access.open(store, Clock.system());
        timer.setRemoveOnCancelPolicy(true);
        resources = new CallResources(
                access,
                new CallStatistics(Clock.system()),
                new ReaderPool(readers, 100),
                new ByteBudget(bytesMax),
                timer,
                new Draining(),
                32 << 20,
                "0.1.0-test",
                new SingleServer("localhost:50051", "0.1.0-test", store::revision),
                sites);
        try {
            server = GrpcSetup.prepare(
                            resources,
                            NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                            _ -> StreamControl.NONE)
                    .directExecutor()
                    .maxInboundMessageSize(Limits.INBOUND_BYTES_MAX)
                    .addService(new LongboatService(resources))
                    .addService(new AccessService(resources))
                    .addService(new ClusterService(resources))
                    .addService(new SitesService(resources))
                    .addService(new ClocksService(resources))
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        channel = connect();
    }

    /// Opens another connection, which the test must close.
    ManagedChannel connect() {
        return NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .maxInboundMessageSize(32 << 20)
                .build();
    }

    /// Waits until no connection holds anything.
    void awaitNothingHeld() {
        await().until(() -> held() == 0);
    }

    /// Returns the bytes that all connections hold.
    long held() {
        return resources.budget().bytesOfConnections();
    }

    /// Returns a [StallTimeout] that cuts a caller off at the second look that finds it at the same
    /// position.
    StallTimeout stallTimeout() {
        return new StallTimeout(resources.budget(), Duration.ofSeconds(2), Duration.ofSeconds(1));
    }

    public static OpenService at(Path directory) {
        return withBudget(directory, 320 << 20);
    }

    static OpenService keeping(Path directory, Retention retention) {
        return with(directory, options -> options.retention(retention));
    }

    static OpenService with(Path directory, UnaryOperator<StoreOptions.Builder> options) {
        return new OpenService(
                Store.open(directory, options.apply(OPTIONS.toBuilder()).build()), 320 << 20);
    }

    static OpenService ofSite(Path directory, Sites sites) {
        return new OpenService(Store.open(directory, OPTIONS), 320 << 20, sites);
    }

    public static OpenService withBudget(Path directory, long bytesMax) {
        return new OpenService(Store.open(directory, OPTIONS), bytesMax);
    }

    /// Opens a new store on a simulated disk, which can be made to hang.
    public static OpenService withBudget(SimDisk disk, long bytesMax) {
        return new OpenService(
                Store.open(new StorePorts(disk, Clock.system(), new SimRandomness(7), true), OPTIONS), bytesMax);
    }

    public LongboatGrpc.LongboatBlockingStub stub() {
        return LongboatGrpc.newBlockingStub(channel);
    }

    public SetResponse set(String key, byte[] value) {
        return stub().set(SetRequest.newBuilder()
                .setKey(bytes(key))
                .setValue(ByteString.copyFrom(value))
                .build());
    }

    public SetResponse set(String key, String value) {
        return set(key, value.getBytes(UTF_8));
    }

    public GetResponse get(String key) {
        return stub().get(GetRequest.newBuilder().setKey(bytes(key)).build());
    }

    /// Holds the calling thread until the latch is released.
    static void hold(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    public static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /// Returns bytes that differ from place to place.
    public static byte[] pattern(int length, int seed) {
        byte[] pattern = new byte[length];
        for (int i = 0; i < length; i++) {
            pattern[i] = (byte) (i * 31 + i / 251 + seed);
        }
        return pattern;
    }

    /// Returns the reason for which a call is refused.
    static String refused(Runnable call) {
        return reason(catchThrowableOfType(StatusRuntimeException.class, call::run));
    }

    /// Returns the reason of a failed call, in the form `STATUS REASON {metadata}`.
    static String reason(StatusRuntimeException failed) {
        com.google.rpc.Status status = StatusProto.fromThrowable(failed);
        return failed.getStatus().getCode()
                + (status == null || status.getDetailsCount() == 0 ? "" : " " + reason(status));
    }

    static String reason(com.google.rpc.Status status) {
        try {
            ErrorInfo info = status.getDetails(0).unpack(ErrorInfo.class);
            return info.getReason() + " " + new java.util.TreeMap<>(info.getMetadataMap());
        } catch (com.google.protobuf.InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Fails if the calls of the test have not given back all that they took (G3).
    @Override
    public void close() {
        List<ConnectionBudget> connectionBudgets =
                List.copyOf(resources.budget().connectionBudgets());
        channel.shutdownNow();
        server.shutdownNow();
        try {
            server.awaitTermination();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        access.close();
        store.close();
        connectionBudgets.stream()
                .filter(connectionBudget ->
                        !resources.budget().connectionBudgets().contains(connectionBudget))
                .forEach(connectionBudget ->
                        await().pollDelay(Duration.ZERO).until(connectionBudget::bytesHeld, held -> held == 0));
        readers.shutdown();
        timer.shutdownNow();
    }

    /// Returns the answer to a streamed set when it comes.
    record Answer(CompletableFuture<SetResponse> future) implements StreamObserver<SetResponse> {
        @Override
        public void onNext(SetResponse response) {
            future.complete(response);
        }

        @Override
        public void onError(Throwable thrown) {
            future.completeExceptionally(thrown);
        }

        @Override
        public void onCompleted() {}
    }
}

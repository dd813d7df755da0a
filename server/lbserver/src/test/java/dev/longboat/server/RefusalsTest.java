package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.protobuf.MessageLite;
import dev.longboat.access.Access;
import dev.longboat.access.CertifiedUser;
import dev.longboat.access.Principal;
import dev.longboat.api.Key;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Draining;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.SingleServer;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.CreateTokenRequest;
import dev.longboat.proto.v1.ListTokensRequest;
import dev.longboat.proto.v1.PutUserRequest;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.listen.CallThreads;
import dev.longboat.server.listen.GrpcServer;
import dev.longboat.server.listen.Listening;
import dev.longboat.testkit.HangTimeout;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Goal: while there are users, nobody gets an answer to which he has no right, not even a number
/// of keys (G9). Method: every method of every service that the server exports is called without
/// credentials and by a user without roles. A method that is added later is tested too.
final class RefusalsTest {
    private static final int MIB = 1 << 20;

    /// The methods that are for callers who have no rights.
    private static final Set<String> FOR_ANYBODY = Set.of(
            AccessGrpc.getLoginMethod().getFullMethodName(),
            ClusterGrpc.getDescribeMethod().getFullMethodName(),
            AccessGrpc.getWhoAmIMethod().getFullMethodName());

    /// Requests that ask for something of somebody else, where an empty request would ask for
    /// something of the caller's own.
    private static final Map<String, MessageLite> OF_OTHERS = Map.of(
            AccessGrpc.getPutUserMethod().getFullMethodName(),
            PutUserRequest.newBuilder()
                    .setName("root")
                    .setPassword("a new password")
                    .build(),
            AccessGrpc.getCreateTokenMethod().getFullMethodName(),
            CreateTokenRequest.newBuilder().setUser("root").build(),
            AccessGrpc.getListTokensMethod().getFullMethodName(),
            ListTokensRequest.newBuilder().setUser("root").build());

    private final CallThreads threads = CallThreads.start(2);
    private Store store;
    private Access access;
    private GrpcServer server;
    private ManagedChannel channel;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        store = Store.open(directory.resolve("data"), StoreOptions.defaults().withMemoryBytes(32 * MIB));
        store.put(Key.of("secret"), new byte[1]);
        access = Access.open(store, Clock.system());
        Map<Setting, Given> given = Map.of(
                Setting.PORT, new Given("0", "test"),
                Setting.LISTEN, new Given("127.0.0.1", "test"));
        ServerConfig config = ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here());
        Listening listening = Listening.of(config);
        CallResources resources = new CallResources(
                access,
                new CallStatistics(Clock.system()),
                new ReaderPool(threads.readers(), 100),
                new ByteBudget(100 * MIB),
                threads.timer(),
                new Draining(),
                MIB,
                "test",
                new SingleServer("localhost:50051", "test", store::revision));
        server = GrpcServer.prepare(config, listening).start(config, resources, List.of(), Optional.empty());
        channel = NettyChannelBuilder.forAddress("127.0.0.1", listening.port())
                .usePlaintext()
                .build();
        listening.free().close();
    }

    @AfterEach
    void stop() throws InterruptedException {
        channel.shutdownNow();
        server.refuseNew();
        server.drain(Duration.ofSeconds(10));
        server.close();
        threads.end();
        access.close();
        store.close();
    }

    /// Makes two users, of whom one has no roles, and returns his token.
    private String tokenWithoutRoles() {
        access.putUser(Principal.EVERYBODY, "root", Optional.of("a long password"), Optional.of(List.of("root")));
        Principal root = access.by(new CertifiedUser("root", Long.MAX_VALUE)).principal();
        access.putUser(root, "nobody", Optional.empty(), Optional.of(List.of()));
        return access.createToken(root, Optional.of("nobody"), "", 0).token();
    }

    @TestFactory
    Stream<DynamicTest> everyMethod_refusesWhoHasNoRights() {
        String token = tokenWithoutRoles();
        return methods()
                .filter(method -> !FOR_ANYBODY.contains(method.getFullMethodName()))
                .map(method -> dynamicTest(method.getFullMethodName(), () -> {
                    assertThat(call(method, Optional.empty())).isEqualTo("UNAUTHENTICATED after 0 messages");
                    assertThat(call(method, Optional.of("lbt_wrong"))).isEqualTo("UNAUTHENTICATED after 0 messages");
                    assertThat(call(method, Optional.of(token))).isEqualTo("PERMISSION_DENIED after 0 messages");
                }));
    }

    /// The test above would prove nothing if it did not see the methods, or could not call them.
    @Test
    void everyService_isSeen_andAnswersWhileThereAreNoUsers() {
        assertThat(server.exported().stream()
                        .map(service -> service.getServiceDescriptor().getName()))
                .contains(
                        "longboat.v1.Longboat",
                        "longboat.v1.Admin",
                        "longboat.v1.Access",
                        "longboat.v1.Cluster",
                        "longboat.v1.Sites",
                        "longboat.v1.Clocks",
                        "keyvalue.KeyValue",
                        "kvs.KVS",
                        "project.KeyValueStore",
                        "KeyValueStore",
                        "grpc.health.v1.Health",
                        "grpc.channelz.v1.Channelz");
        assertThat(methods().filter(method -> method.getFullMethodName().endsWith("/Stat")))
                .hasSize(2)
                .allSatisfy(method -> assertThat(call(method, Optional.empty())).isEqualTo("OK after 1 messages"));
    }

    private Stream<MethodDescriptor<?, ?>> methods() {
        return server.exported().stream()
                .flatMap(service -> service.getMethods().stream())
                .map(method -> method.getMethodDescriptor());
    }

    /// Calls a method with one request, and tells how the call ended.
    private String call(MethodDescriptor<?, ?> exported, Optional<String> token) {
        MethodDescriptor<byte[], byte[]> method =
                exported.toBuilder(new Bytes(), new Bytes()).build();
        Metadata headers = new Metadata();
        token.ifPresent(shown ->
                headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + shown));
        ClientCall<byte[], byte[]> call =
                channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(HangTimeout.SECONDS, TimeUnit.SECONDS));
        AtomicInteger messages = new AtomicInteger();
        CompletableFuture<Status> ended = new CompletableFuture<>();
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] message) {
                        messages.incrementAndGet();
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended.complete(status);
                    }
                },
                headers);
        call.request(10);
        call.sendMessage(Optional.ofNullable(OF_OTHERS.get(exported.getFullMethodName()))
                .map(MessageLite::toByteArray)
                .orElse(new byte[0]));
        call.halfClose();
        return ended.join().getCode() + " after " + messages.get() + " messages";
    }

    /// Sends and receives messages as they are. Immutable.
    private record Bytes() implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                return message.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

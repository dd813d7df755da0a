package dev.longboat.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.longboat.access.Access;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Draining;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.SingleServer;
import dev.longboat.calls.StallTimeout;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GetResponse;
import dev.longboat.proto.v1.GetStreamResponse;
import dev.longboat.proto.v1.KeyValue;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.proto.v1.WatchResponse;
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
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.channelz.v1.ChannelzGrpc;
import io.grpc.channelz.v1.GetServerSocketsRequest;
import io.grpc.channelz.v1.GetServersRequest;
import io.grpc.channelz.v1.GetSocketRequest;
import io.grpc.channelz.v1.SocketRef;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: neither connections nor unread answers can use up the server. Method: the real network
/// side, with room for two connections. Calls of `StallTimeout.look` take the place of time that
/// passes.
@Tag("ci")
final class GrpcServerTest {
    private static final int MIB = 1 << 20;
    private static final int SLOW_READS = 70;
    private static final int SLOW_READ_BYTES = 100_000;

    private final CallThreads threads = CallThreads.start(2);
    private final ByteBudget budget = new ByteBudget(100 * MIB);
    private final List<ManagedChannel> channels = new ArrayList<>();
    private Store store;
    private GrpcServer server;
    private int port;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        store = Store.open(directory.resolve("data"), StoreOptions.defaults().withMemoryBytes(32 * MIB));
        store.put(Key.of("long"), new byte[7 * MIB]);
        store.put(Key.of("short"), new byte[1]);
        Map<Setting, Given> given = Map.of(
                Setting.PORT,
                new Given("0", "test"),
                Setting.CONNECTIONS_MAX,
                new Given("2", "test"),
                Setting.CALL_BUDGET,
                new Given("16MiB", "test"),
                Setting.LISTEN,
                new Given("127.0.0.1", "test"));
        ServerConfig config = ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here());
        Listening listening = Listening.of(config);
        port = listening.port();
        CallResources resources = new CallResources(
                Access.open(store, Clock.system()),
                new CallStatistics(Clock.system()),
                new ReaderPool(threads.readers(), 100),
                budget,
                threads.timer(),
                new Draining(),
                MIB,
                "test",
                new SingleServer("localhost:50051", "test", store::revision));
        server = GrpcServer.prepare(config, listening).start(config, resources, List.of(), Optional.empty());
        listening.free().close();
    }

    @AfterEach
    void stop() throws InterruptedException {
        channels.forEach(ManagedChannel::shutdownNow);
        server.refuseNew();
        assertThat(server.drain(HangTimeout.DURATION)).isTrue();
        server.close();
        threads.end();
        store.close();
    }

    private ManagedChannel connect() {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .maxInboundMessageSize(16 * MIB)
                .build();
        channels.add(channel);
        return channel;
    }

    private static GetRequest request(String key) {
        return GetRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }

    private static GetResponse get(ManagedChannel channel) {
        return LongboatGrpc.newBlockingStub(channel).get(request("short"));
    }

    @Test
    void connectionBeyondTheLimit_isTurnedAway_andOthersAreServed() {
        ManagedChannel first = connect();
        ManagedChannel second = connect();
        get(first);
        get(second);
        ManagedChannel third = connect();
        StatusRuntimeException refused = catchThrowableOfType(StatusRuntimeException.class, () -> get(third));
        assertThat(refused.getStatus().toString()).contains("UNAVAILABLE");
        assertThat(get(first).getValue().size()).isEqualTo(1);
        second.shutdownNow();
        await().ignoreExceptions().until(() -> get(third).getValue().size() == 1);
    }

    /// Only the event loop of a socket knows its figures, and the two connections have different
    /// loops.
    @Test
    void connectionsThatAskChannelzAboutEachOther_areAnswered() throws Exception {
        List<ManagedChannel> both = List.of(connect(), connect());
        both.forEach(GrpcServerTest::get);
        ChannelzGrpc.ChannelzBlockingStub channelz = ChannelzGrpc.newBlockingStub(both.getFirst());
        var newest = channelz.getServers(GetServersRequest.getDefaultInstance())
                .getServerList()
                .getLast();
        var ofServer =
                GetServerSocketsRequest.newBuilder().setServerId(newest.getRef().getServerId());
        List<SocketRef> sockets = channelz.getServerSockets(ofServer.build()).getSocketRefList();
        assertThat(sockets).hasSize(2);

        for (int round = 0; round < 200; round++) {
            List<Future<?>> answers = new ArrayList<>();
            for (SocketRef socket : sockets) {
                var request = GetSocketRequest.newBuilder()
                        .setSocketId(socket.getSocketId())
                        .build();
                both.forEach(channel ->
                        answers.add(ChannelzGrpc.newFutureStub(channel).getSocket(request)));
            }
            for (Future<?> answer : answers) {
                assertThat(answer).succeedsWithin(HangTimeout.DURATION);
            }
        }
    }

    @Test
    void answerThatNobodyReads_isDropped_andItsConnectionGoesOn() {
        ManagedChannel channel = connect();
        ClientCall<GetRequest, GetResponse> unread = channel.newCall(LongboatGrpc.getGetMethod(), CallOptions.DEFAULT);
        unread.start(new ClientCall.Listener<>() {}, new Metadata());
        unread.sendMessage(request("long"));
        unread.halfClose();
        await().until(() -> budget.bytesOfConnections() >= 7 * MIB);
        StallTimeout stallTimeout = new StallTimeout(budget, Duration.ofSeconds(2), Duration.ofSeconds(1));
        await().until(() -> {
            for (int i = 0; i < 300; i++) {
                stallTimeout.look();
            }
            return budget.bytesOfConnections() == 0;
        });
        assertThat(get(channel).getValue().size()).isEqualTo(1);
    }

    /// Tests invariant G8. Otherwise a few clients that ask for much and read nothing could
    /// obstruct all others for hours.
    @Test
    void longAnswerThatNobodyReads_isDroppedAsSoonAsAShortOne() throws IOException {
        ManagedChannel other = connect();
        try (SlowReader silent = new SlowReader(port, 0)) {
            silent.ask(1, LongboatGrpc.getGetMethod(), request("long").toByteArray());
            await().until(() -> budget.bytesOfConnections() >= 7 * MIB);
            StallTimeout stallTimeout = new StallTimeout(budget, Duration.ofSeconds(2), Duration.ofSeconds(1));
            for (int i = 0; i < 100; i++) {
                stallTimeout.look();
                get(other);
            }
            await().until(() -> budget.bytesOfConnections() < MIB);
        }
    }

    /// Tests invariant G8.
    @Test
    void longAnswerThatIsReadSlowly_arrives() throws IOException {
        try (SlowReader slow = new SlowReader(port, 0)) {
            slow.grant(SlowReader.CONNECTION, 8 * MIB);
            slow.ask(1, LongboatGrpc.getGetMethod(), request("long").toByteArray());
            readSlowly(slow, 1, SLOW_READ_BYTES);
            slow.grant(1, 8 * MIB);
            slow.read(7 * MIB - SLOW_READS * SLOW_READ_BYTES);
        }
    }

    /// Tests invariant G8. Otherwise a client that reads a byte now and then could keep all the
    /// memory of an answer for ever.
    @Test
    void longAnswerThatIsReadByteByByte_isDropped() throws IOException {
        try (SlowReader silent = new SlowReader(port, 0)) {
            silent.ask(1, LongboatGrpc.getGetMethod(), request("long").toByteArray());
            assertThatThrownBy(() -> readSlowly(silent, 1, 1)).hasMessageContaining("cut off");
        }
    }

    /// Tests invariant G8. Each of the ranges has no room for its next part for a long time.
    @Test
    void rangesThatShareASlowLine_arrive() throws IOException {
        byte[] range = RangeRequest.newBuilder()
                .setPrefix(ByteString.copyFromUtf8("long"))
                .build()
                .toByteArray();
        try (SlowReader slow = new SlowReader(port, 8 * MIB)) {
            for (int i = 0; i < 8; i++) {
                slow.ask(2 * i + 1, LongboatGrpc.getRangeMethod(), range);
            }
            slow.read(SlowReader.CONNECTION_WINDOW);
            readSlowly(slow, SlowReader.CONNECTION, SLOW_READ_BYTES);
            slow.grant(SlowReader.CONNECTION, 64 * MIB);
            slow.read(8 * 7 * MIB - SlowReader.CONNECTION_WINDOW - SLOW_READS * SLOW_READ_BYTES);
        }
    }

    /// Tests invariant G8. An answer that waits for its turn on a slow connection does not count as
    /// standing still.
    @Test
    void longAnswersThatShareASlowLine_arrive() throws IOException {
        try (SlowReader slow = new SlowReader(port, 8 * MIB)) {
            slow.ask(1, LongboatGrpc.getGetMethod(), request("long").toByteArray());
            slow.ask(3, LongboatGrpc.getGetMethod(), request("long").toByteArray());
            slow.read(SlowReader.CONNECTION_WINDOW);
            readSlowly(slow, SlowReader.CONNECTION, SLOW_READ_BYTES);
            slow.grant(SlowReader.CONNECTION, 16 * MIB);
            slow.read(14 * MIB - SlowReader.CONNECTION_WINDOW - SLOW_READS * SLOW_READ_BYTES);
        }
    }

    /// Reads a little at a time, with several looks in between. In total there are many more looks
    /// than a silent reader is allowed.
    private void readSlowly(SlowReader slow, int stream, int bytes) throws IOException {
        StallTimeout stallTimeout = new StallTimeout(budget, Duration.ofSeconds(40), Duration.ofSeconds(1));
        for (int i = 0; i < SLOW_READS; i++) {
            slow.grant(stream, bytes);
            slow.read(bytes);
            for (int looks = 0; looks < 5; looks++) {
                stallTimeout.look();
            }
        }
    }

    /// Tests invariant G3. A client that sends half a request to the health service uses up its own
    /// share, as with every other service.
    @Test
    void longRequestOfAForeignService_isRefusedBeforeItsEnd_whenThereIsNoRoom() {
        HealthGrpc.HealthBlockingStub health = HealthGrpc.newBlockingStub(connect());
        HealthCheckRequest usual = HealthCheckRequest.getDefaultInstance();
        HealthCheckRequest tooLong = usual.toBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                99,
                                UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(ByteString.copyFrom(new byte[MIB]))
                                        .build())
                        .build())
                .build();
        String wholeLength = " " + tooLong.getSerializedSize() + " bytes";
        assertThatThrownBy(() -> health.check(tooLong)).hasMessageContainingAll("INVALID_ARGUMENT", wholeLength);
        budget.open().take(budget.bytesMax());
        String early = catchThrowable(() -> health.check(tooLong)).getMessage();
        assertThat(early).contains("INVALID_ARGUMENT", "at most 1024").doesNotContain(wholeLength);
        assertThat(health.check(usual).getStatus()).isEqualTo(ServingStatus.SERVING);
    }

    /// Programs whose calls run out of time give up many of them.
    @Test
    void callerWhoGivesUpManyCalls_keepsHisOthers() throws InterruptedException {
        ManagedChannel channel = connect();
        BlockingQueue<Status> ended = new LinkedBlockingQueue<>();
        ClientCall<WatchRequest, WatchResponse> watch =
                channel.newCall(LongboatGrpc.getWatchMethod(), CallOptions.DEFAULT);
        watch.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended.add(status);
                    }
                },
                new Metadata());
        watch.sendMessage(WatchRequest.newBuilder()
                .setPrefix(ByteString.copyFromUtf8("a"))
                .build());
        watch.request(1);
        for (int i = 0; i < 600; i++) {
            CountDownLatch answering = new CountDownLatch(1);
            ClientCall<GetRequest, GetStreamResponse> given =
                    channel.newCall(LongboatGrpc.getGetStreamMethod(), CallOptions.DEFAULT);
            given.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onMessage(GetStreamResponse message) {
                            answering.countDown();
                        }
                    },
                    new Metadata());
            given.sendMessage(request("long"));
            given.halfClose();
            given.request(1);
            assertThat(answering.await(HangTimeout.SECONDS, TimeUnit.SECONDS)).isTrue();
            given.cancel("out of time", null);
        }
        get(channel);
        assertThat(ended).isEmpty();
    }

    /// Sends the headers of a call to a method that does not exist, and never ends the request.
    @Test
    void answeredCall_isForgotten_evenIfTheClientNeverEndsIt() throws IOException {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        headers.write(new byte[] {(byte) 0x83, (byte) 0x86}); // :method POST, :scheme http
        headers.write(new byte[] {4, 5}); // :path
        headers.write("/no/m".getBytes(US_ASCII));
        headers.write(new byte[] {1, 1, 'h', 15, 16, 16}); // :authority h, and content-type
        headers.write("application/grpc".getBytes(US_ASCII));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(HangTimeout.MILLIS);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
            out.write(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0}); // SETTINGS
            out.write(new byte[] {0, 0, (byte) headers.size(), 1, 4, 0, 0, 0, 1}); // HEADERS of stream 1
            headers.writeTo(out);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int type;
            do {
                int length = in.readUnsignedShort() << 8 | in.readUnsignedByte();
                type = in.readUnsignedByte();
                in.skipNBytes(5L + length);
            } while (type != 3); // RST_STREAM
        }
    }

    /// Tests invariant G3. A refusal is an answer too, and is longer than its request.
    @Test
    void refusalsThatNobodyReads_leaveRoomForOthers() throws IOException {
        budget.open().take(budget.bytesMax() - 4 * MIB);
        try (SlowReader silent = new SlowReader(port, 0)) {
            for (int i = 0; i < 20; i++) {
                silent.begin(2 * i + 1, LongboatGrpc.getSessionMethod());
            }
            silent.catchUp();
            for (int i = 0; i < 20; i++) {
                silent.send(2 * i + 1, withoutOperations(1));
            }
            silent.catchUp();

            assertThat(budget.open().room()).isGreaterThan(MIB / 2);
        }
    }

    /// Returns 1,500 requests of a session, each of which is refused.
    private static List<SessionRequest> withoutOperations(int firstId) {
        return IntStream.range(firstId, firstId + 1500)
                .mapToObj(id -> SessionRequest.newBuilder().setId(id).build())
                .toList();
    }

    /// Tests invariant G3. These sessions take no more requests, since nobody reads answers.
    /// HTTP/2 still lets 4 MiB come in for each, and a connection may have a thousand.
    @Test
    void requestsThatNoCallHasTakenYet_areLimited() throws IOException {
        List<SessionRequest> more = List.of(
                SessionRequest.newBuilder().setGet(request("k".repeat(16_000))).build());
        try (SlowReader silent = new SlowReader(port, 0)) {
            int resets = silent.catchUp();
            for (int stream = 1; stream < 20; stream += 2) {
                silent.begin(stream, LongboatGrpc.getSessionMethod());
                silent.send(stream, withoutOperations(1));
                silent.send(stream, withoutOperations(2001));
                for (int i = 0; i < 200; i++) {
                    silent.send(stream, more);
                }
                resets += silent.catchUp();
            }

            assertThat(resets).isGreaterThanOrEqualTo(4);
            assertThat(get(connect()).getValue().size()).isEqualTo(1);
        }
        await().until(() -> budget.bytesHeld() == 0);
    }

    /// Tests invariant K2. This server answers with a value that is longer than the client takes.
    @Test
    void writeWhoseAnswerTheTransportRefuses_isNotToldAsUndone() throws IOException {
        Server wordy = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new LongboatGrpc.LongboatImplBase() {
                    @Override
                    public void set(SetRequest request, StreamObserver<SetResponse> answer) {
                        answer.onNext(SetResponse.newBuilder()
                                .setPrevious(KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[17 * MIB])))
                                .build());
                        answer.onCompleted();
                    }
                })
                .build()
                .start();
        try (LongboatClient client = LongboatClient.connect(
                "127.0.0.1:" + wordy.getPort(), ClientOptions.DEFAULTS.deadline(Duration.ofMinutes(1)))) {
            assertThat(catchThrowable(() -> client.put("key", "new")))
                    .isInstanceOf(LongboatException.OutcomeUnknown.class)
                    .hasMessageContaining("exceeds maximum size");
        } finally {
            wordy.shutdownNow();
        }
    }

    /// The messages of both versions are the same on the wire.
    @ParameterizedTest
    @ValueSource(strings = {"v1", "v1alpha"})
    void reflection_describesTheServices(String version) throws Exception {
        var method = ServerReflectionGrpc.getServerReflectionInfoMethod().toBuilder()
                .setFullMethodName("grpc.reflection." + version + ".ServerReflection/ServerReflectionInfo")
                .build();
        var call = ClientCalls.blockingBidiStreamingCall(connect(), method, CallOptions.DEFAULT);
        for (String service : List.of(LongboatGrpc.SERVICE_NAME, HealthGrpc.SERVICE_NAME)) {
            call.write(ServerReflectionRequest.newBuilder()
                    .setFileContainingSymbol(service)
                    .build());
            assertThat(call.read(1, TimeUnit.MINUTES).hasFileDescriptorResponse())
                    .isTrue();
        }
    }

    /// Tests invariant G3. The first caller has no calls any more when the second begins.
    @Test
    void backlogThatIsGone_costsNobodyACall() throws IOException {
        try (SlowReader first = new SlowReader(port, 0);
                SlowReader second = new SlowReader(port, 0)) {
            assertThat(sendBacklog(first, 2)).isZero();
            first.cancel(1);
            first.cancel(3);
            first.catchUp();

            assertThat(sendBacklog(second, 4)).isZero();
        }
    }

    /// Lets 3 MiB wait for each of some sessions, and returns how many of them the server ends.
    private static int sendBacklog(SlowReader caller, int sessions) throws IOException {
        List<SessionRequest> more = List.of(
                SessionRequest.newBuilder().setGet(request("k".repeat(16_000))).build());
        int resets = caller.catchUp();
        for (int stream = 1; stream < 2 * sessions; stream += 2) {
            caller.begin(stream, LongboatGrpc.getSessionMethod());
            caller.send(stream, withoutOperations(1));
            caller.send(stream, withoutOperations(2001));
            for (int i = 0; i < 200; i++) {
                caller.send(stream, more);
            }
            resets += caller.catchUp();
        }
        return resets;
    }

    /// Tests invariants G3 and G8. Each of these answers has more than 10 kB.
    @Test
    void reflectionThatNobodyReads_isCounted_andCutOff() throws IOException {
        ServerReflectionRequest request = ServerReflectionRequest.newBuilder()
                .setFileContainingSymbol(LongboatGrpc.SERVICE_NAME)
                .build();
        try (SlowReader silent = new SlowReader(port, 0)) {
            for (int i = 0; i < 100; i++) {
                silent.begin(2 * i + 1, ServerReflectionGrpc.getServerReflectionInfoMethod());
                silent.send(2 * i + 1, List.of(request, request, request));
            }
            silent.catchUp();
            assertThat(budget.bytesOfConnections()).isGreaterThan(100 * 10_000);

            StallTimeout stallTimeout = new StallTimeout(budget, Duration.ofSeconds(2), Duration.ofSeconds(1));
            await().until(() -> {
                IntStream.range(0, 20).forEach(_ -> stallTimeout.look());
                return budget.bytesOfConnections() == 0;
            });
        }
    }

    /// The answer names each key twice, so it has no room for the long value.
    @Test
    void writeOfManyLongKeys_isAnswered() {
        List<String> keys =
                IntStream.range(0, 90).mapToObj(i -> i + "k".repeat(65_000)).toList();
        keys.forEach(key -> store.put(key, "old"));
        Transaction puts = Transaction.of(Stream.concat(Stream.of("long"), keys.stream())
                .map(key -> Operation.put(key, "new"))
                .toArray(Operation[]::new));
        try (LongboatClient client =
                LongboatClient.connect("127.0.0.1:" + port, ClientOptions.DEFAULTS.deadline(Duration.ofMinutes(1)))) {
            assertThat(client.commit(puts.keepingPrevious()).results()).hasSize(91);
        }
    }

    /// Tests invariants G3 and G8. The text repeats the content type, and belongs to no call.
    @Test
    void errorOfHttpThatNobodyReads_isDropped() throws IOException {
        try (SlowReader silent = new SlowReader(port, 0)) {
            for (int i = 0; i < 10; i++) {
                silent.begin(2 * i + 1, "any", "x".repeat(15_000));
            }
            assertThat(silent.catchUp()).isEqualTo(10);
        }
    }

    @Test
    void errorOfHttpThatIsRead_arrives() throws IOException {
        try (SlowReader reader = new SlowReader(port, SlowReader.CONNECTION_WINDOW)) {
            reader.begin(1, "any", "x".repeat(15_000));
            reader.read(15_000);
        }
    }

    @Test
    void health_knowsEveryServiceOfOurs() {
        HealthGrpc.HealthBlockingStub health = HealthGrpc.newBlockingStub(connect());

        assertThat(server.exported().stream()
                        .map(service -> service.getServiceDescriptor().getName()))
                .filteredOn(name -> !name.startsWith("grpc."))
                .hasSize(10)
                .extracting(name -> health.check(
                                HealthCheckRequest.newBuilder().setService(name).build())
                        .getStatus())
                .containsOnly(ServingStatus.SERVING);
    }
}

package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.View;
import dev.longboat.calls.ByteBudget;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.proto.keyvalue.GetRequest;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import dev.longboat.proto.project.KeyRange;
import dev.longboat.proto.project.KeyRequest;
import dev.longboat.proto.project.KeyValueRequest;
import dev.longboat.proto.project.KeyValueStoreGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: answers that nobody reads take no more than their connection's share, even if their work
/// is done (C6, N3). Method: many short requests with long answers are accepted before the first
/// answer is made.
@Tag("ci")
final class UnreadAnswersTest {
    private static final int BUDGET_BYTES = 15 << 20;
    private static final int VALUE_BYTES = 2 << 20;
    private static final List<String> KEYS =
            IntStream.range(0, 8).mapToObj(i -> "key" + i).toList();

    private final ClassicServer server = new ClassicServer(0, BUDGET_BYTES);
    private final ByteBudget budget = server.resources.budget();
    private final KeyValueStoreGrpc.KeyValueStoreBlockingStub stub = KeyValueStoreGrpc.newBlockingStub(server.channel);

    @AfterEach
    void close() {
        server.close();
    }

    private static KeyRequest key(String key) {
        return KeyRequest.newBuilder().setKey(key).build();
    }

    private static KeyRange only(String key) {
        return KeyRange.newBuilder().setFr(key(key)).setTo(key(key)).build();
    }

    private static KeyValueRequest put(String key) {
        return KeyValueRequest.newBuilder().setKey(key).setVal("new").build();
    }

    @Test
    void trims_leaveRoomForOthers() {
        assertRoomIsLeft(KeyValueStoreGrpc.getTrimMethod(), UnreadAnswersTest::key);
    }

    @Test
    void deletesOfRanges_leaveRoomForOthers() {
        assertRoomIsLeft(KeyValueStoreGrpc.getDelRangeMethod(), UnreadAnswersTest::only);
    }

    @Test
    void puts_leaveRoomForOthers() {
        assertRoomIsLeft(KeyValueStoreGrpc.getPutMethod(), UnreadAnswersTest::put);
    }

    @Test
    void streamedPuts_leaveRoomForOthers() {
        assertRoomIsLeft(KeyValueStoreGrpc.getPutAllMethod(), UnreadAnswersTest::put);
    }

    private <Q, A> void assertRoomIsLeft(MethodDescriptor<Q, A> method, Function<String, Q> request) {
        KEYS.forEach(key -> server.store.put(Key.of(key), new byte[VALUE_BYTES]));
        CompletableFuture<Boolean> accepted = new CompletableFuture<>();
        for (int i = 0; i < ClassicServer.READERS; i++) {
            server.readers.execute(accepted::join);
        }
        List<ClientCall<Q, A>> calls = new ArrayList<>();
        List<CompletableFuture<Boolean>> answers = new ArrayList<>();
        for (String key : KEYS) {
            ClientCall<Q, A> call = server.channel.newCall(method, CallOptions.DEFAULT);
            calls.add(call);
            answers.add(askWithoutReading(call, request.apply(key)));
        }
        await().until(() -> server.waitingForAReader.size() >= KEYS.size());
        accepted.complete(true);
        answers.forEach(CompletableFuture::join);
        assertThat(budget.bytesHeld()).isLessThan(BUDGET_BYTES / 2);
        calls.forEach(call -> call.request(2));
        await().until(() -> budget.bytesOfConnections() == 0);
    }

    /// @return completes when the answer has begun
    private static <Q, A> CompletableFuture<Boolean> askWithoutReading(ClientCall<Q, A> call, Q request) {
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata headers) {
                        begun.complete(true);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        begun.complete(true);
                    }
                },
                new Metadata());
        call.sendMessage(request);
        call.halfClose();
        return begun;
    }

    /// C4.
    @Test
    void largeAnswerThatIsGivenUp_waitsNoLonger() {
        server.store.put(Key.of("large"), new byte[BasicService.COMMON_ANSWER_BYTES_MAX + 1]);
        GetRequest get = GetRequest.newBuilder().setKey("large").build();
        ClientCall<GetRequest, ?> unread = server.channel.newCall(KeyValueGrpc.getGetMethod(), CallOptions.DEFAULT);
        askWithoutReading(unread, get).join();
        ClientCall<GetRequest, ?> behind = server.channel.newCall(KeyValueGrpc.getGetMethod(), CallOptions.DEFAULT);
        var _ = askWithoutReading(behind, get);
        await().until(() -> server.resources.statistics().gets().sum() == 2 && server.waitingForAReader.isEmpty());

        behind.cancel("enough", null);

        await().until(() -> budget.bytesOfConnections() == 0);
        unread.cancel("enough", null);
    }

    @Test
    void deleteWhoseAnswerHasNoRoom_removesNothing() {
        server.store.put("key", "v".repeat(100_000));
        budget.open().take(BUDGET_BYTES);
        assertThat(stub.del(key("key")).getVer()).isEqualTo(-1);
        assertThat(server.store.get("key")).isPresent();
    }

    /// C9.
    @Test
    void putWhosePreviousValueHasNoRoom_isToldAsDone() {
        server.store.put("key", "v".repeat(100_000));
        budget.open().take(BUDGET_BYTES);
        assertThatThrownBy(() -> stub.put(put("key")))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("the put is done");
        assertThat(stub.put(put("key")).getOldVal()).isEqualTo("new");
    }

    /// Such room is taken even if there is none.
    @Test
    void answersToDoneWork_reserveLittleRoom() {
        try (ReplySource done = ReplySource.ofDoneWork(Collections.emptyIterator())) {
            assertThat(done.reservedBytes() * 1000L).isLessThan(BUDGET_BYTES / 2);
        }
    }

    @Test
    void valuesThatAreReadAhead_areCountedAndCanBeReleased() {
        KEYS.forEach(key -> server.store.put(key, "v".repeat(100_000)));
        GuardedStore store = server.resources.access().withoutCredentials();
        for (ReplySource source : List.of(
                new TimestampRange(store, dev.longboat.api.KeyRange.all(), new View.Unbounded()),
                new CounterSnapshot(store, View.NEWEST))) {
            try (source) {
                assertThat(source.heldBytes()).isZero();
                assertThat(source.next()).isPresent();
                assertThat(source.heldBytes()).isGreaterThanOrEqualTo(200_000);
                source.release();
                assertThat(source.heldBytes()).isZero();
                assertThat(source.next().orElseThrow().bytes()).isGreaterThan(100_000);
            }
        }
    }

    /// Each of these bytes becomes six characters, and the buffers of the system take only a part
    /// of them.
    @Test
    void dump_countsThePieceThatItHolds() throws IOException {
        server.store.put(Key.of("key"), new byte[2 * VALUE_BYTES]);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.textPort())) {
            socket.getOutputStream().write("DUMP\n".getBytes(UTF_8));
            await().until(() -> budget.bytesOfConnections() > 1 << 20);
        }
        await().until(() -> budget.bytesOfConnections() == 0);
    }
}

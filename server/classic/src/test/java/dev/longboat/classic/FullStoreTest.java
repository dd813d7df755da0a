package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.calls.StallTimeout;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.keyvalue.GetPrefixRequest;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import dev.longboat.proto.kvs.KVSGrpc;
import dev.longboat.proto.kvs.Versao;
import dev.longboat.proto.project.KeyRange;
import dev.longboat.proto.project.KeyRequest;
import dev.longboat.proto.project.KeyValueRequest;
import dev.longboat.proto.project.KeyValueStoreGrpc;
import dev.longboat.testkit.HangTimeout;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: no reader at a classic service keeps a store full. Method: while it reads, the store is
/// filled and its keys are deleted. The test makes fewer looks than a silent caller would get.
@Tag("ci")
final class FullStoreTest {
    private static final byte[] VALUE = "v".repeat(1 << 20).getBytes(UTF_8);
    private static final List<Key> KEYS =
            IntStream.range(0, 30).mapToObj(i -> Key.of("read" + i)).toList();
    private static final KeyRange ALL =
            KeyRange.newBuilder().setTo(KeyRequest.newBuilder().setKey("z")).build();

    private final ClassicServer server = new ClassicServer(
            0,
            320 << 20,
            StoreOptions.builder()
                    .retention(Retention.newest())
                    .segmentBytes(10 << 20)
                    .quotaBytes(48 << 20)
                    .build());
    private final StallTimeout stallTimeout =
            new StallTimeout(server.resources.budget(), Duration.ofMinutes(10), Duration.ofSeconds(1));
    private final Socket socket = new Socket();

    @BeforeEach
    void write() {
        server.store.commit(Transaction.of(KEYS.stream()
                .map(key -> new Operation.Put(key, NewValue.of(VALUE)))
                .toArray(Operation[]::new)));
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
        server.close();
    }

    @Test
    void dumpThatIsReadSlowly_endsWhenTheStoreNeedsItsFiles() throws IOException {
        beginDump();

        awaitRoomAfterDeletes(this::readSomeOfTheDump);

        assertThat(socket.getInputStream().readAllBytes()).asString(UTF_8).doesNotContain("}");
    }

    @Test
    void dumpOfAStoreWithRoom_isLeftAlone() throws IOException {
        beginDump();
        KEYS.forEach(server.store::delete);

        IntStream.range(0, 100).forEach(_ -> look());

        socket.shutdownOutput();
        assertThat(socket.getInputStream().readAllBytes()).endsWith('}', '\n');
    }

    private void beginDump() throws IOException {
        socket.setReceiveBufferSize(16 << 10);
        socket.setSoTimeout(HangTimeout.MILLIS);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.textPort()));
        socket.getOutputStream().write("DUMP\n".getBytes(UTF_8));
        assertThat(socket.getInputStream().read()).isEqualTo('{');
    }

    private void readSomeOfTheDump() throws IOException {
        var _ = socket.getInputStream().readNBytes(192 << 10);
    }

    @Test
    void rangeThatIsNotRead_endsWhenTheStoreNeedsItsFiles() {
        Unread.ask(server.channel, KeyValueStoreGrpc.getGetRangeMethod(), ALL)
                .begun
                .join();

        awaitRoomAfterDeletes(() -> {});
    }

    @Test
    void putsWhoseAnswersAreNotRead_endWhenTheStoreNeedsTheirFiles() {
        List<KeyValueRequest> puts = KEYS.stream()
                .map(key -> KeyValueRequest.newBuilder().setKey(key.text()).build())
                .toList();
        Unread.askAll(server.channel, KeyValueStoreGrpc.getPutAllMethod(), puts)
                .begun
                .join();
        await().until(() -> server.resources.statistics().sets().sum() > 1);

        awaitRoomAfterDeletes(() -> {});
    }

    @Test
    void deletesWhoseAnswersAreNotRead_endWhenTheStoreNeedsTheirFiles() {
        List<KeyRequest> deletes = KEYS.stream()
                .map(key -> KeyRequest.newBuilder().setKey(key.text()).build())
                .toList();
        Unread.askAll(server.channel, KeyValueStoreGrpc.getDelAllMethod(), deletes)
                .begun
                .join();

        awaitRoomAfterDeletes(() -> {});
    }

    @Test
    void deletedRangeThatIsNotRead_endsWhenTheStoreNeedsItsFiles() {
        Unread.ask(server.channel, KeyValueStoreGrpc.getDelRangeMethod(), ALL)
                .begun
                .join();

        awaitRoomAfterDeletes(() -> {});
    }

    @Test
    void snapshotThatIsNotRead_endsWhenTheStoreNeedsItsFiles() {
        Unread.ask(server.channel, KVSGrpc.getSnapshotMethod(), Versao.getDefaultInstance())
                .begun
                .join();

        awaitRoomAfterDeletes(() -> {});
    }

    @Test
    void largeAnswerThatWaits_isRefusedWhenTheStoreNeedsItsFiles() {
        GetPrefixRequest request =
                GetPrefixRequest.newBuilder().setPrefix("read").build();
        Unread.ask(server.channel, KeyValueGrpc.getGetPrefixMethod(), request)
                .begun
                .join();
        Unread<?> behind = Unread.ask(server.channel, KeyValueGrpc.getGetPrefixMethod(), request);
        await().until(() -> server.resources.statistics().prefixes().sum() == 2 && server.waitingForAReader.isEmpty());
        IntStream.range(0, 100).forEach(_ -> look());
        assertThat(behind.ended).isNotDone();

        awaitRoomAfterDeletes(() -> {});

        assertThat(behind.ended.join().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    }

    @Test
    void getAllThatWaitsForATurn_endsAtThatTurn_whenTheStoreNeedsItsFiles() throws Exception {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        IntStream.range(0, ClassicServer.READERS).forEach(_ -> server.readers.execute(turn::join));
        await().until(server.waitingForAReader::isEmpty);
        BlockingClientCall<KeyRequest, ?> call = ClientCalls.blockingBidiStreamingCall(
                server.channel, KeyValueStoreGrpc.getGetAllMethod(), CallOptions.DEFAULT);
        try {
            call.write(KeyRequest.newBuilder().setKey("read0").build());
            call.halfClose();
            await().until(() -> !server.waitingForAReader.isEmpty());
            fillAndDelete();
            IntStream.range(0, 100).forEach(_ -> look());
        } finally {
            turn.complete(true);
        }

        assertThatThrownBy(call::read).hasMessageContaining("the store needs the disk space");
    }

    /// What a client does between two looks.
    private interface Step {
        void take() throws IOException;
    }

    private void fillAndDelete() {
        for (int i = 0; takesPut("filler" + i); i++) {
            assertThat(i).isLessThan(50);
        }
        try (Snapshot likeTheReader = server.store.snapshot()) {
            KEYS.forEach(server.store::delete);
            await().until(likeTheReader::isInTheWay);
        }
        assertThat(takesPut("other")).isFalse();
    }

    private void awaitRoomAfterDeletes(Step client) {
        fillAndDelete();
        AtomicInteger looks = new AtomicInteger();
        await().until(() -> {
            for (int i = 0; i < 10 && looks.incrementAndGet() < 400; i++) {
                client.take();
                look();
            }
            return takesPut("other");
        });
    }

    /// Makes one look, and lets the event loop do what follows from it.
    private void look() {
        server.clock.advance(Duration.ofSeconds(1));
        stallTimeout.look();
        server.loops.submit(() -> {}).syncUninterruptibly();
    }

    private boolean takesPut(String key) {
        try {
            server.store.put(Key.of(key), VALUE);
            return true;
        } catch (ResourceExhaustedException _) {
            return false;
        }
    }
}

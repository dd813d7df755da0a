package dev.longboat.classic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.ListenableFuture;
import dev.longboat.api.Key;
import dev.longboat.proto.kvs.ChaveValor;
import dev.longboat.proto.kvs.ChaveVersao;
import dev.longboat.proto.kvs.KVSGrpc;
import dev.longboat.proto.kvs.Tupla;
import dev.longboat.proto.kvs.Versao;
import dev.longboat.proto.project.KeyRequest;
import dev.longboat.proto.project.KeyValueRequest;
import dev.longboat.proto.project.KeyValueStoreGrpc;
import dev.longboat.proto.project.KeyValueVersionReply;
import dev.longboat.proto.project.PutReply;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.HangTimeout;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: streams of requests are answered in order, whether the caller sends all requests at once
/// or waits for each answer. Removals run in chunks (C7), and the server does not read ahead for a
/// caller that does not read. Method: asynchronous stubs against all services.
@Tag("ci")
final class StreamedCallsTest {
    private final ClassicServer server = new ClassicServer();

    @AfterEach
    void nothingStaysHeld() {
        await().until(() -> server.resources.budget().bytesOfConnections() == 0);
        server.close();
    }

    @Test
    void putAll_ofManyMoreThanABatch_answersEachInOrder() {
        Gathered<PutReply> gathered = new Gathered<>();
        StreamObserver<KeyValueRequest> out =
                KeyValueStoreGrpc.newStub(server.channel).putAll(gathered);
        for (int i = 0; i < 2_000; i++) {
            out.onNext(KeyValueRequest.newBuilder()
                    .setKey("key" + i % 7)
                    .setVal("v" + i)
                    .build());
        }
        out.onCompleted();
        List<PutReply> replies = gathered.await();
        assertThat(replies).hasSize(2_000);
        for (int i = 0; i < 2_000; i++) {
            assertThat(replies.get(i).getKey()).isEqualTo("key" + i % 7);
            assertThat(replies.get(i).getOldVal()).isEqualTo(i < 7 ? "" : "v" + (i - 7));
        }
    }

    @Test
    void callerThatWaitsForEachAnswer_getsIt() {
        Gathered<Versao> inserted = new Gathered<>();
        StreamObserver<ChaveValor> inserts = KVSGrpc.newStub(server.channel).insereVarias(inserted);
        Gathered<KeyValueVersionReply> removed = new Gathered<>();
        StreamObserver<KeyRequest> removals =
                KeyValueStoreGrpc.newStub(server.channel).delAll(removed);
        for (int i = 1; i <= 3; i++) {
            int count = i;
            inserts.onNext(ChaveValor.newBuilder()
                    .setChave("key" + i)
                    .setValor("value")
                    .build());
            await().until(() -> inserted.messages().size() == count);
            removals.onNext(KeyRequest.newBuilder().setKey("key" + i).build());
            await().until(() -> removed.messages().size() == count);
            assertThat(removed.messages().getLast().getVal()).isEqualTo("value");
        }
        inserts.onCompleted();
        removals.onCompleted();
        assertThat(inserted.await()).hasSize(3);
        assertThat(removed.await()).hasSize(3);
    }

    /// All calls of a connection commit for the same caller, so none of them overtakes another
    /// while the thread that commits is busy.
    @Test
    void writesOfAConnection_takeEffectInTheirOrder_whateverTheirCalls() throws Exception {
        KVSGrpc.KVSBlockingStub waiting = KVSGrpc.newBlockingStub(server.channel);
        KVSGrpc.KVSFutureStub calls = KVSGrpc.newFutureStub(server.channel);
        ChaveVersao key = ChaveVersao.newBuilder().setChave("key").build();
        waiting.consulta(key); // From now on there is a connection.
        CountDownLatch writing = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        server.disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(() -> {
                    writing.countDown();
                    awaitLatch(release);
                }))
                .under("journal/"));
        var _ = server.store.putAsync(Key.of("held"), new byte[1]);
        awaitLatch(writing);

        ListenableFuture<Versao> other = calls.insere(pair("other", "first"));
        ListenableFuture<Versao> second = calls.insere(pair("key", "second"));
        Gathered<Versao> third = new Gathered<>();
        StreamObserver<ChaveValor> stream = KVSGrpc.newStub(server.channel).insereVarias(third);
        stream.onNext(pair("key", "third"));
        stream.onCompleted();
        waiting.consulta(key); // The server has begun everything that was sent before.
        release.countDown();

        assertThat(other.get().getVersao()).isEqualTo(1);
        assertThat(second.get().getVersao()).isEqualTo(1);
        assertThat(third.await()).extracting(Versao::getVersao).containsExactly(2);
    }

    private static ChaveValor pair(String key, String value) {
        return ChaveValor.newBuilder().setChave(key).setValor(value).build();
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            assertThat(latch.await(HangTimeout.SECONDS, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /// C7.
    @Test
    void delAll_ofManyKeys_commitsInChunksOfAtMostAThousand() {
        IntStream.range(0, 2_500).forEach(i -> server.store.put(Key.of("key" + i), new byte[] {'v'}));
        long before = server.store.revision();
        Gathered<KeyValueVersionReply> gathered = new Gathered<>();
        StreamObserver<KeyRequest> out =
                KeyValueStoreGrpc.newStub(server.channel).delAll(gathered);
        IntStream.range(0, 2_500)
                .forEach(i ->
                        out.onNext(KeyRequest.newBuilder().setKey("key" + i).build()));
        out.onCompleted();
        assertThat(gathered.await())
                .hasSize(2_500)
                .allMatch(reply -> reply.getVal().equals("v"));
        assertThat(server.store.revision()).isGreaterThanOrEqualTo(before + 3);
        assertThat(server.store.statistics().keys()).isZero();
    }

    @Test
    void callerThatDoesNotRead_isNotReadAheadFor_andLosesNothing() {
        String value = "v".repeat(100_000);
        for (int i = 0; i < 200; i++) {
            server.store.put(Key.of("key%03d".formatted(i)), value.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        }
        SlowReader reader = new SlowReader();
        KVSGrpc.newStub(server.channel).snapshot(Versao.getDefaultInstance(), reader);
        await().until(() -> reader.count.get() == 1);
        assertThat(server.resources.budget().bytesHeld()).isBetween(1L, 3L << 20);
        reader.readOn();
        await().until(() -> reader.count.get() == 200);
    }

    @Test
    void cancelledCall_givesBackWhatItHeld() {
        IntStream.range(0, 200).forEach(i -> server.store.put(Key.of("key" + i), new byte[100_000]));
        SlowReader reader = new SlowReader();
        KVSGrpc.newStub(server.channel).snapshot(Versao.getDefaultInstance(), reader);
        await().until(() -> reader.count.get() == 1);
        reader.cancel();
    }

    /// Reads one message, and the others when it is told to go on. Safe for concurrent use.
    private static final class SlowReader implements ClientResponseObserver<Versao, Tupla> {
        private final AtomicInteger count = new AtomicInteger();
        private final CompletableFuture<ClientCallStreamObserver<Versao>> call = new CompletableFuture<>();
        private volatile boolean readingOn;

        @Override
        public void beforeStart(ClientCallStreamObserver<Versao> stream) {
            call.complete(stream);
            stream.disableAutoRequestWithInitial(1);
        }

        void readOn() {
            readingOn = true;
            call.join().request(1);
        }

        void cancel() {
            call.join().cancel("enough", null);
        }

        @Override
        public void onNext(Tupla message) {
            count.incrementAndGet();
            if (readingOn) {
                call.join().request(1);
            }
        }

        @Override
        public void onError(Throwable thrown) {}

        @Override
        public void onCompleted() {}
    }
}

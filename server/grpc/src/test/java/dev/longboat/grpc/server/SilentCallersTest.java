package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.pattern;
import static dev.longboat.grpc.server.OpenService.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.StallTimeout;
import dev.longboat.engine.Snapshot;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.Operation;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SetStreamHead;
import dev.longboat.proto.v1.SetStreamRequest;
import dev.longboat.proto.v1.StatRequest;
import dev.longboat.proto.v1.SweepRequest;
import dev.longboat.proto.v1.Transaction;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimDisk;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a client that sends half a request, or does not read its answers, uses up only its own
/// share and is cut off in the end (G8), and other clients are not affected (G3). Method: two
/// connections to a small budget, and calls of `look()` instead of time that passes.
@Tag("ci")
final class SilentCallersTest {
    private static final int MIB = 1 << 20;

    private OpenService service;
    private ManagedChannel hog;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.withBudget(directory.resolve("store"), 20 * MIB);
        hog = service.connect();
        for (int i = 0; i < 8; i++) {
            service.set("r" + i, pattern(MIB, i));
        }
    }

    @AfterEach
    void close() {
        hog.shutdownNow();
        service.close();
    }

    /// A call whose answers are read only when the test asks for them.
    private static final class Unread<Q, A> extends ClientCall.Listener<A> {
        private final ClientCall<Q, A> call;
        private final CompletableFuture<String> ended = new CompletableFuture<>();
        private final AtomicInteger answers = new AtomicInteger();

        Unread(ManagedChannel channel, MethodDescriptor<Q, A> method) {
            call = channel.newCall(method, CallOptions.DEFAULT);
            call.start(this, new Metadata());
        }

        Unread<Q, A> send(Q request) {
            call.sendMessage(request);
            return this;
        }

        Unread<Q, A> half() {
            call.halfClose();
            return this;
        }

        String read() {
            call.request(Integer.MAX_VALUE);
            return ended.join();
        }

        @Override
        public void onMessage(A answer) {
            answers.incrementAndGet();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            ended.complete(status.isOk() ? "OK" : reason(new StatusRuntimeException(status, trailers)));
        }
    }

    private Unread<RangeRequest, ?> range(ManagedChannel channel) {
        return new Unread<>(channel, LongboatGrpc.getRangeMethod())
                .send(RangeRequest.newBuilder().setPrefix(bytes("r")).build())
                .half();
    }

    private void othersAreServed() {
        assertThat(service.set("other", pattern(300_000, 1)).getWritten().getRevision())
                .isPositive();
        assertThat(service.get("other").getValue()).hasSize(300_000);
        assertThat(range(service.channel).read()).isEqualTo("OK");
    }

    /// Lets [StallTimeout] look until the condition holds.
    private void lookUntil(Callable<Boolean> condition) {
        StallTimeout stallTimeout = service.stallTimeout();
        await().until(() -> {
            stallTimeout.look();
            return condition.call();
        });
    }

    /// A call takes memory as soon as it begins, whatever its method.
    @Test
    void callsWithoutARequest_useUpTheirOwnShare() {
        List<MethodDescriptor<?, ?>> methods = List.of(
                LongboatGrpc.getGetMethod(),
                LongboatGrpc.getRangeMethod(),
                LongboatGrpc.getSetStreamMethod(),
                LongboatGrpc.getSessionMethod());
        List<Unread<?, ?>> calls = new ArrayList<>();
        for (int i = 0; i < 2500; i++) {
            calls.add(new Unread<>(hog, methods.get(i % methods.size())));
        }
        // The last one need not arrive last, because the connection is new.
        CompletableFuture<Object> refused =
                CompletableFuture.anyOf(calls.stream().map(call -> call.ended).toArray(CompletableFuture[]::new));
        await().until(refused::isDone);
        assertThat((String) refused.join()).startsWith("RESOURCE_EXHAUSTED OVERLOADED {applied=no");
        othersAreServed();
        hog.shutdownNow();
        await().until(() -> service.resources.budget().bytesHeld() == 0);
    }

    /// A watch may stay for ever, and keeps both ends of its range besides its request.
    @Test
    void watchOfALongPrefix_countsWithTheEndsOfItsRange() {
        WatchRequest request =
                WatchRequest.newBuilder().setPrefix(bytes("w".repeat(500_000))).build();
        Unread<?, ?> watch =
                new Unread<>(hog, LongboatGrpc.getWatchMethod()).send(request).half();
        watch.call.request(1);
        await().until(() -> watch.answers.get() == 1);
        assertThat(service.held()).isGreaterThan(1_500_000);
        hog.shutdownNow();
        service.awaitNothingHeld();
    }

    /// The request alone fits into the share of a connection. Even a branch that is not taken is
    /// kept while the transaction waits.
    @Test
    void transactionWithLongPrefixes_needsRoomForTheEndsOfItsRanges() {
        Transaction.Builder deletes = Transaction.newBuilder();
        for (int i = 0; i < 32; i++) {
            deletes.addOtherwiseBuilder().getDeleteRangeBuilder().setPrefix(bytes(i + "w".repeat(65_000)));
        }
        assertNeedsAnIdleServer(deletes.build());
    }

    /// The request alone fits into the share of a connection.
    @Test
    void transactionWithLongKeys_needsRoomForTheirCopies() {
        Transaction.Builder sets = Transaction.newBuilder();
        for (int i = 0; i < 48; i++) {
            sets.addThenBuilder().getSetBuilder().setKey(bytes(i + "w".repeat(65_000)));
        }
        assertNeedsAnIdleServer(sets.build());
    }

    private void assertNeedsAnIdleServer(Transaction transaction) {
        try (ConnectionBudget other = service.resources.budget().open()) {
            other.take(2 * MIB);
            assertThat(transact(transaction)).startsWith("RESOURCE_EXHAUSTED OVERLOADED {applied=no");
            other.give(2 * MIB);
        }
        service.awaitNothingHeld();
        assertThat(transact(transaction)).isEqualTo("OK");
        service.awaitNothingHeld();
    }

    private String transact(Transaction transaction) {
        return new Unread<>(hog, LongboatGrpc.getTransactMethod())
                .send(transaction)
                .half()
                .read();
    }

    @Test
    void requestThatNeverFits_isRefusedForGood_withTheLimitThatApplies() {
        Transaction.Builder set = Transaction.newBuilder();
        set.addThenBuilder().getSetBuilder().setKey(bytes("k")).setValue(bytes("v".repeat(6 * MIB)));
        assertThat(transact(set.build())).isEqualTo("INVALID_ARGUMENT VALUE_TOO_LARGE {applied=no, bytes_max=3932160}");
        service.awaitNothingHeld();
    }

    /// The request has a few bytes, but the keys that it has found wait with it for the store.
    @Test
    void sweepThatWaits_countsWithItsKeys() throws Exception {
        SimDisk disk = new SimDisk();
        CountDownLatch released = new CountDownLatch(1);
        try (OpenService hanging = OpenService.withBudget(disk, 20 * MIB);
                AutoCloseable _ = released::countDown) {
            for (int i = 0; i < 16; i++) {
                hanging.set(i + "k".repeat(60_000), "v");
            }
            disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(() -> OpenService.hold(released)))
                    .under("journal/"));
            SweepRequest all =
                    SweepRequest.newBuilder().setAll(true).setDelete(true).build();
            Unread<?, ?> first = new Unread<>(hanging.channel, LongboatGrpc.getSweepMethod())
                    .send(all)
                    .half();
            await().until(() -> hanging.held() > 2 * 16 * 60_000);
            hanging.resources.budget().open().take(10 * MIB);
            assertThat(OpenService.refused(() -> hanging.stub().sweep(all)))
                    .startsWith("RESOURCE_EXHAUSTED OVERLOADED {applied=no");
            released.countDown();
            assertThat(first.read()).isEqualTo("OK");
            await().until(() -> hanging.held() == 10 * MIB);
        }
    }

    /// Otherwise the server would go on reading such a connection at full speed.
    @Test
    void streamsForWhichNoReaderIsFree_areNotedAsRefused(@TempDir Path directory) throws Exception {
        CountDownLatch released = new CountDownLatch(1);
        try (OpenService busy = OpenService.at(directory.resolve("busy"));
                AutoCloseable _ = released::countDown) {
            busy.set("r", "v");
            AtomicInteger refusals = new AtomicInteger();
            busy.resources
                    .budget()
                    .connectionBudgets()
                    .forEach(connectionBudget -> connectionBudget.whenRefused(refusals::incrementAndGet));
            busy.readers.execute(() -> OpenService.hold(released));
            busy.readers.execute(() -> OpenService.hold(released));
            for (int i = 0; i < 30; i++) {
                var _ = range(busy.channel);
            }
            assertThat(range(busy.channel).read()).startsWith("RESOURCE_EXHAUSTED OVERLOADED");
            assertThat(refusals).hasPositiveValue();
        }
    }

    @Test
    void uploadsThatHang_takeWhatHasCome_andNotWhatMay() {
        for (int i = 0; i < 100; i++) {
            new Unread<>(hog, LongboatGrpc.getSetStreamMethod()).send(head("u".repeat(5_000) + i));
        }
        await().until(() -> service.held() >= 1_000_000);
        assertThat(service.held()).isLessThan(2 * MIB);
        othersAreServed();
    }

    /// The key is in the head, and in the put that waits for its value.
    @Test
    void uploadThatHangs_countsItsKeyTwice() {
        new Unread<>(hog, LongboatGrpc.getSetStreamMethod()).send(head("u".repeat(60_000)));
        await().until(() -> service.held() > 120_000);
    }

    /// Each of its pieces keeps a whole segment of the journal, with all the garbage in it.
    @Test
    void uploadThatDrips_endsWhenTheStoreNeedsTheRoom(@TempDir Path directory) {
        try (OpenService small = withQuota(directory)) {
            Unread<SetStreamRequest, ?> upload =
                    new Unread<>(small.channel, LongboatGrpc.getSetStreamMethod()).send(head("u"));
            upload.send(chunk(MIB));

            // The store is filled again if it was full only until its garbage was collected.
            StallTimeout stallTimeout =
                    new StallTimeout(small.resources.budget(), Duration.ofDays(1), Duration.ofSeconds(1));
            await().until(() -> {
                while (!upload.ended.isDone() && takesPuts(small, 10)) {
                    upload.send(chunk(MIB));
                }
                stallTimeout.look();
                return upload.ended.isDone();
            });

            assertThat(upload.read()).startsWith("RESOURCE_EXHAUSTED QUOTA_REACHED");
            await().until(() -> takesPuts(small, 1));
        }
    }

    @Test
    void rangeThatIsReadSlowly_endsWhenTheStoreNeedsItsFiles(@TempDir Path directory) {
        endsWhenTheStoreNeedsItsFiles(directory, this::range);
    }

    @Test
    void watchThatIsReadSlowly_endsWhenTheStoreNeedsItsFiles(@TempDir Path directory) {
        WatchRequest request = WatchRequest.newBuilder()
                .setPrefix(bytes("r"))
                .setFromRevision(1)
                .build();
        endsWhenTheStoreNeedsItsFiles(
                directory,
                channel -> new Unread<>(channel, LongboatGrpc.getWatchMethod())
                        .send(request)
                        .half());
    }

    /// The reader never stands still for as long as the timeout allows, which is 600 looks.
    private static void endsWhenTheStoreNeedsItsFiles(Path directory, Function<ManagedChannel, Unread<?, ?>> reading) {
        try (OpenService small = withQuota(directory)) {
            small.store.commit(dev.longboat.api.Transaction.of(IntStream.range(0, 30)
                    .mapToObj(i -> new dev.longboat.api.Operation.Put(Key.of("r" + i), NewValue.of(pattern(MIB, i))))
                    .toArray(dev.longboat.api.Operation[]::new)));
            Unread<?, ?> reader = reading.apply(small.channel);
            await().until(() -> small.held() >= MIB);
            for (int i = 0; takesPut(small, "filler" + i); i++) {
                assertThat(i).isLessThan(50);
            }
            try (Snapshot likeTheReader = small.store.snapshot()) {
                IntStream.range(0, 30).forEach(i -> small.store.delete(Key.of("r" + i)));
                await().until(likeTheReader::isInTheWay);
            }
            assertThat(takesPuts(small, 1)).isFalse();

            StallTimeout stallTimeout =
                    new StallTimeout(small.resources.budget(), Duration.ofMinutes(10), Duration.ofSeconds(1));
            AtomicInteger looks = new AtomicInteger();
            await().until(() -> {
                for (int i = 0; i < 10 && looks.incrementAndGet() < 400; i++) {
                    stallTimeout.look();
                }
                return takesPuts(small, 1);
            });

            assertThat(reader.read()).startsWith("UNAVAILABLE CALLER_SILENT");
        }
    }

    private static OpenService withQuota(Path directory) {
        return OpenService.with(
                directory,
                options -> options.retention(Retention.newest())
                        .segmentBytes(10 * MIB)
                        .quotaBytes(48 * MIB));
    }

    private static SetStreamRequest chunk(int bytes) {
        return SetStreamRequest.newBuilder()
                .setChunk(ByteString.copyFrom(pattern(bytes, 1)))
                .build();
    }

    private static boolean takesPuts(OpenService service, int count) {
        return IntStream.range(0, count).allMatch(_ -> takesPut(service, "other"));
    }

    private static boolean takesPut(OpenService service, String key) {
        try {
            service.store.put(Key.of(key), pattern(MIB, 1));
            return true;
        } catch (ResourceExhaustedException _) {
            return false;
        }
    }

    @Test
    void uploadWithLittleRoom_goesSlower_andIsNotRefused(@TempDir Path directory) {
        try (OpenService narrow = OpenService.withBudget(directory, 4 * MIB)) {
            ManagedChannel channel = narrow.connect();
            Unread<SetStreamRequest, ?> upload =
                    new Unread<>(channel, LongboatGrpc.getSetStreamMethod()).send(head("u"));
            for (int i = 0; i < 36; i++) {
                upload.send(SetStreamRequest.newBuilder()
                        .setChunk(ByteString.copyFrom(pattern(256 << 10, i)))
                        .build());
            }
            upload.half();

            await().until(() -> upload.ended.isDone() || narrow.store.get("u").isPresent());
            assertThat(narrow.store.get("u")).isPresent();
            channel.shutdownNow();
        }
    }

    @Test
    void uploadThatHangs_isCutOff_andNotDone() {
        Unread<SetStreamRequest, ?> upload = new Unread<>(hog, LongboatGrpc.getSetStreamMethod())
                .send(head("u"))
                .send(SetStreamRequest.newBuilder()
                        .setChunk(ByteString.copyFrom(pattern(100_000, 1)))
                        .build());
        lookUntil(upload.ended::isDone);
        assertThat(upload.ended.join()).startsWith("UNAVAILABLE CALLER_SILENT {applied=no");
        service.awaitNothingHeld();
    }

    private static SetStreamRequest head(String key) {
        return SetStreamRequest.newBuilder()
                .setHead(SetStreamHead.newBuilder().setKey(bytes(key)))
                .build();
    }

    @Test
    void rangesThatNobodyReads_useUpTheirOwnShare() {
        for (int i = 0; i < 200; i++) {
            range(hog);
        }
        othersAreServed();
        assertThat(service.resources.budget().bytesHeld()).isLessThan(10 * MIB);
    }

    @Test
    void readsThatWaitForTheDisk_leavePlacesToOthers() {
        CountDownLatch disk = new CountDownLatch(1);
        service.readers.execute(() -> OpenService.hold(disk));
        service.readers.execute(() -> OpenService.hold(disk));
        for (int i = 0; i < 110; i++) {
            stat(hog);
        }
        await().until(() -> service.resources.statistics().errors().sum() > 0);
        Unread<StatRequest, ?> other = stat(service.channel);
        service.set("behind", "it"); // So the server has seen the request before.
        disk.countDown();
        assertThat(other.read()).isEqualTo("OK");
    }

    private static Unread<StatRequest, ?> stat(ManagedChannel channel) {
        return new Unread<>(channel, LongboatGrpc.getStatMethod())
                .send(StatRequest.getDefaultInstance())
                .half();
    }

    /// G5. The range's snapshot is released immediately. The caller learns the reason when it reads
    /// on.
    @Test
    void rangeThatNobodyReads_isCutOff_andSaysSo() {
        Unread<RangeRequest, ?> range = range(hog);
        lookUntil(() -> service.resources.statistics().errors().sum() == 1);
        assertThat(range.read()).startsWith("UNAVAILABLE CALLER_SILENT");
        assertThat(range.answers.get()).isPositive();
    }

    @Test
    void sessionsWhoseAnswersNobodyReads_useUpTheirOwnShare() {
        service.set("v", pattern(60_000, 1));
        for (int s = 0; s < 100; s++) {
            Unread<SessionRequest, ?> session = new Unread<>(hog, LongboatGrpc.getSessionMethod());
            for (int i = 1; i <= 40; i++) {
                session.send(SessionRequest.newBuilder()
                        .setId(i)
                        .setGet(GetRequest.newBuilder().setKey(bytes("v")))
                        .build());
            }
        }
        await().until(() -> service.resources.budget().bytesHeld() > 2 * MIB || isRefusing());
        othersAreServed();
        assertThat(service.resources.budget().bytesHeld()).isLessThan(10 * MIB);
    }

    /// Whether somebody has asked for more than his share. The transport may have taken the rest of
    /// the answers since.
    private boolean isRefusing() {
        return service.resources.statistics().errors().sum() > 0;
    }

    @Test
    void watchOfAnother_goesOn_whileReadersStandStill() {
        Unread<WatchRequest, ?> watch = new Unread<>(service.channel, LongboatGrpc.getWatchMethod())
                .send(WatchRequest.newBuilder().setPrefix(bytes("job/")).build())
                .half();
        watch.call.request(Integer.MAX_VALUE);
        for (int i = 0; i < 200; i++) {
            range(hog);
        }
        await().until(() -> watch.answers.get() == 1);
        service.set("job/1", "x");
        await().until(() -> watch.answers.get() == 2);
        assertThat(watch.ended).isNotDone();
    }

    @Test
    void quietWatchesAndIdleSessions_stay() {
        Unread<WatchRequest, ?> watch = new Unread<>(hog, LongboatGrpc.getWatchMethod())
                .send(WatchRequest.newBuilder().setPrefix(bytes("job/")).build())
                .half();
        watch.call.request(Integer.MAX_VALUE);
        await().until(() -> watch.answers.get() == 1);
        Unread<SessionRequest, ?> session = new Unread<>(hog, LongboatGrpc.getSessionMethod())
                .send(SessionRequest.newBuilder()
                        .setId(1)
                        .setGet(GetRequest.newBuilder().setKey(bytes("x")))
                        .build());
        session.call.request(Integer.MAX_VALUE);
        await().until(() -> session.answers.get() == 1);
        StallTimeout stallTimeout = service.stallTimeout();
        for (int i = 0; i < 100; i++) {
            stallTimeout.look();
        }
        service.set("job/1", "x");
        await().until(() -> watch.answers.get() == 2);
        assertThat(session.half().read()).isEqualTo("OK");
    }

    /// An empty item has two bytes on the wire, and is an object on the heap.
    @Test
    void itemsOfAList_countAsTheObjectsThatTheyAre() {
        new Unread<>(hog, LongboatGrpc.getTransactMethod())
                .send(Transaction.newBuilder()
                        .addAllThen(Collections.nCopies(10_000, Operation.getDefaultInstance()))
                        .build());
        await().until(() -> service.held() > 400_000);
    }
}

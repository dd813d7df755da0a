package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.pattern;
import static dev.longboat.grpc.server.OpenService.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.SessionHeader;
import dev.longboat.calls.StreamControl;
import dev.longboat.grpc.method.Received;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.Operation;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.StatRequest;
import dev.longboat.proto.v1.Transaction;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimDisk;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a session keeps many operations in flight, answers each one once, keeps the order of
/// writes and bounds what it holds. Method: one raw client call, so that the test decides when
/// answers are read.
final class SessionTest {
    private OpenService service;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.at(directory.resolve("store"));
    }

    @AfterEach
    void close() {
        service.close();
    }

    /// G4. Another thread may end the session while a request is on its way to it. The caller is
    /// told that requests without an answer were not begun.
    @Test
    void requestThatArrivesBehindTheEnd_isNotBegun() {
        service.set("k", "value");
        ServerCall.Listener<Received<SessionItem>> session = new SessionMethod(
                        service.resources, NativeOperations.of(service.resources))
                .startCall(new RecordedCall<>(service.resources.budget().open()), new Metadata());
        service.resources.draining().begin();
        DeleteRequest delete = DeleteRequest.newBuilder().setKey(bytes("k")).build();
        session.onMessage(new Received.Message<>(new SessionItem(1, new SessionItem.Request.Delete(delete)), 10));
        service.set("behind it", "value");
        assertThat(service.get("k").hasVersion()).isTrue();
    }

    /// gRPC accepts no message and no status from two threads at once. So a thread that ends a
    /// session leaves the status to the thread that is sending.
    @Test
    void sessionThatEndsWhileAnAnswerIsSent_isClosedBehindIt() {
        RecordedCall<SessionItem> call =
                new RecordedCall<>(service.resources.budget().open());
        ServerCall.Listener<Received<SessionItem>> session = new SessionMethod(
                        service.resources, NativeOperations.of(service.resources))
                .startCall(call, new Metadata());
        call.whileSending = () -> session.onMessage(item(0));
        session.onMessage(item(1));
        assertThat(call.events)
                .containsExactly("sending", "sent", "INVALID_ARGUMENT SESSION_ID_INVALID {applied=unknown, id=0}");
    }

    @Test
    void requestForWhichThereIsNoRoom_slowsItsConnectionDown() {
        Streams streams = new Streams();
        ConnectionBudget connectionBudget = service.resources.budget().open();
        ServerCall.Listener<Received<SessionItem>> session = new SessionMethod(
                        service.resources, NativeOperations.of(service.resources))
                .startCall(new RecordedCall<>(connectionBudget, streams), new Metadata());
        session.onMessage(item(1));
        assertThat(streams.slowed).hasValue(0);

        long all = connectionBudget.room();
        connectionBudget.take(all);
        session.onMessage(item(2));
        connectionBudget.give(all);
        assertThat(streams.slowed).hasValue(1);
    }

    @Test
    void furtherRequest_isTakenInTheTurnOfItsConnection() {
        Streams streams = new Streams();
        RecordedCall<SessionItem> call =
                new RecordedCall<>(service.resources.budget().open(), streams);
        new SessionMethod(service.resources, NativeOperations.of(service.resources))
                .startCall(call, new Metadata())
                .onMessage(item(1));
        assertThat(call.requested).isEqualTo(1);

        streams.turn.forEach(Runnable::run);
        assertThat(call.requested).isEqualTo(2);
    }

    @Test
    void bundle_isOneRequestOfTheStream_andItsAnswersShareAMessage() {
        Streams streams = new Streams();
        ConnectionBudget budget = service.resources.budget().open();
        RecordedCall<SessionItem> call = new RecordedCall<>(budget, streams);
        ServerCall.Listener<Received<SessionItem>> session = new SessionMethod(
                        service.resources, NativeOperations.of(service.resources))
                .startCall(call, SessionHeader.bundled());

        session.onMessage(bundle());
        assertThat(budget.bytesHeld()).isPositive();
        streams.turn.forEach(Runnable::run);

        assertThat(call.events).containsExactly("sending", "sent");
        assertThat(call.requested).isEqualTo(2);
        assertThat(budget.bytesHeld()).isZero();
    }

    @Test
    void bundle_thatWasNotGranted_endsTheSession() {
        RecordedCall<SessionItem> call =
                new RecordedCall<>(service.resources.budget().open());

        new SessionMethod(service.resources, NativeOperations.of(service.resources))
                .startCall(call, SessionHeader.multiplexed())
                .onMessage(bundle());

        assertThat(call.events).containsExactly("INVALID_ARGUMENT MESSAGE_MALFORMED {applied=no}");
    }

    private static Received<SessionItem> bundle() {
        var get = new SessionItem.Request.Get(
                GetRequest.newBuilder().setKey(bytes("none")).build());
        List<SessionItem> more = List.of(new SessionItem(2, get), new SessionItem(3, get));
        return new Received.Message<>(new SessionItem(1, get, 0, false, "", more), 30);
    }

    /// Counts refusals, and keeps work for the next turn.
    private static final class Streams implements StreamControl {
        private final AtomicInteger slowed = new AtomicInteger();
        private final List<Runnable> turn = new CopyOnWriteArrayList<>();

        @Override
        public int beginning() {
            return 0;
        }

        @Override
        public void admit(int stream) {}

        @Override
        public void tellBytesLeft(int stream, LongConsumer told) {}

        @Override
        public void drop(int stream) {}

        @Override
        public void slowDown() {
            slowed.incrementAndGet();
        }

        @Override
        public void inTurn(Runnable work) {
            turn.add(work);
        }

        @Override
        public void soon(Runnable work) {
            turn.add(work);
        }
    }

    private static Received<SessionItem> item(long id) {
        GetRequest get = GetRequest.newBuilder().setKey(bytes("none")).build();
        return new Received.Message<>(new SessionItem(id, new SessionItem.Request.Get(get)), 10);
    }

    /// G2.
    @Test
    void writesOfOneKey_commitInTheOrderOfSending() {
        Session session = new Session();
        session.call.request(Integer.MAX_VALUE);
        for (int i = 1; i <= 5000; i++) {
            session.send(set(i, "k", "value " + i));
        }
        session.call.halfClose();
        assertThat(session.ended.join()).isEqualTo("OK");
        assertThat(session.answers).hasSize(5000);
        for (int i = 1; i <= 5000; i++) {
            assertThat(session.answer(i).getSet().getWritten().getVersion()).isEqualTo(i);
        }
        assertThat(service.get("k").getValue()).isEqualTo(bytes("value 5000"));
        service.awaitNothingHeld();
    }

    /// G2. A long value goes to the journal in pieces before its commit; a short one that follows
    /// does not pass it.
    @Test
    void shortWriteBehindALongOne_commitsAfterIt() {
        Session session = new Session();
        session.call.request(Integer.MAX_VALUE);
        for (int i = 1; i <= 20; i += 2) {
            session.send(request(i)
                    .setSet(SetRequest.newBuilder()
                            .setKey(bytes("k"))
                            .setValue(ByteString.copyFrom(pattern(3 << 20, i)))));
            session.send(set(i + 1, "k", "short " + i));
        }
        session.call.halfClose();
        assertThat(session.ended.join()).isEqualTo("OK");
        for (int i = 1; i <= 20; i++) {
            assertThat(session.answer(i).getSet().getWritten().getVersion()).isEqualTo(i);
        }
        assertThat(service.get("k").getValue()).isEqualTo(bytes("short 19"));
    }

    @Test
    void everyOperation_isAnsweredInItsField() {
        Session session = new Session();
        session.call.request(Integer.MAX_VALUE);
        session.send(set(1, "k", "v"));
        session.awaitAnswers(1);
        session.send(request(2).setGet(GetRequest.newBuilder().setKey(bytes("k"))));
        session.send(request(3).setDelete(DeleteRequest.newBuilder().setKey(bytes("none"))));
        session.send(request(4)
                .setTransact(Transaction.newBuilder()
                        .addThen(Operation.newBuilder()
                                .setGet(GetRequest.newBuilder().setKey(bytes("k"))))));
        session.send(request(5).setStat(StatRequest.getDefaultInstance()));
        session.send(request(6));
        session.send(set(7, "", "no key"));
        session.send(request(-1).setGet(GetRequest.newBuilder().setKey(bytes("none"))));
        session.call.halfClose();
        assertThat(session.ended.join()).isEqualTo("OK");
        assertThat(session.answer(2).getGet().getValue()).isEqualTo(bytes("v"));
        assertThat(session.answer(3).getDelete().getDeleted()).isFalse();
        assertThat(session.answer(4).getTransact().getResults(0).getGet().getValue())
                .isEqualTo(bytes("v"));
        assertThat(session.answer(5).getStat().getSets()).isEqualTo(1);
        assertThat(reason(session.answer(6).getError())).isEqualTo("OPERATION_MISSING {}");
        assertThat(reason(session.answer(7).getError())).isEqualTo("KEY_EMPTY {applied=no}");
        assertThat(session.answer(-1).getGet().hasVersion()).isFalse();
    }

    @Test
    void idsThatCannotBeTold_endTheSession() {
        Session session = new Session();
        session.call.request(Integer.MAX_VALUE);
        session.send(request(0).setGet(GetRequest.newBuilder().setKey(bytes("k"))));
        assertThat(session.ended.join()).isEqualTo("INVALID_ARGUMENT SESSION_ID_INVALID {applied=no, id=0}");
    }

    /// G3. The server stops reading from a caller that sends and does not read. Once the caller
    /// reads, everything is answered.
    @Test
    @Tag("ci")
    void callerThatDoesNotRead_holdsLittle() {
        service.set("big", pattern(60_000, 1));
        Session session = new Session();
        int count = 2000;
        for (int i = 1; i <= count; i++) {
            session.send(request(i).setGet(GetRequest.newBuilder().setKey(bytes("big"))));
        }
        session.call.halfClose();
        await().until(() -> service.resources.statistics().gets().sum() > 0);
        assertThat(service.set("other", "client").getWritten().getRevision()).isEqualTo(3);
        assertThat(service.resources.statistics().gets().sum()).isLessThan(count / 2);
        session.call.request(Integer.MAX_VALUE);
        assertThat(session.ended.join()).isEqualTo("OK");
        assertThat(session.answers).hasSize(count);
    }

    /// G5.
    @Test
    void sessionThatIsCancelled_givesEverythingBack() {
        Session session = new Session();
        for (int i = 1; i <= 200; i++) {
            session.send(set(i, "k" + i, new String(new char[5000])));
        }
        session.call.cancel("gone", null);
        session.ended.join();
        service.awaitNothingHeld();
        assertThat(service.set("other", "client").getWritten().getVersion()).isEqualTo(1);
    }

    @Test
    void budgetThatIsTaken_failsTheOperationAlone() {
        Session session = new Session();
        session.call.request(Integer.MAX_VALUE);
        session.send(set(3, "k", "before"));
        session.awaitAnswers(1);
        ConnectionBudget taken = service.resources.budget().open();
        taken.take(service.resources.budget().bytesMax() + ConnectionBudget.OWN_BYTES);
        List<ConnectionBudget> connectionBudgets =
                List.copyOf(service.resources.budget().connectionBudgets());
        connectionBudgets.forEach(connectionBudget -> connectionBudget.take(ConnectionBudget.OWN_BYTES - 2500));
        session.send(set(1, "k", "x".repeat(3000)));
        session.awaitAnswers(2);
        session.send(set(2, "k", "small"));
        session.call.halfClose();
        assertThat(session.ended.join()).isEqualTo("OK");
        assertThat(reason(session.answer(1).getError()))
                .isEqualTo("OVERLOADED {applied=no, limit=bytes under way for this connection}");
        assertThat(session.answer(1).getError().getDetailsCount()).isEqualTo(2);
        assertThat(session.answer(2).hasSet()).isTrue();
        connectionBudgets.forEach(connectionBudget -> connectionBudget.give(ConnectionBudget.OWN_BYTES - 2500));
    }

    /// G4. The request is refused when it has arrived completely, because only then its id is
    /// known.
    @Test
    void longRequestThatFindsNoRoomWhileItComes_isRefusedAlone() {
        Session session = new Session();
        session.call.request(Integer.MAX_VALUE);
        session.send(set(1, "k", "before"));
        session.awaitAnswers(1);
        ConnectionBudget taken = service.resources.budget().open();
        long all = service.resources.budget().bytesMax() + ConnectionBudget.OWN_BYTES;
        taken.take(all);
        for (int i = 2; i <= 20; i += 2) {
            session.send(set(i, "k", "x".repeat(300_000)));
            session.send(set(i + 1, "k", "small " + i));
        }
        session.awaitAnswers(21);
        taken.give(all);
        session.send(set(22, "k", "x".repeat(300_000)));
        session.call.halfClose();
        assertThat(session.ended.join()).isEqualTo("OK");
        for (int i = 2; i <= 20; i += 2) {
            assertThat(reason(session.answer(i).getError()))
                    .isEqualTo("OVERLOADED {applied=no, limit=bytes under way for this connection}");
            assertThat(session.answer(i + 1).hasSet()).isTrue();
        }
        assertThat(session.answer(22).getSet().getWritten().getVersion()).isEqualTo(12);
        service.awaitNothingHeld();
    }

    /// A set of a few bytes takes far more than these on the heap while it waits. So the sets of
    /// one connection are refused before they fill the heap, even if the disk hangs.
    @Test
    @Tag("ci")
    void smallSetsThatWaitForTheDisk_areRefusedInTime() throws Exception {
        SimDisk disk = new SimDisk();
        CountDownLatch released = new CountDownLatch(1);
        try (OpenService small = OpenService.withBudget(disk, 5 << 20);
                AutoCloseable _ = released::countDown) {
            disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(() -> OpenService.hold(released)))
                    .under("journal/"));
            List<Session> sessions =
                    Stream.generate(() -> new Session(small)).limit(8).toList();
            for (Session session : sessions) {
                // All must have begun before the share is used up, or the last would be refused.
                session.call.request(Integer.MAX_VALUE);
                session.send(request(1).setGet(GetRequest.newBuilder().setKey(bytes("k"))));
                session.awaitAnswers(1);
            }
            for (Session session : sessions) {
                for (int i = 2; i <= 1024; i++) {
                    session.send(set(i, "k", "v"));
                }
            }
            await().until(() -> small.resources.statistics().errors().sum() > 0);
            released.countDown();
            sessions.forEach(session -> session.awaitAnswers(1024));
        }
    }

    private static SessionRequest.Builder request(long id) {
        return SessionRequest.newBuilder().setId(id);
    }

    private static SessionRequest.Builder set(long id, String key, String value) {
        return request(id).setSet(SetRequest.newBuilder().setKey(bytes(key)).setValue(ByteString.copyFromUtf8(value)));
    }

    /// A session as a client sees it. Safe for concurrent use.
    private final class Session extends ClientCall.Listener<SessionResponse> {
        final ClientCall<SessionRequest, SessionResponse> call;
        final Map<Long, SessionResponse> answers = new ConcurrentHashMap<>();
        final CompletableFuture<String> ended = new CompletableFuture<>();

        Session() {
            this(service);
        }

        Session(OpenService to) {
            call = to.channel.newCall(LongboatGrpc.getSessionMethod(), CallOptions.DEFAULT);
            call.start(this, new Metadata());
        }

        void send(SessionRequest.Builder request) {
            call.sendMessage(request.build());
        }

        void awaitAnswers(int count) {
            await().until(() -> answers.size() >= count);
        }

        SessionResponse answer(long id) {
            return answers.getOrDefault(id, SessionResponse.getDefaultInstance());
        }

        @Override
        public void onMessage(SessionResponse response) {
            assertThat(answers.put(response.getId(), response)).isNull();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            ended.complete(status.isOk() ? "OK" : reason(new StatusRuntimeException(status, trailers)));
        }
    }
}

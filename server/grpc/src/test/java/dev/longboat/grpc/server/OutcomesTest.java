package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.pattern;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.grpc.method.BatchPolicy;
import dev.longboat.grpc.method.BatchedMethod;
import dev.longboat.grpc.method.FailureReply;
import dev.longboat.grpc.method.Received;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.Condition;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.DeleteResponse;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.Operation;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.TransactResponse;
import dev.longboat.proto.v1.Transaction;
import dev.longboat.testkit.HangTimeout;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a committed write is reported as done, however full the budget is (G7). Method: another
/// connection holds the whole budget.
final class OutcomesTest {
    private static final int BYTES = 600_000;

    private OpenService service;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.at(directory.resolve("store"));
        service.set("k", pattern(BYTES, 1));
        service.resources.budget().open().take(service.resources.budget().bytesMax());
    }

    @AfterEach
    void close() {
        service.close();
    }

    private static SetRequest setReturningPrevious() {
        return SetRequest.newBuilder()
                .setKey(bytes("k"))
                .setValue(bytes("mine"))
                .setReturnPrevious(true)
                .build();
    }

    private static void isDoneWithoutThePrevious(SetResponse response) {
        assertThat(response.getWritten().getVersion()).isEqualTo(2);
        assertThat(response.getPrevious().getVersion().getValueBytes()).isEqualTo(BYTES);
        assertThat(response.getPrevious().getValueOmitted()).isTrue();
    }

    @Test
    void setWhoseAnswerHasNoRoom_isToldAsDone_withoutThePreviousValue() {
        isDoneWithoutThePrevious(service.stub().set(setReturningPrevious()));
    }

    @Test
    void deleteWhoseAnswerHasNoRoom_isToldAsDone_withoutThePreviousValue() {
        DeleteResponse response = service.stub()
                .delete(DeleteRequest.newBuilder()
                        .setKey(bytes("k"))
                        .setReturnPrevious(true)
                        .build());
        assertThat(response.getDeleted()).isTrue();
        assertThat(response.getPrevious().getValueOmitted()).isTrue();
    }

    @Test
    void swapWhoseAnswerHasNoRoom_isToldAsDone_withoutThePreviousValue() {
        TransactResponse response = service.stub()
                .transact(Transaction.newBuilder()
                        .addConditions(Condition.newBuilder()
                                .setKey(bytes("k"))
                                .setComparison(Condition.Comparison.EQUAL)
                                .setVersion(1))
                        .addThen(Operation.newBuilder().setSet(setReturningPrevious()))
                        .build());
        assertThat(response.getSucceeded()).isTrue();
        isDoneWithoutThePrevious(response.getResults(0).getSet());
    }

    @Test
    void setOfASession_isToldAsDone_withoutThePreviousValue() {
        CompletableFuture<SessionResponse> answer = new CompletableFuture<>();
        StreamObserver<SessionRequest> session = LongboatGrpc.newStub(service.channel)
                .session(new StreamObserver<>() {
                    @Override
                    public void onNext(SessionResponse response) {
                        answer.complete(response);
                    }

                    @Override
                    public void onError(Throwable thrown) {
                        answer.completeExceptionally(thrown);
                    }

                    @Override
                    public void onCompleted() {}
                });
        session.onNext(SessionRequest.newBuilder()
                .setId(1)
                .setSet(setReturningPrevious())
                .build());
        isDoneWithoutThePrevious(answer.join().getSet());
        session.onCompleted();
    }

    @Test
    void writeThatCannotBeAnswered_isStillToldAsDone() {
        Failure failure = Failure.of(ErrorReason.CORRUPTION, "the previous value is damaged")
                .applied();
        assertThat(failure.metadata()).containsEntry("applied", "yes");
        assertThat(failure.applied()).isSameAs(failure);
    }

    @Test
    void writeThatFindsNoRoom_isRefused_andNotDone() {
        String refused = OpenService.refused(() -> service.set("k", new byte[BYTES]));
        assertThat(refused).startsWith("RESOURCE_EXHAUSTED OVERLOADED {applied=no");
        assertThat(service.store
                        .get(dev.longboat.api.Key.of("k"))
                        .orElseThrow()
                        .version()
                        .version())
                .isEqualTo(1);
    }

    /// `StallTimeout` may find a request unfinished, and cut it off just after it has arrived
    /// completely.
    @Test
    void callThatIsCutOffTooLate_isToldItsOutcome() {
        RecordedCall<String> call =
                new RecordedCall<>(service.resources.budget().open());
        List<Responder> begun = new ArrayList<>();
        ServerCall.Listener<Received<String>> listener = new UnaryMethod<String>(
                        service.resources, (_, responder) -> begun.add(responder))
                .startCall(call, new Metadata());
        listener.onMessage(new Received.Message<>("a write", 10));
        listener.onHalfClose();
        ((ActiveCall) listener).cutOff(Failure.of(ErrorReason.CALLER_SILENT, "too late"));
        begun.getFirst().done(Reply.of(SetResponse.getDefaultInstance()));
        assertThat(call.events).containsExactly("sending", "sent", "OK");
    }

    /// The next request finds no room while a batch is being committed. That ends the call, but
    /// only after the answers.
    @Test
    void batchUnderWay_isToldItsOutcome_whenTheNextRequestHasNoRoom() {
        RecordedCall<String> call =
                new RecordedCall<>(service.resources.budget().open());
        CompletableFuture<ReplySource> committed = new CompletableFuture<>();
        ServerCall.Listener<Received<String>> listener = new BatchedMethod<String>(
                        service.resources, BatchPolicy.asTheyCome(10), (_, _, _) -> committed, FailureReply.NONE)
                .startCall(call, new Metadata());
        listener.onMessage(new Received.Message<>("a write", 10));
        ((ActiveCall) listener).cutOff(Failure.overloaded("bytes", 1));
        committed.complete(ReplySource.ofDoneWork(
                List.of(Reply.of(SetResponse.getDefaultInstance())).iterator()));
        await().untilAsserted(() -> assertThat(call.events)
                .containsExactly("sending", "sent", "RESOURCE_EXHAUSTED OVERLOADED {limit=bytes}"));
    }

    /// Returns a transaction that gathers far more than was reserved for it, with a value that is
    /// on the disk.
    private Transaction.Builder gatheringLongKeys() {
        service.store.put("l".repeat(60_000), "value");
        return Transaction.newBuilder()
                .addThen(Operation.newBuilder().setGet(GetRequest.newBuilder().setKey(bytes("k"))))
                .addThen(Operation.newBuilder()
                        .setRange(
                                RangeRequest.newBuilder().setPrefix(bytes("l")).setLimit(1)));
    }

    /// G3. No reader is free, so the results would have to wait in memory.
    @Test
    void transactionsWhoseResultsHaveNoRoom_areAnsweredWithoutWaiting() {
        Transaction reading = gatheringLongKeys().build();
        Transaction writing = reading.toBuilder()
                .addThen(Operation.newBuilder().setSet(SetRequest.newBuilder().setKey(bytes("new"))))
                .build();
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        service.readers.execute(answered::join);
        service.readers.execute(answered::join);
        try {
            LongboatGrpc.LongboatBlockingStub stub =
                    service.stub().withDeadlineAfter(HangTimeout.SECONDS, TimeUnit.SECONDS);
            assertThat(OpenService.refused(() -> stub.transact(reading)))
                    .startsWith("RESOURCE_EXHAUSTED OVERLOADED {applied=no");
            TransactResponse done = stub.transact(writing);
            assertThat(done.getResults(0).getGet().getValueOmitted()).isTrue();
            assertThat(done.getResults(1).getRange().getMore()).isTrue();
            assertThat(done.getResults(2).getSet().getWritten().getVersion()).isEqualTo(1);
        } finally {
            answered.complete(true);
        }
    }

    /// A range with a limit never takes more room than a range without one.
    @Test
    void transactionWithALongLimit_findsRoom(@TempDir Path directory) {
        try (OpenService small = OpenService.withBudget(directory.resolve("small"), 20 << 20)) {
            TransactResponse response = small.stub()
                    .transact(Transaction.newBuilder()
                            .addThen(Operation.newBuilder()
                                    .setRange(RangeRequest.newBuilder()
                                            .setPrefix(bytes("user/"))
                                            .setLimit(100_000)))
                            .build());
            assertThat(response.getResults(0).getRange().getCount()).isZero();
        }
    }
}

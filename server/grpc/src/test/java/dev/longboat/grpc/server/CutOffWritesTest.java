package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.engine.StoreOptions;
import dev.longboat.grpc.method.BatchPolicy;
import dev.longboat.grpc.method.BatchedMethod;
import dev.longboat.grpc.method.FailureReply;
import dev.longboat.grpc.method.Received;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.SetStreamHead;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: a stream that ends before its writes are answered says that they may have been applied
/// (G4). Method: calls without a transport, and one thread.
final class CutOffWritesTest {
    private final StillService service = new StillService(StoreOptions.tiny());
    private final CompletableFuture<ReplySource> committed = new CompletableFuture<>();

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void uploadThatIsCutOffDuringItsCommit_mayHaveBeenApplied() {
        RecordedCall<UploadPart> call = new RecordedCall<>(service.connectionBudget);
        ServerCall.Listener<Received<UploadPart>> listener =
                new SetStreamMethod(service.resources).startCall(call, new Metadata());
        SetStreamHead head = SetStreamHead.newBuilder().setKey(bytes("k")).build();
        listener.onMessage(new Received.Message<>(new UploadPart.Head(head), 3));
        Runnable cutOff = () -> ((ActiveCall) listener).cutOff(Failure.of(ErrorReason.UNAUTHENTICATED, "expired"));
        service.disk.plan(
                Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(cutOff)).under("journal/"));

        listener.onHalfClose();

        assertThat(service.store.get(Key.of("k"))).isPresent();
        assertThat(call.events).containsExactly("UNAUTHENTICATED UNAUTHENTICATED {applied=unknown}");
    }

    @Test
    void batchThatFails_tellsItsOwnFailure_thoughALaterRequestWasRefusedBefore() {
        RecordedCall<String> call = new RecordedCall<>(service.connectionBudget);
        ServerCall.Listener<Received<String>> listener = batchUnderWay(call);

        listener.onMessage(new Received.Unreadable<>(Failure.of(ErrorReason.MESSAGE_MALFORMED, "garbage")));
        committed.completeExceptionally(new RefusedException(Failure.of(ErrorReason.STORE_FAILED, "no sync")));
        listener.onComplete();

        assertThat(call.events).containsExactly("UNAVAILABLE STORE_FAILED {applied=unknown}");
    }

    @Test
    void batchWhoseAnswersAreNotRead_isCutOff_andMayHaveBeenApplied() {
        RecordedCall<String> call = new RecordedCall<>(service.connectionBudget);
        call.ready = false;
        ServerCall.Listener<Received<String>> listener = batchUnderWay(call);
        committed.complete(ReplySource.ofDoneWork(
                List.of(Reply.of(SetResponse.getDefaultInstance())).iterator()));
        runReaders();

        ((ActiveCall) listener).cutOff(Failure.of(ErrorReason.CALLER_SILENT, "nothing is read"));
        runReaders();
        listener.onComplete();

        assertThat(call.events).containsExactly("UNAVAILABLE CALLER_SILENT {applied=unknown}");
    }

    /// Begins a call with one batch, which is under way until the test completes `committed`.
    private ServerCall.Listener<Received<String>> batchUnderWay(RecordedCall<String> call) {
        ServerCall.Listener<Received<String>> listener = new BatchedMethod<String>(
                        service.resources, BatchPolicy.asTheyCome(10), (_, _, _) -> committed, FailureReply.NONE)
                .startCall(call, new Metadata());
        listener.onMessage(new Received.Message<>("a write", 10));
        return listener;
    }

    private void runReaders() {
        while (!service.reads.isEmpty()) {
            service.reads.remove().run();
        }
    }
}

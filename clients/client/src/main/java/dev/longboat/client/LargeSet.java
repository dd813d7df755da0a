package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.SetStreamRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Status.Code;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Sends a value that is in memory but too long for one message. It sends a chunk whenever the
/// network is ready for one. Confined to the network's thread, which calls every method but
/// `start`.
final class LargeSet implements ClientResponseObserver<SetStreamRequest, SetResponse> {
    private static final int CHUNK_BYTES = 256 * 1024;

    private final CallDriver calls;
    private final Operation.Put set;
    private final ByteString value;
    private final Note note;
    private final SendTracer tracer = new SendTracer();
    private final WriteAttempt write;
    private final CompletableFuture<OperationResult.Put> future = new CompletableFuture<>();
    private @Nullable SetResponse answer;
    private boolean begun;
    private volatile boolean committing;
    private int sentBytes;

    private LargeSet(CallDriver calls, Operation.Put set, Note note) {
        this.calls = calls;
        this.set = set;
        this.note = note;
        var unused = WireEncoder.key(set.key()); // It is refused before the call begins.
        this.value = WireEncoder.value(set);
        this.write = new WriteAttempt(calls);
    }

    /// Sends the value as a part of the calling thread's change, and waits for the answer.
    static OperationResult.Put run(CallDriver calls, Operation.Put set) {
        Note note = calls.transactor().changes().chain().note();
        OperationResult.Put put = calls.run(() -> CallDriver.await(start(calls, set, note), Effect.WRITE));
        calls.transactor().changes().wrote(put.written().revision());
        return put;
    }

    /// Starts to send the value. If it fails before the last chunk was sent, certainly nothing was
    /// stored.
    static CompletableFuture<OperationResult.Put> start(CallDriver calls, Operation.Put set, Note note) {
        LargeSet upload = new LargeSet(calls, set, note);
        CallOptions options = CallDriver.callOptions(calls.deadline(set.value().size()), upload.tracer);
        ClientCall<SetStreamRequest, SetResponse> call =
                calls.channel().newCall(LongboatGrpc.getSetStreamMethod(), options);
        CallDriver.cancelWith(upload.future, call);
        ClientCalls.asyncClientStreamingCall(call, upload);
        return upload.future;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<SetStreamRequest> stream) {
        stream.setOnReadyHandler(() -> sendWhileReady(stream));
    }

    private void sendWhileReady(ClientCallStreamObserver<SetStreamRequest> stream) {

        while (stream.isReady() && !committing) {
            if (!begun) {
                begun = true;
                stream.onNext(
                        ValueUpload.head(set.key(), new Lifetime(set.lease(), set.ttlMillis()), value.size(), note));
            } else if (sentBytes < value.size()) {
                ByteString chunk = chunk(value, sentBytes);
                stream.onNext(SetStreamRequest.newBuilder().setChunk(chunk).build());
                sentBytes += chunk.size();
            } else {
                write.lastPart(set.key()).ifPresent(stream::onNext);
                committing = true;
                stream.onCompleted();
            }
        }
    }

    /// Returns the chunk of a value that begins at an offset.
    static ByteString chunk(ByteString value, int offset) {
        return value.substring(offset, offset + Math.min(value.size() - offset, CHUNK_BYTES));
    }

    @Override
    public void onNext(SetResponse response) {
        answer = response;
    }

    @Override
    public void onError(Throwable thrown) {
        LongboatException failure = calls.failure(thrown, Effect.WRITE, committing && tracer.sent());
        if (write.failed(failure) && !future.isDone()) {
            CallDriver.when(write.<SetResponse>resolve(failure, calls.deadline()), this::resolved, this::fail);
        } else {
            fail(failure);
        }
    }

    private void resolved(SetResponse response) {
        onNext(response);
        onCompleted();
    }

    private void fail(Throwable failure) {
        Delivery.run(() -> future.completeExceptionally(failure));
    }

    @Override
    public void onCompleted() {
        Delivery.run(this::complete);
    }

    private void complete() {
        if (answer == null) {
            future.completeExceptionally(Failures.local(
                    Code.INTERNAL, "the server ended the call without an answer", Effect.WRITE, committing));
        } else {
            future.complete(WireDecoder.set(answer));
        }
    }
}

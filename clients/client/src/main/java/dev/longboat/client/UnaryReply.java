package dev.longboat.client;

import io.grpc.ClientCall;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/// The answer to a call that has only one. It is gathered on the network thread, so a caller who
/// waits for it is woken once, and not for the headers, the message and the end. Safe for
/// concurrent use by that thread and one caller.
final class UnaryReply<R> implements StreamObserver<R> {
    private final ClientCall<?, R> call;
    private final CompletableFuture<R> whole = new CompletableFuture<>();
    private @Nullable R message;

    private UnaryReply(ClientCall<?, R> call) {
        this.call = call;
    }

    /// Starts a call with its request.
    static <Q, R> UnaryReply<R> to(ClientCall<Q, R> call, Q request) {
        UnaryReply<R> answer = new UnaryReply<>(call);
        ClientCalls.asyncUnaryCall(call, request, answer);
        return answer;
    }

    ClientCall<?, R> call() {
        return call;
    }

    /// Completes when the call has ended, and fails with its status.
    CompletableFuture<R> whole() {
        return whole;
    }

    /// Waits until the call has ended. An interrupt cancels it, and is kept for the caller.
    ///
    /// @throws CompletionException with the status of a call that has failed
    R await() {
        try {
            return whole.get();
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            call.cancel("interrupted while waiting for an answer", e);
            return whole.join(); // Only then is it known whether anything was sent.
        }
    }

    @Override
    public void onNext(R value) {
        message = value;
    }

    @Override
    public void onError(Throwable thrown) {
        whole.completeExceptionally(thrown);
    }

    @Override
    public void onCompleted() {
        if (message == null) {
            onError(Status.INTERNAL
                    .withDescription("the server ended the call without an answer")
                    .asRuntimeException());
        } else {
            whole.complete(message);
        }
    }
}

package dev.longboat.client;

import dev.longboat.api.Key;
import dev.longboat.api.Outcome;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SetStreamRequest;
import dev.longboat.proto.v1.Transaction;
import io.grpc.CallOptions;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One attempt of a put, a delete or a transaction. It gives the request an id, and if the answer
/// is lost, it asks the cluster for the outcome (K18). Safe for concurrent use.
final class WriteAttempt {
    /// How long one question may take. The node that it has reached may hang too.
    private static final long QUESTION_MS = 3000;

    private static final long PAUSE_MS_MAX = 200;

    private final CallDriver calls;
    private final WriteIdDriver ids;

    /// The request with its id; null while it has none.
    private volatile @Nullable Object identified;

    private volatile long termOfId;

    WriteAttempt(CallDriver calls) {
        this.calls = calls;
        this.ids = calls.writeIds();
    }

    /// Returns whether a request is of a kind that can have an id.
    static boolean takesId(Object request) {
        return request instanceof SetRequest || request instanceof DeleteRequest || request instanceof Transaction;
    }

    /// Returns a request with an id of the present term, if the request and the cluster take one.
    <Q> Q identify(Q request) {
        return identify(request, ids.term());
    }

    /// Returns a request with an id of this term; as it is for the term 0.
    @SuppressWarnings("unchecked") // Each case keeps the type.
    <Q> Q identify(Q request, long term) {
        if (term == 0) {
            return request;
        }
        termOfId = term;
        return (Q)
                switch (request) {
                    case SetRequest set ->
                        keep(set.toBuilder().setWriteId(ids.next(term)).build());
                    case DeleteRequest delete ->
                        keep(delete.toBuilder().setWriteId(ids.next(term)).build());
                    case Transaction all ->
                        keep(all.toBuilder().setWriteId(ids.next(term)).build());
                    case SessionRequest item
                    when item.hasSet() ->
                        item.toBuilder().setSet(identify(item.getSet(), term)).build();
                    case SessionRequest item
                    when item.hasDelete() ->
                        item.toBuilder()
                                .setDelete(identify(item.getDelete(), term))
                                .build();
                    case SessionRequest item
                    when item.hasTransact() ->
                        item.toBuilder()
                                .setTransact(identify(item.getTransact(), term))
                                .build();
                    default -> request;
                };
    }

    private Object keep(Object request) {
        identified = request;
        return request;
    }

    /// Returns the last part of an upload, with its id. With one endpoint there is none, because
    /// the term may have ended unnoticed while the value was sent.
    Optional<SetStreamRequest> lastPart(Key key) {
        if (!calls.hasSeveralNodes()) {
            return Optional.empty();
        }
        SetRequest set =
                identify(SetRequest.newBuilder().setKey(WireEncoder.key(key)).build());
        var part = SetStreamRequest.newBuilder().setWriteId(set.getWriteId());
        return set.hasWriteId() ? Optional.of(part.build()) : Optional.empty();
    }

    /// Takes the answer, and returns it.
    <R> R answered(R answer) {
        if (identified != null) {
            ids.noteAnswer(answer);
        }
        return answer;
    }

    /// Takes the failure, and returns whether [#resolve] may know better.
    boolean failed(LongboatException failure) {
        boolean isUnknown = identified != null && failure.outcome() == Outcome.UNKNOWN;
        if (isUnknown || Failures.isVoidAttempt(failure)) {
            ids.doubt(termOfId);
        }
        return isUnknown;
    }

    /// Asks for the lost answer. The future fails as [LongboatException.Unavailable] if the write
    /// was not applied, and with `unknown` if no node can tell in time. Cancelling it ends the
    /// questions.
    ///
    /// @param <R> the type of the answer to the request
    @SuppressWarnings("unchecked") // The type of the request decides that of the answer.
    <R> CompletableFuture<R> resolve(LongboatException unknown, Deadline deadline) {
        Inquiry inquiry = new Inquiry(unknown, deadline.minimum(calls.deadline()));
        inquiry.ask(Nodes.CHOSEN, 1);
        return (CompletableFuture<R>) inquiry.answer;
    }

    private CompletableFuture<?> question(CallOptions options) {
        return switch (Objects.requireNonNull(identified)) {
            case SetRequest set ->
                send(
                        LongboatGrpc.getResolveSetMethod(),
                        set.toBuilder().clearValue().build(),
                        options);
            case DeleteRequest delete -> send(LongboatGrpc.getResolveDeleteMethod(), delete, options);
            case Object transaction ->
                send(LongboatGrpc.getResolveTransactMethod(), (Transaction) transaction, options);
        };
    }

    private <Q, R> CompletableFuture<R> send(MethodDescriptor<Q, R> method, Q request, CallOptions options) {
        return UnaryReply.to(calls.channel().newCall(method, options), request).whole();
    }

    /// Asks the chosen node until it answers. If that one cannot tell, each endpoint is asked once.
    /// One question is under way at a time.
    private final class Inquiry {
        private final CompletableFuture<Object> answer = new CompletableFuture<>();
        private final LongboatException unknown;
        private final Deadline deadline;

        Inquiry(LongboatException unknown, Deadline deadline) {
            this.unknown = unknown;
            this.deadline = deadline;
        }

        void ask(int endpoint, int attempt) {
            if (answer.isDone() || deadline.isExpired() || calls.isClosed() || endpoint == calls.nodeCount()) {
                answer.completeExceptionally(unknown);
                return;
            }
            CallOptions options = CallOptions.DEFAULT
                    .withDeadline(deadline.minimum(Deadline.after(QUESTION_MS, TimeUnit.MILLISECONDS)))
                    .withOption(Nodes.ENDPOINT, endpoint);
            var unused = question(options).whenComplete((found, thrown) -> {
                if (thrown == null) {
                    answer.complete(found);
                } else {
                    goOn(thrown, endpoint, attempt);
                }
            });
        }

        private void goOn(Throwable thrown, int endpoint, int attempt) {
            LongboatException failure = calls.failure(thrown, Effect.READ, true);
            LongboatException ofWrite = calls.failure(thrown, Effect.WRITE, true);
            if (Failures.isVoidAttempt(failure) || ofWrite.outcome() == Outcome.APPLIED) {
                answer.completeExceptionally(ofWrite);
            } else if (endpoint == Nodes.CHOSEN
                    && (Failures.mayRepeat(failure) || failure instanceof LongboatException.DeadlineExceeded)) {
                CallDriver.later(Math.min(calls.delayMs(attempt), PAUSE_MS_MAX), () -> ask(endpoint, attempt + 1));
            } else {
                ask(endpoint + 1, 1);
            }
        }
    }
}

package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.optimistic.Span;
import dev.longboat.proto.v1.DeleteRangeRequest;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.DeleteResponse;
import dev.longboat.proto.v1.EraseRequest;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SweepRequest;
import dev.longboat.proto.v1.TransactResponse;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tells the transactions of the calling thread of the keys of a request that bypasses them. Holds
/// no state.
final class WrittenKeys {
    private WrittenKeys() {}

    /// Notes a call, and returns one that also keeps its response, which says what was changed.
    static <Q, R, T> UnaryCall<Q, R, T> noted(CallDriver calls, UnaryCall<Q, R, T> call) {
        if (call.effect() == Effect.READ || !calls.transactor().isRunning()) {
            return call;
        }
        AtomicReference<@Nullable R> response = new AtomicReference<>();
        calls.transactor().noteWrite(() -> of(call.request(), response.get()));
        return new UnaryCall<>(call.method(), call.effect(), call.request(), wire -> {
            response.set(wire);
            return call.decoder().apply(wire);
        });
    }

    static void note(CallDriver calls, SessionRequest.Builder request) {
        calls.transactor()
                .noteWrite(() -> Stream.<Object>of(request.getSet(), request.getDelete(), request.getTransact())
                        .flatMap(WrittenKeys::of));
    }

    static void note(CallDriver calls, Key streamed) {
        calls.transactor().noteWrite(() -> only(streamed.wire()));
    }

    private static Stream<Span> of(Object request, @Nullable Object response) {
        if (request instanceof dev.longboat.proto.v1.Transaction sent && response instanceof TransactResponse done) {
            return (done.getSucceeded() ? sent.getThenList() : sent.getOtherwiseList())
                    .stream().flatMap(WrittenKeys::of);
        }
        return response instanceof DeleteResponse done && !done.getDeleted() ? Stream.empty() : of(request);
    }

    /// A message that is not set selects no key.
    private static Stream<Span> of(Object request) {
        return switch (request) {
            case SetRequest set -> only(set.getKey());
            case DeleteRequest delete -> only(delete.getKey());
            case EraseRequest erase -> only(erase.getKey());
            case DeleteRangeRequest delete when delete.hasPrefix() -> prefix(delete.getPrefix());
            case DeleteRangeRequest delete when delete.hasRange() -> range(delete.getRange());
            case SweepRequest sweep when !sweep.getDelete() && !sweep.getPurge() -> Stream.empty();
            case SweepRequest sweep when sweep.hasKey() -> only(sweep.getKey());
            case SweepRequest sweep -> sweep.hasRange() ? range(sweep.getRange()) : prefix(sweep.getPrefix());
            case RevertRequest revert when revert.hasKey() -> only(revert.getKey());
            case RevertRequest revert -> revert.hasRange() ? range(revert.getRange()) : prefix(revert.getPrefix());
            case dev.longboat.proto.v1.Transaction both ->
                Stream.concat(both.getThenList().stream(), both.getOtherwiseList().stream())
                        .flatMap(WrittenKeys::of);
            case dev.longboat.proto.v1.Operation step ->
                Stream.<Object>of(step.getSet(), step.getDelete(), step.getDeleteRange(), step.getTransaction())
                        .flatMap(WrittenKeys::of);
            default -> Stream.empty();
        };
    }

    private static Stream<Span> only(ByteString key) {
        return key.isEmpty() ? Stream.empty() : Stream.of(Span.only(key.toByteArray()));
    }

    private static Stream<Span> prefix(ByteString prefix) {
        return Stream.of(TransactionContext.span(new KeyRange.Prefix(Key.of(prefix))));
    }

    private static Stream<Span> range(dev.longboat.proto.v1.KeyRange range) {
        return Stream.of(new Span(range.getFrom().toByteArray(), range.getTo().toByteArray()));
    }
}

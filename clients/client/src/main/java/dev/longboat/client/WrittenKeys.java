package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.optimistic.Span;
import dev.longboat.proto.v1.BringBackRequest;
import dev.longboat.proto.v1.DeleteRangeRequest;
import dev.longboat.proto.v1.DeleteRangeResponse;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.DeleteResponse;
import dev.longboat.proto.v1.EraseRequest;
import dev.longboat.proto.v1.EraseResponse;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevertResponse;
import dev.longboat.proto.v1.RevokeLeaseRequest;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SweepRequest;
import dev.longboat.proto.v1.SweepResponse;
import dev.longboat.proto.v1.TransactResponse;
import dev.longboat.proto.v1.UndoBatchRequest;
import dev.longboat.proto.v1.UndoRequest;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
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
        return new UnaryCall<>(
                call.method(), call.effect(), call.request(), noted(calls, call.request(), call.decoder()));
    }

    /// Notes a request, and returns a decoder that also keeps its response.
    static <R, T> Function<R, T> noted(CallDriver calls, Object request, Function<R, T> decoder) {
        calls.transactor().beforeUse();
        if (!calls.transactor().isRunning()) {
            return decoder;
        }
        if (changesKeys(request)) {
            calls.transactor().beforeWrite();
        }
        AtomicReference<@Nullable R> response = new AtomicReference<>();
        calls.transactor().noteWrite(() -> of(request, response.get()));
        return wire -> {
            response.set(wire);
            return decoder.apply(wire);
        };
    }

    static void note(CallDriver calls, Key streamed) {
        calls.transactor().beforeWrite();
        calls.transactor().noteWrite(() -> only(streamed.wire()));
    }

    private static boolean changesKeys(Object request) {
        return request instanceof UndoRequest
                || request instanceof UndoBatchRequest
                || request instanceof BringBackRequest
                || request instanceof RevokeLeaseRequest
                || request instanceof SweepRequest
                || of(request).findAny().isPresent();
    }

    /// Leaves out what has changed nothing, so that a rival's write is not blamed on it.
    private static Stream<Span> of(Object request, @Nullable Object response) {
        return switch (response) {
            case TransactResponse done
            when request instanceof dev.longboat.proto.v1.Transaction sent -> {
                var branch = done.getSucceeded() ? sent.getThenList() : sent.getOtherwiseList();
                yield IntStream.range(0, branch.size())
                        .boxed()
                        .flatMap(i -> of(branch.get(i), i < done.getResultsCount() ? done.getResults(i) : null));
            }
            case dev.longboat.proto.v1.OperationResult done
            when request instanceof dev.longboat.proto.v1.Operation sent ->
                Stream.of(
                                of(sent.getSet()),
                                of(sent.getDelete(), done.getDelete()),
                                of(sent.getDeleteRange(), done.getDeleteRange()),
                                of(sent.getTransaction(), done.getTransaction()))
                        .flatMap(Function.identity());
            case SessionResponse done
            when request instanceof SessionRequest.Builder sent ->
                Stream.of(
                                of(sent.getSet()),
                                of(sent.getDelete(), done.getDelete()),
                                of(sent.getTransact(), done.getTransact()))
                        .flatMap(Function.identity());
            case DeleteResponse done when !done.getDeleted() -> Stream.empty();
            case DeleteRangeResponse done when done.getDeleted() == 0 -> Stream.empty();
            case EraseResponse done when !done.getErased() -> Stream.empty();
            case SweepResponse done when done.getKeys() == 0 -> Stream.empty();
            case RevertResponse done when done.getRevision() == 0 -> Stream.empty();
            case null, default -> of(request);
        };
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
            case SessionRequest.Builder sent ->
                Stream.<Object>of(sent.getSet(), sent.getDelete(), sent.getTransact())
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

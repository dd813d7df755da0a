package dev.longboat.grpc.server;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Lookup;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reading;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.grpc.method.Views;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.GetRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Carries out Set, Get and Delete, for calls and for sessions. No method blocks its caller. Safe
/// for concurrent use.
final class PointOperations {
    private final CallResources resources;
    private final CallStatistics statistics;
    private final WriteMode mode;

    PointOperations(CallResources resources, WriteMode mode) {
        this.mode = mode;
        this.resources = resources;
        this.statistics = resources.statistics();
    }

    void set(SetCommand command, Responder responder) {
        mode.run(
                responder,
                command.writeId(),
                () -> {
                    Key key = Keys.of(command.key());
                    NewValue value = NewValue.of(command.value());
                    Operation put =
                            LeaseOperations.put(responder.store(), key, value, command.lease(), command.ttlMs());
                    Transaction set = Transaction.of(put).noting(LogOperations.note(command.note()));
                    return command.returnPrevious() ? set.keepingPrevious() : set;
                },
                commit -> {
                    statistics.sets().increment();
                    OperationResult.Put put =
                            (OperationResult.Put) commit.results().getFirst();
                    Optional<KeyValue> previous = command.returnPrevious() ? put.previous() : Optional.empty();
                    answer(responder, previous, replies -> Replies.written(put, replies));
                });
    }

    void delete(DeleteRequest request, Responder responder) {
        mode.run(
                responder,
                request.getWriteId(),
                () -> {
                    Transaction delete = Transaction.of(new Operation.Delete(Keys.only(request.getKey())))
                            .noting(LogOperations.note(request.getNote()));
                    return request.getReturnPrevious() ? delete.keepingPrevious() : delete;
                },
                commit -> {
                    statistics.deletes().increment();
                    OperationResult.Delete deleted =
                            (OperationResult.Delete) commit.results().getFirst();
                    Optional<KeyValue> previous = deleted.previous().stream().findFirst();
                    answer(
                            responder,
                            request.getReturnPrevious() ? previous : Optional.empty(),
                            replies -> Replies.deleted(previous.isPresent(), commit, replies));
                });
    }

    /// Answers a write that is done, with the previous value if it was asked for and there is room
    /// for it.
    private void answer(Responder responder, Optional<KeyValue> previous, Function<List<Reply>, Reply> reply) {
        Runnable answer = () -> responder.done(reply.apply(replies(previous, responder)));
        if (previous.isEmpty() || previous.get().value().isLoaded()) {
            answer.run();
        } else {
            // The write is done, so its answer is not refused even if too many reads are waiting.
            resources.readers().execute(responder.connectionBudget(), () -> Writing.tell(responder, answer));
        }
    }

    private static List<Reply> replies(Optional<KeyValue> previous, Responder responder) {
        if (previous.isEmpty()) {
            return List.of();
        }
        long inlineBytesMax = Math.min(responder.connectionBudget().room(), Limits.INLINE_BYTES_MAX);
        return List.of(Replies.pair(previous.get(), false, inlineBytesMax));
    }

    void get(GetRequest request, Responder responder) {
        Key key = Keys.of(request.getKey());
        View view = Views.of(request.getView());
        long inlineBytesMax = Replies.inlineBytesMax(request);
        Lookup lookup = responder.store().tryGet(key, view, responder.freshness());
        answer(lookup, key, view, request.getKeysOnly(), inlineBytesMax, responder);
    }

    private void answer(Lookup lookup, Key key, View view, boolean keysOnly, long inlineBytesMax, Responder responder) {
        switch (lookup) {
            case Lookup.Found(KeyValue found, long revision) ->
                answerGet(Optional.of(found), revision, keysOnly, inlineBytesMax, responder);
            case Lookup.Absent(long revision) ->
                answerGet(Optional.empty(), revision, keysOnly, inlineBytesMax, responder);
            case Lookup.OnDisk _ ->
                resources
                        .readers()
                        .readConfirmed(responder, () -> getFromDisk(key, view, keysOnly, inlineBytesMax, responder));
            case Lookup.Unconfirmed(var later) ->
                Reading.when(later, responder, now -> answer(now, key, view, keysOnly, inlineBytesMax, responder));
        }
    }

    private void getFromDisk(Key key, View view, boolean keysOnly, long inlineBytesMax, Responder responder) {
        try (GuardedSnapshot snapshot = responder.store().snapshot(view)) {
            answerGet(snapshot.get(key), snapshot.revision(), keysOnly, inlineBytesMax, responder);
        }
    }

    private void answerGet(
            Optional<KeyValue> found, long revision, boolean keysOnly, long inlineBytesMax, Responder responder) {
        long valueBytes = keysOnly || found.isEmpty() ? 0 : found.get().value().size();
        if (valueBytes > inlineBytesMax || !responder.declineIfLong(valueBytes)) {
            Reply reply = Replies.found(found, revision, keysOnly, inlineBytesMax);
            statistics.gets().increment();
            responder.answer(reply);
        }
    }
}

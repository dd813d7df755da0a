package dev.longboat.client;

import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.Difference;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.api.Revisions;
import dev.longboat.proto.v1.DiffRequest;
import dev.longboat.proto.v1.EraseMessageRequest;
import dev.longboat.proto.v1.EraseMessageResponse;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.ListHorizonsRequest;
import dev.longboat.proto.v1.ListHorizonsResponse;
import dev.longboat.proto.v1.LogRequest;
import dev.longboat.proto.v1.LogResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Builds the calls about changes and their messages. Immutable.
final class LogCalls {
    private LogCalls() {}

    static UnaryCall<?, ?, LogPage> log(LogQuery query) {
        LogRequest.Builder request = LogRequest.newBuilder()
                .setBefore(query.before())
                .setRevision(query.revision())
                .setLimit(query.limit());
        WireEncoder.select(query.keys(), request::setPrefix, request::setRange);
        return new UnaryCall<>(
                LongboatGrpc.getLogMethod(),
                Effect.READ,
                request.build(),
                wire -> new LogPage(
                        wire.getEntriesList().stream().map(LogCalls::entry).toList(),
                        Optional.of(query.before(wire.getNextBefore()).at(wire.getNextRevision()))
                                .filter(next -> next.before() != 0)));
    }

    private static LogEntry entry(LogResponse.Entry wire) {
        List<Revisions.Span> undone = wire.getUndoesList().stream()
                .map(span -> new Revisions.Span(span.getFirst(), span.getLast()))
                .toList();
        return new LogEntry(
                wire.getChange(),
                wire.getRevision(),
                Instant.ofEpochMilli(wire.getStampMs()),
                wire.getAuthor(),
                wire.getOnBehalfOf(),
                wire.getMessage(),
                undone.isEmpty() ? Optional.empty() : Optional.of(new Revisions(undone)),
                wire.getRevertsTo(),
                wire.getAdded(),
                wire.getChanged(),
                wire.getDeleted());
    }

    static UnaryCall<?, ?, DiffPage> diff(CallDriver calls, DiffQuery query) {
        DiffRequest.Builder request = DiffRequest.newBuilder()
                .setFromRevision(query.from())
                .setToRevision(query.to())
                .setChange(query.change())
                .setLimit(query.limit());
        WireEncoder.select(query.keys(), request::setPrefix, request::setRange);
        return new UnaryCall<>(
                LongboatGrpc.getDiffMethod(),
                Effect.READ,
                request.build(),
                wire -> new DiffPage(
                        wire.getItemsList().stream()
                                .map(item -> new Difference(
                                        WireDecoder.pair(calls, item.hasBefore(), item.getBefore()),
                                        WireDecoder.pair(calls, item.hasAfter(), item.getAfter())))
                                .toList(),
                        wire.getRevision(),
                        WireDecoder.optionalKey(wire.getNext())
                                .map(next -> query.startingAt(next, wire.getRevision()))));
    }

    static UnaryCall<?, ?, Boolean> eraseMessage(long change) {
        return new UnaryCall<>(
                LongboatGrpc.getEraseMessageMethod(),
                Effect.WRITE,
                EraseMessageRequest.newBuilder().setChange(change).build(),
                EraseMessageResponse::getErased);
    }

    /// Refuses a message for a server of release 1.5.0, which would drop it without a word. The
    /// server is asked until it has said yes once.
    static void checkKept(CallDriver calls, Note note) {
        if (note.hasText() && !calls.writeIds().keepsNotes) {
            if (!calls.run(horizons()).getKeepsNotes()) {
                throw Failures.invalid(
                        ErrorReason.OPERATION_MISSING,
                        "messages are kept once the server, or every node, runs release 2.0.0; until then, write without one");
            }
            calls.writeIds().keepsNotes = true;
        }
    }

    static UnaryCall<?, ?, ListHorizonsResponse> horizons() {
        return new UnaryCall<>(
                LongboatGrpc.getListHorizonsMethod(),
                Effect.READ,
                ListHorizonsRequest.getDefaultInstance(),
                wire -> wire);
    }
}

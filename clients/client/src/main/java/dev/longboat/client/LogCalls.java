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
import dev.longboat.proto.v1.DiffResponse;
import dev.longboat.proto.v1.EraseMessageRequest;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.ListHorizonsRequest;
import dev.longboat.proto.v1.ListHorizonsResponse;
import dev.longboat.proto.v1.LogRequest;
import dev.longboat.proto.v1.LogResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Makes the calls about changes and their messages. Immutable.
final class LogCalls {
    private LogCalls() {}

    static LogPage log(CallDriver calls, LogQuery query) {
        LogRequest.Builder request = LogRequest.newBuilder()
                .setBefore(query.before())
                .setRevision(query.revision())
                .setLimit(query.limit());
        WireEncoder.select(query.keys(), request::setPrefix, request::setRange);
        LogResponse wire = calls.runLong(LongboatGrpc.getLogMethod(), Effect.READ, request.build());
        return new LogPage(
                WireDecoder.each(wire.getEntriesList(), LogCalls::entry),
                Optional.of(query.before(wire.getNextBefore()).at(wire.getNextRevision()))
                        .filter(next -> next.before() != 0));
    }

    private static LogEntry entry(LogResponse.Entry wire) {
        List<Revisions.Span> undone =
                WireDecoder.each(wire.getUndoesList(), span -> new Revisions.Span(span.getFirst(), span.getLast()));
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

    static DiffPage diff(CallDriver calls, DiffQuery query) {
        DiffRequest.Builder request = DiffRequest.newBuilder()
                .setFromRevision(query.from())
                .setToRevision(query.to())
                .setChange(query.change())
                .setLimit(query.limit());
        WireEncoder.select(query.keys(), request::setPrefix, request::setRange);
        DiffResponse wire = calls.runLong(LongboatGrpc.getDiffMethod(), Effect.READ, request.build());
        return new DiffPage(
                WireDecoder.each(
                        wire.getItemsList(),
                        item -> new Difference(
                                WireDecoder.pair(calls, item.hasBefore(), item.getBefore()),
                                WireDecoder.pair(calls, item.hasAfter(), item.getAfter()))),
                wire.getRevision(),
                WireDecoder.optionalKey(wire.getNext()).map(next -> query.startingAt(next, wire.getRevision())));
    }

    static boolean eraseMessage(CallDriver calls, long change) {
        var request = EraseMessageRequest.newBuilder().setChange(change).build();
        return calls.write(LongboatGrpc.getEraseMessageMethod(), request).getErased();
    }

    /// Refuses a message for a server of release 1.5.0, which would drop it without a word.
    static void checkKept(CallDriver calls, Note note) {
        if (note.hasText() && !keepsNotes(calls)) {
            throw Failures.invalid(
                    ErrorReason.OPERATION_MISSING,
                    "messages are kept once the server, or every node, runs release 2.0.0; until then, write without one");
        }
    }

    /// The server is asked until it has said yes once.
    static boolean keepsNotes(CallDriver calls) {
        if (!calls.writeIds().keepsNotes && horizons(calls).getKeepsNotes()) {
            calls.writeIds().keepsNotes = true;
        }
        return calls.writeIds().keepsNotes;
    }

    static ListHorizonsResponse horizons(CallDriver calls) {
        return calls.read(LongboatGrpc.getListHorizonsMethod(), ListHorizonsRequest.getDefaultInstance());
    }
}

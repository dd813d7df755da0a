package dev.longboat.grpc.server;

import com.google.protobuf.ByteString;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.Difference;
import dev.longboat.api.Key;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.PageBudget;
import dev.longboat.calls.Reply;
import dev.longboat.proto.v1.DiffRequest;
import dev.longboat.proto.v1.DiffResponse;
import dev.longboat.proto.v1.EraseMessageRequest;
import dev.longboat.proto.v1.EraseMessageResponse;
import dev.longboat.proto.v1.LogRequest;
import dev.longboat.proto.v1.LogResponse;
import java.util.Optional;

/// Carries out Log, Diff and EraseMessage. All three may wait for the disk. Holds no state.
final class LogOperations {
    private LogOperations() {}

    /// Returns the note of a write.
    static Note note(dev.longboat.proto.v1.Note wire) {
        if (wire.equals(dev.longboat.proto.v1.Note.getDefaultInstance())) {
            return Note.NONE;
        }
        Note note =
                new Note(wire.getMessage(), wire.getOnBehalfOf(), Numbers.notNegative("note.change", wire.getChange()));
        return wire.getOpens() ? note.opening() : note;
    }

    static Reply log(LogRequest request, GuardedStore store) {
        LogPage page = store.log(new LogQuery(
                request.hasRange() ? Keys.range(request.getRange()) : Keys.prefix(request.getPrefix()),
                Numbers.notNegative("before", request.getBefore()),
                Numbers.notNegative("revision", request.getRevision()),
                (int) Numbers.notNegative("limit", request.getLimit())));
        LogResponse.Builder response = LogResponse.newBuilder();
        page.entries().forEach(entry -> response.addEntries(message(entry)));
        page.next().ifPresent(next -> response.setNextBefore(next.before()).setNextRevision(next.revision()));
        return Reply.of(response);
    }

    private static LogResponse.Entry.Builder message(LogEntry entry) {
        LogResponse.Entry.Builder wire = LogResponse.Entry.newBuilder()
                .setChange(entry.change())
                .setRevision(entry.revision())
                .setStampMs(entry.time().toEpochMilli())
                .setAuthor(entry.author())
                .setOnBehalfOf(entry.onBehalfOf())
                .setMessage(entry.message())
                .setRevertsTo(entry.revertsTo())
                .setAdded(entry.added())
                .setChanged(entry.changed())
                .setDeleted(entry.deleted());
        entry.undoes()
                .ifPresent(undone -> undone.spans()
                        .forEach(span ->
                                wire.addUndoesBuilder().setFirst(span.first()).setLast(span.last())));
        return wire;
    }

    static Reply diff(DiffRequest request, GuardedStore store) {
        DiffQuery query = new DiffQuery(
                request.hasRange() ? Keys.range(request.getRange()) : Keys.prefix(request.getPrefix()),
                request.getFromRevision(),
                request.getToRevision(),
                request.getChange(),
                request.getLimit());
        DiffPage page = store.diff(
                request.getFrom().isEmpty() ? query : query.startingAt(Keys.of(request.getFrom()), query.to()));
        DiffResponse.Builder response = DiffResponse.newBuilder().setRevision(page.revision());
        Optional<byte[]> next = page.next().map(rest -> rest.keys().first());
        PageBudget budget = new PageBudget(2L * Key.BYTES_MAX);
        for (Difference difference : page.differences()) {
            DiffResponse.Item.Builder item = DiffResponse.Item.newBuilder();
            difference.before().ifPresent(pair -> item.setBefore(RevertOperations.message(pair)));
            difference.after().ifPresent(pair -> item.setAfter(RevertOperations.message(pair)));
            if (!budget.tryAdd(item.build())) {
                next = Optional.of(difference.key().bytes());
                break;
            }
            response.addItems(item);
        }
        next.map(ByteString::copyFrom).ifPresent(response::setNext);
        return Reply.of(response);
    }

    static Reply eraseMessage(EraseMessageRequest request, GuardedStore store) {
        return Reply.of(EraseMessageResponse.newBuilder().setErased(store.eraseMessage(request.getChange())));
    }
}

package dev.longboat.grpc.server;

import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.PointInTime;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.PageBudget;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.grpc.method.Views;
import dev.longboat.proto.v1.EraseRequest;
import dev.longboat.proto.v1.EraseResponse;
import dev.longboat.proto.v1.FindRevisionRequest;
import dev.longboat.proto.v1.FindRevisionResponse;
import dev.longboat.proto.v1.HistoryEvent;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.HistoryResponse;
import dev.longboat.proto.v1.KeyVersion;
import dev.longboat.proto.v1.ListHorizonsResponse;
import dev.longboat.proto.v1.TrimToRequest;
import dev.longboat.proto.v1.TrimToResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Carries out History, FindRevision, ListHorizons, Erase and TrimTo. Work that may wait for the
/// disk runs on the reader pool. Safe for concurrent use.
record HistoryOperations(CallResources resources) {
    private static final int EVENTS_MAX = 1000;

    /// The length of the field `more`.
    private static final int MORE_BYTES = 2;

    void history(HistoryRequest request, Responder responder) {
        Key key = Keys.of(request.getKey());
        View view = Views.of(request.getView());
        long before = Numbers.notNegative("before_revision", request.getBeforeRevision());
        int limit = Numbers.limit(request.getLimit(), EVENTS_MAX, EVENTS_MAX);
        long bound = before == 0 ? Long.MAX_VALUE : before;
        read(responder, () -> page(responder.store(), key, view, bound, limit, request.getKeysOnly()));
    }

    private static HistoryResponse page(
            GuardedStore store, Key key, View view, long before, int limit, boolean keysOnly) {
        try (GuardedSnapshot snapshot = store.snapshot(view)) {
            GuardedSnapshot.Events found = snapshot.historyPage(key, before, limit);
            List<HistoryEvent> events = new ArrayList<>();
            PageBudget budget = new PageBudget(MORE_BYTES);
            for (KeyEvent event : found.events()) {
                HistoryEvent bare = event(event, true);
                long valueBytes = bare.getVersion().getValueBytes();
                long wholeBytes = bare.getSerializedSize() + PageBudget.fieldBytes(valueBytes);
                boolean omitted = keysOnly || !new PageBudget(MORE_BYTES).fits(wholeBytes);
                if (!budget.tryAdd(omitted ? bare.getSerializedSize() : wholeBytes)) {
                    break;
                }
                events.add(omitted ? bare : event(event, false));
            }
            return HistoryResponse.newBuilder()
                    .addAllEvents(events)
                    .setMore(found.more() || events.size() < found.events().size())
                    .build();
        }
    }

    static HistoryEvent event(KeyEvent event, boolean keysOnly) {
        return switch (event) {
            case KeyEvent.Put(KeyValue pair) -> {
                HistoryEvent.Builder written = HistoryEvent.newBuilder().setVersion(Replies.version(pair.version()));
                if (!keysOnly) {
                    written.setValue(
                            UnsafeByteOperations.unsafeWrap(pair.value().bytes()));
                }
                yield written.setValueOmitted(keysOnly).build();
            }
            case KeyEvent.Deleted ended ->
                HistoryEvent.newBuilder()
                        .setVersion(KeyVersion.newBuilder()
                                .setKey(Keys.bytes(ended.key()))
                                .setRevision(ended.revision())
                                .setOrdinal(ended.ordinal())
                                .setStampMs(ended.stampMs())
                                .setAuthor(ended.author()))
                        .setDeleted(true)
                        .build();
        };
    }

    void findRevision(FindRevisionRequest request, Responder responder) {
        Instant time = Instant.ofEpochMilli(Numbers.notNegative("time_ms", request.getTimeMs()));
        read(responder, () -> {
            PointInTime found = responder.store().findRevision(time);
            return FindRevisionResponse.newBuilder()
                    .setRevision(found.revision())
                    .setRevisionMax(found.revisionMax())
                    .setTimeMs(found.time().toEpochMilli())
                    .build();
        });
    }

    static Reply horizons(GuardedStore store) {
        ListHorizonsResponse.Builder response = ListHorizonsResponse.newBuilder()
                .setKeepsNotes(store.undos().keepsNotes())
                .setKeepsReplaced(store.undos().keepsReplaced());
        for (PrefixHorizon horizon : store.prefixHorizons().all()) {
            response.addHorizonsBuilder()
                    .setPrefix(Keys.bytes(horizon.prefix()))
                    .setAgeMs(horizon.age().orElse(Duration.ZERO).toMillis())
                    .setOldestRevision(horizon.oldestRevision());
        }
        return Reply.of(response);
    }

    void erase(EraseRequest request, Responder responder) {
        Writing.commit(
                responder,
                () -> Transaction.of(new Operation.Erase(
                        Keys.of(request.getKey()), Numbers.notNegative("revision", request.getRevision()))),
                (Commit commit) -> responder.done(Reply.of(
                        EraseResponse.newBuilder().setErased(commit.changed()).setRevision(commit.storeRevision()))));
    }

    void trimTo(TrimToRequest request, Responder responder) {
        Writing.start(
                responder,
                () -> responder
                        .store()
                        .trimToAsync(Numbers.notNegative("revision", request.getRevision()), responder.caller()),
                _ -> responder.done(Reply.of(TrimToResponse.newBuilder().setOldestRevision(request.getRevision()))));
    }

    private void read(Responder responder, Supplier<MessageLite> answer) {
        resources.readers().read(responder, () -> responder.answer(Reply.of(answer.get())));
    }
}

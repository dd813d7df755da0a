package dev.longboat.grpc.server;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Sweep;
import dev.longboat.api.internal.SweptBatch;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.proto.v1.SweepRequest;
import dev.longboat.proto.v1.SweepResponse;

/// Carries out Sweep, with one batch of keys for each call. Finding the keys may wait for the disk,
/// so it runs on the reader pool. The keys then need room while they wait for the store. Safe for
/// concurrent use.
record SweepOperation(CallResources resources) {
    void sweep(SweepRequest request, Responder responder) {
        resources.readers().write(responder, () -> run(request, responder));
    }

    private static void run(SweepRequest request, Responder responder) {
        if (request.getDryRun()) {
            responder.answer(answer(responder.store().foreseeBatch(keys(request), action(request), keysMax(request))));
            return;
        }
        ReservedResponder reserved = new ReservedResponder(responder);
        Writing.start(
                reserved,
                () -> responder
                        .store()
                        .noting(LogOperations.note(request.getNote()))
                        .sweepBatchAsync(
                                keys(request),
                                action(request),
                                keysMax(request),
                                responder.caller(),
                                reserved::extendTo),
                batch -> reserved.done(answer(batch)));
    }

    private static int keysMax(SweepRequest request) {
        long limit = Numbers.notNegative("limit", request.getLimit());
        return limit == 0 ? SweptBatch.KEYS_MAX : (int) limit;
    }

    private static Reply answer(SweptBatch batch) {
        SweepResponse.Builder response =
                SweepResponse.newBuilder().setKeys(batch.keys()).setRevision(batch.revision());
        batch.rest().ifPresent(rest -> response.setNext(ByteString.copyFrom(rest.first())));
        return Reply.of(response);
    }

    private static KeyRange keys(SweepRequest request) {
        KeyRange selected = switch (request.getSelectorCase()) {
            case KEY -> Keys.only(request.getKey());
            case PREFIX -> Keys.prefix(request.getPrefix());
            case RANGE -> Keys.range(request.getRange());
            case SELECTOR_NOT_SET -> null;
        };
        KeyRange keys = ChangedKeys.of(selected, request.getAll(), request.getDryRun());
        return request.getFrom().isEmpty()
                ? keys
                : keys.startingAt(request.getFrom().toByteArray());
    }

    private static Sweep action(SweepRequest request) {
        return switch (request.getActionCase()) {
            case DELETE -> asked(request.getDelete(), new Sweep.Delete());
            case PURGE -> asked(request.getPurge(), new Sweep.Purge());
            case KEEP_NEWEST -> new Sweep.Keep(request.getKeepNewest());
            case BEFORE_REVISION -> new Sweep.Before(request.getBeforeRevision());
            case ACTION_NOT_SET -> throw TransactionDecoder.operationMissing();
        };
    }

    /// Returns an action if its field is true. A caller who sets the field to false asks for
    /// nothing.
    private static Sweep asked(boolean field, Sweep action) {
        if (!field) {
            throw TransactionDecoder.operationMissing();
        }
        return action;
    }
}

package dev.longboat.etcd;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyRange;
import dev.longboat.api.View;
import dev.longboat.api.internal.Deleted;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.OneByOne;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.TxnRequest;
import java.util.List;
import java.util.OptionalLong;

/// Carries out a DeleteRange or a Txn that turns out to be too large for a transaction. It still
/// takes one revision. Such writes take seconds, so they run one after the other. Safe for
/// concurrent use.
final class LargeWrites {
    private static final int PLANS_MAX = 5;

    private final Headers headers;
    private final ReaderPool turns;
    private final CallStatistics statistics;
    private final Responses responses;

    LargeWrites(EtcdContext context, Responses responses) {
        this.headers = context.headers();
        this.turns = OneByOne.pool(context.resources().readers());
        this.statistics = context.resources().statistics();
        this.responses = responses;
    }

    /// Carries out a Txn in its turn, and answers.
    void start(TxnRequest request, Responder responder) {
        turns.write(responder, () -> txn(request, responder));
    }

    /// Carries out a DeleteRange in its turn, and answers.
    void start(DeleteRangeRequest request, Responder responder) {
        turns.write(responder, () -> delete(request, responder));
    }

    private void txn(TxnRequest request, Responder responder) {
        for (int attempt = 0; attempt < PLANS_MAX; attempt++) {
            try (PendingResponse planning = new PendingResponse(responder, responses)) {
                TxnPlan plan = new TxnPlan(request, responder.store(), planning);
                LargeTxn txn = new LargeTxn(request, plan, responder.store());
                OptionalLong committed = txn.commit();
                if (committed.isPresent()) {
                    long revision = committed.getAsLong();
                    statistics.transactions().increment();
                    responses.answerDone(
                            responder,
                            revision > plan.revision(),
                            response -> txn.outcome(revision, response).txn(request, headers.part(revision)));
                    return;
                }
            }
        }
        throw EtcdError.TOO_MANY_REQUESTS.refusal();
    }

    private void delete(DeleteRangeRequest request, Responder responder) {
        GuardedStore store = responder.store();
        KeyRange keys = TxnTranslation.keys(request);
        if (request.getPrevKv()) { // Nothing is deleted if the response would be too long.
            try (PendingResponse trial = new PendingResponse(responder, responses)) {
                var _ = pairs(store, keys, View.NEWEST, trial);
            }
        }
        Deleted deleted = store.deleteAll(keys);
        statistics.deletes().increment();
        boolean changed = deleted.keys() > 0;
        PendingResponse response = new PendingResponse(responder, responses);
        Writing.tell(
                responder,
                () -> response.send(
                        () -> TxnOutcome.deleted(
                                headers.part(changed ? deleted.revision() : store.revision()),
                                deleted.keys(),
                                changed && request.getPrevKv()
                                        ? pairs(store, keys, View.at(deleted.revision() - 1), response)
                                        : List.of()),
                        changed));
    }

    private static List<Reply.Part> pairs(GuardedStore store, KeyRange keys, View view, PendingResponse response) {
        RangeQuery all = new RangeQuery(RangeRequest.getDefaultInstance(), keys, TxnOutcome.DELETED);
        return RangeResult.read(response.keep(store.snapshot(view)), all, response)
                .pairs();
    }
}

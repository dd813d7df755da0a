package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Condition;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Deleted;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.OneByOne;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.proto.v1.ErrorReason;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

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

    /// The response is read from the revisions before and after the commit.
    private void txn(TxnRequest request, Responder responder) {
        for (int attempt = 0; attempt < PLANS_MAX; attempt++) {
            try (PendingResponse planning = new PendingResponse(responder, responses)) {
                GuardedStore store = responder.store();
                TxnPlan plan = new TxnPlan(request, store, planning);
                TxnRereading results = new TxnRereading(request, plan.branches(), store);
                if (!results.mayCountDeletes()) {
                    throw new RefusedException(
                            ErrorReason.TRANSACTION_TOO_LARGE,
                            "the transaction is so large that its deletes need the right to read");
                }
                OptionalLong committed = commit(plan, store);
                if (committed.isPresent()) {
                    long revision = committed.getAsLong();
                    statistics.transactions().increment();
                    boolean changed = revision > plan.revision();
                    responses.answerDone(responder, changed, response -> {
                        TxnOutcome outcome = results.outcome(revision, changed, List.of(), response);
                        return outcome.txn(request, headers.part(revision));
                    });
                    return;
                }
            }
        }
        throw EtcdError.TOO_MANY_REQUESTS.refusal();
    }

    /// Commits the writes of a plan as a draft, if no compared key has changed. Waits for the
    /// store.
    ///
    /// @return the revision after them; empty if the plan is outdated, and nothing was written
    private static OptionalLong commit(TxnPlan plan, GuardedStore store) {
        Transaction flat = plan.transaction().orElseGet(Transaction::of);
        List<Operation> writes = flat.then().stream()
                .filter(each -> each instanceof Operation.Put || each instanceof Operation.Delete)
                .toList();
        try (GuardedSnapshot planned = store.snapshot(View.at(plan.revision()))) {
            if (writes.stream()
                    .allMatch(each -> each instanceof Operation.Delete(var keys) && planned.count(keys) == 0)) {
                return OptionalLong.of(plan.revision());
            }
        }
        List<KeyRange> compared =
                flat.conditions().stream().map(Condition::keys).toList();
        try {
            long revision = store.commitLarge(writes, compared, plan.revision());
            return revision == 0 ? OptionalLong.empty() : OptionalLong.of(revision);
        } catch (InvalidRequestException e) {
            if (e.reason() == InvalidRequestException.Reason.CONFLICT) {
                return OptionalLong.empty();
            }
            throw e;
        }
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
        Supplier<Reply> reply = () -> TxnOutcome.deleted(
                headers.part(changed ? deleted.revision() : store.revision()),
                deleted.keys(),
                changed && request.getPrevKv()
                        ? pairs(store, keys, View.at(deleted.revision() - 1), response)
                        : List.of());
        Writing.tell(responder, () -> response.send(reply, changed));
    }

    private static List<Reply.Part> pairs(GuardedStore store, KeyRange keys, View view, PendingResponse response) {
        RangeQuery all = new RangeQuery(RangeRequest.getDefaultInstance(), keys, TxnOutcome.DELETED);
        return RangeResult.read(response.keep(store.snapshot(view)), all, response)
                .pairs();
    }
}

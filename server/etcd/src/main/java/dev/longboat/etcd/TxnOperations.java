package dev.longboat.etcd;

import dev.longboat.api.Commit;
import dev.longboat.api.Freshness;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Failure;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reading;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.proto.v1.ErrorReason;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Carries out Put, DeleteRange and Txn. A request that has an exact translation is committed from
/// the event loop. Any other becomes a [TxnPlan] on the reader pool, and so does a Txn that cannot
/// write. A Txn with many steps is checked and answered there too. Safe for concurrent use.
final class TxnOperations {
    /// How often a plan is made before the request is refused, because others keep changing what it
    /// depends on.
    private static final int PLANS_MAX = 100;

    private final Headers headers;
    private final ReaderPool readers;
    private final CallStatistics statistics;
    private final Responses responses;
    private final LargeWrites largeWrites;
    private final int operationsMax;

    TxnOperations(EtcdContext context, Responses responses) {
        this.headers = context.headers();
        this.readers = context.resources().readers();
        this.statistics = context.resources().statistics();
        this.responses = responses;
        this.largeWrites = new LargeWrites(context, responses);
        this.operationsMax = context.options().txnOperationsMax();
    }

    /// A request and how it is answered. Immutable.
    ///
    /// @param counter counts it when it has been carried out
    /// @param returnsPrevious whether the response may have previous versions
    /// @param reply makes the response from an outcome and a header
    /// @param tooLarge takes over if the request is too large for a transaction
    private record Call(
            Responder responder,
            Supplier<TxnRequest> asTxn,
            LongAdder counter,
            boolean returnsPrevious,
            BiFunction<TxnOutcome, Reply.Part, Reply> reply,
            Consumer<Failure> tooLarge) {
        void failed(Failure failure) {
            if (failure.reason() == ErrorReason.TRANSACTION_TOO_LARGE) {
                tooLarge.accept(failure);
            } else {
                responder.fail(failure);
            }
        }

        Transaction keeping(Transaction transaction) {
            return returnsPrevious && !transaction.keepsPrevious() ? transaction.keepingPrevious() : transaction;
        }
    }

    void put(PutRequest request, Responder responder) {
        TxnRules.check(request);
        Operation.Put put = TxnTranslation.put(request);
        if (request.getPrevKv()) {
            responder.store().requireReading(KeyRange.only(put.key()));
        }
        Call call = new Call(
                responder,
                () -> alone(RequestOp.newBuilder().setRequestPut(request)),
                statistics.sets(),
                request.getPrevKv(),
                (outcome, header) -> outcome.put(request, header),
                responder::fail);
        if (TxnTranslation.isExact(request)) {
            commit(Transaction.of(put), call);
            return;
        }
        responder.store().requireAllowed(Transaction.of(put));

        readers.read(responder, () -> {
            TxnPlan.checkLease(responder.store(), request); // Outside a Txn, etcd checks this first.
            plan(call.asTxn().get(), call, 1);
        });
    }

    private static TxnRequest alone(RequestOp.Builder step) {
        return TxnRequest.newBuilder().addSuccess(step).build();
    }

    void delete(DeleteRangeRequest request, Responder responder) {
        KeyRange keys = TxnTranslation.keys(request);
        if (request.getPrevKv()) {
            responder.store().requireReading(keys);
        }
        Call call = new Call(
                responder,
                () -> alone(RequestOp.newBuilder().setRequestDeleteRange(request)),
                statistics.deletes(),
                request.getPrevKv(),
                (outcome, header) -> outcome.delete(request, header),
                _ -> largeWrites.start(request, responder));
        commit(Transaction.of(new Operation.Delete(keys)), call);
    }

    void txn(TxnRequest request, Responder responder) {
        if (TxnRules.count(request, _ -> true, _ -> true) <= TxnOutcome.FEW_STEPS) {
            begin(request, responder);
        } else {
            readers.begin(responder, () -> begin(request, responder));
        }
    }

    private void begin(TxnRequest request, Responder responder) {
        TxnRules.check(request, operationsMax);
        TxnTranslation translation = new TxnTranslation(request);
        translation.returned().forEach(responder.store()::requireReading);
        Call call = new Call(
                responder,
                () -> request,
                statistics.transactions(),
                !translation.returned().isEmpty(),
                (outcome, header) -> outcome.txn(request, header),
                _ -> largeWrites.start(request, responder));
        if (translation.writes() && translation.isExact()) {
            commit(translation.transaction(), call);
            return;
        }
        responder.store().requireAllowed(translation.transaction()); // A plan sees only one branch.
        Freshness freshness = translation.isSerializable() ? RangeQuery.SERIALIZABLE : Freshness.NEWEST;
        Reading.when(
                responder.store().barrier(View.NEWEST, freshness),
                responder,
                _ -> responses.read(responder, () -> plan(request, call, 1)));
    }

    private void commit(Transaction transaction, Call call) {
        Writing.commit(call.responder(), () -> call.keeping(transaction), commit -> answer(commit, call), call::failed);
    }

    private void answer(Commit commit, Call call) {
        answer(TxnOutcome.of(commit, new PendingResponse(call.responder(), responses)), call);
    }

    /// Makes a plan and carries it out. Runs on a reader, behind a barrier.
    private void plan(TxnRequest request, Call call, int attempt) {
        Responder responder = call.responder();
        PendingResponse response = new PendingResponse(responder, responses);
        TxnPlan plan;
        try {
            plan = new TxnPlan(request, responder.store(), response);
        } catch (RuntimeException e) {
            response.close();
            throw e;
        }
        Optional<Transaction> transaction = plan.transaction();
        if (transaction.isEmpty()) {
            answer(TxnOutcome.of(plan, Optional.empty(), response), call);
            return;
        }
        Writing.start(
                responder,
                () -> commit(transaction.get(), call, response),
                commit -> {
                    if (commit.succeeded()) {
                        answer(TxnOutcome.of(plan, Optional.of(commit), response), call);
                    } else if (attempt < PLANS_MAX) {
                        readers.read(responder, () -> plan(request, call, attempt + 1));
                    } else {
                        responder.fail(EtcdError.TOO_MANY_REQUESTS.failure());
                    }
                },
                call::failed);
    }

    /// Commits the transaction of a plan, and closes the response unless it will be sent.
    private static CompletableFuture<Commit> commit(Transaction transaction, Call call, PendingResponse response) {
        Responder responder = call.responder();
        return CompletableFuture.completedFuture(call.keeping(transaction))
                .thenCompose(kept -> responder.store().commitAsync(kept, responder.caller()))
                .whenComplete((commit, thrown) -> {
                    if (thrown != null || !commit.succeeded()) {
                        response.close();
                    }
                });
    }

    /// Answers now, or on a reader if values must be read. The results may be far more than the
    /// request, so without memory they are dropped and read again. Never blocks.
    private void answer(TxnOutcome outcome, Call call) {
        call.counter().increment();
        if (outcome.isAtHand(call.returnsPrevious())) {
            send(outcome, call);
        } else if (outcome.response().tryHold(outcome.heapBytes())) {
            readers.execute(call.responder().connectionBudget(), () -> send(outcome, call));
        } else {
            outcome.response().close();
            reread(outcome, call);
        }
    }

    /// Answers from the store's history. What waits for that must not refer to the outcome.
    private void reread(TxnOutcome outcome, Call call) {
        List<Boolean> branches = outcome.branches();
        List<Integer> deleted = outcome.deletedCounts();
        long revision = outcome.revision();
        boolean changed = outcome.changed();
        responses.answerDone(call.responder(), changed, response -> {
            TxnRereading results = new TxnRereading(
                    call.asTxn().get(), branches, call.responder().store());
            return call.reply().apply(results.outcome(revision, changed, deleted, response), headers.part(revision));
        });
    }

    private void send(TxnOutcome outcome, Call call) {
        try {
            Reply.Part header = headers.part(outcome.revision());
            outcome.response().send(() -> call.reply().apply(outcome, header), outcome.changed());
        } catch (RuntimeException e) {
            if (Responses.isLackOfMemory(e)) {
                reread(outcome, call);
            } else {
                Responses.fail(call.responder(), e, outcome.changed());
            }
        }
    }
}

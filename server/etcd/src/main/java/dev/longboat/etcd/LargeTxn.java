package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Condition;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.calls.Keys;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RequestOp;
/// One attempt at a Txn that is too large for a transaction. The writes of its [TxnPlan] are
/// committed as a draft, if no compared key has changed. The response is then read from the
/// revisions before and after. Confined to one thread, which waits for the store.
import dev.longboat.grpc.Failure;
import dev.longboat.grpc.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

final class LargeTxn {
    private final GuardedStore store;
    private final TxnPlan plan;
    private final List<RequestOp> steps;

    /// @throws RefusedException when the response could not be made
    LargeTxn(TxnPlan plan, GuardedStore store) {
        this.store = store;
        this.plan = plan;
        this.steps = plan.steps();
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i).hasRequestDeleteRange()) {
                store.requireReading(keys(steps.get(i)));
            }
            if (readsWrites(i, steps.subList(0, i)) && readsWrites(i, steps.subList(i, steps.size()))) {
                throw new RefusedException(
                        Failure.of(
                                ErrorReason.TRANSACTION_TOO_LARGE,
                                "the transaction is so large that it must read a range before or after its changes there, not between them"));
            }
        }
    }

    /// Commits the writes.
    ///
    /// @return the revision after them; empty if the plan is outdated, and nothing was written
    OptionalLong commit() {
        Transaction flat = plan.transaction().orElseGet(Transaction::of);
        List<Operation> writes = flat.then().stream()
                .filter(each -> each instanceof Operation.Put || each instanceof Operation.Delete)
                .toList();
        if (changesNothing(writes)) {
            return OptionalLong.of(plan.revision());
        }
        try {
            long revision = store.commitLarge(
                    writes, flat.conditions().stream().map(Condition::keys).toList(), plan.revision());
            return revision == 0 ? OptionalLong.empty() : OptionalLong.of(revision);
        } catch (InvalidRequestException e) {
            if (e.reason() == InvalidRequestException.Reason.CONFLICT) {
                return OptionalLong.empty();
            }
            throw e;
        }
    }

    private boolean changesNothing(List<Operation> writes) {
        try (GuardedSnapshot planned = store.snapshot(View.at(plan.revision()))) {
            return writes.stream()
                    .allMatch(each -> each instanceof Operation.Delete(var keys) && planned.count(keys) == 0);
        }
    }

    /// Reads what each step has seen.
    ///
    /// @param revision what [#commit] has returned
    TxnOutcome outcome(long revision, PendingResponse response) {
        GuardedSnapshot after = response.keep(store.snapshot(View.at(revision)));
        GuardedSnapshot before = response.keep(store.snapshot(View.at(Math.max(plan.revision(), revision - 1))));
        List<RangeResult> seen = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            seen.add(read(steps.get(i), readsWrites(i, steps.subList(0, i)) ? after : before, response));
        }
        return TxnOutcome.ofLarge(plan, revision, seen, response);
    }

    private RangeResult read(RequestOp step, GuardedSnapshot snapshot, PendingResponse response) {
        if (step.hasRequestRange()) {
            RangeQuery query = RangeQuery.of(step.getRequestRange());
            return RangeResult.read(
                    query.isOfThePast() ? response.keep(store.snapshot(query.view())) : snapshot, query, response);
        }
        if (step.getRequestPut().getPrevKv() || step.getRequestDeleteRange().getPrevKv()) {
            PairField field = step.hasRequestPut() ? TxnOutcome.PREVIOUS : TxnOutcome.DELETED;
            return RangeResult.read(
                    snapshot, new RangeQuery(RangeRequest.getDefaultInstance(), keys(step), field), response);
        }
        return new RangeResult(List.of(), false, step.hasRequestPut() ? 0 : snapshot.count(keys(step)));
    }

    /// Whether a step reads the present of keys that one of some others writes.
    private boolean readsWrites(int index, List<RequestOp> others) {
        RequestOp step = steps.get(index);
        return step.hasRequestRange()
                && step.getRequestRange().getRevision() <= 0
                && others.stream().anyMatch(other -> !other.hasRequestRange() && overlap(keys(step), keys(other)));
    }

    private static boolean overlap(KeyRange one, KeyRange other) {
        return Arrays.compareUnsigned(one.storedFrom(), other.storedTo()) < 0
                && Arrays.compareUnsigned(other.storedFrom(), one.storedTo()) < 0;
    }

    private static KeyRange keys(RequestOp step) {
        if (step.hasRequestPut()) {
            return KeyRange.only(Keys.of(step.getRequestPut().getKey()));
        }
        return step.hasRequestRange()
                ? RangeQuery.of(step.getRequestRange()).keys()
                : TxnTranslation.keys(step.getRequestDeleteRange());
    }
}

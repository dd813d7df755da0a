package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Condition;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.proto.v1.ErrorReason;
import java.util.List;
import java.util.OptionalLong;

/// One attempt at a Txn that is too large for a transaction. The writes of its [TxnPlan] are
/// committed as a draft, if no compared key has changed. The response is then read from the
/// revisions before and after. Confined to one thread, which waits for the store.
final class LargeTxn {
    private final GuardedStore store;
    private final TxnPlan plan;
    private final TxnRereading results;

    /// @throws RefusedException when the response could not be made
    LargeTxn(TxnRequest request, TxnPlan plan, GuardedStore store) {
        this.store = store;
        this.plan = plan;
        this.results = new TxnRereading(request, plan.branches(), store);
        if (!results.mayCountDeletes()) {
            throw new RefusedException(Failure.of(
                    ErrorReason.TRANSACTION_TOO_LARGE,
                    "the transaction is so large that its deletes need the right to read"));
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
        return results.outcome(revision, revision > plan.revision(), List.of(), response);
    }
}

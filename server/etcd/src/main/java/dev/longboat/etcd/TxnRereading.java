package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.api.KeyRange;
import dev.longboat.api.View;
import dev.longboat.calls.Keys;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/// Reads the results of a committed Txn from the revisions before and after it, so that they need
/// not be kept in memory. Immutable once it has been made.
final class TxnRereading {
    private final GuardedStore store;
    private final List<Boolean> branches;
    private final List<RequestOp> steps = new ArrayList<>();

    /// @param branches whether the compares held, for each Txn that is reached, outer ones first
    TxnRereading(TxnRequest request, List<Boolean> branches, GuardedStore store) {
        this.store = store;
        this.branches = branches;
        addSteps(request, branches.iterator());
    }

    private void addSteps(TxnRequest txn, Iterator<Boolean> held) {
        for (RequestOp step : held.next() ? txn.getSuccessList() : txn.getFailureList()) {
            if (step.hasRequestTxn()) {
                addSteps(step.getRequestTxn(), held);
            } else {
                steps.add(step);
            }
        }
    }

    /// Whether each step sees its keys as one of the two revisions has them, and may read them.
    boolean isPossible() {
        return IntStream.range(0, steps.size())
                .allMatch(i -> steps.get(i).hasRequestDeleteRange()
                        ? !readsWrites(i, steps.subList(0, i))
                                && store.principal().rights().allow(Right.READ, keys(steps.get(i)))
                        : !readsWrites(i, steps.subList(0, i)) || !readsWrites(i, steps.subList(i, steps.size())));
    }

    /// Reads what each step has seen. Blocks on disk.
    ///
    /// @param revision that of the store after the Txn
    TxnOutcome outcome(long revision, boolean changed, PendingResponse response) {
        GuardedSnapshot after = response.keep(store.snapshot(View.at(revision)));
        GuardedSnapshot before = changed ? response.keep(store.snapshot(View.at(revision - 1))) : after;
        List<RangeResult> seen = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            seen.add(read(steps.get(i), readsWrites(i, steps.subList(0, i)) ? after : before, response));
        }
        return TxnOutcome.reread(branches, seen, revision, changed, response);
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

    /// Whether a step reads or deletes the present of keys that one of some others writes.
    private boolean readsWrites(int index, List<RequestOp> others) {
        RequestOp step = steps.get(index);
        return !step.hasRequestPut()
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

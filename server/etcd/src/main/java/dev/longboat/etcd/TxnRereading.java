package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.api.KeyRange;
import dev.longboat.api.View;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Reply;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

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

    /// Whether the caller may read the keys of all deletes, so that they can be counted here.
    boolean mayCountDeletes() {
        return steps.stream()
                .filter(RequestOp::hasRequestDeleteRange)
                .allMatch(step -> store.principal().rights().allow(Right.READ, keys(step)));
    }

    /// Reads what each step has seen. Blocks on disk.
    ///
    /// @param revision that of the store after the Txn
    /// @param deleted how many keys each delete has removed; empty to have them counted
    TxnOutcome outcome(long revision, boolean changed, List<Integer> deleted, PendingResponse response) {
        GuardedSnapshot after = response.keep(store.snapshot(View.at(revision)));
        GuardedSnapshot before = changed ? response.keep(store.snapshot(View.at(revision - 1))) : after;
        Iterator<Integer> counts = deleted.iterator();
        WrittenRanges written = new WrittenRanges();
        List<RangeResult> seen = new ArrayList<>();
        for (RequestOp step : steps) {
            KeyRange keys = keys(step);
            StepView view = new StepView(before, after, written.overlapping(keys));
            if (step.hasRequestRange()) {
                seen.add(range(RangeQuery.of(step.getRequestRange()), view, response));
            } else {
                long count = step.hasRequestPut() ? 0 : counts.hasNext() ? counts.next() : view.count(keys);
                seen.add(new RangeResult(previous(step, view, response), false, count));
                written.add(keys);
            }
        }
        return TxnOutcome.reread(branches, seen, revision, changed, response);
    }

    private RangeResult range(RangeQuery query, StepView present, PendingResponse response) {
        StepView view = query.isOfThePast() ? StepView.of(response.keep(store.snapshot(query.view()))) : present;
        return RangeResult.read(view, query, response);
    }

    /// Returns what a put or a delete has replaced, if it asks for that.
    private static List<Reply.Part> previous(RequestOp step, StepView view, PendingResponse response) {
        if (!step.getRequestPut().getPrevKv() && !step.getRequestDeleteRange().getPrevKv()) {
            return List.of();
        }
        PairField field = step.hasRequestPut() ? TxnOutcome.PREVIOUS : TxnOutcome.DELETED;
        return RangeResult.read(view, new RangeQuery(RangeRequest.getDefaultInstance(), keys(step), field), response)
                .pairs();
    }

    private static KeyRange keys(RequestOp step) {
        if (step.hasRequestPut()) {
            return Keys.only(step.getRequestPut().getKey());
        }
        return step.hasRequestRange()
                ? RangeQuery.of(step.getRequestRange()).keys()
                : TxnTranslation.keys(step.getRequestDeleteRange());
    }
}

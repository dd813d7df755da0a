package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Condition;
import dev.longboat.api.Condition.Is;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A Txn that is worked out on a snapshot. If the branches that are taken write nothing, that is
/// all. Otherwise their operations become one flat transaction. Its conditions, the *guards*, hold
/// only while the same branches would be taken, and what `ignore_value` and `ignore_lease` keep is
/// still the same. If a guard fails, nothing is written, and a new plan must be made.
///
/// So the engine needs no operations of etcd's own, and a leader of any release can commit the
/// result. Confined to one thread at a time; making it may wait for the disk.
final class TxnPlan {
    private final GuardedStore store;
    private final PendingResponse response;
    private final GuardedSnapshot now;
    private final List<Boolean> branches = new ArrayList<>();

    /// The operations of the branches that are taken, in order, without the nested Txns.
    private final List<RequestOp> steps = new ArrayList<>();

    private final List<Condition> guards = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final List<RangeResult> ranges = new ArrayList<>();
    private final boolean writes;

    /// @param response keeps the snapshots
    /// @throws dev.longboat.calls.RefusedException when an operation that is taken cannot be done
    TxnPlan(TxnRequest txn, GuardedStore store, PendingResponse response) {
        this.store = store;
        this.response = response;
        this.now = response.keep(store.snapshot());
        choose(txn);
        this.writes = steps.stream().anyMatch(step -> !step.hasRequestRange());
        // As in etcd, what is wrong with a put is found before what is wrong with a read.
        steps.forEach(this::addOperations);
        for (RequestOp step : steps) {
            if (step.hasRequestRange()) {
                read(RangeQuery.of(step.getRequestRange()));
            }
        }
    }

    /// The revision of the snapshot.
    long revision() {
        return now.revision();
    }

    /// Whether the compares held, for each Txn that is reached, outer ones first.
    List<Boolean> branches() {
        return branches;
    }

    /// The results of the reads that have been done: all of them if nothing is written, and
    /// otherwise those that name a revision.
    List<RangeResult> ranges() {
        return ranges;
    }

    /// Returns what must be committed; empty when nothing is written.
    Optional<Transaction> transaction() {
        return writes ? Optional.of(new Transaction(guards, operations, List.of())) : Optional.empty();
    }

    private void choose(TxnRequest txn) {
        boolean held = holdAll(txn.getCompareList());
        branches.add(held);
        for (RequestOp request : held ? txn.getSuccessList() : txn.getFailureList()) {
            if (request.hasRequestTxn()) {
                choose(request.getRequestTxn());
            } else {
                steps.add(request);
            }
        }
    }

    /// Whether compares hold, and the guards for that.
    private record Verdict(boolean holds, List<Condition> guards) {}

    private boolean holdAll(List<Compare> compares) {
        List<Condition> ofAll = new ArrayList<>();
        for (Compare compare : compares) {
            Verdict verdict = evaluate(Compares.condition(compare));
            if (!verdict.holds()) { // The others do not matter then.
                guards.addAll(verdict.guards());
                return false;
            }
            ofAll.addAll(verdict.guards());
        }
        guards.addAll(ofAll);
        return true;
    }

    private Verdict evaluate(Condition condition) {
        Key witness = null;
        try (KeyCursor cursor = now.keys(condition.keys(), Order.ASCENDING)) {
            while (cursor.next()) {
                KeyValue pair = cursor.current();
                witness = pair.key();
                if (!Compares.holds(condition, pair)) {
                    return new Verdict(false, List.of(exists(witness), Compares.unchanged(condition, pair.version())));
                }
            }
        }
        if (Compares.holdsWithoutKeys(condition)) {
            return new Verdict(true, List.of(condition));
        }
        return witness == null
                ? new Verdict(false, List.of(Compares.hasNoKeys(condition.keys())))
                : new Verdict(true, List.of(exists(witness), condition));
    }

    private static Condition exists(Key key) {
        return Condition.on(key).exists();
    }

    private void addOperations(RequestOp step) {
        if (step.hasRequestPut()) {
            operations.add(put(step.getRequestPut()));
        } else if (step.hasRequestDeleteRange()) {
            operations.add(new Operation.Delete(TxnTranslation.keys(step.getRequestDeleteRange())));
        } else {
            RangeQuery query = RangeQuery.of(step.getRequestRange());
            operations.addAll(query.isOfThePast() ? List.of() : TxnTranslation.reads(query));
        }
    }

    private Operation.Put put(PutRequest request) {
        Operation.Put put = TxnTranslation.put(request);
        if (request.getIgnoreValue() || request.getIgnoreLease()) {
            KeyValue old = now.get(put.key()).orElseThrow(EtcdError.KEY_NOT_FOUND::refusal);
            guards.add(exists(put.key()));
            put = new Operation.Put(
                    put.key(),
                    request.getIgnoreValue() ? keptValue(old) : put.value(),
                    request.getIgnoreLease() ? keptLease(old) : put.lease());
        }
        checkLease(store, request);
        return put;
    }

    /// Refuses a put whose lease does not exist. The caller must have passed a barrier.
    static void checkLease(GuardedStore store, PutRequest put) {
        if (put.getLease() < 0 || (put.getLease() > 0 && store.isFreeLease(put.getLease()))) {
            throw EtcdError.LEASE_NOT_FOUND.refusal();
        }
    }

    private NewValue keptValue(KeyValue old) {
        response.hold(old.value().size());
        byte[] value = old.value().bytes();
        guards.add(Condition.on(old.key()).value(Is.EQUAL, value));
        return NewValue.of(value);
    }

    private long keptLease(KeyValue old) {
        guards.add(Condition.on(old.key()).lease(Is.EQUAL, old.version().lease()));
        return old.version().lease();
    }

    private void read(RangeQuery query) {
        EtcdError.FUTURE_REVISION.throwIf(query.request().getRevision() > now.revision());
        if (query.isOfThePast()) {
            ranges.add(RangeResult.read(response.keep(query.snapshot(store)), query, response));
        } else if (!writes) {
            ranges.add(RangeResult.read(now, query, response));
        }
    }
}

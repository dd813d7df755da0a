package dev.longboat.etcd;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Keys;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.grpc.method.SharedBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A Txn as a transaction of the engine. Immutable once it has been made.
///
/// Nearly every Txn has an exact translation. The others need a [TxnPlan]: those with a compare
/// that fails on a range without keys, with `ignore_value` or `ignore_lease`, with a read of an old
/// revision, or with more levels than the engine has. Their translation still names the same keys.
final class TxnTranslation {
    private final List<KeyRange> returned = new ArrayList<>(0);
    private boolean isExact = true;
    private boolean writes;
    private boolean reads;
    private boolean needsLeader;
    private final Transaction transaction;

    TxnTranslation(TxnRequest txn) {
        Transaction translated = transaction(txn, 1);
        this.transaction = returned.isEmpty() ? translated : translated.keepingPrevious();
    }

    Transaction transaction() {
        return transaction;
    }

    /// Whether the transaction does exactly what the Txn says.
    boolean isExact() {
        return isExact;
    }

    /// Whether any branch has a put or a delete.
    boolean writes() {
        return writes;
    }

    /// Whether all operations are serializable reads, so that the node need not ask the leader.
    boolean isSerializable() {
        return reads && !needsLeader && !writes;
    }

    /// The keys whose previous versions any branch returns.
    List<KeyRange> returned() {
        return returned;
    }

    private Transaction transaction(TxnRequest txn, int level) {
        isExact &= level <= Transaction.DEPTH_MAX;
        List<Condition> conditions = new ArrayList<>(txn.getCompareCount());
        for (Compare compare : txn.getCompareList()) {
            Condition condition = Compares.condition(compare);
            isExact &= compare.getRangeEnd().isEmpty() || Compares.holdsWithoutKeys(condition);
            conditions.add(condition);
        }
        return new Transaction(conditions, branch(txn.getSuccessList(), level), branch(txn.getFailureList(), level));
    }

    private List<Operation> branch(List<RequestOp> requests, int level) {
        List<Operation> operations = new ArrayList<>(requests.size());
        for (RequestOp request : requests) {
            switch (request.getRequestCase()) {
                case REQUEST_RANGE -> {
                    RangeQuery query = RangeQuery.of(request.getRequestRange());
                    isExact &= !query.isOfThePast();
                    reads = true;
                    needsLeader |= !query.request().getSerializable();
                    operations.addAll(reads(query));
                }
                case REQUEST_PUT -> {
                    Operation.Put put = put(request.getRequestPut());
                    isExact &= isExact(request.getRequestPut());
                    noteWrite(request.getRequestPut().getPrevKv(), KeyRange.only(put.key()));
                    operations.add(put);
                }
                case REQUEST_DELETE_RANGE -> {
                    KeyRange keys = keys(request.getRequestDeleteRange());
                    noteWrite(request.getRequestDeleteRange().getPrevKv(), keys);
                    operations.add(new Operation.Delete(keys));
                }
                case REQUEST_TXN -> {
                    needsLeader = true;
                    operations.add(new Operation.Nested(transaction(request.getRequestTxn(), level + 1)));
                }
                case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.refusal();
            }
        }
        return operations;
    }

    private void noteWrite(boolean returnsPrevious, KeyRange keys) {
        writes = true;
        if (returnsPrevious) {
            returned.add(keys);
        }
    }

    /// Whether [#put] does exactly what the request says. The engine has no negative leases.
    static boolean isExact(PutRequest put) {
        return !put.getIgnoreValue() && !put.getIgnoreLease() && put.getLease() >= 0;
    }

    static Operation.Put put(PutRequest put) {
        return new Operation.Put(
                Keys.of(put.getKey()), NewValue.of(SharedBytes.of(put.getValue())), Math.max(0, put.getLease()));
    }

    static KeyRange keys(DeleteRangeRequest delete) {
        return KeyRanges.of(delete.getKey(), delete.getRangeEnd());
    }

    /// Returns the operations that read for a query: a get, a count, a whole range, or the first
    /// keys of a range and then its count.
    static List<Operation> reads(RangeQuery query) {
        Optional<Key> single = query.keys().single();
        if (single.isPresent()) {
            return List.of(new Operation.Get(single.get()));
        }
        if (query.request().getCountOnly()) {
            return List.of(new Operation.Count(query.keys()));
        }
        return isCounted(query)
                ? List.of(
                        new Operation.Range(query.keys(), (int) query.candidatesMax()),
                        new Operation.Count(query.keys()))
                : List.of(new Operation.Range(query.keys(), 0));
    }

    /// Whether [#reads] reads only the first keys of a range, so that a count follows.
    static boolean isCounted(RangeQuery query) {
        return query.candidatesMax() <= Integer.MAX_VALUE;
    }
}

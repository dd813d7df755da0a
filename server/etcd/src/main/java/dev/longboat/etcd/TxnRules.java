package dev.longboat.etcd;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.calls.Keys;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The rules that a request must keep whatever is stored. They apply to both branches of a Txn,
/// while the engine sees only the one that is taken. Each method throws a
/// [dev.longboat.calls.RefusedException] with the error that etcd would find first. Holds no state.
final class TxnRules {
    private TxnRules() {}

    static void check(PutRequest put) {
        if (put.getKey().isEmpty()) {
            throw EtcdError.KEY_NOT_PROVIDED.refusal();
        }
        if (put.getIgnoreValue() && !put.getValue().isEmpty()) {
            throw EtcdError.VALUE_PROVIDED.refusal();
        }
        if (put.getIgnoreLease() && put.getLease() != 0) {
            throw EtcdError.LEASE_PROVIDED.refusal();
        }
    }

    static void check(TxnRequest txn, int operationsMax) {
        checkEach(txn, operationsMax);
        checkDuplicates(txn.getSuccessList());
        checkDuplicates(txn.getFailureList());
    }

    /// A nested Txn may have as many operations as the longest list around it has left over.
    private static void checkEach(TxnRequest txn, int operationsMax) {
        int longest = Math.max(txn.getCompareCount(), Math.max(txn.getSuccessCount(), txn.getFailureCount()));
        if (longest > operationsMax) {
            throw EtcdError.TOO_MANY_OPERATIONS.refusal();
        }
        for (Compare compare : txn.getCompareList()) {
            if (compare.getKey().isEmpty()) {
                throw EtcdError.KEY_NOT_PROVIDED.refusal();
            }
        }
        txn.getSuccessList().forEach(operation -> checkEach(operation, operationsMax - longest));
        txn.getFailureList().forEach(operation -> checkEach(operation, operationsMax - longest));
    }

    private static void checkEach(RequestOp operation, int operationsMax) {
        switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> RangeQuery.check(operation.getRequestRange());
            case REQUEST_PUT -> check(operation.getRequestPut());
            case REQUEST_DELETE_RANGE -> {
                if (operation.getRequestDeleteRange().getKey().isEmpty()) {
                    throw EtcdError.KEY_NOT_PROVIDED.refusal();
                }
            }
            case REQUEST_TXN -> checkEach(operation.getRequestTxn(), operationsMax);
            case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.refusal();
        }
    }

    private static void checkDuplicates(List<RequestOp> branch) {
        if (branch.size() > 1 || (branch.size() == 1 && branch.getFirst().hasRequestTxn())) {
            var _ = Writes.of(branch);
        }
    }

    /// What some operations may write. Confined to one thread.
    private record Writes(Set<Key> puts, List<KeyRange> deletes) {
        /// Refuses a branch in which a key that is put may also be put or deleted by another
        /// operation. Deletes may overlap.
        static Writes of(List<RequestOp> branch) {
            Writes all = new Writes(new HashSet<>(), new ArrayList<>());
            for (RequestOp operation : branch) {
                Writes next = of(operation);
                if (!Collections.disjoint(all.puts, next.puts)
                        || all.deletesAny(next.puts)
                        || next.deletesAny(all.puts)) {
                    throw EtcdError.DUPLICATE_KEY.refusal();
                }
                all.add(next);
            }
            return all;
        }

        private static Writes of(RequestOp operation) {
            return switch (operation.getRequestCase()) {
                case REQUEST_PUT ->
                    new Writes(Set.of(Keys.of(operation.getRequestPut().getKey())), List.of());
                case REQUEST_DELETE_RANGE ->
                    new Writes(Set.of(), List.of(TxnTranslation.keys(operation.getRequestDeleteRange())));
                case REQUEST_TXN -> { // Only one of its branches is taken, so they may share keys.
                    Writes either = of(operation.getRequestTxn().getSuccessList());
                    either.add(of(operation.getRequestTxn().getFailureList()));
                    yield either;
                }
                case REQUEST_RANGE, REQUEST_NOT_SET -> new Writes(Set.of(), List.of());
            };
        }

        private boolean deletesAny(Set<Key> keys) {
            return deletes.stream().anyMatch(range -> keys.stream().anyMatch(range::contains));
        }

        private void add(Writes other) {
            puts.addAll(other.puts);
            deletes.addAll(other.deletes);
        }
    }
}

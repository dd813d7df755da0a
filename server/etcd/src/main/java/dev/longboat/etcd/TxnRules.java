package dev.longboat.etcd;

import dev.longboat.calls.Keys;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import java.util.List;
import java.util.function.Predicate;

/// The rules that a request must keep whatever is stored. They apply to both branches of a Txn,
/// while the engine sees only the one that is taken. Each method throws a
/// [dev.longboat.calls.RefusedException] with the error that etcd would find first. Holds no state.
final class TxnRules {
    /// All nested Txns together may read or compare this many times as many ranges as one list may
    /// have operations. Each range can be the whole store.
    private static final int RANGES_FACTOR = 8;

    private TxnRules() {}

    static void check(PutRequest put) {
        KeyRanges.require(put.getKey());
        EtcdError.VALUE_PROVIDED.throwIf(put.getIgnoreValue() && !put.getValue().isEmpty());
        EtcdError.LEASE_PROVIDED.throwIf(put.getIgnoreLease() && put.getLease() != 0);
    }

    static void check(TxnRequest txn, int operationsMax) {
        checkEach(txn, operationsMax);
        checkDuplicates(txn.getSuccessList());
        checkDuplicates(txn.getFailureList());
        int ranges = count(
                txn,
                each -> !each.getRangeEnd().isEmpty(),
                each -> !each.getRequestRange().getRangeEnd().isEmpty());
        EtcdError.TOO_MANY_OPERATIONS.throwIf(ranges > (long) RANGES_FACTOR * operationsMax);
    }

    /// Counts some of the compares and operations, in both branches and in all nested Txns.
    static int count(TxnRequest txn, Predicate<Compare> compares, Predicate<RequestOp> operations) {
        int count = 0;
        for (Compare compare : txn.getCompareList()) {
            count += compares.test(compare) ? 1 : 0;
        }
        for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
            for (RequestOp operation : branch) {
                count += operations.test(operation) ? 1 : 0;
                count += operation.hasRequestTxn() ? count(operation.getRequestTxn(), compares, operations) : 0;
            }
        }
        return count;
    }

    /// A nested Txn may have as many operations as the longest list around it has left over.
    private static void checkEach(TxnRequest txn, int operationsMax) {
        int longest = Math.max(txn.getCompareCount(), Math.max(txn.getSuccessCount(), txn.getFailureCount()));
        EtcdError.TOO_MANY_OPERATIONS.throwIf(longest > operationsMax);
        txn.getCompareList().forEach(compare -> KeyRanges.require(compare.getKey()));
        txn.getSuccessList().forEach(operation -> checkEach(operation, operationsMax - longest));
        txn.getFailureList().forEach(operation -> checkEach(operation, operationsMax - longest));
    }

    private static void checkEach(RequestOp operation, int operationsMax) {
        switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> RangeQuery.check(operation.getRequestRange());
            case REQUEST_PUT -> check(operation.getRequestPut());
            case REQUEST_DELETE_RANGE ->
                KeyRanges.require(operation.getRequestDeleteRange().getKey());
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
    private record Writes(WrittenRanges puts, WrittenRanges deletes) {
        Writes() {
            this(new WrittenRanges(), new WrittenRanges());
        }

        /// Refuses a branch in which a key that is put may also be put or deleted by another
        /// operation. Deletes may overlap.
        static Writes of(List<RequestOp> branch) {
            Writes all = new Writes();
            for (RequestOp operation : branch) {
                Writes next = of(operation);
                if (all.puts.overlaps(next.puts)
                        || all.deletes.overlaps(next.puts)
                        || all.puts.overlaps(next.deletes)) {
                    throw EtcdError.DUPLICATE_KEY.refusal();
                }
                all = all.joinedWith(next);
            }
            return all;
        }

        private static Writes of(RequestOp operation) {
            if (operation.hasRequestTxn()) { // Only one of its branches is taken, so they may share keys.
                TxnRequest nested = operation.getRequestTxn();
                return of(nested.getSuccessList()).joinedWith(of(nested.getFailureList()));
            }
            Writes writes = new Writes();
            if (operation.hasRequestPut()) {
                writes.puts.add(Keys.only(operation.getRequestPut().getKey()));
            } else if (operation.hasRequestDeleteRange()) {
                writes.deletes.add(TxnTranslation.keys(operation.getRequestDeleteRange()));
            }
            return writes;
        }

        /// Neither may be used afterwards.
        private Writes joinedWith(Writes other) {
            return new Writes(puts.joinedWith(other.puts), deletes.joinedWith(other.deletes));
        }
    }
}

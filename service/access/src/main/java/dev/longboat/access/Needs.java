package dev.longboat.access;

import dev.longboat.api.Condition;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import java.util.ArrayList;
import java.util.List;

/// Goes through everything that a transaction may touch, whichever of its branches is taken. This
/// is the one place that knows which rights the operations of a transaction need. Immutable; holds
/// no state.
final class Needs {
    private static final int REMOVALS_MAX = 10;

    private Needs() {}

    /// Is told of each right that a transaction needs.
    interface Sink {
        /// The transaction needs a right on every key of a range.
        void right(Right right, KeyRange keys);

        /// The transaction needs a right on some key, whichever it is.
        void somewhere(Right right);

        /// The transaction ends a lease, and deletes the keys that it holds.
        void revocation(long lease);
    }

    static void of(Transaction transaction, Sink sink) {
        for (Condition condition : transaction.conditions()) {
            sink.right(Right.READ, condition.keys());
        }
        of(transaction.then(), sink);
        of(transaction.otherwise(), sink);
    }

    private static void of(List<Operation> operations, Sink sink) {
        for (Operation operation : operations) {
            switch (operation) {
                case Operation.Put put -> sink.right(Right.WRITE, KeyRange.only(put.key()));
                case Operation.Increment increment -> {
                    sink.right(Right.READ, KeyRange.only(increment.key()));
                    sink.right(Right.WRITE, KeyRange.only(increment.key()));
                }
                case Operation.Merge _ -> sink.right(Right.ADMIN, KeyRange.all());
                case Operation.Delete delete -> sink.right(Right.WRITE, delete.keys());
                case Operation.Purge purge -> sink.right(Right.ADMIN, purge.keys());
                case Operation.Erase erase -> sink.right(Right.ADMIN, KeyRange.only(erase.key()));
                case Operation.Trim trim -> sink.right(Right.ADMIN, trim.keys());
                case Operation.TrimBefore trim -> sink.right(Right.ADMIN, trim.keys());
                case Operation.Get read -> sink.right(Right.READ, KeyRange.only(read.key()));
                case Operation.Range read -> sink.right(Right.READ, read.keys());
                case Operation.Count count -> sink.right(Right.READ, count.keys());
                case Operation.Grant _ -> sink.somewhere(Right.WRITE);
                case Operation.Revoke revoke -> sink.revocation(revoke.lease());
                case Operation.Nested nested -> of(nested.transaction(), sink);
            }
        }
    }

    /// Returns the first few ranges in which a transaction may remove versions for good.
    static List<KeyRange> removals(Transaction transaction) {
        List<KeyRange> ranges = new ArrayList<>();
        of(transaction, new Sink() {
            @Override
            public void right(Right right, KeyRange keys) {
                if (right == Right.ADMIN && ranges.size() < REMOVALS_MAX) {
                    ranges.add(keys);
                }
            }

            @Override
            public void somewhere(Right right) {}

            @Override
            public void revocation(long lease) {}
        });
        return ranges;
    }
}

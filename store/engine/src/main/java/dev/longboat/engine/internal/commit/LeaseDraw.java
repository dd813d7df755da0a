package dev.longboat.engine.internal.commit;

import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import java.util.List;
import java.util.function.LongSupplier;

/// Draws the leases of puts that have a time to live but name no lease. This happens before a
/// transaction is proposed, so a leader of any release understands it. Safe for concurrent use.
///
/// @param ids draws ids that no lease has
public record LeaseDraw(LongSupplier ids) {
    /// Returns the transaction with all its leases named.
    Transaction completed(Transaction transaction) {
        return completed(transaction, 1);
    }

    private Transaction completed(Transaction transaction, int depth) {
        return depth <= Transaction.DEPTH_MAX && (mayLack(transaction.then()) || mayLack(transaction.otherwise()))
                ? transaction.doing(completed(transaction.then(), depth), completed(transaction.otherwise(), depth))
                : transaction;
    }

    private List<Operation> completed(List<Operation> operations, int depth) {
        return operations.stream().map(operation -> completed(operation, depth)).toList();
    }

    private Operation completed(Operation operation, int depth) {
        if (operation instanceof Operation.Nested(Transaction nested)) {
            return new Operation.Nested(completed(nested, depth + 1));
        }
        return operation instanceof Operation.Put put && lacksLease(put)
                ? put.living(new Lifetime(ids.getAsLong(), put.ttlMillis()))
                : operation;
    }

    private static boolean mayLack(List<Operation> operations) {
        for (Operation each : operations) {
            if (each instanceof Operation.Nested || (each instanceof Operation.Put put && lacksLease(put))) {
                return true;
            }
        }
        return false;
    }

    private static boolean lacksLease(Operation.Put put) {
        return put.lease() == 0 && put.ttlMillis() != 0;
    }
}

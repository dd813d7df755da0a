package dev.longboat.engine.internal.commit;

import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The values that a transaction brings as bytes, at any depth. Immutable; holds no state.
final class NewValues {
    private NewValues() {}

    /// Returns the transaction with each of them replaced, in the order of its operations: first
    /// `then`, and then `otherwise`.
    static Transaction replace(Transaction transaction, Function<NewValue.Bytes, NewValue> change) {
        return transaction.doing(replace(transaction.then(), change), replace(transaction.otherwise(), change));
    }

    private static List<Operation> replace(List<Operation> operations, Function<NewValue.Bytes, NewValue> change) {
        List<Operation> replaced = new ArrayList<>(operations.size());
        for (Operation operation : operations) {
            if (operation instanceof Operation.Write put && put.value() instanceof NewValue.Bytes value) {
                replaced.add(put.with(change.apply(value)));
            } else if (operation instanceof Operation.Nested(Transaction nested)) {
                replaced.add(new Operation.Nested(replace(nested, change)));
            } else {
                replaced.add(operation);
            }
        }
        return replaced;
    }
}

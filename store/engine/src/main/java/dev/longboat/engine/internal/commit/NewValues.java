package dev.longboat.engine.internal.commit;

import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The values that a transaction brings, at any depth. Immutable; holds no state.
final class NewValues {
    private NewValues() {}

    /// Returns them all, in the order of its operations: first `then`, and then `otherwise`.
    static List<NewValue> of(Transaction transaction) {
        List<NewValue> values = new ArrayList<>();
        for (List<Operation> side : List.of(transaction.then(), transaction.otherwise())) {
            for (Operation operation : side) {
                if (operation instanceof Operation.Write put) {
                    values.add(put.value());
                } else if (operation instanceof Operation.Nested(Transaction nested)) {
                    values.addAll(of(nested));
                }
            }
        }
        return values;
    }

    /// Returns the transaction with those replaced that are plain bytes, in the same order.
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

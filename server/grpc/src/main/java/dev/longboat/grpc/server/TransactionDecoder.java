package dev.longboat.grpc.server;

import dev.longboat.api.Condition;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.RefusedException;
import dev.longboat.grpc.method.SharedBytes;
import dev.longboat.proto.v1.DeleteRangeRequest;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.SetRequest;
import java.util.List;
import java.util.function.LongSupplier;

/// Translates a transaction from the wire into one of the engine, and checks what the engine does
/// not know about. Confined to the call that it decodes.
public final class TransactionDecoder {
    private final LongSupplier leaseIds;
    private final boolean bulk;
    private int steps;

    /// Whether the answer has values that this transaction or a later one may remove.
    private boolean answersValues;

    private TransactionDecoder(LongSupplier leaseIds, boolean bulk) {
        this.leaseIds = leaseIds;
        this.bulk = bulk;
    }

    /// Decodes a transaction.
    ///
    /// @param leaseIds draws ids that no lease has
    /// @throws RefusedException when the transaction is too large or too deep, or has an invalid
    ///     step
    public static Transaction decode(dev.longboat.proto.v1.Transaction transaction, LongSupplier leaseIds) {
        return new TransactionDecoder(leaseIds, isBulk(transaction))
                .transaction(transaction, 1)
                .noting(LogOperations.note(transaction.getNote()));
    }

    private static boolean isBulk(dev.longboat.proto.v1.Transaction transaction) {
        return transaction.getBulk()
                && transaction.getOtherwiseCount() == 0
                && transaction.getThenList().stream()
                        .allMatch(step -> (step.hasSet() && !step.getSet().getReturnPrevious())
                                || (step.hasDelete() && !step.getDelete().getReturnPrevious()));
    }

    private Transaction transaction(dev.longboat.proto.v1.Transaction transaction, int depth) {
        if (depth > Transaction.DEPTH_MAX) {
            String message = "transactions are nested more than " + Transaction.DEPTH_MAX + " deep";
            throw new RefusedException(ErrorReason.TRANSACTION_TOO_DEEP, message, "depth_max", Transaction.DEPTH_MAX);
        }
        if (bulk) {
            checkCount(transaction.getConditionsCount(), Limits.BULK_CONDITIONS_MAX, "conditions");
            checkCount(transaction.getThenCount(), Limits.BULK_PUTS_MAX, "operations");
        } else {
            steps += transaction.getConditionsCount() + transaction.getThenCount() + transaction.getOtherwiseCount();
            checkCount(steps, Limits.TRANSACTION_STEPS_MAX, "or more conditions and operations");
        }
        List<Condition> conditions = transaction.getConditionsList().stream()
                .map(TransactionDecoder::condition)
                .toList();
        List<Operation> then = operations(transaction.getThenList(), depth);
        List<Operation> otherwise = operations(transaction.getOtherwiseList(), depth);
        return new Transaction(conditions, then, otherwise, answersValues, "");
    }

    private static void checkCount(int count, int countMax, String what) {
        if (count > countMax) {
            String message = "the transaction has " + count + " " + what + ", at most " + countMax + " are allowed";
            throw new RefusedException(
                    ErrorReason.TRANSACTION_TOO_LARGE, message, "count", count, "count_max", countMax);
        }
    }

    private List<Operation> operations(List<dev.longboat.proto.v1.Operation> operations, int depth) {
        return operations.stream().map(operation -> operation(operation, depth)).toList();
    }

    private Operation operation(dev.longboat.proto.v1.Operation operation, int depth) {
        if (operation.getSet().hasNote()
                || operation.getDelete().hasNote()
                || operation.getTransaction().hasNote()) {
            throw new RefusedException(
                    ErrorReason.MESSAGE_MALFORMED, "a step of a transaction has no note: give it to the outermost one");
        }
        return switch (operation.getKindCase()) {
            case SET -> put(operation.getSet());
            case DELETE -> {
                answersValues |= operation.getDelete().getReturnPrevious();
                yield new Operation.Delete(Keys.only(operation.getDelete().getKey()));
            }
            case DELETE_RANGE -> new Operation.Delete(keys(operation.getDeleteRange()));
            case GET -> {
                noView(operation.getGet().hasView());
                var _ = Replies.inlineBytesMax(operation.getGet());
                answersValues |= !operation.getGet().getKeysOnly();
                yield Operation.get(Keys.of(operation.getGet().getKey()));
            }
            case INCREMENT ->
                new Operation.Increment(
                        Keys.of(operation.getIncrement().getKey()),
                        operation.getIncrement().getDelta());
            case RANGE -> read(operation.getRange());
            case TRANSACTION -> new Operation.Nested(transaction(operation.getTransaction(), depth + 1));
            case KIND_NOT_SET -> throw operationMissing();
        };
    }

    static RefusedException operationMissing() {
        return new RefusedException(ErrorReason.OPERATION_MISSING, "an operation is of none of the known kinds");
    }

    private Operation put(SetRequest set) {
        answersValues |= set.getReturnPrevious();
        NewValue value = NewValue.of(SharedBytes.of(set.getValue()));
        return LeaseOperations.put(leaseIds, Keys.of(set.getKey()), value, set.getLease(), set.getTtlMs());
    }

    private Operation read(RangeRequest range) {
        noView(range.hasView());
        RangeQuery query = RangeQuery.of(range);
        if (query.countOnly()) {
            return new Operation.Count(query.keys());
        }
        answersValues |= !query.keysOnly();
        return new Operation.Range(query.keys(), query.order(), (int) Math.min(query.limit(), Integer.MAX_VALUE));
    }

    private static void noView(boolean has) {
        if (has) {
            throw new RefusedException(
                    ErrorReason.VIEW_IN_TRANSACTION, "a read in a transaction sees the newest and takes no view");
        }
    }

    private static KeyRange keys(DeleteRangeRequest request) {
        KeyRange selected = switch (request.getSelectorCase()) {
            case PREFIX -> Keys.prefix(request.getPrefix());
            case RANGE -> Keys.range(request.getRange());
            case SELECTOR_NOT_SET -> null;
        };
        return ChangedKeys.of(selected, request.getAll(), false);
    }

    private static Condition condition(dev.longboat.proto.v1.Condition condition) {
        if (condition.hasRange() && !condition.getKey().isEmpty()) {
            throw conditionInvalid("has both a key and a range");
        }
        KeyRange keys = condition.hasRange() ? Keys.range(condition.getRange()) : Keys.only(condition.getKey());
        Condition.Is relation = switch (condition.getComparison()) {
            case EQUAL -> Condition.Is.EQUAL;
            case NOT_EQUAL -> Condition.Is.NOT_EQUAL;
            case LESS -> Condition.Is.LESS;
            case GREATER -> Condition.Is.GREATER;
            case COMPARISON_UNSPECIFIED, UNRECOGNIZED -> throw conditionInvalid("has no known comparison");
        };
        return switch (condition.getOperandCase()) {
            case EXISTS -> exists(keys, relation, condition.getExists());
            case VERSION -> number(keys, Condition.Field.VERSION, relation, condition.getVersion());
            case CREATE_REVISION ->
                number(keys, Condition.Field.CREATE_REVISION, relation, condition.getCreateRevision());
            case REVISION -> number(keys, Condition.Field.REVISION, relation, condition.getRevision());
            case LEASE -> number(keys, Condition.Field.LEASE, relation, condition.getLease());
            case ORDINAL -> number(keys, Condition.Field.ORDINAL, relation, condition.getOrdinal());
            case VALUE -> new Condition.Content(keys, relation, SharedBytes.of(condition.getValue()));
            case AUTHOR -> new Condition.WrittenBy(keys, relation, condition.getAuthor());
            case OPERAND_NOT_SET -> throw conditionInvalid("has no operand");
        };
    }

    private static Condition exists(KeyRange keys, Condition.Is relation, boolean exists) {
        boolean wanted = switch (relation) {
            case EQUAL -> exists;
            case NOT_EQUAL -> !exists;
            case LESS, GREATER -> throw conditionInvalid("compares `exists` by order");
        };
        return number(keys, Condition.Field.VERSION, wanted ? Condition.Is.GREATER : Condition.Is.EQUAL, 0);
    }

    private static Condition number(KeyRange keys, Condition.Field field, Condition.Is relation, long operand) {
        return new Condition.Numeric(keys, field, relation, Numbers.notNegative("operand", operand));
    }

    private static RefusedException conditionInvalid(String what) {
        return new RefusedException(ErrorReason.CONDITION_INVALID, "a condition " + what);
    }
}

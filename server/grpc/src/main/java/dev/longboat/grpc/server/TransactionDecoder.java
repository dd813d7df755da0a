package dev.longboat.grpc.server;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Numbers;
import dev.longboat.grpc.Failure;
import dev.longboat.grpc.RefusedException;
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
    private final int stepsMax;
    private int steps;

    /// Whether the answer has values that this transaction or a later one may remove.
    private boolean answersValues;

    private TransactionDecoder(LongSupplier leaseIds, int stepsMax) {
        this.leaseIds = leaseIds;
        this.stepsMax = stepsMax;
    }

    /// @param leaseIds draws ids that no lease has
    /// @throws RefusedException when the transaction is too large or too deep, or has an invalid
    ///     step
    public static Transaction decode(dev.longboat.proto.v1.Transaction transaction, LongSupplier leaseIds) {
        int stepsMax = isBulk(transaction) ? Limits.BULK_PUTS_MAX : Limits.TRANSACTION_STEPS_MAX;
        return new TransactionDecoder(leaseIds, stepsMax).transaction(transaction, 1);
    }

    private static boolean isBulk(dev.longboat.proto.v1.Transaction transaction) {
        return transaction.getBulk()
                && transaction.getConditionsCount() == 0
                && transaction.getOtherwiseCount() == 0
                && transaction.getThenList().stream()
                        .allMatch(step -> step.hasSet() && !step.getSet().getReturnPrevious());
    }

    private Transaction transaction(dev.longboat.proto.v1.Transaction transaction, int depth) {
        if (depth > Transaction.DEPTH_MAX) {
            throw new RefusedException(Failure.of(
                    ErrorReason.TRANSACTION_TOO_DEEP,
                    "transactions are nested more than " + Transaction.DEPTH_MAX + " deep",
                    "depth_max",
                    Transaction.DEPTH_MAX));
        }
        steps += transaction.getConditionsCount() + transaction.getThenCount() + transaction.getOtherwiseCount();
        if (steps > stepsMax) {
            throw new RefusedException(Failure.of(
                    ErrorReason.TRANSACTION_TOO_LARGE,
                    "the transaction has " + steps + " or more conditions and operations, at most " + stepsMax
                            + " are allowed",
                    "count",
                    steps,
                    "count_max",
                    stepsMax));
        }
        List<Condition> conditions = transaction.getConditionsList().stream()
                .map(TransactionDecoder::condition)
                .toList();
        List<Operation> then = operations(transaction.getThenList(), depth);
        List<Operation> otherwise = operations(transaction.getOtherwiseList(), depth);
        return new Transaction(conditions, then, otherwise, answersValues, "");
    }

    private List<Operation> operations(List<dev.longboat.proto.v1.Operation> operations, int depth) {
        return operations.stream().map(operation -> operation(operation, depth)).toList();
    }

    private Operation operation(dev.longboat.proto.v1.Operation operation, int depth) {
        return switch (operation.getKindCase()) {
            case SET -> put(operation.getSet());
            case DELETE -> {
                answersValues |= operation.getDelete().getReturnPrevious();
                yield new Operation.Delete(
                        KeyRange.only(Keys.of(operation.getDelete().getKey())));
            }
            case DELETE_RANGE -> new Operation.Delete(keys(operation.getDeleteRange()));
            case GET -> {
                noView(operation.getGet().hasView());
                var _ = Numbers.notNegative(
                        "inline_bytes_max", operation.getGet().getInlineBytesMax());
                answersValues |= !operation.getGet().getKeysOnly();
                yield Operation.get(Keys.of(operation.getGet().getKey()));
            }
            case RANGE -> read(operation.getRange());
            case TRANSACTION -> new Operation.Nested(transaction(operation.getTransaction(), depth + 1));
            case KIND_NOT_SET -> throw operationMissing();
        };
    }

    static RefusedException operationMissing() {
        return new RefusedException(
                Failure.of(ErrorReason.OPERATION_MISSING, "an operation is of none of the known kinds"));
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
        return new Operation.Range(query.keys(), query.reverse() ? Order.DESCENDING : Order.ASCENDING, (int)
                Math.min(query.limit(), Integer.MAX_VALUE));
    }

    private static void noView(boolean has) {
        if (has) {
            throw new RefusedException(Failure.of(
                    ErrorReason.VIEW_IN_TRANSACTION, "a read in a transaction sees the newest and takes no view"));
        }
    }

    private static KeyRange keys(DeleteRangeRequest request) {
        return switch (request.getSelectorCase()) {
            case PREFIX -> Keys.prefix(request.getPrefix());
            case RANGE -> Keys.range(request.getRange());
            case SELECTOR_NOT_SET -> throw RangeQuery.selectorMissing();
        };
    }

    private static Condition condition(dev.longboat.proto.v1.Condition condition) {
        Key key = Keys.of(condition.getKey());
        Condition.Is relation = switch (condition.getComparison()) {
            case EQUAL -> Condition.Is.EQUAL;
            case NOT_EQUAL -> Condition.Is.NOT_EQUAL;
            case LESS -> Condition.Is.LESS;
            case GREATER -> Condition.Is.GREATER;
            case COMPARISON_UNSPECIFIED, UNRECOGNIZED -> throw conditionInvalid("has no known comparison");
        };
        return switch (condition.getOperandCase()) {
            case EXISTS -> exists(key, relation, condition.getExists());
            case VERSION -> number(key, Condition.Field.VERSION, relation, condition.getVersion());
            case CREATE_REVISION ->
                number(key, Condition.Field.CREATE_REVISION, relation, condition.getCreateRevision());
            case REVISION -> number(key, Condition.Field.REVISION, relation, condition.getRevision());
            case LEASE -> number(key, Condition.Field.LEASE, relation, condition.getLease());
            case ORDINAL -> number(key, Condition.Field.ORDINAL, relation, condition.getOrdinal());
            case VALUE -> new Condition.Content(KeyRange.only(key), relation, SharedBytes.of(condition.getValue()));
            case AUTHOR -> new Condition.WrittenBy(KeyRange.only(key), relation, condition.getAuthor());
            case OPERAND_NOT_SET -> throw conditionInvalid("has no operand");
        };
    }

    private static Condition exists(Key key, Condition.Is relation, boolean exists) {
        return switch (relation) {
            case EQUAL ->
                exists ? Condition.on(key).exists() : Condition.on(key).isAbsent();
            case NOT_EQUAL ->
                exists ? Condition.on(key).isAbsent() : Condition.on(key).exists();
            case LESS, GREATER -> throw conditionInvalid("compares `exists` by order");
        };
    }

    private static Condition number(Key key, Condition.Field field, Condition.Is relation, long operand) {
        return new Condition.Numeric(KeyRange.only(key), field, relation, Numbers.notNegative("operand", operand));
    }

    private static RefusedException conditionInvalid(String what) {
        return new RefusedException(Failure.of(ErrorReason.CONDITION_INVALID, "a condition " + what));
    }
}

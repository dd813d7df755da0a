package dev.longboat.client;

import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.proto.v1.Condition.Comparison;
import dev.longboat.proto.v1.DeleteRangeRequest;
import dev.longboat.proto.v1.DeleteResponse;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.IncrementRequest;
import dev.longboat.proto.v1.RangeResult;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.TransactResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Converts a transaction into its message, and the answer into its result. It refuses what the
/// message cannot say. Immutable.
///
/// The message of a range delete cannot ask for previous values. So two reads of the range go
/// ahead of it: one of its versions, and one of its values, which the server cuts to fit. If it
/// cuts the versions too, the answer counts as lost.
final class TransactionWire {
    /// The most conditions and operations of a transaction that is not in bulk.
    private static final int PLAIN_STEPS_MAX = 128;

    private TransactionWire() {}

    static dev.longboat.proto.v1.Transaction encode(Transaction transaction) {
        if (!transaction.author().isEmpty() || !transaction.leaseRights().equals(LeaseRights.ALL)) {
            throw Failures.invalid(
                    ErrorReason.ACCESS_INVALID, "a transaction at a server has the client's user as its author");
        }
        var wire = encode(transaction, false);
        WireEncoder.note(transaction.note(), wire::setNote);
        return wire.setBulk(wire.getConditionsCount() + wire.getThenCount() > PLAIN_STEPS_MAX
                        && !transaction.keepsPrevious()
                        && transaction.otherwise().isEmpty()
                        && wire.getThenList().stream().allMatch(step -> step.hasSet() || step.hasDelete()))
                .build();
    }

    private static dev.longboat.proto.v1.Transaction.Builder encode(Transaction transaction, boolean outerKeeps) {
        boolean keeps = outerKeeps || transaction.keepsPrevious();
        var wire = dev.longboat.proto.v1.Transaction.newBuilder();
        transaction.conditions().forEach(condition -> wire.addConditions(condition(condition)));
        transaction.then().forEach(operation -> encode(operation, keeps, wire::addThenBuilder));
        transaction.otherwise().forEach(operation -> encode(operation, keeps, wire::addOtherwiseBuilder));
        return wire;
    }

    private static dev.longboat.proto.v1.Condition.Builder condition(Condition condition) {
        var wire = dev.longboat.proto.v1.Condition.newBuilder();
        KeyRange keys = condition.keys();
        keys.single()
                .ifPresentOrElse(
                        key -> wire.setKey(WireEncoder.key(key)), () -> wire.setRange(WireEncoder.between(keys)));
        return switch (condition) {
            case Condition.Numeric number -> number(wire, number);
            case Condition.Content content ->
                wire.setComparison(comparison(content.is()))
                        .setValue(UnsafeByteOperations.unsafeWrap(content.operand()));
            case Condition.WrittenBy author ->
                wire.setComparison(comparison(author.is())).setAuthor(author.operand());
        };
    }

    private static dev.longboat.proto.v1.Condition.Builder number(
            dev.longboat.proto.v1.Condition.Builder wire, Condition.Numeric number) {
        long operand = number.operand();
        if (operand < 0) { // The server takes no such operand, and every field is above it.
            return number.is().holds(1)
                    ? wire.setComparison(Comparison.LESS).setVersion(Long.MAX_VALUE)
                    : wire.setComparison(Comparison.LESS).setVersion(0);
        }
        wire.setComparison(comparison(number.is()));
        return switch (number.field()) {
            case VERSION -> wire.setVersion(operand);
            case CREATE_REVISION -> wire.setCreateRevision(operand);
            case REVISION -> wire.setRevision(operand);
            case ORDINAL -> wire.setOrdinal(operand);
            case LEASE -> wire.setLease(operand);
            case STAMP -> throw Failures.invalid(ErrorReason.CONDITION_INVALID, "a server cannot compare stamps");
        };
    }

    private static Comparison comparison(Condition.Is is) {
        return switch (is) {
            case EQUAL -> Comparison.EQUAL;
            case NOT_EQUAL -> Comparison.NOT_EQUAL;
            case LESS -> Comparison.LESS;
            case GREATER -> Comparison.GREATER;
        };
    }

    /// @param steps appends a step to the branch
    private static void encode(
            Operation operation, boolean keeps, Supplier<dev.longboat.proto.v1.Operation.Builder> steps) {
        switch (operation) {
            case Operation.Put put -> steps.get().setSet(WireEncoder.set(put, keeps));
            case Operation.Delete(KeyRange keys)
            when keys.single().isPresent() ->
                steps.get().setDelete(WireEncoder.delete(keys.single().orElseThrow(), keeps));
            case Operation.Delete(KeyRange keys) -> {
                if (keeps) {
                    steps.get().setRange(WireEncoder.range(keys, View.NEWEST).setKeysOnly(true));
                    steps.get().setRange(WireEncoder.range(keys, View.NEWEST));
                }
                DeleteRangeRequest.Builder delete =
                        steps.get().getDeleteRangeBuilder().setAll(keys.first().length == 0);
                WireEncoder.select(keys, delete::setPrefix, delete::setRange);
            }
            case Operation.Increment(Key key, long delta) ->
                steps.get()
                        .setIncrement(IncrementRequest.newBuilder()
                                .setKey(WireEncoder.key(key))
                                .setDelta(delta));
            case Operation.Get(Key key) -> steps.get().setGet(WireEncoder.get(key, View.NEWEST, false));
            case Operation.Range(KeyRange keys, Order order, int limit) ->
                steps.get()
                        .setRange(WireEncoder.range(keys, View.NEWEST)
                                .setReverse(order == Order.DESCENDING)
                                .setLimit(limit));
            case Operation.Count(KeyRange keys) ->
                steps.get().setRange(WireEncoder.range(keys, View.NEWEST).setCountOnly(true));
            case Operation.Nested(Transaction nested) -> steps.get().setTransaction(encode(nested, keeps));
            default ->
                throw Failures.invalid(
                        ErrorReason.OPERATION_MISSING,
                        "a transaction at a server cannot have the operation "
                                + operation.getClass().getSimpleName()
                                + "; use the client's own call, such as sweep, erase, grant or revoke");
        }
    }

    static Commit decode(CallDriver calls, Transaction transaction, TransactResponse wire) {
        return new Commit(
                wire.getRevision(), hasChanged(wire), wire.getSucceeded(), results(calls, transaction, false, wire));
    }

    private static boolean hasChanged(TransactResponse wire) {
        for (var result : wire.getResultsList()) {
            if (result.hasSet()
                    || result.hasIncrement()
                    || result.getDelete().getDeleted()
                    || result.getDeleteRange().getDeleted() > 0
                    || (result.hasTransaction() && hasChanged(result.getTransaction()))) {
                return true;
            }
        }
        return false;
    }

    private static List<OperationResult> results(
            CallDriver calls, Transaction transaction, boolean outerKeeps, TransactResponse wire) {
        boolean keeps = outerKeeps || transaction.keepsPrevious();
        var answers = wire.getResultsList().iterator();
        Supplier<dev.longboat.proto.v1.OperationResult> steps = () -> {
            var answer = answers.hasNext() ? answers.next() : null;
            if (answer == null || answer.getKindCase() == dev.longboat.proto.v1.OperationResult.KindCase.KIND_NOT_SET) {
                throw Failures.answerLost("the server sent a result that is not understood");
            }
            return answer;
        };
        List<OperationResult> results = new ArrayList<>();
        for (Operation operation : wire.getSucceeded() ? transaction.then() : transaction.otherwise()) {
            results.add(result(calls, operation, keeps, steps));
        }
        return results;
    }

    /// @param steps returns the next answer of the branch
    private static OperationResult result(
            CallDriver calls,
            Operation operation,
            boolean keeps,
            Supplier<dev.longboat.proto.v1.OperationResult> steps) {
        var wire = steps.get();
        return switch (operation) {
            case Operation.Put unused
            when keeps -> {
                SetResponse set = wire.getSet();
                yield new OperationResult.Put(
                        WireDecoder.version(set.getWritten()),
                        WireDecoder.pair(calls, set.hasPrevious(), set.getPrevious()));
            }
            case Operation.Put unused -> WireDecoder.set(wire.getSet());
            case Operation.Delete unused
            when wire.hasDelete() -> {
                DeleteResponse delete = wire.getDelete();
                Optional<KeyValue> previous = WireDecoder.pair(calls, delete.hasPrevious(), delete.getPrevious());
                yield new OperationResult.Delete(
                        delete.getDeleted() ? 1 : 0, previous.stream().toList());
            }
            case Operation.Delete unused
            when keeps -> {
                List<KeyValue> versions = pairs(calls, wire.getRange());
                List<KeyValue> values = pairs(calls, steps.get().getRange());
                long deleted = steps.get().getDeleteRange().getDeleted();
                if (versions.size() < deleted) {
                    throw Failures.answerLost("the transaction was committed and has deleted " + deleted
                            + " keys of a range, but only " + versions.size()
                            + " of their previous versions fit its answer; read the others from the past");
                }
                yield new OperationResult.Delete(
                        deleted,
                        Stream.concat(values.stream(), versions.stream().skip(values.size()))
                                .toList());
            }
            case Operation.Delete unused ->
                new OperationResult.Delete(wire.getDeleteRange().getDeleted());
            case Operation.Increment unused ->
                new OperationResult.Increment(
                        WireDecoder.version(wire.getIncrement().getWritten()),
                        wire.getIncrement().getSum());
            case Operation.Get unused -> new OperationResult.Get(WireDecoder.get(calls, wire.getGet()));
            case Operation.Range unused ->
                new OperationResult.Range(
                        pairs(calls, wire.getRange()), wire.getRange().getMore());
            case Operation.Count unused ->
                new OperationResult.Count(wire.getRange().getCount());
            case Operation.Nested(Transaction nested) ->
                new OperationResult.Nested(
                        wire.getTransaction().getSucceeded(), results(calls, nested, keeps, wire.getTransaction()));
            default -> throw new IllegalStateException("no such operation is sent: " + operation);
        };
    }

    private static List<KeyValue> pairs(CallDriver calls, RangeResult wire) {
        return WireDecoder.each(wire.getPairsList(), pair -> WireDecoder.pair(calls, pair));
    }
}

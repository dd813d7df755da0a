package dev.longboat.client;

import java.util.List;

/// Operations that take effect together, at one revision, or not at all. If every condition holds,
/// the operations of `then` run, otherwise those of `otherwise`. Immutable.
///
/// ```java
/// var swap = Transaction.when(Condition.on("lock").isAbsent())
///         .then(Operation.put("lock", "me"))
///         .otherwise(Operation.get("lock"));
/// boolean mine = client.commit(swap).succeeded();
/// ```
///
/// @param conditions the conditions; an empty list always holds
/// @param then       the operations that run if every condition holds
/// @param otherwise  the operations that run if a condition does not hold
public record Transaction(List<Condition> conditions, List<Operation> then, List<Operation> otherwise) {
    /// Copies the lists.
    public Transaction {
        conditions = List.copyOf(conditions);
        then = List.copyOf(then);
        otherwise = List.copyOf(otherwise);
    }

    /// Starts a transaction with these conditions. [#then(Operation...)] and
    /// [#otherwise(Operation...)] add its operations.
    public static Transaction when(Condition... conditions) {
        return new Transaction(List.of(conditions), List.of(), List.of());
    }

    /// Returns a transaction that runs these operations without conditions.
    public static Transaction of(Operation... operations) {
        return new Transaction(List.of(), List.of(operations), List.of());
    }

    /// Returns this transaction with these operations for the case that all conditions hold. They
    /// **replace** earlier ones, also those of [#of], which logs a warning once. See [#andThen].
    public Transaction then(Operation... operations) {
        return new Transaction(conditions, Branches.replaced(then, operations), otherwise);
    }

    /// Returns this transaction with more operations for the case that all conditions hold.
    public Transaction andThen(Operation... operations) {
        return new Transaction(conditions, Branches.appended(then, operations), otherwise);
    }

    /// Returns this transaction with these operations for the case that a condition does not hold.
    /// They **replace** earlier ones, which logs a warning once. See [#andOtherwise].
    public Transaction otherwise(Operation... operations) {
        return new Transaction(conditions, then, Branches.replaced(otherwise, operations));
    }

    /// Returns this transaction with more operations for the case that a condition does not hold.
    public Transaction andOtherwise(Operation... operations) {
        return new Transaction(conditions, then, Branches.appended(otherwise, operations));
    }
}

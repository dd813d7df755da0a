package dev.longboat.engine.internal.shared;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Keyspace;
import java.util.List;
import java.util.stream.Stream;

/// The row by which every node knows that its files may hold purged or erased values. A transaction
/// that removes such a value also purges [#KEY], which never has a value. So the newest row of that
/// key has the revision of the last such transaction, and compactions leave no other.
/// Immutable; holds no state.
public final class PurgeMark {
    public static final Key KEY = Key.of(Keyspace.SITES, "V");

    private PurgeMark() {}

    /// Returns a transaction whose purges and erases are everyday deletes, and leave no mark. A
    /// condition that always holds says so, because that reaches a leader of any release.
    ///
    /// @param key one that the caller may read
    public static Transaction omittedFrom(Transaction transaction, Key key) {
        Condition always = new Condition.Numeric(
                KeyRange.only(key), Condition.Field.ORDINAL, Condition.Is.GREATER, Long.MIN_VALUE);
        return new Transaction(
                Stream.concat(transaction.conditions().stream(), Stream.of(always))
                        .toList(),
                transaction.then(),
                transaction.otherwise());
    }

    /// Whether [#omittedFrom] has made the transaction.
    public static boolean isOmittedFrom(Transaction transaction) {
        List<Condition> conditions = transaction.conditions();
        return !conditions.isEmpty()
                && conditions.getLast() instanceof Condition.Numeric last
                && last.field() == Condition.Field.ORDINAL
                && last.operand() == Long.MIN_VALUE;
    }
}

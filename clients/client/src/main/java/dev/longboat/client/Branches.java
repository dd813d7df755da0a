package dev.longboat.client;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// Builds the two branches of a [Transaction]. Safe for concurrent use.
final class Branches {
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private Branches() {}

    static List<Operation> appended(List<Operation> earlier, Operation... more) {
        return Stream.concat(earlier.stream(), Stream.of(more)).toList();
    }

    /// Returns the new operations. The first time that this drops others, it logs where.
    static List<Operation> replaced(List<Operation> earlier, Operation... others) {
        if (!earlier.isEmpty() && WARNED.compareAndSet(false, true)) {
            System.getLogger(Transaction.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "then(...) or otherwise(...) has dropped the earlier operations of a transaction;"
                                    + " andThen(...) and andOtherwise(...) keep them. This is logged only once.",
                            new Throwable("called here"));
        }
        return List.of(others);
    }
}

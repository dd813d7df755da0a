package dev.longboat.optimistic;

import java.util.function.Supplier;
import java.util.stream.Stream;

/// A write that a thread has sent straight to the store while it ran a transaction's function. It
/// is not part of the transaction, and each further run may repeat it. Immutable.
///
/// @param keys what the write has changed, or may change if it has not ended yet
/// @param origin has the stack of the call
record StrayWrite(Supplier<Stream<Span>> keys, Throwable origin) {
    boolean changes(ReadSet reads) {
        return keys.get().anyMatch(reads::overlaps);
    }

    IllegalStateException refusal(int runs) {
        return new IllegalStateException(
                "the function of a transaction has called " + CallSite.of(origin)
                        + ", which writes outside the transaction to a key that the function has read. It has"
                        + " conflicted with itself in " + runs + " runs in a row. Those writes stay; the transaction"
                        + " is not committed. Write through the function's argument or a map",
                origin);
    }
}

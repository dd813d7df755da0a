package dev.longboat.optimistic;

import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A write that a thread has sent straight to the store while it ran a transaction's function. It
/// is not part of the transaction, and each further run may repeat it. Immutable.
///
/// @param keys what the write has changed, or may change if it has not ended yet
/// @param origin has the stack of the call
record StrayWrite(Supplier<Stream<Span>> keys, Throwable origin) {
    private static final Pattern LIBRARY =
            Pattern.compile("dev\\.longboat\\.(?:optimistic|concurrent|engine|client)\\..*");

    boolean changes(ReadSet reads) {
        return keys.get().anyMatch(reads::overlaps);
    }

    IllegalStateException refusal(int runs) {
        return new IllegalStateException(
                "the function of a transaction has called " + call()
                        + ", which writes outside the transaction to a key that the function has read. It has"
                        + " conflicted with itself in " + runs + " runs in a row. Those writes stay; the transaction"
                        + " is not committed. Write through the function's argument or a map",
                origin);
    }

    /// Names the method of the store that the program has called, and the place of that call.
    private String call() {
        StackTraceElement[] frames = origin.getStackTrace();
        for (int i = 1; i < frames.length; i++) {
            if (!LIBRARY.matcher(frames[i].getClassName()).matches()) {
                return frames[i - 1].getMethodName() + "() at " + frames[i];
            }
        }
        return "the store";
    }
}

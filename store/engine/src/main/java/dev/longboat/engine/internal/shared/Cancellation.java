package dev.longboat.engine.internal.shared;

import java.util.concurrent.CancellationException;

/// Ends long looks at many rows for which nobody waits any more. Immutable; holds no state.
public final class Cancellation {
    private Cancellation() {}

    /// To be called for each key. This costs less than to count them.
    ///
    /// @throws CancellationException when the thread was interrupted
    public static void check() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("nobody waits for the answer any more");
        }
    }
}

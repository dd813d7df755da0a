package dev.longboat.cli.run;

import dev.longboat.client.LongboatException;

/// What the verbs share that write many keys in several transactions. Holds no state.
public final class Batches {
    /// Every server has memory for so many keys, unless it is busy.
    private static final int SMALL_KEYS = 100;

    private Batches() {}

    /// Whether a batch has changed nothing, and may succeed in smaller parts.
    public static boolean isTooLarge(int keys, LongboatException failure) {
        boolean lacksMemory = failure instanceof LongboatException.ResourceExhausted
                && failure.reason().equals("OVERLOADED");
        return lacksMemory ? keys > SMALL_KEYS : keys > 1 && failure.reason().equals("TRANSACTION_TOO_LARGE");
    }
}

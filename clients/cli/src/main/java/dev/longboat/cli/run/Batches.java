package dev.longboat.cli.run;

import dev.longboat.client.LongboatException;
import java.util.Set;

/// What the verbs share that write many keys in several transactions. Holds no state.
public final class Batches {
    /// Every server has memory for so many keys, unless it is busy.
    private static final int SMALL_KEYS = 100;

    /// The second is also said of a whole request that exceeds the server's memory for calls.
    private static final Set<String> TOO_LARGE = Set.of("TRANSACTION_TOO_LARGE", "VALUE_TOO_LARGE");

    private Batches() {}

    /// Whether a batch has changed nothing, and may succeed in smaller parts.
    public static boolean isTooLarge(int keys, LongboatException failure) {
        boolean lacksMemory = failure instanceof LongboatException.ResourceExhausted
                && failure.reason().equals("OVERLOADED");
        return lacksMemory ? keys > SMALL_KEYS : keys > 1 && TOO_LARGE.contains(failure.reason());
    }
}

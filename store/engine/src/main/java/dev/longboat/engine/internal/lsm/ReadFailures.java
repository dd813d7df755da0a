package dev.longboat.engine.internal.lsm;

import java.io.IOException;

/// Hears of the files that reads have found damaged. Safe for concurrent use.
@FunctionalInterface
public interface ReadFailures {
    /// Ignores all failures.
    ReadFailures NONE = (_, _, _) -> {};

    /// Takes note of a failure. This must neither block nor write.
    ///
    /// @param keys which keys are concerned, as a text for people
    void note(String file, IOException failure, String keys);
}

package dev.longboat.cli.verbs.keys;

import dev.longboat.api.Commit;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.OperationResult;
import java.util.Optional;

/// Reads the result of a transaction that sets one key under a condition. Immutable; holds nothing.
public final class SwapResult {
    private SwapResult() {}

    /// Returns the version that was written, or empty if the condition did not hold.
    public static Optional<KeyVersion> of(Commit result) {
        return result.succeeded() && result.results().getFirst() instanceof OperationResult.Put set
                ? Optional.of(set.written())
                : Optional.empty();
    }
}

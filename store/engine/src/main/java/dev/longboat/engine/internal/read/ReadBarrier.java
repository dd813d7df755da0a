package dev.longboat.engine.internal.read;

import dev.longboat.api.Freshness;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Says whether this node is recent enough for a read, and waits until it is. In a cluster this is
/// Raft's ReadIndex; a store that runs alone is always current. Safe for concurrent use.
public interface ReadBarrier {
    /// Whether everything that any node acknowledged before this call is applied here.
    boolean isCurrent();

    /// Whether this node knows, without asking others, that it has applied what a reader wants.
    default boolean isFresh(Freshness wanted) {
        return isCurrent();
    }

    /// Returns a future that completes when everything that any node acknowledged before this call
    /// is applied here. It fails with a [dev.longboat.api.NotLeadingException] when this node
    /// cannot tell.
    default CompletableFuture<?> barrier() {
        return CompletableFuture.completedFuture(true);
    }

    /// Waits until everything that any node acknowledged before this call is applied here.
    ///
    /// @throws dev.longboat.api.NotLeadingException when this node cannot tell
    void awaitCurrent();

    /// Makes sure that this node may answer with the keys of programs. The other keyspaces are
    /// always readable, so that an operator can still log in.
    ///
    /// @throws dev.longboat.api.NotLeadingException when its data is known to be wrong
    default void checkServesData() {}

    /// Runs reads for which [#awaitCurrent] returns at once.
    default <T> T locally(Supplier<T> reads) {
        return reads.get();
    }

    /// Waits until a read of a revision gets the same answer here as on every other node, except
    /// for versions that a later entry has removed.
    ///
    /// @throws dev.longboat.api.NotLeadingException when this node cannot tell
    default void awaitRevision(long revision) {}
}

package dev.longboat.server.node;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A single server or a node, while it runs. Safe for concurrent use.
public interface Running extends AutoCloseable {
    /// Returns a future that completes when it cannot go on.
    CompletableFuture<Throwable> failure();

    /// Ends the network side after a failure. Callers that wait still get their answers, and new
    /// ones are refused.
    void abandon();

    /// Says what it should have backed up when it was closed, and has not.
    Optional<String> backupDebt();

    /// Stops it in order.
    @Override
    void close();
}

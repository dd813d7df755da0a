package dev.longboat.server.node;

import java.util.concurrent.CompletableFuture;

/// A single server or a node, while it runs. Safe for concurrent use.
public interface Running extends AutoCloseable {
    /// Returns a future that completes when it cannot go on.
    CompletableFuture<Throwable> failure();

    /// Ends the network side after a failure. Callers that wait still get their answers, and new
    /// ones are refused.
    void abandon();

    /// Stops it in order.
    @Override
    void close();
}

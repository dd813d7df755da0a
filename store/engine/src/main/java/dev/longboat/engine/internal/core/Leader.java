package dev.longboat.engine.internal.core;

import java.util.concurrent.CompletableFuture;

/// The leader, for the requests that only it can answer. A node of a cluster forwards them unless
/// it leads. Safe for concurrent use.
public interface Leader {
    /// A store that runs alone is its own leader.
    Leader HERE = new Leader() {};

    /// Has the leader answer a question.
    default <T> CompletableFuture<T> ask(Request.FromMemory<T> question, OpenStore here) {
        return question.answer(here);
    }

    /// Has the leader do some work, and waits for it.
    default <T> T perform(Request.Work<T> work, StoreCore here) {
        return work.run(here);
    }
}

package dev.longboat.raft;

import dev.longboat.api.NotLeadingException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Something that waits for the thread of a node. Immutable but for its future.
sealed interface Call {
    /// Tells the caller, if there is one, that nothing was done.
    default void refuse() {}

    /// A message of another node, which has taken this many bytes.
    record Receive(Envelope envelope, int bytes) implements Call {}

    /// What [Node#noteGone] was told.
    record Gone(NodeId node, Set<NodeId> inTouch) implements Call {}

    /// A read that waits at its barrier.
    record Read(CompletableFuture<Long> passed) implements Call {
        @Override
        public void refuse() {
            passed.completeExceptionally(NotLeadingException.before());
        }
    }

    /// The wish that the node makes itself dispensable.
    record Retire(CompletableFuture<Void> done) implements Call {
        @Override
        public void refuse() {
            done.complete(null);
        }
    }

    /// A reform that somebody has asked for.
    record Reconfigure(Reform reform, CompletableFuture<Reform.Outcome> outcome) implements Call {
        @Override
        public void refuse() {
            outcome.complete(new Reform.Outcome.Refused("this node does not lead"));
        }
    }
}

package dev.longboat.server.listen;

import dev.longboat.api.StoreFailedException;
import dev.longboat.engine.Store;
import dev.longboat.peers.Member;
import dev.longboat.raft.Node;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// The store behind the services. Immutable.
///
/// @param member the member of a cluster to which it belongs; empty for a single server
public record Backing(Store store, Optional<Member> member) {
    /// Whether no other node has the store. Only then does a start know all users.
    public boolean holdsOnlyCopy() {
        return member.isEmpty() || member.get().isOnlyMember();
    }

    /// Waits for something that the store brings about.
    ///
    /// @throws StoreFailedException when its node ends before
    public void await(CompletableFuture<?> awaited) {
        CompletableFuture<Void> ended =
                member.map(it -> it.node().thenCompose(Node::ended)).orElseGet(CompletableFuture::new);
        try {
            CompletableFuture.anyOf(awaited, ended).join();
        } catch (CompletionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new StoreFailedException("the node has ended: " + cause.getMessage(), cause);
        }
    }

    /// Closes the store, unless it belongs to a member.
    public void release() {
        if (member.isEmpty()) {
            store.close();
        }
    }
}

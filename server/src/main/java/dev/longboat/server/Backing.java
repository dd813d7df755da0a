package dev.longboat.server;

import dev.longboat.engine.Store;
import dev.longboat.peers.Member;
import java.util.Optional;

/// The store behind the doors. Immutable.
///
/// @param member the member of a cluster to which it belongs; empty for a single server
record Backing(Store store, Optional<Member> member) {
    /// Whether no other node has the store. Only then does a start know all users.
    boolean holdsOnlyCopy() {
        return member.isEmpty() || member.get().isOnlyMember();
    }

    /// Closes the store, unless it belongs to a member.
    void release() {
        if (member.isEmpty()) {
            store.close();
        }
    }
}

package dev.longboat.peers;

import dev.longboat.api.internal.Sha256;
import dev.longboat.raft.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// What a node keeps of a [Ticket] that it has issued. Immutable.
///
/// @param hash the SHA-256 of the secret
/// @param endMillis when it expires, by the wall clock
/// @param claimant the node that has shown the ticket. It may do so again until it has said hello,
///     because the answer may have been lost. Nobody else knows its id until then
record IssuedTicket(String hash, String name, long endMillis, boolean staysLearner, Optional<NodeId> claimant) {
    static String hashOf(String secret) {
        return Sha256.hexOf(secret.getBytes(StandardCharsets.UTF_8));
    }

    /// @throws IllegalArgumentException when the text is not an issued ticket
    static IssuedTicket parse(String text) {
        String[] fields = text.split(" ", -1);
        if (fields.length != 5) {
            throw new IllegalArgumentException("not an invitation");
        }
        return new IssuedTicket(
                fields[0],
                fields[1],
                Long.parseLong(fields[2]),
                fields[3].equals("learner"),
                NodeId.parseList(fields[4]).stream().findFirst());
    }

    String text() {
        return hash + " " + name + " " + endMillis + (staysLearner ? " learner " : " voter ")
                + NodeId.listed(claimant.stream().toList());
    }

    /// Returns this ticket as claimed by a node, if it has the secret and nobody was quicker.
    IssuedTicket claimed(String shownHash, NodeId node) {
        return hash.equals(shownHash) && claimant.isEmpty()
                ? new IssuedTicket(hash, name, endMillis, staysLearner, Optional.of(node))
                : this;
    }

    boolean isClaimedBy(NodeId node) {
        return claimant.equals(Optional.of(node));
    }
}

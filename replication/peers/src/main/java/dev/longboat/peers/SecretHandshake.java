package dev.longboat.peers;

import com.google.protobuf.ByteString;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Question;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.Optional;

/// The exchange by which both sides of a connection prove the [ClusterSecret]. A node without a
/// cluster begins each connection with it, because it has no certificate that others trust, and
/// can trust none. Immutable; holds no state.
///
/// The proofs depend on the keys of the TLS connection. A party in the middle has other keys with
/// each side, so it cannot pass them on. The side that has dialled proves first, so a stranger who
/// calls gets nothing that depends on the secret.
final class SecretHandshake {
    private static final String DIALER = "longboat dialer";
    private static final String LISTENER = "longboat listener";

    private SecretHandshake() {}

    /// Says that the other side has not proved the secret. The message never repeats what that side
    /// has said. Immutable.
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1L;

        private Refusal(String reason) {
            super(reason);
        }
    }

    /// Makes the exchange over a connection that this node has dialled.
    static void initiate(OutboundConnection outbound, ClusterSecret secret) throws IOException {
        byte[] binding = outbound.connection().awaitChannelBinding();
        Answer answer =
                outbound.ask(Question.newBuilder().setProof(ByteString.copyFrom(secret.proof(DIALER, binding))));
        if (!answer.hasProof()) {
            throw new Refusal(
                    "it has no cluster secret. Start it with the same --cluster-secret-file, or use a ticket");
        }
        if (!matches(answer.getProof(), secret.proof(LISTENER, binding))) {
            throw new Refusal(
                    "its cluster secret differs from this node's. Give all nodes the same --cluster-secret-file");
        }
        outbound.connection().noteSecretProved();
    }

    /// Makes the exchange between members unless it was made, and tells if both have this secret.
    static boolean tryToProve(OutboundConnection outbound, Optional<ClusterSecret> own) throws IOException {
        try {
            if (own.isPresent() && !outbound.connection().isSecretProved()) {
                initiate(outbound, own.get());
            }
            return own.isPresent();
        } catch (Refusal _) {
            return false;
        }
    }

    /// Returns this node's proof for a caller who has shown theirs; no bytes if that is wrong.
    ///
    /// @throws IOException when this node has no secret
    static ByteString respond(ByteString shown, PeerConnection connection, Optional<ClusterSecret> own)
            throws IOException {
        ClusterSecret secret = own.orElseThrow(() -> new Refusal("this node has no cluster secret"));
        byte[] binding = connection.awaitChannelBinding();
        if (!matches(shown, secret.proof(DIALER, binding))) {
            return ByteString.EMPTY;
        }
        connection.noteSecretProved();
        return ByteString.copyFrom(secret.proof(LISTENER, binding));
    }

    private static boolean matches(ByteString shown, byte[] expected) {
        return MessageDigest.isEqual(expected, shown.toByteArray());
    }
}

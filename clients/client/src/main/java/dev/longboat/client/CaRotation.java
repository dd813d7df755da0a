package dev.longboat.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// How far the replacement of a cluster's certificate authority (CA) has come. Immutable.
///
/// @param done whether all nodes have answered, and taken the step if one was asked for
/// @param stage what all nodes that answer have reached
/// @param fingerprint that of the newest CA
/// @param trusted the CAs that the cluster trusts, in the PEM form, the newest first
/// @param dropped the CAs that it has dropped, in the PEM form
/// @param nodes all members, in the order of their names
/// @param certificates those that clients would lose with the CA that is to be dropped
/// @param credentials what was made or changed since the rotation began, oldest first
public record CaRotation(
        boolean done,
        CaStage stage,
        String fingerprint,
        List<String> trusted,
        List<String> dropped,
        List<RotatingNode> nodes,
        List<AwaitedCertificate> certificates,
        List<RecentCredential> credentials) {
    /// Copies the lists.
    public CaRotation {
        trusted = List.copyOf(trusted);
        dropped = List.copyOf(dropped);
        nodes = List.copyOf(nodes);
        certificates = List.copyOf(certificates);
        credentials = List.copyOf(credentials);
    }

    /// The stages, in their order.
    public enum CaStage {
        /// No rotation has begun, or it was cancelled.
        NONE,
        /// Tickets are withdrawn, and the nodes need a new cluster secret.
        BEGUN,
        /// Both CAs are trusted, and the nodes show certificates of the old one.
        TRUSTED,
        /// Both CAs are trusted, and the nodes show certificates of the new one.
        ISSUED,
        /// Only the new CA is trusted.
        DROPPED
    }

    /// A member of the cluster. Immutable.
    ///
    /// @param name its name
    /// @param stage empty if it does not tell
    /// @param obstacle why it cannot take the next step, for people; empty if it can
    public record RotatingNode(String name, Optional<CaStage> stage, String obstacle) {}

    /// A certificate that a client has shown. Immutable.
    ///
    /// @param user whom it names
    /// @param fingerprint its fingerprint
    /// @param seen when it was last seen
    /// @param connected whether a gRPC connection with it is open
    public record AwaitedCertificate(String user, String fingerprint, Instant seen, boolean connected) {}

    /// The last change of a user, role or token. Immutable.
    ///
    /// @param kind `user`, `role` or `token`
    /// @param name the id, for a token
    /// @param owner the user of a token; otherwise empty
    /// @param author who has made the change
    /// @param time when it was made
    public record RecentCredential(String kind, String name, String owner, String author, Instant time) {}
}

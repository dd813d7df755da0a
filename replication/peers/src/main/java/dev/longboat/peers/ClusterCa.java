package dev.longboat.peers;

import static dev.longboat.proto.v1.RotationStage.ROTATION_BEGUN;
import static dev.longboat.proto.v1.RotationStage.ROTATION_DROPPED;
import static dev.longboat.proto.v1.RotationStage.ROTATION_ISSUED;
import static dev.longboat.proto.v1.RotationStage.ROTATION_NONE;
import static dev.longboat.proto.v1.RotationStage.ROTATION_TRUSTED;

import dev.longboat.certs.Authority;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.proto.v1.RotationStage;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The certificate authority (CA) of a cluster as one node knows it, and the stages by which it is
/// replaced. Immutable.
///
/// Two nodes that are at most one stage apart trust each other's certificates.
///
/// @param current the only CA, or the old one of two
/// @param next the new one of two
/// @param dropped the CAs that were dropped last, the newest first
/// @param outgoingSecrets the digests of the secrets with which this or a cancelled rotation began
/// @param retiredSecrets the digests of the secrets that must never get a key again
/// @param begunRevision the revision of the store when the rotation began
record ClusterCa(
        RotationStage stage,
        Authority current,
        Optional<Authority> next,
        List<X509Certificate> dropped,
        List<String> outgoingSecrets,
        List<String> retiredSecrets,
        long begunRevision) {
    /// How many former CAs and secrets are remembered. They must fit into a welcome.
    private static final int FORMER_MAX = 32;

    ClusterCa {
        if (stage == RotationStage.UNRECOGNIZED
                || next.isPresent() != (stage == ROTATION_TRUSTED || stage == ROTATION_ISSUED)) {
            throw new IllegalArgumentException("its keys do not fit the stage " + stage);
        }
    }

    /// Returns the state of a cluster that has its first CA.
    static ClusterCa of(Authority authority) {
        return new ClusterCa(ROTATION_NONE, authority, Optional.empty(), List.of(), List.of(), List.of(), 0);
    }

    static boolean isUnderWay(RotationStage stage) {
        return stage != ROTATION_NONE && stage != ROTATION_DROPPED;
    }

    boolean isRotating() {
        return isUnderWay(stage);
    }

    /// Whether there is more to remember than one CA.
    boolean hasHistory() {
        return isRotating() || !dropped.isEmpty() || !outgoingSecrets.isEmpty();
    }

    Authority newest() {
        return next.orElse(current);
    }

    /// The CA of the certificates that the node shows.
    Authority issuer() {
        return stage == ROTATION_ISSUED ? newest() : current;
    }

    /// The CAs that the node trusts, the newest first.
    List<X509Certificate> trusted() {
        return Stream.concat(next.stream(), Stream.of(current))
                .map(each -> each.own().certificate())
                .toList();
    }

    /// What `authority.key` and `authority.crt` hold: the key that signs for users, and all that a
    /// client must trust.
    Authority published() {
        return next.map(it -> new Authority(new KeyedCertificate(it.own().key(), trusted())))
                .orElse(current);
    }

    /// The digests of all secrets that must not get the new key.
    List<String> oldSecrets() {
        return Stream.concat(outgoingSecrets.stream(), retiredSecrets.stream()).toList();
    }

    boolean hasRetired(ClusterSecret secret) {
        return retiredSecrets.contains(secret.digest());
    }

    /// Whether a secret differs from those that the holder of an old key may know.
    boolean isNew(ClusterSecret secret) {
        return !oldSecrets().contains(secret.digest());
    }

    ClusterCa begin(Optional<ClusterSecret> secret, long revision) {
        List<String> outgoing =
                secret.map(it -> prepend(it.digest(), outgoingSecrets)).orElse(outgoingSecrets);
        return new ClusterCa(ROTATION_BEGUN, current, next, dropped, outgoing, retiredSecrets, revision);
    }

    /// @param ofOthers the outgoing secrets of the other members, which this one may never have had
    ClusterCa trust(Authority made, List<String> ofOthers) {
        List<String> retired = Stream.of(outgoingSecrets, ofOthers, retiredSecrets)
                .flatMap(List::stream)
                .distinct()
                .limit(FORMER_MAX)
                .toList();
        return new ClusterCa(ROTATION_TRUSTED, current, Optional.of(made), dropped, List.of(), retired, begunRevision);
    }

    ClusterCa issue() {
        return new ClusterCa(ROTATION_ISSUED, current, next, dropped, List.of(), retiredSecrets, begunRevision);
    }

    ClusterCa drop() {
        List<X509Certificate> former = prepend(current.own().certificate(), dropped);
        return new ClusterCa(
                ROTATION_DROPPED, newest(), Optional.empty(), former, List.of(), retiredSecrets, begunRevision);
    }

    /// Drops the new CA instead of the old one.
    ClusterCa cancel() {
        List<X509Certificate> former =
                next.map(it -> prepend(it.own().certificate(), dropped)).orElse(dropped);
        return new ClusterCa(ROTATION_NONE, current, Optional.empty(), former, outgoingSecrets, retiredSecrets, 0);
    }

    private static <T> List<T> prepend(T newest, List<T> former) {
        return Stream.concat(Stream.of(newest), former.stream())
                .distinct()
                .limit(FORMER_MAX)
                .toList();
    }
}

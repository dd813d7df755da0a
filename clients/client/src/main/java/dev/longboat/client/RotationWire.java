package dev.longboat.client;

import dev.longboat.client.ClusterCalls.CaRotation;
import dev.longboat.proto.v1.ChangedCredential;
import dev.longboat.proto.v1.NodeRotation;
import dev.longboat.proto.v1.RotateCaResponse;
import dev.longboat.proto.v1.RotationStage;
import dev.longboat.proto.v1.ShownCertificate;
import java.time.Instant;
import java.util.Optional;

/// Translates between a [CaRotation] and its messages. Immutable; holds no state.
final class RotationWire {
    private static final String PREFIX = "ROTATION_";

    private RotationWire() {}

    static RotationStage encode(CaRotation.CaStage stage) {
        return RotationStage.valueOf(PREFIX + stage.name());
    }

    static CaRotation decode(RotateCaResponse wire) {
        return new CaRotation(
                wire.getDone(),
                stage(wire.getStage()),
                wire.getFingerprint(),
                wire.getTrustedList(),
                wire.getDroppedList(),
                wire.getNodesList().stream().map(RotationWire::node).toList(),
                wire.getCertificatesList().stream()
                        .map(RotationWire::certificate)
                        .toList(),
                wire.getCredentialsList().stream().map(RotationWire::credential).toList());
    }

    private static CaRotation.CaStage stage(RotationStage wire) {
        if (wire == RotationStage.UNRECOGNIZED) {
            throw WireDecoder.notUnderstood("the stage of a rotation");
        }
        return CaRotation.CaStage.valueOf(wire.name().substring(PREFIX.length()));
    }

    private static CaRotation.RotatingNode node(NodeRotation wire) {
        return new CaRotation.RotatingNode(
                wire.getName(),
                wire.hasStage() ? Optional.of(stage(wire.getStage())) : Optional.empty(),
                wire.getObstacle());
    }

    private static CaRotation.AwaitedCertificate certificate(ShownCertificate wire) {
        return new CaRotation.AwaitedCertificate(
                wire.getUser(), wire.getFingerprint(), Instant.ofEpochMilli(wire.getSeenMillis()), wire.getConnected());
    }

    private static CaRotation.RecentCredential credential(ChangedCredential wire) {
        return new CaRotation.RecentCredential(
                wire.getKind(),
                wire.getName(),
                wire.getOwner(),
                wire.getAuthor(),
                Instant.ofEpochMilli(wire.getTimeMillis()));
    }
}

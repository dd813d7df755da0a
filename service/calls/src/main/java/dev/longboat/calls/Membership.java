package dev.longboat.calls;

import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterChanged;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.CompareReplicasResponse;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.NodeVacuum;
import dev.longboat.proto.v1.RotateCaRequest;
import dev.longboat.proto.v1.RotateCaResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// The place of a server in its cluster, as the APIs tell it. No method blocks, and none checks
/// rights. Safe for concurrent use.
public interface Membership {
    /// Tells how this node is.
    NodeState here();

    /// Asks all nodes how they are. The future completes within about a second, and never fails.
    CompletableFuture<ClusterStatus> status();

    /// Has the leader change the members or hand over. The future fails with a [RefusedException]
    /// that says why, or with a [dev.longboat.api.NotLeadingException].
    CompletableFuture<ClusterChanged> change(ClusterChange change);

    /// Has all nodes begin a vacuum unless they know its id, and tells how far each has come. The
    /// list is empty for a server that has no cluster.
    default CompletableFuture<List<NodeVacuum>> vacuum(long id) {
        return CompletableFuture.completedFuture(List.of());
    }

    /// Has all nodes compare their data unless this id is known, and tells how far that has come.
    ///
    /// @throws RefusedException when the server has no cluster
    default CompareReplicasResponse compareReplicas(long id) {
        throw new RefusedException(
                ErrorReason.CLUSTER_REFUSED,
                "this is a single server, so there is no replica to compare; lbclient scrub checks its files");
    }

    /// Takes a step in the replacement of the cluster's CA. The response lacks the credentials. The
    /// future fails with a [RefusedException] if there is no such CA, or the step is out of order.
    default CompletableFuture<RotateCaResponse> rotateCa(RotateCaRequest request) {
        return CompletableFuture.failedFuture(
                new RefusedException(
                        ErrorReason.CLUSTER_REFUSED,
                        "this is a single server: for a new CA, stop it, move tls out of its data directory, and start it with --secure"));
    }

    /// Returns the traffic with each other node by its id, for the metrics of a server.
    default Map<String, PeerTraffic> traffic() {
        return Map.of();
    }
}

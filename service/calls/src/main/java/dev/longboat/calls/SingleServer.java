package dev.longboat.calls;

import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterChanged;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.NodeDamage;
import dev.longboat.proto.v1.NodeState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The membership of a single server: a cluster of one, which refuses changes. Safe for concurrent
/// use.
///
/// @param address where clients reach it, which is also its name
/// @param revision tells the newest revision of its store
/// @param findings tells the known damage of its store
public record SingleServer(
        String address, String serverVersion, LongSupplier revision, Supplier<List<ScrubFinding>> findings)
        implements Membership {
    /// Describes a server that reports no damage.
    public SingleServer(String address, String serverVersion, LongSupplier revision) {
        this(address, serverVersion, revision, List::of);
    }

    @Override
    public NodeState here() {
        NodeState.Builder node = NodeState.newBuilder();
        int files = findings.get().size();
        if (files > 0) {
            String damaged = files == 1 ? "a damaged file" : files + " damaged files";
            node.getDamageBuilder()
                    .setState(NodeDamage.State.NO_SOUND_STORE)
                    .setFailsCalls(true)
                    .setDescription("has " + damaged + ", which lbclient scrub names");
        }
        return node.setName(address)
                .setClientAddress(address)
                .setRole(NodeState.Role.ALONE)
                .setVoter(true)
                .setReady(true)
                .setLeader(address)
                .setRevision(revision.getAsLong())
                .setFreeBytes(-1)
                .setServerVersion(serverVersion)
                .build();
    }

    @Override
    public CompletableFuture<ClusterStatus> status() {
        NodeState node = here();
        String trouble = node.hasDamage() ? address + " " + node.getDamage().getDescription() + "." : "";
        return CompletableFuture.completedFuture(ClusterStatus.newBuilder()
                .setHealth(node.hasDamage() ? ClusterStatus.Health.DEGRADED : ClusterStatus.Health.HEALTHY)
                .setVerdict((node.hasDamage() ? "Degraded: " + trouble : "Healthy.")
                        + " This is a single server, so no other node has its data.")
                .setLeader(address)
                .addNodes(node.toBuilder().setTrouble(trouble))
                .setAnsweredBy(address)
                .build());
    }

    @Override
    public CompletableFuture<ClusterChanged> change(ClusterChange change) {
        return CompletableFuture.failedFuture(new RefusedException(
                ErrorReason.CLUSTER_REFUSED,
                "this is a single server; the nodes of a cluster are started with --node and --cluster"));
    }
}

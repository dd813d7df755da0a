package dev.longboat.peers;

import dev.longboat.api.internal.ScrubStatus;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Does what belongs to a scrub beyond the store: when a pass has ended, the replicas are compared.
/// A node that differs also compares when the voters are back or have changed.
/// Confined to the thread that runs the [MemberTasks].
final class ScrubFollowUp {
    private final ReplicaCheck replicaCheck;
    private CompletableFuture<Void> comparing = CompletableFuture.completedFuture(null);
    private long passes;

    /// The voters with which this node's difference was last compared; none while one is away.
    private List<NodeId> rechecked = List.of();

    /// How many hashes this node had begun before the present pass.
    private long hashesBefore;

    ScrubFollowUp(ReplicaCheck replicaCheck) {
        this.replicaCheck = replicaCheck;
    }

    /// Nodes tend to scrub at the same time, so a comparison that began during the pass is enough.
    /// Fronts may be many, and begin none.
    ///
    /// @return whether a pass has ended since the last step
    boolean step(Node node) {
        ScrubStatus scrub = node.store().core().scrub().status();
        long hashes = replicaCheck.hasher().begunCount();
        boolean hasEnded = scrub.passes() > passes;
        passes = scrub.passes();
        if (hasEnded
                && hashes == hashesBefore
                && comparing.isDone()
                && !node.id().isFront()
                && node.status().members().all().size() > 1) {
            comparing = replicaCheck.startPaced(node);
        }
        if (hasEnded || scrub.state() == ScrubStatus.State.IDLE) {
            hashesBefore = hashes;
        }
        recheck(node);
        return hasEnded;
    }

    private void recheck(Node node) {
        List<NodeId> voters = node.status().members().voters();
        if (!replicaCheck.canSettleDifference(node)) {
            rechecked = List.of();
        } else if (comparing.isDone() && !voters.equals(rechecked)) {
            rechecked = voters;
            comparing = replicaCheck.startPaced(node);
        }
    }
}

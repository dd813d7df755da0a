package dev.longboat.peers;

import dev.longboat.api.ScrubStatus;
import dev.longboat.raft.Node;
import java.util.concurrent.CompletableFuture;

/// Does what belongs to a scrub beyond the store: when a pass has ended, the replicas are compared.
/// Confined to the thread that runs the [MemberTasks].
final class ScrubFollowUp {
    private final ReplicaCheck replicaCheck;
    private CompletableFuture<Void> comparing = CompletableFuture.completedFuture(null);
    private long passes;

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
        ScrubStatus scrub = node.store().scrub().status();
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
        return hasEnded;
    }
}

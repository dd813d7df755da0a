package dev.longboat.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// Makes a node dispensable, so that no caller of another node notices when it ends. If it leads,
/// it transfers the leadership, and stays until the others know the new leader and have their
/// answers. Confined to the store-journal thread.
final class GracefulShutdown {
    private static final long MILLIS_MAX = 2 * MessageSender.SILENCE_MILLIS;

    private final MessageSender sender;
    private final Raft raft;
    private final LeaderRole leaderRole;
    private final ForwardServer forwardServer;
    private final List<Call.Retire> waiting = new ArrayList<>();
    private long begunMillis;

    /// When this node last led, or knew of no leader after that; empty if it has not led since.
    private OptionalLong ledMillis = OptionalLong.empty();

    GracefulShutdown(MessageSender sender, Raft raft, LeaderRole leaderRole, ForwardServer forwardServer) {
        this.sender = sender;
        this.raft = raft;
        this.leaderRole = leaderRole;
        this.forwardServer = forwardServer;
    }

    void add(Call.Retire wish) {
        raft.retire();
        begunMillis = sender.millis();
        waiting.add(wish);
    }

    void step() {
        if (!waiting.isEmpty() && (!isNeeded() || sender.millis() - begunMillis >= MILLIS_MAX)) {
            end();
        }
    }

    private boolean isNeeded() {
        boolean leads = raft.leads();
        if (leads || (ledMillis.isPresent() && raft.lead().isEmpty())) {
            ledMillis = OptionalLong.of(sender.millis());
        }
        if (leads) {
            return !leaderRole.isOn() || leaderRole.handOver();
        }
        return !forwardServer.areQuiet()
                || (ledMillis.isPresent() && sender.millis() - ledMillis.getAsLong() < MessageSender.HEARTBEAT_MILLIS);
    }

    /// Tells those who wait that the node can be closed.
    void end() {
        waiting.forEach(wish -> wish.done().complete(null));
        waiting.clear();
    }
}

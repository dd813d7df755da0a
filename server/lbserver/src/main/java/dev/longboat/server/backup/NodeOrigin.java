package dev.longboat.server.backup;

import dev.longboat.engine.Store;
import dev.longboat.peers.Member;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.NodeStatus;
import dev.longboat.s3.schedule.BackupOrigin;
import dev.longboat.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// A node whose store is backed up. A cluster that is founded from a backup has another id, and so
/// another line. Immutable.
record NodeOrigin(Store store, Member member, NodeConfig config, Path data) implements BackupOrigin {
    @Override
    public String name() {
        return config.entrance().name();
    }

    @Override
    public String founder() {
        return Founding.founder(config);
    }

    @Override
    public String address() {
        return BackupOrigin.addressOf(data) + " (node " + name() + ")";
    }

    @Override
    public Others others() {
        return others(nodes());
    }

    static Others others(List<NodeState> nodes) {
        if (doesMajorityStay(nodes)) {
            return Others.MAJORITY;
        }
        // Members that do not answer may be running behind a partition, and still own the
        // destination.
        return nodes.size() == 1 ? Others.NONE : Others.MINORITY;
    }

    @Override
    public boolean isLosingMajority() {
        List<NodeState> nodes = nodes();
        return nodes.stream().anyMatch(NodeOrigin::isStopping) && !doesMajorityStay(nodes);
    }

    private static boolean doesMajorityStay(List<NodeState> nodes) {
        List<NodeState> voters = nodes.stream().filter(NodeState::getVoter).toList();
        long staying = voters.stream()
                .filter(node -> answers(node) && !isStopping(node))
                .count();
        return 2 * staying > voters.size();
    }

    private static boolean answers(NodeState node) {
        return node.getRole() != NodeState.Role.UNKNOWN;
    }

    private static boolean isStopping(NodeState node) {
        return node.getTrouble().contains("is stopping");
    }

    @Override
    public int host() throws IOException {
        return BackupOrigin.hostOf(data);
    }

    @Override
    public String series() {
        return "cluster-" + member.node().join().clusterId();
    }

    @Override
    public boolean isLeading() {
        return member.node().join().status().role() == NodeStatus.Role.LEADING;
    }

    @Override
    public boolean reaches(String node) {
        return nodes().stream().anyMatch(other -> other.getName().equals(node) && answers(other));
    }

    /// Returns what all nodes say now, also this one; nothing if its member has ended.
    private List<NodeState> nodes() {
        return member.status()
                .exceptionally(_ -> ClusterStatus.getDefaultInstance())
                .join()
                .getNodesList();
    }
}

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
import java.util.stream.Stream;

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
        List<NodeState> nodes = member.status()
                .exceptionally(_ -> ClusterStatus.getDefaultInstance())
                .join()
                .getNodesList();
        List<NodeState> answering = nodes.stream()
                .filter(node -> !node.getName().equals(name()) && node.getRole() != NodeState.Role.UNKNOWN)
                .toList();
        long staying = answering.stream()
                .filter(node -> node.getVoter() && !node.getTrouble().contains("is stopping"))
                .count();
        if (2 * staying > nodes.stream().filter(NodeState::getVoter).count()) {
            return Others.MAJORITY;
        }
        return answering.isEmpty() && !nodes.isEmpty() ? Others.NONE : Others.MINORITY;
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
        return nodes().anyMatch(other -> other.getName().equals(node) && other.getRole() != NodeState.Role.UNKNOWN);
    }

    private Stream<NodeState> nodes() {
        return member.status().join().getNodesList().stream();
    }
}

package dev.longboat.server.backup;

import dev.longboat.engine.Store;
import dev.longboat.peers.Member;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.NodeStatus;
import dev.longboat.s3.schedule.BackupOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/// A node whose store is backed up. A cluster that is founded from a backup has another id, and so
/// another line. Immutable.
record NodeOrigin(Store store, Member member, String name, Path data) implements BackupOrigin {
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

package dev.longboat.client;

import java.util.List;
import java.util.OptionalLong;

/// How far a [ClusterCalls#compare] has come, and what it has found. Immutable.
///
/// @param revision the revision at which the nodes are compared; 0 until it is chosen
/// @param verdict the outcome for people; empty until it is done
/// @param nodes all members, in the order of their names
public record ReplicaComparison(boolean done, long revision, String verdict, List<ComparedNode> nodes) {
    public ReplicaComparison {
        nodes = List.copyOf(nodes);
    }

    /// The part of one node. Immutable.
    ///
    /// @param hash what `HashKV` of the etcd API returns; empty until the node has read all keys
    /// @param detail why it is not compared, for people
    public record ComparedNode(String name, Agreement agreement, OptionalLong hash, long bytesRead, String detail) {}

    /// How a node compares.
    public enum Agreement {
        /// It has no hash, or too few others have one. This is no difference.
        NOT_COMPARED,
        /// It reads its keys, or waits for the others.
        RUNNING,
        /// It has the hash of a majority of the voters.
        AGREES,
        /// It has another hash than a majority, or the hashes differ and none has a majority.
        DIFFERS
    }

    /// Whether every member was compared, and all have the same data.
    public boolean allAgree() {
        return !nodes.isEmpty() && nodes.stream().allMatch(node -> node.agreement() == Agreement.AGREES);
    }
}

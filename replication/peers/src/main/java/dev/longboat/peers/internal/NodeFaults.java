package dev.longboat.peers.internal;

import dev.longboat.proto.v1.NodeDifference;
import dev.longboat.proto.v1.NodeState;
import java.util.List;
import java.util.Optional;

/// Finds the faults that need a person in what a node says of itself. They travel as a difference
/// and a warning. Each is returned as a clause that names no key. Immutable; holds no state.
public final class NodeFaults {
    /// The difference of a diverged node. No comparison outvotes a node without a revision.
    public static final NodeDifference DIVERGENCE = NodeDifference.newBuilder()
            .setOutvoted(true)
            .setDescription(
                    "has committed entries that the leader lacks (save them by lbserver recover before you empty that node)")
            .build();

    /// Ends the warning of a former member. Other builds are understood by these words.
    private static final String FORMER_CLUSTER = ", so there may be a former cluster with other data.";

    /// Begins the warning of a leader whose entry gets no further.
    public static final String REFUSES_WRITES = "The leader refuses writes, because ";

    private NodeFaults() {}

    /// Says in a sentence why a leader refuses all writes.
    public static Optional<String> writeRefusal(NodeState node) {
        return node.getWarningsList().stream()
                .filter(warning -> warning.startsWith(REFUSES_WRITES))
                .findFirst();
    }

    /// Says that a node has committed entries which the leader lacks.
    public static Optional<String> diverged(NodeState node) {
        NodeDifference difference = node.getDifference();
        return difference(node).filter(_ -> difference.getOutvoted() && difference.getRevision() == 0);
    }

    /// Says that a comparison has found other data at a node.
    public static Optional<String> differs(NodeState node) {
        return difference(node).filter(_ -> diverged(node).isEmpty());
    }

    private static Optional<String> difference(NodeState node) {
        return node.hasDifference()
                ? Optional.of(node.getName() + " " + node.getDifference().getDescription())
                : Optional.empty();
    }

    /// Says that a node of another cluster calls this founder.
    public static Optional<String> formerMember(NodeState node) {
        return node.getWarningsList().stream()
                .filter(warning -> warning.endsWith(FORMER_CLUSTER))
                .map(warning -> warning.substring(0, warning.length() - 1))
                .findFirst();
    }

    /// Returns the warning that [#formerMember] finds, for a clause that says who calls.
    public static String formerMemberWarning(String call) {
        return call + FORMER_CLUSTER;
    }

    /// Returns the warnings of a node that no other method here finds.
    public static List<String> otherWarnings(NodeState node) {
        return node.getWarningsList().stream()
                .filter(warning -> !warning.endsWith(FORMER_CLUSTER) && !warning.startsWith(REFUSES_WRITES))
                .toList();
    }
}

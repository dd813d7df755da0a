package dev.longboat.server.health;

import dev.longboat.calls.ConditionType;
import dev.longboat.peers.internal.NodeFaults;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeDamage;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.ReportedCondition;
import dev.longboat.raft.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Finds the conditions in the status of a cluster, or of a single server. Immutable.
///
/// @param afterDamageAlone gives the next step for a single server with damage
record ClusterCheck(Supplier<ClusterStatus> source, Supplier<String> afterDamageAlone) implements HealthCheck {
    @Override
    public List<HealthFinding> check() {
        ClusterStatus status = source.get();
        List<HealthFinding> found = new ArrayList<>();
        boolean isDown = status.getHealth() == ClusterStatus.Health.DOWN;
        if (isDown) {
            String nextStep =
                    "Bring a majority of the voters back, each with its own directory. If their disks are lost,"
                            + " see docs/recovery.md.";
            found.add(new HealthFinding(
                    ConditionType.NO_LEADER, status.getVerdict().replaceFirst("^Down\\. ", ""), nextStep));
        } else {
            String nextStep =
                    "Start the voters that do not answer, and free space at those that lack it. Do not restart"
                            + " the others: reads would stop too.";
            status.getNodesList().stream()
                    .flatMap(node -> NodeFaults.writeRefusal(node).stream())
                    .findFirst()
                    .ifPresent(refusal -> found.add(new HealthFinding(ConditionType.NO_LEADER, refusal, nextStep)));
        }
        for (NodeState node : status.getNodesList()) {
            boolean isHere = node.getName().equals(status.getAnsweredBy());
            List<HealthFinding> own = isHere ? ofThisNode(node) : List.of();
            boolean isExplained = isDown
                    || (isHere
                            ? own.stream().anyMatch(it -> it.type().is(ConditionType.Trait.CRITICAL))
                            : node.getConditionsList().stream().anyMatch(ReportedCondition::getCritical));
            found.addAll(own);
            ofAnyNode(node, isExplained).ifPresent(found::add);
        }
        if (status.getNodesList().stream().noneMatch(node -> node.getName().equals(status.getAnsweredBy()))) {
            found.add(unready(status.getAnsweredBy(), status.getAnsweredBy() + " is not a member of the cluster."));
        }
        return found;
    }

    /// Returns what a node may be unable to report itself.
    private static Optional<HealthFinding> ofAnyNode(NodeState node, boolean isExplained) {
        String name = node.getName();
        if (node.getRole() == NodeState.Role.UNKNOWN) {
            return NodeId.parse(node.getId()).isFront() // Fronts come and go.
                    ? Optional.empty()
                    : Optional.of(new HealthFinding(
                            ConditionType.NODE_SILENT,
                            name,
                            node.getTrouble(),
                            "Start it, or repair its network. If it is gone permanently, replace it, or run `lbclient cluster remove "
                                    + name + "`."));
        }
        String nextStep = "Do not empty it yet. Stop it, save its data with `lbserver recover --data DIR --to NEW`, and"
                + " then start it with an empty directory.";
        return NodeFaults.diverged(node)
                .map(clause -> new HealthFinding(ConditionType.LEADER_LACKS_COMMITS, name, clause + ".", nextStep))
                .or(() -> isExplained || node.getTrouble().isEmpty()
                        ? Optional.empty()
                        : Optional.of(unready(name, node.getTrouble())));
    }

    private static HealthFinding unready(String name, String trouble) {
        String nextStep = "Wait if it is catching up. Otherwise read its log, and check its disk and its network.";
        return new HealthFinding(ConditionType.NODE_UNREADY, name, trouble, nextStep);
    }

    private List<HealthFinding> ofThisNode(NodeState node) {
        List<HealthFinding> found = new ArrayList<>();
        if (node.getDamage().getState() != NodeDamage.State.NONE) {
            found.add(new HealthFinding(
                    ConditionType.DAMAGE,
                    (node.getRole() == NodeState.Role.ALONE ? "The store" : node.getName()) + " "
                            + node.getDamage().getDescription() + ".",
                    afterDamage(node)));
        }
        String ifDiffers = node.getDifference().getOutvoted()
                ? "Stop it, keep its directory, and start it with an empty one."
                : "Start all voters, and run `lbclient cluster compare` to learn which node is wrong.";
        NodeFaults.differs(node)
                .ifPresent(
                        clause -> found.add(new HealthFinding(ConditionType.REPLICA_DIFFERS, clause + ".", ifDiffers)));
        String ifFormer = "If the caller is a node with the real data, stop this node before it takes more writes, and"
                + " see docs/recovery.md. Otherwise stop the caller.";
        NodeFaults.formerMember(node)
                .ifPresent(
                        clause -> found.add(new HealthFinding(ConditionType.FORMER_CLUSTER, clause + ".", ifFormer)));
        List<String> warnings = NodeFaults.otherWarnings(node);
        if (!warnings.isEmpty()) {
            String nextStep = node.getSlowDisk()
                    ? "Check its disk, and what else uses it."
                    : "Finish `lbclient cluster rotate-ca` if it has begun. Each node needs the present cluster secret,"
                            + " and must run only once.";
            found.add(new HealthFinding(ConditionType.NODE_WARNING, String.join(" ", warnings), nextStep));
        }
        return found;
    }

    private String afterDamage(NodeState node) {
        if (node.getRole() == NodeState.Role.ALONE) {
            return afterDamageAlone.get();
        }
        return switch (node.getDamage().getState()) {
            case DISK_FAILING -> "Replace its disk, and start it with an empty directory.";
            case VALUES_LOST, NO_SOUND_STORE ->
                "Start all nodes, each with its directory: one may have the last good copy. If none has, see docs/damage.md.";
            case NONE, REPAIRING_VALUES, NEEDS_STORE, UNRECOGNIZED ->
                "Check its disk. Keep the other nodes running until it has repaired itself.";
        };
    }
}

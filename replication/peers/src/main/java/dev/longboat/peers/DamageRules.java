package dev.longboat.peers;

import dev.longboat.proto.v1.NodeDamage;
import dev.longboat.proto.v1.NodeState;

/// What the damage of a node means for its place in the cluster. Immutable; holds no state.
final class DamageRules {
    private DamageRules() {}

    static boolean isDamaged(NodeState node) {
        return node.getDamage().getState() != NodeDamage.State.NONE;
    }

    /// Whether a node is fetching good copies from the others.
    static boolean isRepairing(NodeState node) {
        NodeDamage.State state = node.getDamage().getState();
        return state == NodeDamage.State.REPAIRING_VALUES || state == NodeDamage.State.NEEDS_STORE;
    }

    /// Whether other nodes may have data that this one lacks.
    static boolean dependsOnOthers(NodeState node) {
        return !node.getDifference().isEmpty()
                || (isDamaged(node) && node.getDamage().getState() != NodeDamage.State.VALUES_LOST);
    }

    /// Whether a learner is as good a copy as it can become, and so may get its vote.
    static boolean mayBePromoted(NodeState node) {
        return !isRepairing(node) && node.getDamage().getState() != NodeDamage.State.DISK_FAILING;
    }
}

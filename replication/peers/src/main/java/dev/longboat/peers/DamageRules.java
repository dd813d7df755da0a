package dev.longboat.peers;

import dev.longboat.proto.v1.NodeDamage;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.internal.DamageReport;
import java.util.List;
import java.util.stream.Stream;

/// What the damage of a node means for its place in the cluster. Immutable; holds no state.
final class DamageRules {
    /// Each hello carries the description, and keys can be long.
    private static final int DESCRIPTION_CHARS_MAX = 2000;

    private DamageRules() {}

    /// Translates what a node knows of itself.
    ///
    /// @param others the last hellos of the nodes that answer
    /// @param isOtherwiseReady whether nothing else keeps the node from serving
    static NodeDamage of(DamageReport report, boolean servesKeys, List<PeerHello> others, boolean isOtherwiseReady) {
        boolean othersServe = false;
        boolean isAnyLost = report.lostValues() > 0;
        for (PeerHello other : others) {
            NodeState state = other.state();
            othersServe |=
                    state.getVoter() && state.getReady() && !state.getDamage().getFailsCalls();
            isAnyLost |= state.getDamage().getLostValues() > 0;
        }
        String description = report.description();
        return NodeDamage.newBuilder()
                .setState(
                        switch (report.state()) {
                            case NONE -> NodeDamage.State.NONE;
                            case REPAIRING_VALUES -> NodeDamage.State.REPAIRING_VALUES;
                            case VALUES_LOST -> NodeDamage.State.VALUES_LOST;
                            case NEEDS_STORE -> NodeDamage.State.NEEDS_STORE;
                            case NO_SOUND_STORE -> NodeDamage.State.NO_SOUND_STORE;
                            case DISK_FAILING -> NodeDamage.State.DISK_FAILING;
                        })
                .setDescription(
                        description.length() > DESCRIPTION_CHARS_MAX
                                ? description.substring(0, DESCRIPTION_CHARS_MAX) + "…"
                                : description)
                .setLostValues(report.lostValues())
                .setFailsCalls(report.failsCalls())
                .setFailsOver(othersServe && (report.failsCalls() || !isAnyLost))
                .setSidelined(isOtherwiseReady && (!servesKeys || (othersServe && report.failsCalls())))
                .setValuesRepaired(report.valuesRepaired())
                .setFilesRepaired(report.filesRepaired())
                .setStoresRepaired(report.storesRepaired())
                .build();
    }

    /// Whether a node follows the log, even if it leaves the calls to others.
    static boolean isInStep(NodeState node) {
        return node.getReady() || node.getDamage().getSidelined();
    }

    static boolean isDamaged(NodeState node) {
        return node.getDamage().getState() != NodeDamage.State.NONE;
    }

    /// Whether a node is fetching good copies from the others.
    private static boolean isRepairing(NodeState node) {
        NodeDamage.State state = node.getDamage().getState();
        return state == NodeDamage.State.REPAIRING_VALUES || state == NodeDamage.State.NEEDS_STORE;
    }

    static boolean hasLostValues(NodeState node) {
        return node.getDamage().getState() == NodeDamage.State.VALUES_LOST;
    }

    /// Whether a node lacks data that only one which does not answer may still have.
    static boolean dependsOnTheSilent(NodeState node) {
        return hasLostValues(node) || node.getDamage().getState() == NodeDamage.State.NO_SOUND_STORE;
    }

    /// Returns the clauses that say what is wrong with the data of a node.
    static Stream<String> faults(NodeState node) {
        return Stream.of(node.getDamage().getDescription(), node.getDifference().getDescription())
                .filter(clause -> !clause.isEmpty())
                .map(clause -> node.getName() + " " + clause);
    }

    /// Whether nodes that answer may have data that this one lacks.
    static boolean dependsOnOthers(NodeState node) {
        return node.hasDifference() || (isDamaged(node) && !hasLostValues(node));
    }

    /// Whether a learner is as good a copy as it can become, and so may get its vote.
    static boolean mayBePromoted(NodeState node) {
        return !isRepairing(node)
                && !node.hasDifference()
                && node.getDamage().getState() != NodeDamage.State.DISK_FAILING;
    }
}

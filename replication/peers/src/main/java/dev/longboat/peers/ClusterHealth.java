package dev.longboat.peers;

import dev.longboat.peers.internal.NodeFaults;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Judges a cluster by what its nodes have said. Fronts come and go, so only their damage counts.
/// Immutable; holds no state.
final class ClusterHealth {
    private ClusterHealth() {}

    /// @param own how this node is
    /// @param answers how the nodes are that have answered
    /// @param isLeadConfirmed whether a majority has just confirmed the leader, which shows that it
    ///     reaches voters that this node does not
    static ClusterStatus of(KnownPeers knownPeers, NodeState own, List<NodeState> answers, boolean isLeadConfirmed) {
        List<NodeState> heard = Stream.concat(Stream.of(own), answers.stream()).toList();
        Optional<NodeState> witness = heard.stream()
                .filter(DamageRules::isInStep)
                .max(Comparator.comparingLong(NodeState::getTerm)
                        .thenComparing(state -> state.getRole() == NodeState.Role.LEADER));
        long applied = witness.map(NodeState::getAppliedIndex).orElse(0L);
        List<NodeState> nodes = knownPeers.memberIds().stream()
                .map(member -> stateOf(member, knownPeers, heard, applied))
                .sorted(Comparator.comparing(NodeState::getName))
                .toList();
        ClusterStatus.Builder status = ClusterStatus.newBuilder()
                .addAllNodes(nodes)
                .setAnsweredBy(own.getName())
                .setLeader(witness.map(NodeState::getLeader).orElse(""))
                .setTerm(heard.stream().mapToLong(NodeState::getTerm).max().orElseThrow());
        List<NodeState> judged = nodes.stream()
                .filter(node -> !NodeId.parse(node.getId()).isFront())
                .toList();
        ClusterStatus.Builder verdict = judged(status, judged, isLeadConfirmed);
        Stream.concat(awaitedUpgrades(nodes), heard.stream().flatMap(node -> NodeFaults.otherWarnings(node).stream()))
                .distinct()
                .forEach(warning -> verdict.setVerdict(verdict.getVerdict() + " " + warning));
        return verdict.build();
    }

    /// Names the members that lack a feature of another one, and so keep the cluster from using it.
    private static Stream<String> awaitedUpgrades(List<NodeState> nodes) {
        long offered = nodes.stream().mapToLong(NodeState::getFeatures).reduce(0, (one, other) -> one | other);
        List<String> older = names(nodes, node -> answers(node) && node.getFeatures() != offered);
        return told(older, "is", "are").map(who -> "New features wait until " + who + " upgraded.");
    }

    private static NodeState stateOf(NodeId member, KnownPeers knownPeers, List<NodeState> heard, long applied) {
        NodeState.Builder known = NodeHealth.known(member, knownPeers);
        return heard.stream()
                .filter(state -> state.getId().equals(known.getId()))
                .findFirst()
                .map(state -> state.toBuilder()
                        .setVoter(known.getVoter())
                        .setTrouble(troubleOf(state))
                        .setLag(Math.max(0, applied - state.getAppliedIndex())))
                .orElseGet(() -> known.setTrouble(known.getName() + " does not answer."))
                .build();
    }

    /// A stalled node is ready while it lacks no committed entry, but writes cannot count on it.
    private static String troubleOf(NodeState node) {
        String own =
                node.getReady() && node.getStalled() ? node.getName() + " has no room on its disk." : node.getTrouble();
        boolean tellsOwn = !own.isEmpty() && !node.getDamage().getSidelined();
        Stream<String> faults = DamageRules.faults(node).map(clause -> clause + ".");
        return Stream.concat(faults, Stream.of(own).filter(_ -> tellsOwn))
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /// Lost values are lost everywhere, so only one node names them.
    private static Stream<String> damageOf(List<NodeState> nodes) {
        List<String> repeating = nodes.stream()
                .filter(node -> DamageRules.hasLostValues(node) && !node.hasDifference())
                .sorted(Comparator.comparingLong(node -> -node.getDamage().getLostValues()))
                .skip(1)
                .map(NodeState::getName)
                .toList();
        return Stream.concat(
                nodes.stream()
                        .filter(node -> !repeating.contains(node.getName()))
                        .flatMap(DamageRules::faults),
                told(repeating, "has lost values too", "have lost values too"));
    }

    private static ClusterStatus.Builder judged(
            ClusterStatus.Builder status, List<NodeState> nodes, boolean isLeadConfirmed) {
        int voters = names(nodes, NodeState::getVoter).size();
        int majority = voters / 2 + 1;
        int answering = names(nodes, node -> node.getVoter() && answers(node)).size();
        List<String> silent = names(nodes, node -> !answers(node));
        List<String> stalled = names(nodes, NodeState::getStalled);
        Optional<String> refusal = nodes.stream()
                .flatMap(node -> NodeFaults.writeRefusal(node).stream())
                .findFirst();
        if ((answering < majority && !isLeadConfirmed) || status.getLeader().isEmpty()) {
            String why = answering >= majority
                    ? refusal.orElseGet(() -> whyNoLeader(silent, stalled))
                    : "There is no leader: " + majority + " of the " + voters + " voters must answer, but " + answering
                            + (answering == 1 ? " does." : " do.");
            String damage = damageOf(nodes).map(clause -> " " + clause + ".").collect(Collectors.joining());
            return status.clearLeader().setHealth(ClusterStatus.Health.DOWN).setVerdict("Down. " + why + damage);
        }
        int spare = names(nodes, ClusterHealth::confirmsWrites).size() - majority;
        int sound = names(nodes, node -> confirmsWrites(node) && !DamageRules.dependsOnOthers(node))
                .size();
        status.setFailuresTolerated(Math.max(0, Math.min(spare, sound - 1)));
        List<String> unready = names(
                nodes,
                node -> answers(node)
                        && !node.getReady()
                        && !node.getStalled()
                        && !DamageRules.isDamaged(node)
                        && !node.getDifference().getOutvoted());
        List<String> full =
                names(nodes, node -> node.getFull() && node.getName().equals(status.getLeader()));
        List<String> faults = Stream.of(
                        told(silent, "does not answer", "do not answer"),
                        told(unready, "is not ready", "are not ready"),
                        told(stalled, "has no room on its disk", "have no room on their disks"),
                        full.stream().map(leader -> "the leader " + leader + " is full and refuses puts"),
                        damageOf(status.getNodesList()),
                        nodes.stream().flatMap(node -> NodeFaults.formerMember(node).stream()))
                .flatMap(Function.identity())
                .toList();
        boolean lacksVoters = spare < 0 && nodes.stream().anyMatch(ClusterHealth::isIdleVoter);
        status.setTakesWrites(full.isEmpty() && !lacksVoters && refusal.isEmpty());
        if (faults.isEmpty() && refusal.isEmpty()) {
            return status.setHealth(ClusterStatus.Health.HEALTHY).setVerdict("Healthy. " + outlook(spare));
        }
        String outlook = lacksVoters
                ? "Too few voters can confirm writes, so these may fail."
                : degradedOutlook(nodes, Math.max(0, spare));
        String summary = faults.isEmpty() ? "nothing is committed" : String.join(", and ", faults);
        return status.setHealth(ClusterStatus.Health.DEGRADED)
                .setVerdict("Degraded: " + summary + ". " + refusal.orElse(outlook));
    }

    /// Whether a voter answers, but confirms no writes. One that does not answer here may still
    /// answer the leader.
    private static boolean isIdleVoter(NodeState node) {
        return node.getVoter() && answers(node) && !confirmsWrites(node);
    }

    private static boolean confirmsWrites(NodeState node) {
        return node.getVoter() && DamageRules.isInStep(node) && !node.getStalled();
    }

    private static String degradedOutlook(List<NodeState> nodes, int spare) {
        if (nodes.stream()
                .anyMatch(node -> NodeFaults.diverged(node).isPresent()
                        || NodeFaults.formerMember(node).isPresent())) {
            return "Acknowledged writes may be missing: docs/damage.md says what to do.";
        }
        if (nodes.stream().anyMatch(DamageRules::dependsOnTheSilent)) {
            return nodes.stream().allMatch(ClusterHealth::answers)
                    ? "This does not heal by itself: docs/damage.md says what to do."
                    : "Start the nodes that do not answer, each with its directory: they may have the last good copy.";
        }
        return nodes.stream().anyMatch(DamageRules::dependsOnOthers)
                ? "Keep the directories of the other nodes: they may have the last good copy."
                : outlook(spare);
    }

    private static String whyNoLeader(List<String> silent, List<String> stalled) {
        if (stalled.isEmpty()) {
            return "The voters have not elected a leader yet.";
        }
        Stream<String> faults = Stream.concat(
                told(silent, "does not answer", "do not answer"), told(stalled, "has no room", "have no room"));
        return "No leader is at work: " + String.join(", and ", faults.toList()) + ".";
    }

    private static Stream<String> told(List<String> names, String ofOne, String ofSeveral) {
        return names.isEmpty() ? Stream.empty() : Stream.of(Phrases.listed(names, ofOne, ofSeveral));
    }

    private static String outlook(int spare) {
        return switch (spare) {
            case 0 -> "If one more voter fails, the store stops.";
            case 1 -> "One more node may fail.";
            default -> "Two more nodes may fail.";
        };
    }

    private static boolean answers(NodeState node) {
        return node.getRole() != NodeState.Role.UNKNOWN;
    }

    private static List<String> names(List<NodeState> nodes, Predicate<NodeState> wanted) {
        return nodes.stream().filter(wanted).map(NodeState::getName).toList();
    }
}

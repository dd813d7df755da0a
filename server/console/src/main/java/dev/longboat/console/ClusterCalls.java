package dev.longboat.console;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ClusterChanges;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeDamage;
import dev.longboat.proto.v1.NodeState;
import java.util.List;
import java.util.Optional;

/// Answers how the nodes are, and hands the lead over. Safe for concurrent use.
///
/// @param whole the store, with the right to read everything
record ClusterCalls(CallResources resources, GuardedStore whole) {
    /// The nodes that hold the store. A single server is the only one.
    ///
    /// @param health "healthy", "degraded" or "down"
    /// @param mayChange true if the caller may hand the lead over
    /// @param site only at a site, and for those who may read everything
    private record Cluster(
            String health,
            long term,
            Optional<String> leader,
            int failuresTolerated,
            Optional<Boolean> mayChange,
            List<Node> nodes,
            Optional<SiteCalls.Here> site) {}

    /// A node. Its trouble, address and disk are shown only to those who may read everything.
    ///
    /// @param role `unknown` if it does not answer; its figures are missing then
    /// @param here true for the node that has answered
    /// @param damaged true if it knows of damage, or its data differs from that of the others
    /// @param trouble why it is not ready, and what is being done about its damage
    /// @param synced the newest revision that it has
    /// @param lag how many entries it has applied fewer than the leader
    private record Node(
            String name,
            String role,
            boolean voter,
            boolean ready,
            Optional<Boolean> here,
            Optional<Boolean> damaged,
            Optional<String> trouble,
            Optional<Long> synced,
            Optional<Long> lag,
            Optional<Long> term,
            Optional<String> address,
            Optional<Long> diskFree) {}

    Object cluster(Question question) {
        question.store().requireAnyRight();
        Principal by = question.store().principal();
        ClusterStatus status = resources.membership().status().join();
        return new Cluster(
                Json.word(status.getHealth()),
                status.getTerm(),
                Json.ifText(status.getLeader()),
                status.getFailuresTolerated(),
                Json.ifTrue(by.rights().allowOnAll(Right.ADMIN)),
                status.getNodesList().stream()
                        .map(node -> node(node, status, by.seesAll()))
                        .toList(),
                by.seesAll() ? SiteCalls.site(resources.sites()) : Optional.empty());
    }

    private Node node(NodeState node, ClusterStatus status, boolean seesAll) {
        Optional<NodeState> answer = Optional.of(node).filter(_ -> node.getRole() != NodeState.Role.UNKNOWN);
        return new Node(
                node.getName(),
                Json.word(node.getRole()),
                node.getVoter(),
                node.getReady(),
                Json.ifTrue(node.getName().equals(status.getAnsweredBy())),
                Json.ifTrue(node.getDamage().getState() != NodeDamage.State.NONE || node.hasDifference()),
                Json.ifText(node.getTrouble()).filter(_ -> seesAll),
                answer.map(NodeState::getRevision),
                answer.filter(_ -> !status.getLeader().isEmpty()).map(NodeState::getLag),
                answer.map(NodeState::getTerm).filter(term -> term > 0),
                Json.ifText(node.getClientAddress()).filter(_ -> seesAll),
                answer.filter(_ -> seesAll).flatMap(this::free));
    }

    private Optional<Long> free(NodeState node) {
        return Json.ifKnown(
                node.getRole() == NodeState.Role.ALONE
                        ? whole.statistics().space().freeBytes()
                        : node.getFreeBytes());
    }

    /// Who leads after a hand-over.
    private record Leader(String leader) {}

    Object handOver(Question question) {
        ClusterChange change = ClusterChange.newBuilder()
                .setTransfer(question.required("node"))
                .build();
        return new Leader(ClusterChanges.change(resources, question.store().principal(), change)
                .join()
                .getLeader());
    }
}

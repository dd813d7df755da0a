package dev.longboat.peers;

import dev.longboat.calls.Vacuums;
import dev.longboat.proto.peers.Question;
import dev.longboat.proto.v1.NodeVacuum;
import dev.longboat.raft.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Passes a vacuum on to all members, so that a client needs to reach only one. Immutable.
record ClusterVacuum(MemberContext context) {
    private static final long ANSWER_SECONDS = 3;

    /// Does what [Member#vacuum] says.
    CompletableFuture<List<NodeVacuum>> askAll(long id) {
        KnownPeers known = context.knownPeers();
        NodeId self = known.self().id();
        List<NodeId> members = context.health()
                .node()
                .map(node -> node.status().members().all())
                .orElse(List.of());
        List<CompletableFuture<NodeVacuum>> answers = Stream.concat(Stream.of(self), members.stream())
                .distinct()
                .sorted(Comparator.comparing(known::name))
                .map(node -> CompletableFuture.supplyAsync(
                                () -> node.equals(self) ? here(id) : ask(node, id), context.driver())
                        .completeOnTimeout(silent(), ANSWER_SECONDS, TimeUnit.SECONDS)
                        .thenApply(answer ->
                                answer.toBuilder().setName(known.name(node)).build()))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> answers.stream().map(CompletableFuture::join).toList());
    }

    /// Begins the vacuum at this node unless it has begun, and tells how far it has come.
    NodeVacuum here(long id) {
        return context.health()
                .node()
                .map(node -> Vacuums.poll(node.store().space(), id))
                .orElseGet(ClusterVacuum::silent);
    }

    private NodeVacuum ask(NodeId node, long id) {
        return context.peers()
                .ask(node, Question.newBuilder().setVacuum(id))
                .map(answer -> answer.hasVacuum()
                        ? answer.getVacuum()
                        : NodeVacuum.newBuilder()
                                .setState(NodeVacuum.State.FAILED)
                                .setDetail(answer.getRefusal())
                                .build())
                .orElseGet(ClusterVacuum::silent);
    }

    private static NodeVacuum silent() {
        return NodeVacuum.newBuilder().setDetail("it does not answer").build();
    }
}

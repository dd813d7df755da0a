package dev.longboat.peers;

import dev.longboat.calls.Vacuums;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Question;
import dev.longboat.proto.v1.NodeVacuum;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Passes a vacuum on to all members, so that a client needs to reach only one. Immutable.
record ClusterVacuum(AddressBook book, NodeHealth nodeHealth, ConnectedPeers connectedPeers, PeersDriver driver) {
    private static final long ANSWER_SECONDS = 3;

    /// Does what [Member#vacuum] says.
    CompletableFuture<List<NodeVacuum>> askAll(long id) {
        KnownPeers known = book.knownPeers();
        List<NodeId> members =
                nodeHealth.node().map(node -> node.status().members().all()).orElse(List.of());
        List<CompletableFuture<NodeVacuum>> answers = Stream.concat(
                        Stream.of(known.self().id()), members.stream())
                .distinct()
                .sorted(Comparator.comparing(known::name))
                .map(node -> CompletableFuture.supplyAsync(
                                () -> node.equals(known.self().id()) ? here(nodeHealth, id) : ask(node, id), driver)
                        .completeOnTimeout(silent(), ANSWER_SECONDS, TimeUnit.SECONDS)
                        .thenApply(answer ->
                                answer.toBuilder().setName(known.name(node)).build()))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> answers.stream().map(CompletableFuture::join).toList());
    }

    /// Begins the vacuum at this node unless it has begun, and tells how far it has come.
    static NodeVacuum here(NodeHealth nodeHealth, long id) {
        return nodeHealth
                .node()
                .map(node -> Vacuums.poll(node.store().space(), id))
                .orElseGet(ClusterVacuum::silent);
    }

    private NodeVacuum ask(NodeId node, long id) {
        Optional<ConnectedPeers.ConnectedPeer> peer = connectedPeers.find(node);
        if (peer.isEmpty()) {
            return silent();
        }
        try {
            Answer answer = peer.get().outbound().ask(Question.newBuilder().setVacuum(id));
            return answer.hasVacuum()
                    ? answer.getVacuum()
                    : NodeVacuum.newBuilder()
                            .setState(NodeVacuum.State.FAILED)
                            .setDetail(answer.getRefusal())
                            .build();
        } catch (IOException _) {
            return silent();
        }
    }

    private static NodeVacuum silent() {
        return NodeVacuum.newBuilder().setDetail("it does not answer").build();
    }
}

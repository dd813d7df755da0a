package dev.longboat.peers;

import dev.longboat.proto.peers.HashOutcome;
import dev.longboat.proto.v1.CompareReplicasResponse;
import dev.longboat.proto.v1.NodeHash;
import dev.longboat.raft.Members;
import dev.longboat.raft.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Judges the hashes that the members have for one revision. Immutable.
///
/// @param hashes what each member has answered
record HashTally(KnownPeers knownPeers, long revision, Map<NodeId, NodeHash> hashes) {
    HashTally {
        hashes = Map.copyOf(hashes);
    }

    boolean hasDifference() {
        return hashed().map(this::hash).distinct().count() > 1;
    }

    /// Whether the revision can no longer be read.
    boolean isForgotten() {
        return hashes.containsValue(ReplicaHasher.FORGOTTEN);
    }

    /// Returns a tally in which no hash counts.
    HashTally voided(String why) {
        Map<NodeId, NodeHash> without = new HashMap<>(hashes);
        hashed().forEach(node -> without.put(node, ReplicaHasher.notCompared(why)));
        return new HashTally(knownPeers, revision, without);
    }

    /// Returns what a node must remember; empty if it was not compared.
    Optional<HashOutcome> outcome(NodeId node) {
        HashOutcome.Builder outcome = HashOutcome.newBuilder().setRevision(revision);
        if (state(node) == NodeHash.State.DIFFERS) {
            List<NodeId> majority = majority();
            List<NodeId> others = majority.isEmpty()
                    ? hashed().filter(other -> hash(other) != hash(node))
                            .limit(Members.VOTERS_MAX)
                            .toList()
                    : majority;

            String remark =
                    majority.isEmpty() ? "no majority tells which is right" : "this is not repaired: replace that node";
            outcome.getDifferenceBuilder()
                    .setRevision(revision)
                    .setOutvoted(!majority.isEmpty())
                    .setDescription("differs from " + Phrases.listed(names(others.stream())) + " at revision "
                            + revision + " (" + remark + ")");
        }
        return Optional.of(outcome.build()).filter(_ -> state(node) != NodeHash.State.NOT_COMPARED);
    }

    /// Returns the response while the nodes read.
    CompareReplicasResponse progress() {
        return response(node -> answer(node).toBuilder()).build();
    }

    /// Returns the last response.
    CompareReplicasResponse result() {
        return response(this::judged).setDone(true).setVerdict(verdict()).build();
    }

    private CompareReplicasResponse.Builder response(Function<NodeId, NodeHash.Builder> row) {
        CompareReplicasResponse.Builder response =
                CompareReplicasResponse.newBuilder().setRevision(revision);
        members().forEach(node -> response.addNodes(row.apply(node).setName(knownPeers.name(node))));
        return response;
    }

    private NodeHash.Builder judged(NodeId node) {
        NodeHash.Builder row = answer(node).toBuilder().setState(state(node));
        return row.hasHash() && row.getState() == NodeHash.State.NOT_COMPARED
                ? row.setDetail("too few other nodes have a hash")
                : row;
    }

    private String verdict() {
        List<String> sentences = new ArrayList<>();
        members()
                .forEach(node -> outcome(node)
                        .filter(HashOutcome::hasDifference)
                        .ifPresent(outcome -> sentences.add(knownPeers.name(node) + " "
                                + outcome.getDifference().getDescription() + ".")));
        List<String> agreeing = names(members().filter(node -> state(node) == NodeHash.State.AGREES));
        if (sentences.isEmpty() && !agreeing.isEmpty()) {
            sentences.add(Phrases.listed(agreeing) + " have the same data at revision " + revision + ".");
        }
        members()
                .filter(node -> state(node) == NodeHash.State.NOT_COMPARED)
                .collect(Collectors.groupingBy(node -> judged(node).getDetail(), TreeMap::new, Collectors.toList()))
                .forEach((why, nodes) -> sentences.add(
                        Phrases.listed(names(nodes.stream()), "was", "were") + " not compared: " + why + "."));
        return String.join(" ", sentences);
    }

    private NodeHash.State state(NodeId node) {
        if (!answer(node).hasHash() || hashed().count() == 1) {
            return NodeHash.State.NOT_COMPARED;
        }
        if (majority().stream().anyMatch(voter -> hash(voter) == hash(node))) {
            return NodeHash.State.AGREES;
        }
        return hasDifference() ? NodeHash.State.DIFFERS : NodeHash.State.NOT_COMPARED;
    }

    /// Returns the voters with the same hash, if they are a majority of all voters.
    private List<NodeId> majority() {
        Members all = knownPeers.members();
        return hashed().filter(all.voters()::contains).collect(Collectors.groupingBy(this::hash)).values().stream()
                .filter(same -> same.size() >= all.majority())
                .findAny()
                .orElse(List.of());
    }

    private Stream<NodeId> members() {
        return hashes.keySet().stream().sorted(Comparator.comparing(knownPeers::name));
    }

    private Stream<NodeId> hashed() {
        return hashes.keySet().stream().filter(node -> answer(node).hasHash());
    }

    private NodeHash answer(NodeId node) {
        return hashes.getOrDefault(node, NodeHash.getDefaultInstance());
    }

    private int hash(NodeId node) {
        return answer(node).getHash();
    }

    private List<String> names(Stream<NodeId> nodes) {
        return nodes.map(knownPeers::name).sorted().toList();
    }
}

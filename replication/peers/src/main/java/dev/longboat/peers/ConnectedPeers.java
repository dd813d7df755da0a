package dev.longboat.peers;

import dev.longboat.calls.PeerTraffic;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Question;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.Network;
import dev.longboat.raft.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// The nodes that answer where this node has dialled them. They are the network of its Raft node.
/// Safe for concurrent use.
final class ConnectedPeers implements Network {
    private final Map<NodeId, ConnectedPeer> answering = new ConcurrentHashMap<>();
    private final AddressBook book;

    /// Why the last hello to an address was refused, for as long as hellos are refused there.
    private final Map<Address, String> refusals = new ConcurrentHashMap<>();

    /// The URL of the etcd API that each node has last announced, by its id.
    private final Map<String, String> etcdUrls = new ConcurrentHashMap<>();

    private final Map<NodeId, PeerTraffic> traffic = new ConcurrentHashMap<>();

    /// A node with its last hello. Immutable.
    ///
    /// @param aheadMillis how far its wall clock is ahead; empty if its answer took too long to
    ///     tell
    record ConnectedPeer(PeerHello peerHello, OutboundConnection outbound, OptionalLong aheadMillis) {}

    /// @param book names the nodes that are not connected
    ConnectedPeers(AddressBook book) {
        this.book = book;
    }

    void meet(ConnectedPeer connectedPeer) {
        answering.put(connectedPeer.peerHello().id(), connectedPeer);
        NodeState state = connectedPeer.peerHello().state();
        etcdUrls.put(state.getId(), state.getEtcdUrl());
    }

    /// Gives the nodes that do not answer the URL that they have last announced. Without one,
    /// etcd's tools would not check them, and call the cluster healthy.
    ClusterStatus withLastEtcdUrls(ClusterStatus status) {
        ClusterStatus.Builder completed = status.toBuilder();
        for (NodeState.Builder node : completed.getNodesBuilderList()) {
            if (node.getRole() == NodeState.Role.UNKNOWN) {
                node.setEtcdUrl(etcdUrls.getOrDefault(node.getId(), ""));
            }
        }
        return completed.build();
    }

    /// Forgets the node at the other end of a connection.
    void lose(OutboundConnection outbound) {
        answering.values().removeIf(connectedPeer -> connectedPeer.outbound().equals(outbound));
    }

    /// Notes why a hello to an address was refused. An empty reason forgets the last refusal.
    void noteRefusal(Address address, Optional<String> reason) {
        refusals.compute(address, (_, _) -> reason.orElse(null));
    }

    Optional<String> refusal(Address address) {
        return Optional.ofNullable(refusals.get(address));
    }

    Optional<ConnectedPeer> find(NodeId node) {
        return Optional.ofNullable(answering.get(node));
    }

    /// What a node has said of itself last; empty if it does not answer.
    Optional<NodeState> state(NodeId node) {
        return find(node).map(peer -> peer.peerHello().state());
    }

    /// Asks a node, and waits for its answer; empty if there is none.
    Optional<Answer> ask(NodeId node, Question.Builder question) {
        return find(node).flatMap(peer -> peer.outbound().tryAsk(question));
    }

    List<ConnectedPeer> all() {
        return List.copyOf(answering.values());
    }

    PeerTraffic traffic(NodeId node) {
        return traffic.computeIfAbsent(node, _ -> new PeerTraffic());
    }

    Map<String, PeerTraffic> traffic() {
        return traffic.entrySet().stream()
                .collect(Collectors.toMap(each -> each.getKey().toString(), Map.Entry::getValue));
    }

    List<PeerHello> peerHellos() {
        return answering.values().stream().map(ConnectedPeer::peerHello).toList();
    }

    @Override
    public String name(NodeId node) {
        return find(node)
                .map(other -> other.peerHello().name())
                .orElseGet(() -> book.knownPeers().name(node));
    }

    @Override
    public void send(NodeId to, byte[] message) {
        ConnectedPeer connectedPeer = answering.get(to);
        if (connectedPeer != null) {
            connectedPeer.outbound().send(message);
            traffic(to).sentBytes().add(message.length);
        } else {
            traffic(to).sendFailures().increment();
        }
    }
}

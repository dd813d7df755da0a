package dev.longboat.peers;

import dev.longboat.raft.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Tells the node when the process of another one has ended. That needs three signs: the connection
/// to it has broken, none of its own connections to this node is left, and its port refuses. A busy
/// machine shows none of them, and a proxy that restarts in front of its port leaves it its own
/// connections. Safe for concurrent use.
final class ExitDetector {
    private final MemberContext context;
    private final Set<InboundConnection> inbound = ConcurrentHashMap.newKeySet();

    /// A connection to a node has broken. Immutable.
    ///
    /// @param others the connections to other nodes at that moment
    record Loss(NodeId node, List<ConnectedPeers.ConnectedPeer> others) {}

    ExitDetector(MemberContext context) {
        this.context = context;
    }

    /// Notes a connection over which a hello has been accepted.
    void noteInbound(InboundConnection from) {
        if (inbound.add(from)) {
            var _ = from.connection().ended().thenRun(() -> inbound.remove(from));
        }
    }

    /// Returns what a dialer remembers when its connection to a node has just broken.
    Loss lossOf(NodeId other) {
        return new Loss(other, context.peers().all());
    }

    /// Notes that the port of a lost node has refused a connection.
    void noteRefused(Loss loss) {
        if (inbound.stream().noneMatch(from -> from.sender().equals(Optional.of(loss.node())))) {
            Set<NodeId> inTouch = loss.others().stream()
                    .filter(other -> !other.outbound().connection().ended().isDone())
                    .map(other -> other.peerHello().id())
                    .collect(Collectors.toSet());
            context.health().node().ifPresent(open -> open.noteGone(loss.node(), inTouch));
        }
    }
}

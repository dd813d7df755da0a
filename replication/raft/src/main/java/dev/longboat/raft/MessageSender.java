package dev.longboat.raft;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Sends messages in a node's name, and has the clock and the timeouts by which answers are
/// awaited. Immutable.
record MessageSender(Cluster cluster, NodeId self, NodePorts ports) {
    /// How often a leader says that it lives, and after how long a question is asked again.
    static final long HEARTBEAT_MILLIS = 250;

    /// After how long a silent leader or follower counts as gone.
    static final long SILENCE_MILLIS = 6 * HEARTBEAT_MILLIS;

    /// After how long something that makes no progress is given up: a read, a snapshot, an errand,
    /// or the wait for room on the disk. Several other limits are derived from it.
    static final long PATIENCE_MILLIS = 5000;

    void send(NodeId to, Message message) {
        ports.network().send(to, MessageCodec.encode(new Envelope(cluster.id(), self, to, message)));
    }

    void send(NodeId to, RepairMessage message) {
        send(to, new Message.Repair(message));
    }

    /// Returns these nodes without this one.
    List<NodeId> others(Collection<NodeId> nodes) {
        return nodes.stream().filter(node -> !node.equals(self)).toList();
    }

    /// Returns what the log calls another node.
    String name(NodeId node) {
        return ports.network().name(node);
    }

    /// Whether a message is meant for this node, and not for one that had its address before.
    boolean isReceiver(Envelope envelope) {
        return envelope.cluster().equals(cluster.id()) && envelope.to().equals(self);
    }

    /// The time of the monotonic clock. No decision of this module depends on the wall clock.
    long millis() {
        return TimeUnit.NANOSECONDS.toMillis(ports.clock().monotonicNanos());
    }

    /// Returns a random number that is not 0.
    long draw() {
        return ports.randomness().nextLong() | 1;
    }
}

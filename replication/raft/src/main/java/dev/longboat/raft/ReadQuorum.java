package dev.longboat.raft;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/// Chooses the voters that confirm the leadership for ReadIndex: the nearest that make a majority.
/// Any other node is asked only now and then, unless there is news for it. So it is soon known when
/// another one has become nearer. Confined to the store-journal thread.
final class ReadQuorum {
    /// For how long a node is spared the messages that would tell it nothing.
    static final long REST_MILLIS = 20;

    /// Round trips that differ by less than about this count as equal.
    private static final long GRAIN_MILLIS = 4;

    private final MessageSender sender;
    private final Map<NodeId, RoundTrip> roundTrips = new HashMap<>();

    /// The last message to a node.
    ///
    /// @param committed the index that it has told as committed
    /// @param millis how long its answer has taken, or that of the one before while it has none
    private record RoundTrip(long sentMillis, long committed, long millis, boolean isAnswered) {}

    ReadQuorum(MessageSender sender) {
        this.sender = sender;
    }

    void sent(NodeId to, long committed) {
        long before = roundTrips.containsKey(to) ? distanceMillis(to) : 0;
        roundTrips.put(to, new RoundTrip(sender.millis(), committed, before, false));
    }

    void answered(NodeId from) {
        RoundTrip last = roundTrips.get(from);
        if (last != null && !last.isAnswered()) {
            long millis = sender.millis() - last.sentMillis();
            roundTrips.put(from, new RoundTrip(last.sentMillis(), last.committed(), millis, true));
        }
    }

    /// Whether a message without entries may wait.
    ///
    /// @param committed the index that it would tell as committed
    boolean maySpare(NodeId node, long committed, Members members) {
        RoundTrip last = roundTrips.get(node);
        return last != null
                && last.committed() == committed
                && sender.millis() - last.sentMillis() < REST_MILLIS
                && members.voters().stream()
                        .filter(voter -> !voter.equals(sender.self()))
                        .sorted(Comparator.comparingLong(voter -> distanceMillis(voter) / GRAIN_MILLIS))
                        .limit(members.majority() - 1)
                        .noneMatch(node::equals);
    }

    private long distanceMillis(NodeId node) {
        RoundTrip last = roundTrips.get(node);
        if (last == null) {
            return Long.MAX_VALUE;
        }
        return last.isAnswered() ? last.millis() : Math.max(last.millis(), sender.millis() - last.sentMillis());
    }
}

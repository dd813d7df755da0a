package dev.longboat.raft;

import dev.longboat.engine.internal.shared.Features;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The features that the other members have announced since this node was opened. Safe for
/// concurrent use.
final class MemberFeatures {
    private final NodeId self;
    private final Map<NodeId, Features> announced = new ConcurrentHashMap<>();

    MemberFeatures(NodeId self) {
        this.self = self;
    }

    /// Notes what a node has announced, and forgets all who are no members.
    void note(NodeId node, Features features, Members members) {
        announced.put(node, features);
        announced.keySet().retainAll(members.all());
    }

    /// Returns the features that all members have. One that has not been heard has those that
    /// are required.
    Features byAll(Members members) {
        return members.all().stream()
                .filter(member -> !member.equals(self))
                .map(member -> announced.getOrDefault(member, Features.REQUIRED))
                .reduce(Features.SUPPORTED, Features::intersection);
    }
}

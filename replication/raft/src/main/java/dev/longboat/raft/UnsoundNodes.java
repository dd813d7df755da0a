package dev.longboat.raft;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Knows which other nodes have a damaged table. They say so again and again, so one that has not
/// said it lately counts as sound. Confined to the store-journal thread.
final class UnsoundNodes {
    private final MessageSender sender;
    private final Interval announcement;
    private final Map<NodeId, Notice> notices = new HashMap<>();

    private record Notice(boolean lacksMajority, long heardMillis) {}

    UnsoundNodes(MessageSender sender) {
        this.sender = sender;
        this.announcement = new Interval(sender, MessageSender.HEARTBEAT_MILLIS);
    }

    /// Tells the others that this node is one of them, unless it has just done so.
    void announce(Members members, boolean lacksMajority) {
        if (announcement.tryRestart()) {
            sender.others(members.all()).forEach(node -> sender.send(node, new RepairMessage.Unsound(lacksMajority)));
        }
    }

    void take(NodeId from, RepairMessage.Unsound notice) {
        notices.put(from, new Notice(notice.lacksMajority(), sender.millis()));
    }

    boolean contains(NodeId node) {
        return recent(node).isPresent();
    }

    /// Whether a node is unsound, and leads a majority that works.
    boolean doesWithoutHelp(NodeId node) {
        return recent(node).filter(notice -> !notice.lacksMajority()).isPresent();
    }

    private Optional<Notice> recent(NodeId node) {
        return Optional.ofNullable(notices.get(node))
                .filter(notice -> sender.millis() - notice.heardMillis() < MessageSender.SILENCE_MILLIS);
    }
}

package dev.longboat.raft;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Knows which other nodes have a damaged table, and tells them if this one has. Such a node says
/// so again and again, so one that has not said it lately counts as sound. Confined to the
/// store-journal thread.
final class UnsoundNodes {
    /// For how long a sound voter is awaited before damage may be copied. Writes may stand still
    /// meanwhile, but with them that voter would fall behind, and could never take over.
    static final long AWAITED_MILLIS = 300_000;

    private final MessageSender sender;
    private final Interval announcement;
    private final Interval awaited;
    private final Map<NodeId, Notice> notices = new HashMap<>();

    private record Notice(RepairMessage.Advice advice, long heardMillis) {}

    UnsoundNodes(MessageSender sender) {
        this.sender = sender;
        this.announcement = new Interval(sender, MessageSender.HEARTBEAT_MILLIS);
        this.awaited = new Interval(sender, AWAITED_MILLIS);
        awaited.restart();
    }

    /// Notes that this node is sound, or follows one that is.
    void noteSoundStore() {
        awaited.restart();
    }

    /// Tells the others that this node is unsound, unless it has just done so.
    void announce(Members members, boolean lacksMajority) {
        if (!announcement.tryRestart()) {
            return;
        }
        RepairMessage.Advice lastResort =
                lacksMajority ? RepairMessage.Advice.TAKE : RepairMessage.Advice.TAKE_UNLESS_SOUND;
        for (NodeId node : sender.others(members.all())) {
            boolean mayFindSuccessor = !awaited.isOver()
                    && sender.others(members.voters()).stream()
                            .anyMatch(voter -> !voter.equals(node) && !contains(voter));
            sender.send(node, new RepairMessage.Unsound(mayFindSuccessor ? RepairMessage.Advice.WAIT : lastResort));
        }
    }

    void take(NodeId from, RepairMessage.Unsound notice) {
        notices.put(from, new Notice(notice.advice(), sender.millis()));
    }

    boolean contains(NodeId node) {
        return adviceOf(node).isPresent();
    }

    /// What a node has advised last; empty if it counts as sound.
    Optional<RepairMessage.Advice> adviceOf(NodeId node) {
        return Optional.ofNullable(notices.get(node))
                .filter(notice -> sender.millis() - notice.heardMillis() < MessageSender.SILENCE_MILLIS)
                .map(Notice::advice);
    }
}

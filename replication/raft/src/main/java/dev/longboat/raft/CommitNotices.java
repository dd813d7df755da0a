package dev.longboat.raft;

import java.util.HashMap;
import java.util.Map;

/// Decides whether a leader tells a follower of a commit at once, or with its next entry. While
/// entries follow each other closely, waiting for the next one halves the messages. A single write
/// is told at once, and the last of a series a few milliseconds late. Confined to the store-journal
/// thread.
final class CommitNotices {
    /// For how long after an entry the next one is expected, if it has come so soon itself.
    static final long LINGER_MILLIS = 4;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final MessageSender sender;

    /// When each node has last forwarded requests. It answers them only when it has applied them.
    private final Map<NodeId, Long> forwardedMillis = new HashMap<>();

    private long proposedMillis = NEVER;
    private long lingerUntil = NEVER;

    CommitNotices(MessageSender sender) {
        this.sender = sender;
    }

    void proposed() {
        long now = sender.millis();
        lingerUntil = now - proposedMillis <= LINGER_MILLIS ? now + LINGER_MILLIS : NEVER;
        proposedMillis = now;
    }

    void forwarded(NodeId from) {
        forwardedMillis.put(from, sender.millis());
    }

    /// Whether a message that only tells a node of a commit may wait.
    boolean mayWait(NodeId to) {
        long now = sender.millis();
        return now < lingerUntil && now - forwardedMillis.getOrDefault(to, NEVER) >= MessageSender.PATIENCE_MILLIS;
    }
}

package dev.longboat.raft;

import java.util.HashMap;
import java.util.Map;

/// Notices that the parts of a leader's entry get no further, as when the other nodes have no room
/// for them. Confined to the store-journal thread.
final class Standstill {
    /// Followers give up their own large values well before this, which may make room.
    private static final long MILLIS_MAX = 3 * Post.PATIENCE_MILLIS;

    private final Post post;
    private final Log log;
    private final Map<NodeId, Message.WantPart> lastWanted = new HashMap<>();
    private long appliedIndex;
    private long movedMillis;

    Standstill(Post post, Log log) {
        this.post = post;
        this.log = log;
        this.movedMillis = post.millis();
    }

    /// Notes that a node has asked for a part. Asking for the same one again is no progress.
    void note(NodeId from, Message.WantPart wanted) {
        if (wanted.index() > appliedIndex && !wanted.equals(lastWanted.put(from, wanted))) {
            movedMillis = post.millis();
        }
    }

    /// Whether an entry with parts has made no progress for too long. This must be called in every
    /// step, because it also restarts the time while no such entry waits.
    boolean hasLasted(boolean leads) {
        long applied = log.applied().index();
        boolean waits = leads && log.after(applied).stream().anyMatch(entry -> entry.partCount() > 0);
        if (!waits || applied != appliedIndex) {
            appliedIndex = applied;
            movedMillis = post.millis();
            lastWanted.clear();
        }
        return post.millis() - movedMillis >= MILLIS_MAX;
    }

    /// Begins to count the time again.
    void forget() {
        movedMillis = post.millis();
    }
}

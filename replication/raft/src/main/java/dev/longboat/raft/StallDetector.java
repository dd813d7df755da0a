package dev.longboat.raft;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Notices that the uncommitted entries get no further, whatever the cause (RA9). MicroRaft does
/// not, because followers that take nothing still answer. Progress is a commit, or a voter that
/// gets further than before with entries, parts or a snapshot. A transfer may begin again once, as
/// after a restart, but one that keeps failing is no progress. Confined to the store-journal
/// thread.
final class StallDetector {
    /// Followers give up their own large values before this, which may make room. If the leader
    /// steps down, the callers wait for [MessageSender#SILENCE_MILLIS] and for at most
    /// [MessageSender#PATIENCE_MILLIS] more. All three together are below 15 seconds.
    private static final long MILLIS_MAX = 8000;

    /// What a follower takes from its leader.
    enum Transfer {
        ENTRIES,
        PARTS,
        SNAPSHOT
    }

    private record Track(NodeId node, Transfer transfer) {}

    private final MessageSender sender;
    private final RaftLog log;

    /// How far each transfer has come since the last commit.
    private final Map<Track, Long> reached = new HashMap<>();

    private final Set<Track> begunAgain = new HashSet<>();

    /// The index of the first entry that is not applied; 0 if there is none.
    private long waitingIndex;

    private boolean hasLed;
    private long movedMillis;

    /// An entry that waits already may have done so for long, so it is suspected at once.
    StallDetector(MessageSender sender, RaftLog log) {
        this.sender = sender;
        this.log = log;
        this.waitingIndex = firstWaiting(log);
        this.movedMillis = sender.millis() - MessageSender.PATIENCE_MILLIS;
    }

    /// Notes how far a node has come with a transfer.
    void note(NodeId node, Transfer transfer, long position) {
        if (!hasLed || !log.isVoter(node)) {
            return;
        }
        Track track = new Track(node, transfer);
        Long before = reached.putIfAbsent(track, position);
        if (before != null && position == 0 && before > 0 && transfer != Transfer.ENTRIES && begunAgain.add(track)) {
            reached.put(track, 0L);
        } else if (before != null && position > before) {
            reached.put(track, position);
            movedMillis = sender.millis();
            if (transfer == Transfer.ENTRIES) {
                reached.remove(new Track(node, Transfer.PARTS)); // Those of the next entry count from 0.
            }
        }
    }

    /// Looks at the log. This must be called in every step.
    void step(boolean leads) {
        long waiting = firstWaiting(log);
        if (waiting != waitingIndex || leads != hasLed) {
            waitingIndex = waiting;
            hasLed = leads;
            movedMillis = sender.millis();
            reached.clear();
            begunAgain.clear();
        }
    }

    private static long firstWaiting(RaftLog log) {
        long next = log.applied().index() + 1;
        return next <= log.last().index() ? next : 0;
    }

    /// Whether an entry has made no progress for too long under this node's lead.
    boolean isStalled() {
        return hasLed && hasWaited(MILLIS_MAX);
    }

    /// Whether this follower has held a large entry for so long that its leader may soon give up.
    boolean isSuspected() {
        return !hasLed
                && hasWaited(MessageSender.PATIENCE_MILLIS)
                && log.uncommitted().stream().anyMatch(entry -> entry.partCount() > 0);
    }

    private boolean hasWaited(long millis) {
        return waitingIndex != 0 && sender.millis() - movedMillis >= millis;
    }

    /// Begins to count the time again.
    void forget() {
        movedMillis = sender.millis();
    }
}

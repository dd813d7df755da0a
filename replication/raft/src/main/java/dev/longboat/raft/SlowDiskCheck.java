package dev.longboat.raft;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Notices that this node's disk is much slower than those of a majority, and then hands over if
/// the node leads. Only a node whose [SyncTimes] are long asks the voters for theirs. Confined to
/// the store-journal thread.
final class SlowDiskCheck {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    /// Another disk must be so many times as quick.
    private static final int FACTOR = 8;

    private static final long CHECK_MILLIS = 2 * MessageSender.HEARTBEAT_MILLIS;

    /// A transfer that fails holds up writes, so the next one waits for this long.
    private static final long REST_MILLIS = 2 * MessageSender.PATIENCE_MILLIS;

    private final MessageSender sender;
    private final RaftLog log;
    private final SyncTimes own;
    private final LeaderRole leaderRole;
    private final Map<NodeId, Report> reports = new HashMap<>();

    private long nextCheckMillis = Long.MIN_VALUE;
    private long restsUntilMillis = Long.MIN_VALUE;
    private volatile long slowMillis;

    private record Report(long syncMillis, long cameMillis) {}

    SlowDiskCheck(MessageSender sender, RaftLog log, SyncTimes own, LeaderRole leaderRole) {
        this.sender = sender;
        this.log = log;
        this.own = own;
        this.leaderRole = leaderRole;
    }

    /// How long a sync usually takes if the disk is slow, and otherwise 0. Any thread may ask.
    long slowMillis() {
        return slowMillis;
    }

    void answer(NodeId asker) {
        own.highMillis().ifPresent(millis -> sender.send(asker, new Message.SyncTimeReply(millis)));
    }

    void take(NodeId from, Message.SyncTimeReply reply) {
        reports.put(from, new Report(reply.millis(), sender.millis()));
    }

    void step() {
        long now = sender.millis();
        if (now < nextCheckMillis) {
            return;
        }
        nextCheckMillis = now + CHECK_MILLIS;
        reports.values().removeIf(report -> now - report.cameMillis() >= MessageSender.PATIENCE_MILLIS);
        long usual = own.usualMillis().orElse(0);
        if (usual < SyncTimes.SLOW_MILLIS_MIN) {
            slowMillis = 0;
            return;
        }
        Members members = log.members();
        List<NodeId> others = sender.others(members.voters());
        others.forEach(voter -> sender.send(voter, new Message.SyncTimeRequest()));
        List<NodeId> quicker =
                others.stream().filter(voter -> isQuicker(voter, usual)).toList();
        slowMillis = quicker.size() >= members.majority() ? usual : 0;
        if (slowMillis > 0 && now >= restsUntilMillis && leaderRole.giveWayTo(quicker)) {
            restsUntilMillis = now + REST_MILLIS;
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "leadership is transferred because this machine's disk is slow: a sync takes " + usual + " ms");
        }
    }

    private boolean isQuicker(NodeId voter, long usualMillis) {
        Report report = reports.get(voter);
        return report != null && report.syncMillis() * FACTOR <= usualMillis;
    }
}

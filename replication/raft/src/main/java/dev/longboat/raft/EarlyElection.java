package dev.longboat.raft;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Replaces a leader whose process has ended, without waiting for the timeout. Each voter that the
/// network has told so tells the others. Once a majority has, the one with the most recent log
/// stands as if the leader had asked it to, so the vote is not split. Confined to the store-journal
/// thread.
///
/// This decides only when an ordinary election begins. If it errs or its messages are lost, no
/// promise is broken, and the timeout is still there.
final class EarlyElection {
    /// For how long a report counts.
    private static final long REPORT_MILLIS = 2 * MessageSender.HEARTBEAT_MILLIS;

    /// How long a majority waits for the other voters, one of which may be the better candidate.
    private static final long GRACE_MILLIS = 50;

    private final MessageSender sender;
    private final RaftLog log;
    private final Raft raft;
    private final Map<NodeId, Report> reports = new TreeMap<>();

    private long graceEndsMillis;

    private record Report(NodeId from, int term, EntryId last, long cameMillis) {}

    EarlyElection(MessageSender sender, RaftLog log, Raft raft) {
        this.sender = sender;
        this.log = log;
        this.raft = raft;
    }

    /// Takes what the network has seen of a node. It matters only if that is the leader.
    void take(Call.Gone gone) {
        List<NodeId> voters = log.members().voters();
        if (raft.leader().equals(Optional.of(gone.node())) && voters.contains(sender.self())) {
            Message.LeaderGone report = new Message.LeaderGone(raft.term(), log.last());
            take(sender.self(), report);
            voters.stream().filter(gone.inTouch()::contains).forEach(voter -> sender.send(voter, report));
        }
    }

    void take(NodeId from, Message.LeaderGone report) {
        if (reports.put(from, new Report(from, report.term(), report.last(), sender.millis())) == null) {
            graceEndsMillis = sender.millis() + GRACE_MILLIS;
        }
    }

    /// Withdraws this node's own report, because a leader has been heard.
    void noteLeaderAlive() {
        reports.remove(sender.self());
    }

    /// Stands for election if it is this node's turn.
    void step() throws IOException {
        if (reports.isEmpty()) {
            return;
        }
        Members members = log.members();
        long now = sender.millis();
        reports.keySet().retainAll(members.voters());
        reports.values().removeIf(report -> report.term() != raft.term() || now - report.cameMillis() >= REPORT_MILLIS);
        boolean isComplete = reports.size() == members.voters().size() - 1 || now >= graceEndsMillis;
        Optional<NodeId> leader = raft.leader();
        if (leader.isPresent()
                && reports.size() >= members.majority()
                && isComplete
                && candidate().equals(sender.self())) {
            reports.clear();
            raft.handle(leader.get(), new Message.TimeoutNow(raft.term(), log.last()));
        }
    }

    /// The reporter with the most recent log, and among equals the one with the lowest id.
    private NodeId candidate() {
        return reports.values().stream()
                .reduce((best, next) -> best.last().isBefore(next.last()) ? next : best)
                .orElseThrow()
                .from();
    }

    /// How long it may be until the next step.
    long millisToNext() {
        return reports.isEmpty() ? Long.MAX_VALUE : GRACE_MILLIS;
    }
}

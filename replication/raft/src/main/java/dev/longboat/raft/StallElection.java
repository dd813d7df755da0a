package dev.longboat.raft;

import dev.longboat.engine.internal.node.Replica;
import dev.longboat.raft.RepairState.Action;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Replaces a leader that is alive but of no use (RA9). Confined to the store-journal thread.
///
/// A follower that hears a leader votes for nobody else. So a leader that cannot commit keeps the
/// others from electing one that could. Its [StallDetector] does not always end that: a broken link
/// may hide a voter from it, or it may crash and be elected again before the time is up.
///
/// So a follower that has long waited for the same leader in vain grants pre-votes, and asks for
/// them. It follows its leader until a majority agrees. Where there is no other majority, nothing
/// changes, and the leader goes on to serve reads. This decides only when an election begins.
final class StallElection {
    /// A leader that steps down by itself has been replaced before this.
    private static final long WAIT_MILLIS = 12_000;

    private final MessageSender sender;
    private final Replica replica;
    private final RaftLog log;
    private final Raft raft;
    private final FollowerRole followerRole;
    private final Repairs repairs;
    private final Interval patience;
    private final Interval repeat;

    /// Lasts while the leader says that it refuses puts.
    private final Interval refusal;

    private final Set<NodeId> supporters = new HashSet<>();
    private Optional<NodeId> leader = Optional.empty();
    private boolean lacksEntries;
    private long appliedIndex;

    /// How far parts and snapshots have come since the last commit. One that begins again is no
    /// progress.
    private long partsMax;

    private long snapshotBytesMax;

    StallElection(
            MessageSender sender, Replica replica, RaftLog log, Raft raft, FollowerRole followerRole, Repairs repairs) {
        this.sender = sender;
        this.replica = replica;
        this.log = log;
        this.raft = raft;
        this.followerRole = followerRole;
        this.repairs = repairs;
        this.patience = new Interval(sender, WAIT_MILLIS);
        this.repeat = new Interval(sender, 2 * MessageSender.HEARTBEAT_MILLIS);
        this.refusal = new Interval(sender, MessageSender.SILENCE_MILLIS);
        patience.restart();
    }

    /// Notes a message of a leader, after this node has taken what it can. The wait goes on if the
    /// same node leads a new term.
    void note(NodeId from, Message.AppendEntries append) {
        if (append.term() == raft.term()) {
            follow(from);
            lacksEntries = append.committed() > log.applied().index()
                    || (!append.entries().isEmpty() && !log.holds(append.last()));
        }
    }

    void note(Message.PartReply part) {
        if (part.wanted().number() > partsMax) {
            partsMax = part.wanted().number();
            patience.restart();
        }
    }

    /// Takes a report that the leader has made of itself, because it refuses puts.
    void note(NodeId from, Message.LeaderGone report) {
        if (report.term() == raft.term() && leader.equals(Optional.of(from))) {
            refusal.restart();
        }
    }

    private void follow(NodeId node) {
        if (!leader.equals(Optional.of(node))) {
            leader = Optional.of(node);
            beginAgain();
        }
    }

    private void beginAgain() {
        partsMax = 0;
        snapshotBytesMax = 0;
        patience.restart();
    }

    /// @param refusesWrites whether this node leads, and has given up waiting for a majority
    void step(boolean refusesWrites) {
        if (raft.leads()) {
            follow(sender.self());
            patience.restart();
            if ((refusesWrites || replica.isPressed()) && !raft.followers().haveAllVotersCaughtUp()) {
                tellVoters(new Message.LeaderGone(raft.term(), log.last()));
            }
            return;
        }
        watchProgress();
        if (!isStalled()) {
            supporters.clear();
        } else if (raft.leader().isPresent() && repairs.may(Action.LEAD) && log.isVoter(sender.self())) {
            tellVoters(new Message.RequestVote(raft.term() + 1, log.last(), true, false));
        }
    }

    private void watchProgress() {
        boolean isRefused = !refusal.isOver() && !replica.isPressed();
        long applied = log.applied().index();
        boolean isWaiting = lacksEntries || applied < log.last().index();
        if (!isRefused && (!isWaiting || applied != appliedIndex)) {
            beginAgain();
        }
        appliedIndex = applied;
        long snapshotBytes = followerRole.copy().map(SnapshotFetch::bytes).orElse(0L);
        if (snapshotBytes > snapshotBytesMax) {
            snapshotBytesMax = snapshotBytes;
            patience.restart();
        }
    }

    private void tellVoters(Message message) {
        if (repeat.tryRestart()) {
            supporters.clear();
            sender.others(log.members().voters()).forEach(voter -> sender.send(voter, message));
        }
    }

    /// A node without space would wait for any leader.
    private boolean isStalled() {
        return patience.isOver() && repairs.may(Action.VOTE) && !followerRole.lacksRoom();
    }

    /// Answers a candidate as if this node had no leader, if it is stalled. One that has missed the
    /// last election asks for this term. It gets the pre-vote too, and so comes to the term.
    ///
    /// @return false if the usual rules apply
    boolean tryAnswer(NodeId candidate, Message.RequestVote request) throws IOException {
        if (!isStalled()
                || leader.equals(Optional.of(candidate))
                || repairs.isUnsound(candidate)
                || request.term() < raft.term()
                || request.last().isBefore(log.last())) {
            return false;
        }
        if (request.isTrial()) {
            sender.send(candidate, new Message.VoteReply(request.term(), true, true));
        } else {
            raft.handle(candidate, new Message.RequestVote(request.term(), request.last(), false, true));
        }
        return true;
    }

    /// Counts a pre-vote. With a majority, this node stands as if the leader had asked it to.
    void count(NodeId voter, Message.VoteReply vote) throws IOException {
        Optional<NodeId> present = raft.leader();
        if (!isStalled() || present.isEmpty() || !vote.isTrial() || !vote.isGranted()) {
            return;
        }
        if (vote.term() == raft.term() + 1
                && supporters.add(voter)
                && supporters.size() + 1 >= log.members().majority()) {
            beginAgain();
            raft.handle(present.get(), new Message.TimeoutNow(raft.term(), log.last()));
        }
    }
}

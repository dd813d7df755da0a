package dev.longboat.raft;

import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.raft.RepairState.Action;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.exception.RaftException;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.LeaderState;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// MicroRaft on the log of this node. It elects the leader, says which entries replace which, and
/// what is committed. Each call returns when MicroRaft has nothing left to do and the log is
/// durable. The futures complete within later calls. Confined to the store-journal thread.
///
/// This module corrects MicroRaft from outside, here and in [FollowerTracker]:
///
/// - Its candidate counts its own vote although it has been removed. So a leader cannot remove
///   itself, and only voters stand for election.
/// - A refused pre-vote does not teach it the term, so two nodes can block each other. It is given
///   the term, by a vote request with a log that cannot win.
/// - It logs a failure to apply an entry, or of its own tasks, and continues. [FailStop] and
///   [MicroRaftScheduler] end the node instead. For a task that another task runs, the server's
///   logging throws the failure again.
/// - It ignores a follower whose log has shrunk. Our leader shows a follower what it confirmed. If
///   it lacks that, it records so, and needs a snapshot that reaches the leader's last entry.
///   Without a leader it fetches one from a candidate.
/// - It walks back one entry for each round trip, and forgets entries that learners lack. So a
///   follower says how far it has applied, and the backlog is ours.
/// - After a start, its first snapshot can make it look for entries that it never had. So it keeps
///   only one entry before a snapshot.
/// - It announces each commit in a message of its own. Our appends leave at the end of a step, or
///   just before its sync, with all entries there are by then.
/// - It asks every node to confirm each round of reads. We ask only the nearest majority at once;
///   a node that has no news waits up to 20 ms.
/// - Two candidates try again at almost the same moment, so that slow syncs split the vote again
///   and again. Each waits up to half a second longer, at random.
/// - A node may stand for election just after it has voted, and so depose the winner. It waits 750
///   ms.
/// - A candidate whose election times out stands again without a pre-vote. One that reaches no
///   majority would keep its voters waiting for ever, so it goes back to the pre-vote.
///
/// That needs these internals of the library, so review both lists for another version:
///
/// - This class uses `RaftNodeImpl`, `RaftState` and `LeaderState` to flush the leader's entries
///   when nothing is sent, and to hold back a candidate without disk space. It takes a plain
///   `RaftException` with a cause for a failure, and not for a refusal.
/// - [MicroRaftScheduler] replaces `LeaderElectionTimeoutTask` with a `PreVoteTask`. It calls the
///   protected `RaftNodeStatusAwareTask.doRun`, because `run` swallows failures, and so must itself
///   hold tasks back before the node has started and after it has ended.
/// - [MicroRaftStorage] applies changes of members through `InternalCommitAware`.
/// - [MicroRaftAdapter] uses `DefaultRaftModelFactory`, and changes members by an
///   `UpdateRaftGroupMembersOp` with endpoint 0, in place of `changeMembership`.
final class Raft implements Transport {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    /// The most entries in one message.
    static final int ENTRIES_MAX = 64;

    /// After how many entries MicroRaft shortens its list. From 20 on it would keep more than one
    /// entry before a snapshot. Soon after a start it does not have those, and fails when it wants
    /// to send them.
    private static final int SNAPSHOT_ENTRIES = 19;

    /// How long a candidate is given to win and say so.
    private static final long CANDIDATE_MILLIS = 3 * MessageSender.HEARTBEAT_MILLIS;

    private static final RaftConfig CONFIG = RaftConfig.newBuilder()
            .setLeaderHeartbeatPeriodSecs(1)
            .setLeaderHeartbeatTimeoutSecs(MessageSender.SILENCE_MILLIS / MessageSender.HEARTBEAT_MILLIS)
            .setLeaderElectionTimeoutMillis(2000)
            .setAppendEntriesRequestBatchSize(ENTRIES_MAX)
            .setCommitCountToTakeSnapshot(SNAPSHOT_ENTRIES)
            .setMaxPendingLogEntryCount(1024)
            .setTransferSnapshotsFromFollowersEnabled(false)
            .setRaftNodeReportPublishPeriodSecs(Integer.MAX_VALUE)
            .build();

    private final MessageSender sender;
    private final RaftLog log;
    private final RepairFacts facts;
    private final int messageBytes;
    private final FailStop failStop = new FailStop();
    private final MicroRaftScheduler scheduler;
    private final MicroRaftStorage storage;
    private final RaftNodeImpl node;
    private final CommitNotices notices;

    /// The appends that MicroRaft wants to send, by their receivers. See [#dispatch()].
    private final Map<NodeId, RaftMessage> held = new TreeMap<>();

    private @Nullable FollowerTracker followers;
    private boolean hasRetired;
    private WriteCapacity capacity = WriteCapacity.PUTS;

    /// The term in which this node sends no more appends; 0 if there is none.
    private int silentTerm;

    /// Until when this node waits for another candidate, such as the one for whom it has voted.
    private long patientUntil = Long.MIN_VALUE;

    Raft(MessageSender sender, RaftLog log, NodeDirectory directory, RepairFacts facts, int messageBytes) {
        this.sender = sender;
        this.log = log;
        this.facts = facts;
        this.messageBytes = messageBytes;
        this.notices = new CommitNotices(sender);
        this.scheduler = new MicroRaftScheduler(sender);
        this.storage = new MicroRaftStorage(log, directory, failStop, this::sendHeld);
        this.node = (RaftNodeImpl) RaftNode.newBuilder()
                .setGroupId(MicroRaftAdapter.GROUP)
                .setRestoredState(MicroRaftAdapter.state(directory.file(), log))
                .setConfig(CONFIG)
                .setExecutor(scheduler)
                .setClock(scheduler.withZone(ZoneOffset.UTC))
                .setRandom(new Random(sender.draw()))
                .setStore(storage)
                .setStateMachine(storage)
                .setTransport(this)
                .build();
    }

    void start() throws IOException {
        CompletableFuture<?> started = node.start();
        run();
        if (started.isCompletedExceptionally()) {
            throw failure(started.exceptionNow());
        }
    }

    int term() {
        return node.getTerm().getTerm();
    }

    /// A node that may follow nobody knows no leader, not even itself.
    Optional<NodeId> leader() {
        return facts.may(Action.FOLLOW)
                ? Optional.ofNullable(node.getTerm().getLeaderEndpoint()).map(MicroRaftAdapter::node)
                : Optional.empty();
    }

    /// Who leads, as soon as this node has applied the entry with which that leader has begun.
    Optional<KnownLeader> lead() {
        int term = term();
        return leader().filter(_ -> log.applied().term() == term).map(leader -> new KnownLeader(leader, term));
    }

    /// Lets this node never stand for election again. It still votes.
    void retire() {
        hasRetired = true;
    }

    /// Ends the lead where no voter can catch up to be handed it. The others miss their leader, and
    /// are given time to elect one of them, even one that stands back.
    void fallSilent() {
        silentTerm = term();
        patientUntil = sender.millis() + 2 * MessageSender.PATIENCE_MILLIS;
    }

    /// Leaves the next election to the others for a while.
    void standBack() {
        patientUntil = sender.millis() + MessageSender.PATIENCE_MILLIS;
    }

    /// Whether this node has been elected in a term, and still believes that it leads.
    boolean leadsIn(int term) {
        return term == term() && leader().equals(Optional.of(sender.self()));
    }

    boolean leads() {
        return leadsIn(term());
    }

    /// What this node knows of the others as the leader of the present term.
    FollowerTracker followers() {
        if (followers == null || followers.term() != term()) {
            followers = new FollowerTracker(term(), sender, log, messageBytes);
        }
        return followers;
    }

    /// Does what has become due.
    void advance() throws IOException {
        scheduler.advance(node, node.state().candidateState() == null || mayPromise());
        run();
    }

    /// How long it is until something becomes due; at most a heartbeat.
    long millisToNext() {
        return Math.min(scheduler.millisToNext(), held.isEmpty() ? Long.MAX_VALUE : CommitNotices.LINGER_MILLIS);
    }

    /// Handles a message that brings no entries.
    void handle(NodeId from, Message.RaftRpc message) throws IOException {
        if (!((hasRetired || !mayVote()) && message instanceof Message.TimeoutNow) && mayHear(message)) {
            node.handle(MicroRaftAdapter.incoming(from, message));
            run();
        }
    }

    /// Sets what the next answers to a leader say of this node.
    void declare(WriteCapacity now) {
        capacity = now;
    }

    /// Whether there is room to record a term, a vote or a membership entry.
    boolean mayPromise() throws IOException {
        return storage.mayPromise(1);
    }

    /// Whether there is still that room after it has been used once.
    boolean mayPromiseTwice() throws IOException {
        return storage.mayPromise(2);
    }

    /// A node that has no room to record a term or a vote ignores messages that would need it.
    private boolean mayHear(Message.RaftRpc message) throws IOException {
        boolean mayNeedPromise = message.term() > term()
                || message instanceof Message.RequestVote
                || message instanceof Message.TimeoutNow;
        return !mayNeedPromise || mayPromise();
    }

    void deliver(NodeId from, Message.AppendEntries append, Optional<ReplicaEntry.Parts> parts) throws IOException {
        storage.expect(Optional.of(new MicroRaftStorage.Received(append, parts)));
        handle(from, append);
        storage.expect(Optional.empty());
    }

    /// Counts a vote. MicroRaft does not learn a term from a refused trial. So the only node whose
    /// log can win might stay in a term in which nobody listens to it. It does learn from a
    /// candidate.
    void count(NodeId from, Message.VoteReply vote) throws IOException {
        boolean isAhead =
                vote.isTrial() && vote.term() > term() + 1 && log.last().index() > 0;
        handle(from, isAhead ? new Message.RequestVote(vote.term(), EntryId.NONE, false, false) : vote);
    }

    /// Moves on to the term of another node, and votes for nobody. MicroRaft is shown a candidate
    /// whose log is shorter than any.
    void learnTerm(NodeId from, int term) throws IOException {
        handle(from, new Message.RequestVote(term, new EntryId(0, -1), false, false));
    }

    /// Counts the answer of a follower.
    void count(NodeId from, Message.AppendReply answer) throws IOException {
        if (leadsIn(answer.term())) {
            Optional<Message.AppendReply> counted = followers().count(from, answer);
            if (counted.isPresent()) {
                handle(from, counted.get());
            }
        }
    }

    /// Commits the last entry of the journal. The future fails when the lead is lost.
    CompletableFuture<?> commit(ReplicaEntry entry) throws IOException {
        notices.proposed();
        CompletableFuture<?> applied = begun(node.replicate(entry));
        if (log.last().index() != entry.index()) {
            throw new IllegalStateException("MicroRaft has not taken entry " + entry.index() + ": " + applied);
        }
        return applied;
    }

    /// Notes that a follower waits for commits, because it has forwarded requests.
    void noteForwarded(NodeId from) {
        notices.forwarded(from);
    }

    /// Commits other members, who differ from the present ones by one node.
    CompletableFuture<?> commit(Members members) throws IOException {
        return begun(node.replicate(MicroRaftAdapter.operation(members)));
    }

    /// Has a majority confirm that this node leads. The future completes with a committed index
    /// that is at least that of everything that was acknowledged before this call.
    CompletableFuture<Long> confirm() throws IOException {
        return begun(node.query(
                        MicroRaftAdapter.Token.READ, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty()))
                .thenApply(Ordered::getCommitIndex);
    }

    /// Asks a voter to take over. The future completes when this node no longer leads.
    CompletableFuture<?> handOver(NodeId successor) throws IOException {
        return begun(node.transferLeadership(MicroRaftAdapter.endpoint(successor)));
    }

    /// Sends the appends that have been held back. MicroRaft tells the followers of each commit at
    /// once. If the next entry is made in the same step, one message now brings both. Those that
    /// nobody needs yet are held a little longer.
    void dispatch() throws IOException {
        failStop.run(this::sendHeld);
        failStop.check();
    }

    /// Sends heartbeats from within a long step, in which MicroRaft cannot run.
    void repeatHeartbeats() {
        if (leads() && term() != silentTerm) {
            followers().repeatHeartbeats();
        }
    }

    private void sendHeld() throws IOException {
        held.values().removeIf(message -> !leadsIn(message.getTerm()) || message.getTerm() == silentTerm);
        for (Iterator<Map.Entry<NodeId, RaftMessage>> all = held.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<NodeId, RaftMessage> each = all.next();
            boolean lingers = MicroRaftAdapter.needsNoAnswer(each.getValue()) && notices.mayWait(each.getKey());
            if (!lingers && !followers().maySpare(each.getKey())) {
                sender.send(each.getKey(), MicroRaftAdapter.outgoing(each.getKey(), each.getValue(), followers()));
                all.remove();
            }
        }
    }

    /// MicroRaft refuses a call with subclasses of its exception. The class itself, with a cause,
    /// stands for a failure of its own.
    private <T> CompletableFuture<T> begun(CompletableFuture<T> future) throws IOException {
        run();
        if (future.isCompletedExceptionally()
                && future.exceptionNow().getClass() == RaftException.class
                && future.exceptionNow().getCause() != null) {
            throw failure(future.exceptionNow());
        }
        return future;
    }

    private void run() throws IOException {
        try {
            scheduler.run(node);
            flushAsLeader();
        } catch (RuntimeException | Error e) {
            failStop.check();
            throw failure(e);
        }
        failStop.check();
        log.sync();
    }

    /// Logs a failure inside MicroRaft, and returns the exception that ends the node.
    private static IllegalStateException failure(Throwable cause) {
        LOGGER.log(System.Logger.Level.ERROR, "Raft has failed, so this node ends; it can be started again", cause);
        return new IllegalStateException("Raft has failed: " + cause, cause);
    }

    /// MicroRaft counts the leader's own entries only after a flush, and asks for that only when it
    /// sends them itself.
    private void flushAsLeader() {
        LeaderState leader = node.state().leaderState();
        if (leader != null && leader.flushedLogIndex() < log.last().index()) {
            node.submitLeaderFlushTask(leader);
            scheduler.run(node);
        }
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        if (message instanceof AppendEntriesRequest || message instanceof InstallSnapshotRequest) {
            held.put(MicroRaftAdapter.node(target), message);
        } else {
            failStop.run(() -> transmit(MicroRaftAdapter.node(target), message));
        }
    }

    private void transmit(NodeId to, RaftMessage original) throws IOException {
        Message.RaftRpc message = MicroRaftAdapter.outgoing(to, original, followers());
        if ((message instanceof Message.VoteReply || message instanceof Message.RequestVote) && !mayVote()) {
            return;
        }
        if (message instanceof Message.VoteReply vote && vote.isGranted() && !vote.isTrial()) {
            patientUntil = sender.millis() + CANDIDATE_MILLIS;
        }
        if (!(message instanceof Message.RequestVote voteRequest) || mayCampaign(voteRequest)) {
            sender.send(to, message instanceof Message.AppendReply answer ? answer.with(capacity) : message);
        }
    }

    private boolean mayVote() {
        return facts.may(Action.VOTE);
    }

    /// MicroRaft counts the own vote of a candidate that is no voter, so such a node never
    /// canvasses. It also lets a node stand just after it has voted, which would depose the winner.
    private boolean mayCampaign(Message.RequestVote voteRequest) throws IOException {
        return !hasRetired
                && log.isVoter(sender.self())
                && (!voteRequest.isTrial() || (sender.millis() >= patientUntil && mayPromise()));
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }
}

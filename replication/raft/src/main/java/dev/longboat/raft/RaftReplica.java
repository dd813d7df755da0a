package dev.longboat.raft;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.disk.Disk;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.repair.OpenImages;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.raft.RepairState.Action;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A node for as long as it has one store. When a snapshot takes the place of the store, a new
/// instance begins from its files, exactly as after a restart. Confined to the store-journal
/// thread.
///
/// Lifetime: owns the replica.
final class RaftReplica implements Closeable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    /// While new values are refused, only this part of the backlog is kept. It holds the space of
    /// purged values, and no new ones come that would push them out.
    private static final int PRESSED_SHARE = 16;

    private final MessageSender sender;
    private final Replica replica;
    private final long backlogBytes;
    private final int segmentBytes;
    private final RaftLog log;
    private final Raft raft;
    private final StallDetector stallDetector;
    private final LeaderRole leaderRole;
    private final FollowerRole followerRole;
    private final Repairs repairs;
    private final DivergenceCheck divergenceCheck;
    private final RollbackDetector rollbackDetector;
    private final SnapshotBackoff delay;
    private final SnapshotSources snapshotSources;
    private final ReadIndexQueue readIndexQueue;
    private final Forwarding forwarding;
    private final ForwardServer forwardServer;
    private final GracefulShutdown shutdown;
    private final EarlyElection earlyElection;
    private final StallElection stallElection;
    private final SyncTimes syncTimes;
    private final SlowDiskCheck slowDiskCheck;
    private final Interval unreadableWarning;
    private final CompletableFuture<Void> exchanged = new CompletableFuture<>();
    private boolean isStarted;
    private boolean closed;

    /// Puts the parts together. It does nothing before its first step.
    ///
    /// @param openFailure why the node's store does not open, if the replica is its stand-in
    RaftReplica(NodeContext context, Replica replica, Optional<String> openFailure) {
        NodeOptions options = context.options();
        NodeDirectory directory = context.directory();
        this.sender = context.sender();
        this.replica = replica;
        this.backlogBytes = options.backlogBytes();
        this.segmentBytes = options.store().segmentBytes();
        this.unreadableWarning = new Interval(sender, MessageSender.PATIENCE_MILLIS);
        this.syncTimes = new SyncTimes(sender::millis);
        this.log = new RaftLog(replica, sender.cluster(), options.loadedBytes(), syncTimes);
        RepairFacts facts = new RepairFacts(context, openFailure);
        this.divergenceCheck = new DivergenceCheck(sender, log, directory);
        this.raft = new Raft(sender, log, directory, facts, options.messageBytes());
        this.stallDetector = new StallDetector(sender, log);
        this.leaderRole = new LeaderRole(sender, replica, log, raft, stallDetector, facts);
        this.repairs = new Repairs(context, replica, log, raft, leaderRole, facts);
        this.snapshotSources = new SnapshotSources(sender, replica, log, options.messageBytes(), stallDetector);
        this.readIndexQueue = new ReadIndexQueue(sender);
        this.earlyElection = new EarlyElection(sender, log, raft);
        this.slowDiskCheck = new SlowDiskCheck(sender, log, syncTimes, leaderRole);
        this.forwarding = new Forwarding(sender, replica, log, options.windowBytes());
        this.delay = context.snapshotBackoff();
        this.followerRole = new FollowerRole(context, replica, log, raft, forwarding, repairs);
        this.stallElection = new StallElection(sender, replica, log, raft, followerRole, repairs);
        this.rollbackDetector = new RollbackDetector(sender, log);
        this.forwardServer = new ForwardServer(sender, replica, leaderRole, options.windowBytes());
        this.shutdown = new GracefulShutdown(sender, raft, leaderRole, forwardServer);
        if (sender.self().isFront()) {
            replica.neverTrimForSpace();
        }
    }

    Features featuresInUse() {
        return replica.featuresInUse();
    }

    OpenImages images() {
        return replica.unwrap(OpenImages.class);
    }

    Repairs repairs() {
        return repairs;
    }

    Store store() {
        return replica.store();
    }

    /// The future that the node completes when another instance has taken the place of this one.
    CompletableFuture<Void> exchanged() {
        return exchanged;
    }

    Optional<String> writeRefusal() {
        return leaderRole.stall();
    }

    long slowSyncMillis() {
        return slowDiskCheck.slowMillis();
    }

    boolean isClosed() {
        return closed;
    }

    /// Whether a new read could only wait, because a question for earlier ones is under way.
    boolean isAsking() {
        return readIndexQueue.isAsking();
    }

    EntryId last() {
        return log.last();
    }

    boolean hasWholeLog() {
        return log.isWhole();
    }

    /// The snapshot that is ready to take the place of the store.
    Optional<Disk> wholeCopy() {
        return followerRole
                .wholeCopy()
                .or(repairs.storeRepair()::readyFetch)
                .filter(_ -> repairs.may(Action.FOLLOW))
                .map(SnapshotFetch::disk);
    }

    /// Takes the calls that wait, and does what is due.
    ///
    /// @return how many milliseconds may pass before the next step, unless a call comes
    long step(Inbox inbox) throws IOException {
        if (!isStarted) {
            isStarted = true;
            raft.start();
        }
        for (int left = inbox.count(); left > 0; left--) {
            switch (inbox.take()) {
                case Call.Receive(var envelope, var _) -> read(envelope.from(), envelope.message());
                case Call.Gone gone -> earlyElection.take(gone);
                case Call.Read(var passed) -> readIndexQueue.add(passed);
                case Call.Reconfigure reconfigure -> leaderRole.add(reconfigure);
                case Call.Retire wish -> shutdown.add(wish);
            }
        }
        if (!repairs.may(Action.FOLLOW)) {
            readIndexQueue.refuseAll();
        }
        earlyElection.step();
        raft.advance();
        leaderRole.settle();
        readIndexQueue.pass(replica);
        forwardServer.step();
        forwarding.step(raft.lead());
        shutdown.step();
        slowDiskCheck.step();
        boolean more = leaderRole.proceed(); // It waits for the disk, so all answers have left before.
        ask();
        raft.dispatch();
        followerRole.step();
        stallElection.step(leaderRole.stall().isPresent());
        snapshotSources.step();
        if (log.hasUnreadable()) {
            repairs.suspectLog();
            if (!leaderRole.giveWay()) {
                log.dropUnreadable(); // Whoever lacks these entries must make a copy.
            }
        }
        shortenBacklog();
        more |= tend();
        repairs.step(followerRole.copy().isPresent());
        return more ? 0 : Math.min(raft.millisToNext(), earlyElection.millisToNext());
    }

    /// Pieces of large values rightly take long. Any other wait here is one for the disk.
    private boolean tend() throws IOException {
        long begunMillis = syncTimes.now();
        boolean hasWritten = replica.tend();
        if (!hasWritten) {
            syncTimes.noteUpkeep(begunMillis);
        }
        return hasWritten;
    }

    /// On a full disk the backlog gives way. The leader keeps one more segment of garbage for a
    /// node that is away, which would otherwise have to fetch a snapshot for want of a few entries.
    /// A follower does not, because it needs as much room as its leader.
    private void shortenBacklog() {
        long neededAfter = Math.min(raft.followers().slowestIndex(snapshotSources::isBorrower), repairs.neededAfter());
        log.dropUnwanted(neededAfter);
        if (replica.isPressed()) {
            long keptBytes = backlogBytes / PRESSED_SHARE;
            log.shorten(keptBytes, neededAfter);
            boolean someoneLags = raft.leads() && raft.followers().mayNeedTheBacklog();
            log.dropGarbage(someoneLags ? keptBytes + segmentBytes : keptBytes, neededAfter);
        } else {
            log.shorten(backlogBytes, neededAfter);
        }
    }

    /// Repeats the heartbeats while this node works out a batch, so that the others elect no new
    /// leader.
    void heartbeat() {
        raft.repeatHeartbeats();
    }

    private void read(NodeId from, Message message) throws IOException {
        if (message instanceof Message.AppendEntries append && append.term() >= raft.term()) {
            divergenceCheck.check(from, append);
        } else if (message instanceof Message.ReadIndexReply index && readIndexQueue.isContradictedBy(index)) {
            divergenceCheck.note(from);
        }
        if (!repairs.may(Action.FOLLOW)) {
            return;
        }
        repairs.read(from, message);
        switch (message) {
            case Message.Repair _ -> {}
            case Message.AppendEntries append -> {
                followerRole.take(from, append);
                rollbackDetector.note(from, append);
                earlyElection.noteLeaderAlive();
                stallElection.note(from, append);
            }
            case Message.AppendReply answer -> {
                if (raft.leadsIn(answer.term())) {
                    rollbackDetector.check(from, answer);
                    stallDetector.note(from, StallDetector.Transfer.ENTRIES, answer.index());
                }
                raft.count(from, answer);
            }
            case Message.RollbackProbe confirmed -> followerRole.check(from, confirmed);
            case Message.RolledBack loss -> rollbackDetector.report(from, loss);
            case Message.RequestVote voteRequest -> {
                if (!stallElection.tryAnswer(from, voteRequest)) {
                    followerRole.take(from, voteRequest);
                }
            }
            case Message.VoteReply vote -> {
                raft.count(from, vote);
                stallElection.count(from, vote);
            }
            case Message.RaftRpc other -> raft.handle(from, other);
            case Message.LeaderGone gone when raft.leader().equals(Optional.of(from)) -> stallElection.note(from, gone);
            case Message.LeaderGone gone -> earlyElection.take(from, gone);
            case Message.SyncTimeRequest _ -> slowDiskCheck.answer(from);
            case Message.SyncTimeReply reply -> slowDiskCheck.take(from, reply);
            case Message.PartRequest wanted -> sendPart(from, wanted);
            case Message.PartReply part -> {
                followerRole.take(from, part);
                stallElection.note(part);
            }
            case Message.ReadIndexRequest wanted -> leaderRole.confirm(wanted, index -> sender.send(from, index));
            case Message.ReadIndexReply index -> readIndexQueue.take(index);
            case Message.SnapshotRequest wanted -> lend(from, wanted);
            case Message.SnapshotReply reply -> followerRole.take(from, reply);
            case Message.OpenSession wanted -> forwardServer.open(from, wanted);
            case Message.SessionOpened opened -> forwarding.take(opened);
            case Message.ForwardBatch items -> {
                raft.noteForwarded(from);
                forwardServer.take(from, items);
            }
            case Message.ForwardReplies answers -> forwarding.take(answers);
        }
    }

    /// Sends a range of a snapshot. If it cannot be read, the other node asks again, and in the end
    /// turns to whoever leads by then.
    private void lend(NodeId borrower, Message.SnapshotRequest wanted) throws IOException {
        try {
            if (repairs.may(Action.LEND)) {
                snapshotSources.send(borrower, wanted);
            }
        } catch (CorruptionException | ResourceExhaustedException e) {
            noteUnreadable("the store cannot be read for a snapshot: ", e);
            leaderRole.giveWay();
        }
    }

    /// Sends a part of an entry, if the backlog still has it. If it cannot be read, the other node
    /// asks again, until the [StallDetector] ends the wait.
    private void sendPart(NodeId to, Message.PartRequest wanted) {
        Optional<ReplicaEntry> entry = log.find(wanted.index());
        if (!raft.leadsIn(wanted.term()) || entry.isEmpty()) {
            return;
        }
        stallDetector.note(to, StallDetector.Transfer.PARTS, wanted.number());
        try {
            log.read(entry.get(), it -> it.part(wanted.number()))
                    .ifPresent(part -> sender.send(to, new Message.PartReply(wanted, part)));
        } catch (IOException e) {
            noteUnreadable("the newest entry cannot be read for another node: ", e);
        }
    }

    private void noteUnreadable(String what, Exception cause) {
        if (unreadableWarning.tryRestart()) {
            LOGGER.log(System.Logger.Level.WARNING, what + cause.getMessage());
        }
        repairs.suspectLog();
    }

    /// Asks the leader on behalf of the reads that wait.
    private void ask() throws IOException {
        Optional<KnownLeader> knownLeader = raft.lead();
        Optional<Message.ReadIndexRequest> question =
                knownLeader.flatMap(it -> readIndexQueue.nextQuestion(it.term(), replica.appliedIndex()));
        if (question.isEmpty()) {
            return;
        }
        NodeId leader = knownLeader.orElseThrow().node();
        if (leader.equals(sender.self())) {
            leaderRole.confirm(question.get(), readIndexQueue::take);
            readIndexQueue.pass(replica); // The only voter needs no answer.
        } else {
            sender.send(leader, question.get());
        }
    }

    NodeStatus status() {
        Optional<SnapshotFetch> fetch = followerRole.copy().or(repairs.storeRepair()::fetch);
        return new NodeStatus(
                role(),
                raft.term(),
                raft.leader().filter(_ -> !closed),
                log.appliedNote().members(),
                replica.appliedIndex(),
                fetch.map(SnapshotFetch::bytes).orElse(0L),
                followerRole.awaitsRoomForSnapshot() ? delay.lackingBytes() : 0,
                room());
    }

    private NodeStatus.Room room() {
        if (followerRole.lacksRoom() && !leaderRole.isOn()) {
            return NodeStatus.Room.NOT_FOR_ENTRIES;
        }
        return replica.isPressed() ? NodeStatus.Room.NOT_FOR_VALUES : NodeStatus.Room.ENOUGH;
    }

    private NodeStatus.Role role() {
        if (closed) {
            return NodeStatus.Role.ENDED;
        }
        if (leaderRole.isOn()) {
            return NodeStatus.Role.LEADING;
        }
        if (followerRole.awaitsRoomForSnapshot()) {
            return NodeStatus.Role.AWAITING_ROOM;
        }
        return followerRole.copy().isPresent() ? NodeStatus.Role.COPYING : NodeStatus.Role.FOLLOWING;
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try (Replica _ = replica;
                Repairs _ = repairs;
                SnapshotSources _ = snapshotSources;
                FollowerRole _ = followerRole) {
            leaderRole.end();
            readIndexQueue.refuseAll();
            forwardServer.end();
            forwarding.end();
            shutdown.end();
        }
    }
}

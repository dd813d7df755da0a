package dev.longboat.raft;

import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.repair.PieceCopy;
import dev.longboat.engine.internal.repair.PieceQuery;
import dev.longboat.engine.internal.repair.ReplicaDamage;
import dev.longboat.raft.RepairState.Action;
import dev.longboat.raft.RepairState.Fault;
import dev.longboat.raft.internal.DamageReport;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/// Decides what a node does about damage, for as long as it has one store. Confined to the
/// store-journal thread, except for [#state], [#report] and [#hear].
///
/// | damaged | repaired by |
/// |---|---|
/// | a segment | the store itself, with the copies that a [PieceFetch] brings |
/// | a table | a hand-over if the node leads, and then a [StoreRepair] |
/// | what a start needs | a snapshot, as [LostEntries] says; without a leader, a [FrameRepair] |
///
/// A node whose store does not open runs on an empty *stand-in*, which never takes an entry.
final class Repairs implements Closeable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");
    private static final long LOOK_MILLIS = 50;

    private final MessageSender sender;
    private final Replica replica;
    private final ReplicaDamage damage;
    private final RaftLog log;
    private final Raft raft;
    private final LeaderRole leaderRole;
    private final NodeDirectory directory;
    private final NodeContext context;
    private final RepairFacts facts;
    private final DamageUpkeep upkeep;
    private final FormerStores formerStores;
    private final List<PieceFetch> pieceFetches;
    private final UnsoundNodes unsound;
    private final StoreRepair storeRepair;
    private final LostEntries lostEntries;
    private final FrameRepair frameRepair;
    private final Interval look;
    private final Interval logSuspicion;

    /// For how long writes may wait for a hand-over.
    private final Interval handOver;

    /// The nodes of which a stand-in has heard. It does not know the members.
    private final Set<NodeId> heard = new ConcurrentSkipListSet<>();

    /// The entry that the last snapshot must reach, because the node is marked.
    private EntryId needed = EntryId.NONE;

    private boolean wasReadable = true;
    private volatile boolean isLeaderUnsound;
    private volatile boolean hasLeader;

    Repairs(NodeContext context, Replica replica, RaftLog log, Raft raft, LeaderRole leaderRole, RepairFacts facts) {
        this.sender = context.sender();
        this.replica = replica;
        this.damage = replica.unwrap(ReplicaDamage.class);
        this.log = log;
        this.raft = raft;
        this.leaderRole = leaderRole;
        this.directory = context.directory();
        this.context = context;
        this.facts = facts;
        this.upkeep = new DamageUpkeep(context, replica);
        this.formerStores = new FormerStores(directory, damage, log, isStandIn());
        this.pieceFetches = List.of(
                new PieceFetch(context, replica, formerStores, true),
                new PieceFetch(context, replica, formerStores, false));
        this.unsound = new UnsoundNodes(sender);
        this.storeRepair = new StoreRepair(context, replica, log);
        this.lostEntries = new LostEntries(sender, log, raft, directory, isStandIn());
        this.frameRepair = new FrameRepair(context);
        this.look = new Interval(sender, LOOK_MILLIS);
        this.logSuspicion = new Interval(sender, MessageSender.PATIENCE_MILLIS);
        this.handOver = new Interval(sender, 2 * MessageSender.SILENCE_MILLIS);
        if (damage.hasGapsInMemory()) {
            raft.standBack();
        }
        sender.others(sender.cluster().founders()).forEach(this::hear);
        damage.allowRepairs(may(Action.REPAIR));
        damage.holdWritesWhile(this::isHandingOver);
        damage.refuseReadsFor(facts::readRefusal);
    }

    RepairState state() {
        return facts.state();
    }

    boolean may(Action action) {
        return facts.may(action);
    }

    private boolean isStandIn() {
        return state().has(Fault.STAND_IN);
    }

    /// A transaction may just have met a damaged table, which the last look has not seen.
    private boolean isHandingOver() {
        boolean hasDamagedTable = !damage.files().isEmpty() && !damage.tables().isEmpty();
        return (hasDamagedTable || state().has(Fault.DIFFERS))
                && !handOver.isOver()
                && soundSuccessors().findAny().isPresent();
    }

    /// Notes that there is another node.
    void hear(NodeId node) {
        if (isStandIn() && !node.equals(sender.self())) {
            heard.add(node);
        }
    }

    /// Looks at every message, and takes what concerns it.
    void read(NodeId from, Message message) throws IOException {
        hear(from);
        if (message instanceof Message.Repair(var content)) {
            take(from, content);
        } else if (message instanceof Message.SnapshotReply reply) {
            storeRepair.take(from, reply);
        } else if (directory.isMarked() && message instanceof Message.ReadIndexReply reply) {
            lostEntries.take(reply);
        } else if (directory.isMarked() && message instanceof Message.AppendEntries append) {
            lostEntries.noteEntry(append.term(), append.entries().isEmpty() ? append.previous() : append.last());
        }
    }

    private void take(NodeId from, RepairMessage message) throws IOException {
        switch (message) {
            case RepairMessage.PiecesRequest(var question, var queries) ->
                sender.send(from, new RepairMessage.PiecesReply(question, find(queries)));
            case RepairMessage.PiecesReply reply -> {
                for (PieceFetch fetch : pieceFetches) {
                    fetch.take(from, reply);
                }
            }
            case RepairMessage.DamageFound(var files) -> files.forEach(damage::suspect);
            case RepairMessage.Unsound notice -> unsound.take(from, notice);
            case RepairMessage.LogEndRequest request -> lostEntries.take(from, request);
            case RepairMessage.LogEndReply reply -> lostEntries.take(from, reply);
            case RepairMessage.FramesRequest request -> frameRepair.take(from, request);
            case RepairMessage.FrameReply reply -> frameRepair.take(from, reply);
        }
    }

    private List<Optional<PieceCopy>> find(List<PieceQuery> queries) {
        return queries.stream()
                .map(query -> damage.exchange().find(query).or(() -> formerStores.find(query)))
                .toList();
    }

    /// Has the newest segments checked, because something in them could not be sent.
    void suspectLog() {
        if (logSuspicion.tryRestart()) {
            damage.suspectLog();
        }
    }

    /// Does what is due. Nothing may be added to the log in the rest of the step.
    ///
    /// @param isFetching whether the node fetches a snapshot anyway
    void step(boolean isFetching) throws IOException {
        for (PieceFetch fetch : pieceFetches) {
            fetch.step(log.members());
        }
        if (directory.isMarked()) {
            lostEntries.step(heard);
        }
        if (look.tryRestart()) {
            keepBooks();
            upkeep.checkAgain();
            replaceDamagedTables(isFetching);
            if (isStandIn() && lostEntries.isLeaderless() && may(Action.REPAIR)) {
                frameRepair.ask(heard);
            }
            frameRepair.step();
        }
        boolean isReadable = may(Action.READ);
        if (wasReadable && !isReadable) {
            damage.wakeWatches();
        }
        wasReadable = isReadable;
        storeRepair.step();
        try {
            damage.save();
        } catch (ExhaustedException _) {
            // The next step tries again.
        }
    }

    /// Counts what has been repaired, and deletes what is no longer needed.
    void keepBooks() throws IOException {
        upkeep.countRepairs();
        damage.allowRepairs(may(Action.REPAIR));
        formerStores.deleteUseless();
    }

    private void replaceDamagedTables(boolean isFetching) throws IOException {
        facts.noteDamagedTable(!damage.tables().isEmpty());
        boolean isUnsound = state().isUnsound();
        hasLeader = raft.leader().isPresent();
        isLeaderUnsound = raft.leads()
                ? !may(Action.LEAD) && !leaderRole.handOverToOneOf(soundSuccessors()) && isUnsound
                : raft.leader().filter(unsound::contains).isPresent();
        Members members = log.members();
        if (!isUnsound) {
            handOver.restart();
            unsound.noteSoundStore();
            storeRepair.giveUp();
        } else if (raft.leads()) {
            unsound.announce(members, raft.followers().successors().count() + 1 < members.majority());
            storeRepair.giveUp();
        } else {
            handOver.restart();
            unsound.announce(members, true);
            followUnsound(isFetching);
        }
    }

    private void followUnsound(boolean isFetching) throws IOException {
        if ((damage.hasGapsInMemory() || state().has(Fault.DIFFERS)) && hasLeader) {
            raft.standBack();
        }
        if (storeRepair.fetch().filter(fetch -> isUnsound(fetch.source())).isPresent()) {
            storeRepair.giveUp();
        }
        Optional<KnownLeader> leader = raft.lead().filter(_ -> !isLeaderUnsound);
        if (leader.isEmpty()) {
            return;
        }
        unsound.noteSoundStore();
        if (state().has(Fault.TABLE_DAMAGED) && !isFetching && may(Action.VOTE) && may(Action.REPAIR)) {
            storeRepair.beginFrom(leader.get().node());
        }
    }

    private Stream<NodeId> soundSuccessors() {
        return raft.followers().successors().filter(node -> !unsound.contains(node));
    }

    /// Decides whether a node that cannot go on without a snapshot may fetch this one's, and makes
    /// way for it.
    boolean tryAllowFetchFrom(NodeId source) throws IOException {
        if (wouldSpreadDamage(source)) {
            return false;
        }
        if (directory.isMarked()) {
            Optional<EntryId> entry = lostEntries.neededFrom(source);
            if (entry.isEmpty() || !may(Action.REPAIR)) {
                return false;
            }
            needed = entry.get();
        }
        storeRepair.giveUp();
        return true;
    }

    /// Whether a node has a damaged table, and there is a better way than to copy it.
    boolean wouldSpreadDamage(NodeId source) {
        return unsound.adviceOf(source)
                .map(advice -> switch (advice) {
                    case WAIT -> true;
                    case TAKE_UNLESS_SOUND -> !state().isUnsound() && replica.appliedIndex() > 0;
                    case TAKE -> false;
                })
                .orElse(false);
    }

    /// Whether another node has lately said that it has a damaged table, or differs.
    boolean isUnsound(NodeId node) {
        return unsound.contains(node);
    }

    /// Whether a node has said that its damaged table is the best there is.
    boolean isLastResort(NodeId source) {
        return unsound.contains(source) && !wouldSpreadDamage(source);
    }

    /// The entries above this index must stay in the backlog. Without a sound leader it grows
    /// to its limit, so that a sound node can catch up without a snapshot.
    long neededAfter() {
        return state().isUnsound() && (isLeaderUnsound || !hasLeader) ? 0 : storeRepair.neededAfter();
    }

    /// Whether a snapshot with this last entry has all that a marked node may have confirmed.
    boolean isSatisfiedBy(EntryId last) {
        return !last.isBefore(needed);
    }

    StoreRepair storeRepair() {
        return storeRepair;
    }

    /// Whether the node's own store should be opened again in place of the stand-in.
    boolean wantsReopening() {
        return frameRepair.hasRepaired();
    }

    DamageReport report() {
        return new DamageSummary(
                        damage,
                        state(),
                        facts.openFailure(),
                        directory.isMarked(),
                        isLeaderUnsound,
                        hasLeader,
                        storeRepair.lackingBytes())
                .report(context.history());
    }

    @Override
    public void close() throws IOException {
        try (FormerStores _ = formerStores;
                StoreRepair _ = storeRepair) {
            try {
                damage.save();
            } catch (IOException e) {
                LOGGER.log(
                        System.Logger.Level.WARNING, "the list of damaged files cannot be stored: " + e.getMessage());
            }
        }
    }
}

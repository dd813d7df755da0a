package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.TooManyFilesException;
import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.raft.RepairState.Action;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What a node does with the entries of a leader. Confined to the store-journal thread.
///
/// - If they do not follow its log, it answers with what it has applied, and the leader goes on
///   from there.
/// - If the leader no longer has those entries, it begins a [SnapshotFetch]. It also does so if an
///   entry brings back values that it cannot read. If there is no room for a snapshot, it tries
///   again later.
/// - If an entry has parts, it asks for one after the other before it takes the entry. So no
///   message is longer than a frame, and the node goes on to answer meanwhile.
/// - If its disk has no room for entries or parts, it does not take them, and they come again. If
///   that lasts, the node gives up the large values of its own callers, which may hold the room.
/// - If it lacks an entry that it has confirmed, it has been set back. It then takes no entries and
///   no part in elections until it has fetched a snapshot.
/// - Each answer tells the leader its [WriteCapacity].
final class FollowerRole implements Closeable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");
    private static final long QUIET_MILLIS = 60_000;

    private final NodeContext context;
    private final MessageSender sender;
    private final Replica replica;
    private final RaftLog log;
    private final Raft raft;
    private final NodeDirectory directory;
    private final SnapshotBackoff delay;
    private final Forwarding forwarding;
    private final Repairs repairs;
    private @Nullable Arrival arrival;
    private @Nullable SnapshotFetch snapshotFetch;

    /// Whether the snapshot is fetched because the next entry cannot be taken.
    private boolean isStuck;

    private boolean lacksRoom;

    /// The node whose snapshot is not fetched again until `avoidance` is over.
    private Optional<NodeId> avoided = Optional.empty();

    private final Interval avoidance;

    private final Interval fullDiskWarning;

    private @Nullable Shortage shortage;

    /// When there was first and last no room for the entry after this index.
    private record Shortage(long index, long sinceMillis, long latestMillis) {}

    /// An entry whose parts are on their way.
    private static final class Arrival {
        /// The message whose only entry it is.
        private final Message.AppendEntries append;

        private final ReplicaEntry.Parts parts;
        private int count;
        private long askedMillis;

        Arrival(Message.AppendEntries append, ReplicaEntry.Parts parts) {
            this.append = append;
            this.parts = parts;
        }

        Message.Entry entry() {
            return append.entries().getFirst();
        }

        Message.PartRequest next() {
            return new Message.PartRequest(append.term(), append.last().index(), count);
        }
    }

    FollowerRole(NodeContext context, Replica replica, RaftLog log, Raft raft, Forwarding forwarding, Repairs repairs) {
        this.context = context;
        this.repairs = repairs;
        this.sender = context.sender();
        this.replica = replica;
        this.log = log;
        this.raft = raft;
        this.directory = context.directory();
        this.delay = context.snapshotBackoff();
        this.forwarding = forwarding;
        this.avoidance = new Interval(sender, QUIET_MILLIS);
        this.fullDiskWarning = new Interval(sender, QUIET_MILLIS);
    }

    void take(NodeId leader, Message.AppendEntries append) throws IOException {
        lacksRoom = awaitsRoomForSnapshot() || hasShortage() || !replica.hasRoomForSmallEntries();
        raft.declare(capacity());
        List<Message.Entry> entries = append.entries();
        if (append.term() < raft.term()) {
            raft.handle(leader, append.with(append.previous(), List.of()));
        } else if (isStuck || !repairs.may(Action.VOTE) || !log.holds(append.previous())) {
            raft.handle(leader, append.with(log.applied(), List.of()));
            if (append.isOldest() || !repairs.may(Action.VOTE)) {
                fetchSnapshotFrom(leader);
            }
        } else if (!entries.isEmpty() && !log.holds(append.last()) && !hasRoomFor(entries)) {
            deliver(leader, append.with(append.previous(), List.of()), Optional.empty());
        } else if (entries.isEmpty() || entries.getLast().partCount() == 0 || log.holds(append.last())) {
            deliver(leader, append, Optional.empty());
        } else {
            deliver(leader, append.with(append.previous(), entries.subList(0, entries.size() - 1)), Optional.empty());
            if (delay.isOver()) { // Otherwise this entry would only ask for a copy again.
                await(leader, append.lastAlone());
            }
        }
    }

    /// Checks that this node has what it has confirmed. Without room to record a loss, it cannot
    /// vote either, and the leader asks again.
    void check(NodeId leader, Message.RollbackProbe confirmed) throws IOException {
        if (directory.isMarked()
                || confirmed.term() != raft.term()
                || log.holds(confirmed.entry())
                || !raft.mayPromise()) {
            return;
        }
        Message.RolledBack loss =
                new Message.RolledBack(confirmed.entry().index(), log.last().index());
        if (!directory.isSetBack()) {
            directory.noteSetBack(confirmed.last(), leader);
            LOGGER.log(System.Logger.Level.WARNING, RollbackDetector.explain("this node", loss));
            endArrival();
        }
        sender.send(leader, loss);
    }

    /// Answers a candidate. A node that is set back fetches a snapshot from it instead, if that is
    /// recent enough, because there may be no leader without this node's vote.
    void take(NodeId candidate, Message.RequestVote voteRequest) throws IOException {
        if (repairs.may(Action.VOTE)) {
            raft.handle(candidate, voteRequest);
            return;
        }
        raft.learnTerm(candidate, voteRequest.isTrial() ? voteRequest.term() - 1 : voteRequest.term());
        if (directory.isRepaidBy(voteRequest.last()) && !voteRequest.last().isBefore(log.last())) {
            fetchSnapshotFrom(candidate);
        }
    }

    private WriteCapacity capacity() throws IOException {
        if (!repairs.may(Action.VOTE)) {
            return WriteCapacity.NOTHING;
        }
        if (snapshotFetch == null && !delay.isWaiting() && replica.hasRoomForSmallEntries()) {
            if (hasShortage()) {
                return WriteCapacity.NOTES;
            }
            return replica.isPressed() || !repairs.may(Action.LEAD) ? WriteCapacity.ENTRIES : WriteCapacity.PUTS;
        }
        // Room for two elections is needed, because the first may have no winner.
        return raft.mayPromiseTwice() ? WriteCapacity.VOTES : WriteCapacity.NOTHING;
    }

    /// Whether a snapshot has been put off, and no later one has got under way.
    boolean awaitsRoomForSnapshot() {
        return delay.isWaiting() && (snapshotFetch == null || snapshotFetch.bytes() == 0);
    }

    /// Whether there is room for these entries. If there is not, the shortage is noted.
    private boolean hasRoomFor(List<Message.Entry> entries) throws IOException {
        long bytes = 0;
        for (Message.Entry entry : entries) {
            bytes += entry.payload().remaining();
        }
        return noted(replica.hasRoomFor(bytes + Disk.BLOCK_BYTES));
    }

    /// Whether there is room for a part and also for its entry, which is written as soon as the
    /// last part has come. If there is not, the shortage is noted.
    private boolean hasRoomFor(ByteBuffer part, Arrival awaited) throws IOException {
        long bytes = awaited.parts.unwrittenBytes() + part.remaining() + Disk.BLOCK_BYTES;
        return noted(replica.hasRoomFor(bytes + awaited.entry().payload().remaining()) && replica.mayKeep(part));
    }

    /// Returns whether there is room, and otherwise warns of a full disk. If the same entry has
    /// waited for long, this also ends the errands with large values.
    private boolean noted(boolean hasRoom) {
        if (hasRoom) {
            return true;
        }
        if (fullDiskWarning.tryRestart()) {
            LOGGER.log(System.Logger.Level.WARNING, "the disk is full: no entries are taken until space is freed");
        }
        long index = log.last().index();
        long since = shortage != null && shortage.index() == index ? shortage.sinceMillis() : sender.millis();
        shortage = new Shortage(index, since, sender.millis());
        if (sender.millis() - since >= MessageSender.PATIENCE_MILLIS) {
            forwarding.dropLargeValues();
        }
        return false;
    }

    /// Whether the next entry has found no room, and is still being offered.
    private boolean hasShortage() {
        return shortage != null
                && shortage.index() == log.last().index()
                && sender.millis() - shortage.latestMillis() < MessageSender.SILENCE_MILLIS;
    }

    /// Whether the disk had no room for entries at the last look.
    boolean lacksRoom() {
        return lacksRoom;
    }

    private void fetchSnapshotFrom(NodeId leader) throws IOException {
        boolean isAvoided = avoided.equals(Optional.of(leader)) && !avoidance.isOver();
        if (snapshotFetch != null || !delay.isOver() || isAvoided || !repairs.tryAllowFetchFrom(leader)) {
            return;
        }
        delay.noteTry();
        try {
            replica.makeRoomFor(Disk.BLOCK_BYTES);
            snapshotFetch = new SnapshotFetch(context, leader);
        } catch (DiskFullException _) {
            directory.discardNext();
            delay.putOff();
        }
    }

    /// A node that confirms entries gives up its snapshot, which might not have them.
    private void deliver(NodeId leader, Message.AppendEntries append, Optional<ReplicaEntry.Parts> parts)
            throws IOException {
        giveUpSnapshot();
        raft.deliver(leader, append, parts);
    }

    private void await(NodeId leader, Message.AppendEntries append) {
        if (arrival == null
                || arrival.append.term() != append.term()
                || !arrival.append.last().equals(append.last())) {
            endArrival();
            arrival = new Arrival(append, replica.openParts());
            ask(leader, arrival);
        } else if (sender.millis() - arrival.askedMillis >= MessageSender.HEARTBEAT_MILLIS) {
            ask(leader, arrival);
        }
    }

    private void ask(NodeId leader, Arrival awaited) {
        awaited.askedMillis = sender.millis();
        sender.send(leader, awaited.next());
    }

    void take(NodeId leader, Message.PartReply part) throws IOException {
        Arrival awaited = arrival;
        if (awaited == null || !awaited.next().equals(part.wanted()) || !hasRoomFor(part.bytes(), awaited)) {
            return;
        }
        awaited.parts.add(part.bytes());
        Message.AppendEntries append = awaited.append;
        boolean isNext = log.holds(append.previous()) && !log.holds(append.last());
        if (isNext && !prepare(leader, awaited)) {
            endArrival();
        } else if (++awaited.count < awaited.entry().partCount()) {
            ask(leader, awaited);
        } else {
            deliver(leader, append, Optional.of(awaited.parts));
            endArrival();
        }
    }

    /// Prepares the store for an entry, and begins to fetch a snapshot if it cannot read what the
    /// entry needs.
    ///
    /// @return false when the entry cannot be taken with these parts
    private boolean prepare(NodeId leader, Arrival awaited) throws IOException {
        try {
            if (replica.prepare(awaited.append.previous().index(), awaited.parts)) {
                return true;
            }
        } catch (TooManyFilesException _) {
            return false; // The leader offers the entry again.
        }
        fetchSnapshotFrom(leader);
        isStuck = snapshotFetch != null;
        return false;
    }

    void take(NodeId source, Message.SnapshotReply reply) throws IOException {
        if (snapshotFetch == null) {
            return;
        }
        if (!snapshotFetch.awaits(source, reply)) {
            snapshotFetch.hear(source, reply);
            return;
        }
        long lackingBytes = reply.imageBytes() - snapshotFetch.bytes() - replica.bytesToSpare();
        if (lackingBytes > 0) {
            giveUpSnapshot();
            delay.putOff(lackingBytes);
            return;
        }
        try {
            replica.makeRoomFor(reply.bytes().remaining());
            snapshotFetch.take(reply);
        } catch (DiskFullException _) {
            giveUpSnapshot();
            delay.putOff();
        }
    }

    /// Asks again for what is overdue, and gives up what will not come.
    void step() throws IOException {
        delay.noteEndOfLog(log.last());
        if (raft.leader().isEmpty()) {
            lacksRoom = !replica.hasRoomForSmallEntries();
        }
        if (arrival != null && arrival.append.term() < raft.term()) {
            endArrival();
        }
        if (snapshotFetch != null && (!snapshotFetch.persist() || isUnwanted(snapshotFetch))) {
            giveUpSnapshot();
        }
    }

    /// A damaged table is taken only as the last resort. If its sender does not find it damaged,
    /// this node's disk may be at fault, which does not change soon.
    private boolean isUnwanted(SnapshotFetch fetch) {
        NodeId source = fetch.source();
        if (!fetch.hasDamagedTable() || repairs.wouldSpreadDamage(source)) {
            return repairs.wouldSpreadDamage(source);
        }
        if (fetch.isDamageOld() && !repairs.isLastResort(source)) {
            avoided = Optional.of(source);
            avoidance.restart();
            return true;
        }
        return raft.leader().filter(leader -> !leader.equals(source)).isPresent();
    }

    /// The snapshot that is ready to take the place of the store.
    Optional<SnapshotFetch> wholeCopy() {
        return copy().filter(
                        fetch -> fetch.isWhole() && (!fetch.hasDamagedTable() || repairs.isLastResort(fetch.source())));
    }

    /// The snapshot that is being fetched, or is whole.
    Optional<SnapshotFetch> copy() {
        return Optional.ofNullable(snapshotFetch);
    }

    private void endArrival() {
        if (arrival != null) {
            arrival.parts.close();
            arrival = null;
        }
    }

    private void giveUpSnapshot() throws IOException {
        if (snapshotFetch != null) {
            snapshotFetch.close();
            snapshotFetch = null;
            isStuck = false;
            directory.discardNext();
        }
    }

    @Override
    public void close() throws IOException {
        endArrival();
        if (snapshotFetch != null) {
            snapshotFetch.close();
        }
    }
}

package dev.longboat.raft;

import dev.longboat.engine.internal.repair.StoppedStore;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds out what a node must have before it votes again, when damage may have cost it entries that
/// it had confirmed (RA17). Confined to the store-journal thread.
///
/// - A leader that a majority has confirmed since then has every committed entry. The node asks
///   for that confirmation as for a read, and then fetches that leader's snapshot.
/// - After a power cut at all nodes, there may be no leader without this node's vote. It then asks
///   *all* voters where their logs end. The most recent log has every committed entry that any of
///   them still has, so the node owes that much, like one that was rolled back.
/// - It does the same if the leader confirms nothing for a while. A new leader cannot before its
///   first entry is committed, which may need this node.
final class LostEntries {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    private final MessageSender sender;
    private final RaftLog log;
    private final Raft raft;
    private final NodeDirectory directory;
    private final Interval repeat;
    private final Interval leaderless;
    private final Interval unconfirmed;
    private final Map<NodeId, RepairMessage.LogEndReply> logEnds = new TreeMap<>();

    /// The leader that is being asked; empty while only the voters are.
    private Optional<KnownLeader> asked = Optional.empty();

    private long question;
    private boolean isConfirmed;

    /// The last entry that this leader had when it was confirmed, or the last of all voters.
    private EntryId needed = EntryId.NONE;

    /// Where the log in the files ends, if the node runs on a stand-in and that can be told.
    private final Optional<EntryId> endInFiles;

    private final boolean isStandIn;

    LostEntries(MessageSender sender, RaftLog log, Raft raft, NodeDirectory directory, boolean isStandIn) {
        this.isStandIn = isStandIn;
        this.endInFiles =
                isStandIn ? new StoppedStore(directory.store()).end().map(LostEntries::idOf) : Optional.empty();
        this.sender = sender;
        this.log = log;
        this.raft = raft;
        this.directory = directory;
        this.repeat = new Interval(sender, MessageSender.HEARTBEAT_MILLIS);
        this.leaderless = new Interval(sender, 2 * MessageSender.SILENCE_MILLIS);
        this.unconfirmed = new Interval(sender, 2 * MessageSender.SILENCE_MILLIS);
        leaderless.restart();
    }

    private static EntryId idOf(StoppedStore.End end) {
        int applied = end.appliedNote().isEmpty()
                ? 0
                : MembershipEntry.parse(end.appliedNote()).term();
        return new EntryId(Math.max(applied, Math.toIntExact(end.term())), end.index());
    }

    /// To be called while the node is marked.
    ///
    /// @param heard the nodes that are asked first if this one does not know the voters
    void step(Collection<NodeId> heard) throws IOException {
        Optional<KnownLeader> leader = leader();
        boolean isOnlyVoter = ownEnd(0).voters().equals(List.of(sender.self()));
        if (leader.isEmpty() && !isOnlyVoter && !leaderless.isOver()) {
            // At each heartbeat MicroRaft forgets a leader that its log does not name, and that of
            // a stand-in names only the founders. The leader's confirmation must outlast this.
            return;
        }
        if (question == 0 || !leader.equals(asked)) {
            asked = leader;
            question = sender.draw();
            isConfirmed = false;
            needed = EntryId.NONE;
            logEnds.clear();
            unconfirmed.restart();
        }

        if (leader.isPresent()) {
            leaderless.restart();
            if (!isConfirmed && repeat.tryRestart()) {
                sender.send(leader.get().node(), new Message.ReadIndexRequest(question));
                if (unconfirmed.isOver()) {
                    askVoters(heard);
                }
            }
        } else if ((isOnlyVoter || leaderless.isOver()) && repeat.tryRestart()) {
            askVoters(heard);
        }
    }

    private Optional<KnownLeader> leader() {
        return raft.leader()
                .filter(node -> !node.equals(sender.self()))
                .map(node -> new KnownLeader(node, raft.term()));
    }

    /// Whether there has been no leader for a while.
    boolean isLeaderless() {
        return leaderless.isOver();
    }

    private void askVoters(Collection<NodeId> heard) throws IOException {
        RepairMessage.LogEndReply newest = logEnds.values().stream().reduce(ownEnd(question), LostEntries::newer);
        boolean canBeFetched = !newest.voters().isEmpty();
        Collection<NodeId> awaited = canBeFetched
                ? newest.voters().stream()
                        .filter(voter -> !logEnds.containsKey(voter))
                        .toList()
                : Stream.concat(heard.stream(), log.members().voters().stream())
                        .distinct()
                        .toList();
        List<NodeId> others = sender.others(awaited);
        others.forEach(node -> sender.send(node, new RepairMessage.LogEndRequest(question)));
        if (isConfirmed || !canBeFetched || !others.isEmpty() || !raft.mayPromise()) {
            return;
        }
        boolean isBehind = isStandIn || log.last().isBefore(newest.last());
        if (isStandIn) {
            needed = newest.last();
            isConfirmed = true;
        } else {
            directory.unmark(Optional.of(newest.last()).filter(_ -> isBehind));
        }
        LOGGER.log(
                System.Logger.Level.WARNING,
                "there is no confirmed leader, and the logs of all voters end with entry "
                        + newest.last().index() + " or earlier. This node votes again"
                        + (isBehind ? " when it has fetched that much" : ""));
    }

    /// Of two equal logs, one in a store that opens counts.
    private static RepairMessage.LogEndReply newer(RepairMessage.LogEndReply one, RepairMessage.LogEndReply other) {
        return one.last().isBefore(other.last())
                        || (one.last().equals(other.last()) && one.voters().isEmpty())
                ? other
                : one;
    }

    private RepairMessage.LogEndReply ownEnd(long number) {
        return isStandIn
                ? new RepairMessage.LogEndReply(number, endInFiles.orElse(EntryId.NONE), List.of())
                : new RepairMessage.LogEndReply(
                        number, log.last(), log.members().voters());
    }

    void take(NodeId from, RepairMessage.LogEndRequest request) {
        if (!isStandIn || endInFiles.isPresent()) {
            sender.send(from, ownEnd(request.question()));
        }
    }

    void take(NodeId from, RepairMessage.LogEndReply reply) {
        if (reply.question() == question) {
            logEnds.put(from, reply);
        }
    }

    void take(Message.ReadIndexReply reply) {
        if (reply.question() == question && asked.isPresent()) {
            noteEntry(asked.get().term(), new EntryId(asked.get().term(), reply.index()));
            isConfirmed = true;
        }
    }

    /// Notes an entry of the leader of a term. It may still commit that on this node's word.
    void noteEntry(int term, EntryId entry) {
        if (!isConfirmed && asked.filter(leader -> leader.term() == term).isPresent() && needed.isBefore(entry)) {
            needed = entry;
        }
    }

    /// Returns the entry that a snapshot of this node must reach; empty if none of its will do.
    Optional<EntryId> neededFrom(NodeId source) {
        boolean hasAll = asked.map(leader -> leader.node().equals(source))
                .orElseGet(() -> Optional.ofNullable(logEnds.get(source))
                        .filter(end -> !end.last().isBefore(needed))
                        .isPresent());
        return Optional.of(needed).filter(_ -> isConfirmed && hasAll && asked.equals(leader()));
    }
}

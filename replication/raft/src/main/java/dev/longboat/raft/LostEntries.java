package dev.longboat.raft;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Finds out what a node must have before it votes again, when damage may have cost it entries that
/// it had confirmed (RA17). Confined to the store-journal thread.
///
/// - A leader that a majority has confirmed since then has every committed entry. The node asks
///   for that confirmation as for a read, and then fetches that leader's snapshot.
/// - After a power cut at all nodes, there may be no leader without this node's vote. If its store
///   opens, it then asks *all* voters where their logs end. The most recent log has every committed
///   entry that any of them still has, so the node owes that much, like one that was rolled back.
final class LostEntries {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    private final MessageSender sender;
    private final RaftLog log;
    private final Raft raft;
    private final NodeDirectory directory;
    private final Interval repeat;
    private final Interval leaderless;
    private final Map<NodeId, RepairMessage.LogEndReply> logEnds = new TreeMap<>();

    /// The leader that is being asked; empty while the voters are.
    private Optional<KnownLeader> asked = Optional.empty();

    private long question;
    private boolean isConfirmed;

    /// The last entry that this leader is known to have had when it was confirmed.
    private EntryId needed = EntryId.NONE;

    LostEntries(MessageSender sender, RaftLog log, Raft raft, NodeDirectory directory) {
        this.sender = sender;
        this.log = log;
        this.raft = raft;
        this.directory = directory;
        this.repeat = new Interval(sender, MessageSender.HEARTBEAT_MILLIS);
        this.leaderless = new Interval(sender, 2 * MessageSender.SILENCE_MILLIS);
        leaderless.restart();
    }

    /// To be called while the node is marked.
    void step(boolean hasOwnLog) throws IOException {
        Optional<KnownLeader> leader = leader();
        if (question == 0 || !leader.equals(asked)) {
            asked = leader;
            question = sender.draw();
            isConfirmed = false;
            needed = EntryId.NONE;
            logEnds.clear();
        }
        boolean isOnlyVoter = ownEnd(0).voters().equals(List.of(sender.self()));
        if (leader.isPresent()) {
            leaderless.restart();
            if (!isConfirmed && repeat.tryRestart()) {
                sender.send(leader.get().node(), new Message.ReadIndexRequest(question));
            }
        } else if (hasOwnLog && (isOnlyVoter || leaderless.isOver()) && repeat.tryRestart()) {
            askVoters();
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

    private void askVoters() throws IOException {
        RepairMessage.LogEndReply newest = logEnds.values().stream()
                .reduce(ownEnd(question), (one, other) -> one.last().isBefore(other.last()) ? other : one);
        List<NodeId> silent = sender.others(newest.voters()).stream()
                .filter(voter -> !logEnds.containsKey(voter))
                .toList();
        silent.forEach(voter -> sender.send(voter, new RepairMessage.LogEndRequest(question)));
        if (silent.isEmpty() && raft.mayPromise()) {
            boolean isBehind = log.last().isBefore(newest.last());
            directory.unmark(Optional.of(newest.last()).filter(_ -> isBehind));
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "there is no leader, and the logs of all voters end with entry "
                            + newest.last().index() + " or earlier. This node votes again"
                            + (isBehind ? " when it has fetched that much" : ""));
        }
    }

    /// Returns the answer to another node's question.
    RepairMessage.LogEndReply ownEnd(long number) {
        return new RepairMessage.LogEndReply(
                number, log.last(), log.lastMembership().members().voters());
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
        return asked.filter(leader -> isConfirmed && leader.node().equals(source) && asked.equals(leader()))
                .map(_ -> needed);
    }
}

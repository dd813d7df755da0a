package dev.longboat.raft;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Remembers which entries the other members have confirmed, so that a leader notices one that has
/// been rolled back (*set back*): its directory is an old copy, or its disk has lost synced writes.
/// Confined to the store-journal thread.
///
/// An answer with a lower index is no proof, because messages overtake each other. So the leader
/// sends what was confirmed, and the member checks its own log.
final class RollbackDetector {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    private final MessageSender sender;
    private final RaftLog log;

    /// The last committed entry that each member is known to have had. It must have it in all
    /// terms.
    private final Map<NodeId, EntryId> committed = new HashMap<>();

    /// The last entry that each member has confirmed in `term`. A later leader may replace it.
    private final Map<NodeId, EntryId> ofTerm = new HashMap<>();

    /// The members whose loss has been logged, until they have caught up.
    private final Set<NodeId> reported = new HashSet<>();

    private int term;

    RollbackDetector(MessageSender sender, RaftLog log) {
        this.sender = sender;
        this.log = log;
    }

    /// Notes that a leader has the entries which it calls committed.
    void note(NodeId leader, Message.AppendEntries append) {
        raise(committed, leader, Math.min(append.committed(), log.applied().index()));
    }

    /// Compares an answer to this leader with what the member has confirmed before.
    void check(NodeId member, Message.AppendReply answer) {
        if (term != answer.term()) {
            term = answer.term();
            ofTerm.clear();
            committed.keySet().retainAll(log.members().all());
            ofTerm.putAll(committed);
        }
        EntryId confirmed = ofTerm.getOrDefault(member, EntryId.NONE);
        if (answer.index() < confirmed.index()) {
            sender.send(member, new Message.RollbackProbe(term, confirmed, log.last()));
            return;
        }
        raise(ofTerm, member, answer.index());
        raise(committed, member, Math.min(answer.index(), log.applied().index()));
        if (reported.remove(member)) {
            LOGGER.log(System.Logger.Level.INFO, sender.name(member) + " has again all that it had confirmed");
        }
    }

    private void raise(Map<NodeId, EntryId> entries, NodeId member, long index) {
        boolean isInLog = index >= log.base().index() && index <= log.last().index();
        if (isInLog && index > entries.getOrDefault(member, EntryId.NONE).index()) {
            entries.put(member, log.id(index));
        }
    }

    /// Logs that a member has been set back.
    void report(NodeId member, Message.RolledBack loss) {
        if (reported.add(member)) {
            LOGGER.log(System.Logger.Level.WARNING, explain(sender.name(member), loss));
        }
    }

    /// Returns the sentences that both the leader and the member log.
    static String explain(String member, Message.RolledBack loss) {
        return member + " has been rolled back: it lacks entry " + loss.confirmedIndex()
                + ", which it had confirmed, and its log ends with entry " + loss.lastIndex()
                + ". Its directory is an old copy, or its disk has lost synced writes. It does not vote until it has"
                + " fetched a snapshot";
    }
}

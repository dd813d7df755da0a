package dev.longboat.raft;

import dev.longboat.engine.internal.core.ReplicaEntry;
import java.io.IOException;
import java.util.Optional;

/// Notices that a leader lacks entries which this node has applied (RA20). Raft's *leader
/// completeness* rules that out, unless a voter has forgotten what it confirmed, as after a start
/// from an old copy of its directory. Confined to the store-journal thread.
///
/// Such a voter may also have forgotten a term, which then gets a second leader. So two entries
/// with the same id can differ, and payloads are compared too.
record DivergenceCheck(MessageSender sender, RaftLog log, NodeDirectory directory) {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    /// Looks at a message of a leader whose term is not over.
    void check(NodeId leader, Message.AppendEntries append) throws IOException {
        if (!directory.hasDiverged() && contradicts(append)) {
            note(leader);
        }
    }

    private boolean contradicts(Message.AppendEntries append) {
        long index = append.previous().index();
        for (Message.Entry entry : append.entries()) {
            EntryId id = new EntryId(entry.term(), ++index);
            if (contradicts(id) || (index <= log.applied().index() && hasOtherPayload(index, entry))) {
                return true;
            }
        }
        return contradicts(append.previous());
    }

    /// Terms never fall along a log, so the nearest applied entry tells also of those beyond it.
    private boolean contradicts(EntryId theirs) {
        EntryId own = log.id(
                Math.clamp(theirs.index(), log.base().index(), log.applied().index()));
        return (theirs.index() <= own.index() && theirs.term() > own.term())
                || (theirs.index() >= own.index() && theirs.term() < own.term());
    }

    private boolean hasOtherPayload(long index, Message.Entry theirs) {
        Optional<ReplicaEntry> own = log.find(index);
        try {
            return own.isPresent() && !own.get().payload().equals(theirs.payload());
        } catch (IOException _) {
            return false; // Damage proves nothing about the leader.
        }
    }

    /// Records and logs that this leader lacks applied entries.
    void note(NodeId leader) throws IOException {
        LOGGER.log(
                System.Logger.Level.ERROR,
                "this node has committed entries, up to entry " + log.applied().index() + ", that the leader "
                        + sender.name(leader) + " lacks. A voter was started from an old copy, or its disk has lost"
                        + " synced writes. This node keeps its data, and takes no more part in the cluster."
                        + " Do not empty it before lbserver recover has saved that data");
        directory.noteDiverged(log.applied());
    }
}

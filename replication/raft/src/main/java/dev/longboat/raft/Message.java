package dev.longboat.raft;

import dev.longboat.engine.internal.shared.Slip;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// What one node tells another. Immutable, and so are its buffers.
sealed interface Message {
    /// A message of Raft itself. The others concern parts of entries, reads, copies and errands.
    sealed interface RaftRpc extends Message {
        int term();
    }

    /// Asks for a vote.
    ///
    /// @param last the last entry of the candidate
    /// @param isTrial whether it only asks if it would get the vote, so that no term begins in vain
    /// @param isInvited whether the leader has asked the candidate to take over
    record RequestVote(int term, EntryId last, boolean isTrial, boolean isInvited) implements RaftRpc {}

    /// Answers a [RequestVote].
    record VoteReply(int term, boolean isTrial, boolean isGranted) implements RaftRpc {}

    /// Asks a voter that has the last entry to stand for election.
    record TimeoutNow(int term, EntryId last) implements RaftRpc {}

    /// Brings entries, or says that the leader lives.
    ///
    /// @param previous the entry before them
    /// @param isOldest whether the leader has no earlier entries to send
    /// @param committed the index up to which entries are committed
    /// @param entries only the last of them may have parts
    record AppendEntries(int term, Echo echo, EntryId previous, boolean isOldest, long committed, List<Entry> entries)
            implements RaftRpc {
        /// The id of the last entry; there must be one.
        EntryId last() {
            return new EntryId(entries.getLast().term(), previous.index() + entries.size());
        }

        /// Returns the same message with only its last entry.
        AppendEntries lastAlone() {
            EntryId before = entries.size() == 1
                    ? previous
                    : with(previous, entries.subList(0, entries.size() - 1)).last();
            return with(before, List.of(entries.getLast()));
        }

        /// Returns the same message with other entries.
        AppendEntries with(EntryId before, List<Entry> others) {
            return new AppendEntries(term, echo, before, isOldest, committed, others);
        }
    }

    /// An entry without its parts, which the receiver asks for.
    ///
    /// @param slips all of its slips; empty if the sender does not know them
    record Entry(int term, int partCount, ByteBuffer payload, Optional<List<Slip>> slips) {}

    /// The numbers of an [AppendEntries] that its answer repeats.
    ///
    /// @param round the round of reads for which the answer confirms the lead
    /// @param flow tells the leader that the message is no longer under way
    record Echo(long round, long flow) {}

    /// Answers an [AppendEntries]: up to this index, the sender's log is durable and equal to the
    /// leader's.
    record AppendReply(int term, Echo echo, long index, WriteCapacity capacity) implements RaftRpc {
        AppendReply with(WriteCapacity other) {
            return new AppendReply(term, echo, index, other);
        }
    }

    /// Answers an [AppendEntries] of an earlier term than this one.
    record StaleTerm(int term) implements RaftRpc {}

    /// Asks a member whose answer has gone back whether it still has an entry that it has
    /// confirmed.
    ///
    /// @param last the last entry of the leader
    record RollbackProbe(int term, EntryId entry, EntryId last) implements Message {}

    /// Answers a [RollbackProbe] if the entry is missing.
    ///
    /// @param lastIndex where the sender's log ends
    record RolledBack(long confirmedIndex, long lastIndex) implements Message {}

    /// Concerns damage.
    record Repair(RepairMessage content) implements Message {}

    /// Tells a voter that the process of this term's leader has ended, as the sender sees it. A
    /// leader says it of itself while it refuses puts and a voter lags; see [StallElection].
    ///
    /// @param last the last entry of the sender
    record LeaderGone(int term, EntryId last) implements Message {}

    /// Asks a voter how quick its disk is.
    record SyncTimeRequest() implements Message {}

    /// Answers a [SyncTimeRequest] with [SyncTimes#highMillis].
    record SyncTimeReply(long millis) implements Message {}

    /// Asks the leader of a term for a part of an entry.
    record PartRequest(int term, long index, int number) implements Message {}

    /// Answers a [PartRequest].
    record PartReply(PartRequest wanted, ByteBuffer bytes) implements Message {}

    /// Asks the leader how far a node must have applied to know everything that was acknowledged.
    ///
    /// @param question a random number
    record ReadIndexRequest(long question) implements Message {}

    /// Answers a [ReadIndexRequest], after a majority has confirmed the lead.
    record ReadIndexReply(long question, long index) implements Message {}

    /// Asks for bytes of a snapshot of the store.
    ///
    /// @param image the random number of the snapshot; 0 to have a new one made
    /// @param file the place of a file among those of the snapshot
    record SnapshotRequest(long image, int file, long offset) implements Message {}

    /// Answers a [SnapshotRequest].
    ///
    /// @param imageBytes the length of all files together
    record SnapshotReply(
            SnapshotRequest wanted, int fileCount, long imageBytes, String name, long fileBytes, ByteBuffer bytes)
            implements Message {}

    /// Asks the leader of a term for a session that takes the sender's errands.
    ///
    /// @param question a random number
    record OpenSession(int term, long question) implements Message {}

    /// Answers an [OpenSession].
    ///
    /// @param session a random number, so that no item for an earlier session is taken for a new
    ///     one
    record SessionOpened(long question, long session) implements Message {}

    /// Brings items of errands. The items of a session are numbered from 0.
    ///
    /// @param isReminder whether the sender has waited for long, and wants all answers again
    /// @param awaited the numbers of all requests whose answers the sender lacks, in order
    /// @param first the number of the first of these items; that of the next one if there are none
    record ForwardBatch(long session, boolean isReminder, List<Long> awaited, long first, List<ByteBuffer> items)
            implements Message {}

    /// Answers [ForwardBatch].
    ///
    /// @param taken how many items the session has taken
    /// @param isOver whether it takes no more, because the lead has ended
    /// @param hasGap whether later ones have come before the next one
    /// @param applied the index that the leader has applied
    record ForwardReplies(
            long session, long taken, boolean isOver, boolean hasGap, long applied, List<ForwardReply> answers)
            implements Message {}

    /// The answer to a request. It has no bytes if the request was not done because the lead has
    /// ended.
    record ForwardReply(long number, ByteBuffer bytes) {}
}

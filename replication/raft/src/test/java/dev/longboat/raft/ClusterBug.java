package dev.longboat.raft;

import dev.longboat.testkit.MutantLoader;
import dev.longboat.testkit.Mutation;
import dev.longboat.testkit.Property;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Mistakes of replication that are planted in the compiled code. The [Simulation] must find each
/// one without knowing of it. Immutable.
enum ClusterBug implements Property {
    // Terms and votes
    TERM_IS_NOT_STORED(Mutation.dropped("raft.MicroRaftStorage", "promise", "NodeDirectory.promise")),
    VOTE_IS_NOT_SYNCED(Mutation.dropped("raft.NodeDirectory", "write", "Disk.syncDirectory")),
    START_FORGETS_THE_TERM(Mutation.dropped("raft.MicroRaftAdapter", "state", "NodeFile.term")),
    START_FORGETS_THE_VOTE(Mutation.replaced("raft.MicroRaftAdapter", "state", "NodeFile.vote")),
    SHORTER_LOG_IS_ELECTED(Mutation.replaced("raft.MicroRaftAdapter", "incoming", "EntryId.index")),
    REFUSED_TRIAL_TEACHES_NO_TERM(Mutation.dropped("raft.Raft", "count", "Message$VoteReply.isTrial")),

    // The log
    ENTRY_IS_CONFIRMED_BEFORE_ITS_SYNC(Mutation.dropped("raft.MicroRaftStorage", "flush", "FailStop.run")),
    START_COMMITS_WHAT_IT_FINDS(Mutation.replaced("raft.RaftLog", "<init>", "Replica.takeFound")),
    TRUNCATION_IS_NOT_REPLAYED(Mutation.dropped("engine.StoreOpening", "frame", "EntryLog.foundTruncation")),
    ENTRY_OF_ANOTHER_TERM_COUNTS_AS_HELD(Mutation.replaced("raft.RaftLog", "holds", "Optional.equals")),
    FAILED_WRITE_IS_OVERLOOKED(Mutation.replaced("raft.FailStop", "run", "FailStop$Work.run")),
    MICRORAFT_KEEPS_ENTRIES_IT_NEVER_HAD(
            Mutation.replaced("raft.Raft", "<clinit>", "RaftConfig$RaftConfigBuilder.setCommitCountToTakeSnapshot")),

    // Outcomes
    LOST_LEAD_IS_TAKEN_FOR_SUCCESS(
            Mutation.dropped("raft.LeaderRole", "settle", "CompletableFuture.isCompletedExceptionally")),
    UNKNOWN_OUTCOME_IS_TOLD_AS_NOT_DONE(
            Mutation.dropped("engine.internal.core.ReplicaWriter", "follow", "Optional.isPresent")),
    STALL_IS_NOT_NOTICED(Mutation.dropped("raft.LeaderRole", "watchProgress", "StallDetector.isStalled")),

    // Backups
    BACKUP_HAS_UNCOMMITTED_ENTRIES(
            Mutation.dropped("engine.internal.core.StoreImage", "forBackup", "StoreCore.isReplica")),

    // Errands
    ERRAND_OF_UNKNOWN_OUTCOME_IS_SENT_AGAIN(Mutation.replaced("raft.ForwardClient", "close", "Errand.giveUp")),
    ALL_DESKS_HAVE_ONE_NUMBER(Mutation.replaced("raft.ForwardServer$Session", "<init>", "MessageSender.draw")),
    LOST_ITEMS_ARE_NOT_SENT_AGAIN(Mutation.dropped("raft.ForwardClient", "take", "Message$ForwardReplies.hasGap")),
    ERRANDS_ARE_RUN_IN_ANY_ORDER(Mutation.replaced("raft.Forwarding", "passOn", "Errands.takeAll")),
    SLIPS_THAT_ARE_LOST_COUNT_AS_NONE(Mutation.replaced("raft.RaftLog", "slipsOf", "SlipCache.of")),
    LEADER_RETIRES_WITHOUT_A_SUCCESSOR(Mutation.dropped("raft.GracefulShutdown", "isNeeded", "LeaderRole.handOver")),

    // Writes of remote clients
    LATE_ATTEMPT_IS_APPLIED_IN_ANY_TERM(
            Mutation.replaced("engine.internal.core.WriteFence", "leadsInTermOf", "OptionalLong.equals")),
    VOID_ATTEMPT_IS_NOT_FENCED(Mutation.dropped("engine.internal.core.WriteFence", "admit", "Set.contains")),
    DUPLICATE_IS_APPLIED_AGAIN(Mutation.dropped("engine.internal.core.WriteFence", "end", "SequencedSet.add")),
    MISSING_SLIP_IS_TAKEN_FOR_NOT_APPLIED(
            Mutation.dropped("engine.internal.core.ClientSlips", "hasAllSince", "Math.max")),

    // Reads
    FAILED_CONDITION_IS_TOLD_UNCONFIRMED(Mutation.replaced("raft.LeaderRole", "begin", "Raft.confirm")),
    LEADER_READS_WITHOUT_A_MAJORITY(Mutation.replaced("raft.Raft", "confirm", "RaftNodeImpl.query")),
    FOLLOWER_READS_BEFORE_IT_HAS_APPLIED(
            Mutation.dropped("raft.ReadIndexQueue", "take", "Message$ReadIndexReply.index")),
    READ_RIDES_ON_AN_OLD_ANSWER(Mutation.dropped("raft.ReadIndexQueue", "nextQuestion", "MessageSender.draw")),
    READ_PASSES_NO_BARRIER(Mutation.dropped("engine.internal.read.ReadPath", "begin", "ReadBarrier.awaitCurrent")),
    WATCH_GOES_BACK_AT_A_NODE_THAT_LAGS(
            Mutation.dropped("engine.internal.core.StoreWatch", "begin", "ReadBarrier.awaitRevision")),
    AGE_STANDS_STILL(
            Mutation.dropped("engine.internal.core.ReplicaWriter", "isConfirmedWithin", "Clock.monotonicNanos")),
    AGE_COUNTS_FROM_A_BEAT_TOO_LATE(Mutation.replaced("raft.ReadIndexQueue", "pass", "Replica.caughtUp")),
    WANTED_REVISION_IS_OVERLOOKED(
            Mutation.dropped("engine.internal.core.ReplicaWriter", "isFresh", "Freshness$AtLeast.revision")),

    // Leases
    NEW_LEADER_KEEPS_OLD_TIMES(Mutation.dropped("engine.internal.node.Replica", "lead", "Lessor.restart")),
    DEPOSED_LEADER_RENEWS(
            Mutation.replaced("engine.internal.core.ReplicaWriter", "confirmLead", "CompletableFuture.thenRun")),

    // Large values and drafts
    REPEATED_PART_IS_TAKEN_AGAIN(Mutation.notLookedAt("raft.FollowerRole", "take", "Message$PartRequest.equals")),
    PIECES_ARE_NOT_SYNCED_FIRST(Mutation.dropped("engine.internal.core.ReplicaEntry$Parts", "add", "EntryLog.sync")),
    DRAFT_KEEPS_THE_LEADERS_POINTERS(
            Mutation.dropped("engine.internal.revert.DraftWriter", "add", "DraftRow.valueRevision")),

    // Members
    TWO_OF_FOUR_COMMIT(Mutation.dropped("raft.FollowerTracker", "count", "List.size")),
    LEADER_STAYS_WITHOUT_A_MAJORITY(
            Mutation.notLookedAt("raft.FollowerTracker", "count", "FollowerTracker.hasMajority")),
    WIPED_NODE_TAKES_OLD_LETTERS(Mutation.replaced("raft.Node", "take", "MessageSender.isReceiver")),
    START_FORGETS_THE_MEMBERS(Mutation.replaced("raft.RaftLog", "<init>", "Replica.appliedNote")),

    // Damage
    SNAPSHOT_IS_NOT_CHECKED(Mutation.dropped("raft.SnapshotCheck", "check", "StoppedStore.isDamaged")),
    BROKEN_ENTRY_OF_A_SNAPSHOT_IS_CONFIRMED(Mutation.dropped("raft.RaftLog", "isWhole", "ReplicaEntry.partCount")),
    SNAPSHOT_NEEDS_THE_OPEN_ENTRY_ON_DISK(
            Mutation.dropped("engine.internal.core.StoreImage", "<init>", "Optional.isPresent")),
    RESTART_FORGETS_THE_DAMAGE(Mutation.dropped("engine.internal.repair.ReplicaDamage", "save", "DamageFile.write")),
    NODE_THAT_HAS_LOST_ITS_STORE_VOTES(Mutation.dropped("raft.ReplicaOpener", "mark", "NodeDirectory.mark")),
    NODE_THAT_DIFFERS_ANSWERS_READS(Mutation.dropped("raft.Repairs", "<init>", "ReplicaDamage.refuseReadsFor")),

    // Copied directories
    CLONE_TAKES_THE_PLACE_OF_A_MEMBER(Mutation.dropped("raft.DuplicateIdResolver", "judge", "Optional.isPresent")),
    OLD_SNAPSHOT_IS_NOT_NOTICED(Mutation.dropped("raft.RaftReplica", "read", "RollbackDetector.check")),
    NODE_THAT_IS_SET_BACK_VOTES(Mutation.notLookedAt("raft.Raft", "transmit", "Raft.mayVote")),

    // Copies
    COPIED_BYTES_ARE_NOT_SYNCED(Mutation.dropped("raft.SnapshotFetch", "write", "DiskFile.sync")),
    REPEATED_RANGE_IS_TAKEN_AGAIN(
            Mutation.notLookedAt("raft.SnapshotFetch", "awaits", "Message$SnapshotRequest.equals")),
    EXCHANGE_IS_NOT_RECORDED(Mutation.dropped("raft.Node", "exchange", "NodeDirectory.switchToNext")),
    EXCHANGE_FORGETS_THE_TERM(Mutation.dropped("raft.NodeDirectory", "switchToNext", "NodeFile.term"));

    /// With a module that has a mistake, all later ones must be loaded again.
    private static final List<String> MODULES =
            List.of("journal", "rows", "manifest", "upgrade", "backup", "engine", "raft");

    private final Mutation mutation;

    ClusterBug(Mutation mutation) {
        this.mutation = mutation;
    }

    Mutation mutation() {
        return mutation;
    }

    /// Returns the simulation on code that has this mistake.
    ///
    /// @throws IllegalStateException when the code no longer has the place for it
    Property plant() throws ReflectiveOperationException {
        return loader(mutation).property(this);
    }

    /// Returns a loader of the rooms of a node, with these mistakes in them.
    static MutantLoader loader(Mutation... mutations) {
        Set<String> rooms = MODULES.stream()
                .dropWhile(room ->
                        Stream.of(mutations).noneMatch(each -> each.type().startsWith(room + ".")))
                .collect(Collectors.toSet());
        return new MutantLoader(rooms, WrongParts.class, mutations);
    }

    @Override
    public void holds(long seed) {
        Simulation.run(seed);
    }
}

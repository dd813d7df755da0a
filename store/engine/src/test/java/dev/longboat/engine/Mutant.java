package dev.longboat.engine;

import dev.longboat.testkit.MutantLoader;
import dev.longboat.testkit.Mutation;
import java.util.Set;

/// Mistakes in the code of the store, each with the proof that must find it. Immutable.
enum Mutant {
    ENTRY_IS_APPLIED_BEFORE_ITS_SYNC(
            StoreProof.CRASHES, Mutation.dropped("engine.internal.commit.SoloReplicator", "commit", "EntryLog.sync")),
    TAIL_IS_NOT_COPIED(StoreProof.CRASHES, Mutation.dropped("journal.NextSegment", "createWith", "TailCopy.copy")),
    RECOVERED_SEGMENT_IS_NOT_CHAINED(
            StoreProof.CRASHES, Mutation.dropped("journal.Journal", "open", "SegmentChain.extend")),
    ROLLED_SEGMENT_IS_NOT_CHAINED(
            StoreProof.CRASHES, Mutation.dropped("journal.Journal", "roll", "SegmentChain.extend")),
    APPLIED_POSITION_IS_AHEAD_OF_THE_TABLE(
            StoreProof.CRASHES,
            Mutation.replaced("engine.internal.commit.MemtableLimit", "leaveBehind", "AppliedState.seal")),
    TABLE_IS_VISIBLE_WITHOUT_AN_EDIT(
            StoreProof.CRASHES, Mutation.dropped("engine.internal.compaction.Flush", "flush", "Manifest.addFlushed")),
    ENTRY_IS_REPLAYED_TWICE(
            StoreProof.CRASHES, Mutation.replaced("engine.internal.lsm.EntryLog", "commit", "AppliedState.apply")),
    DAMAGE_BELOW_THE_MARK_IS_CUT_OFF(
            StoreProof.DAMAGE, Mutation.notLookedAt("journal.Recovery", "survey", "Position.compareTo")),
    VALUE_CHECKSUM_IS_NOT_COMPARED(
            StoreProof.DAMAGE, Mutation.notLookedAt("journal.SegmentReaders", "verify", "Pointer.crc32c")),
    BLOCK_CHECKSUM_IS_NOT_COMPARED(StoreProof.DAMAGE, Mutation.notLookedAt("table.TableFile", "verify", "Span.crc32c")),
    LOST_EDIT_IS_NOT_NOTICED(
            StoreProof.DAMAGE, Mutation.dropped("journal.Orphans", "find", "Orphans.checkNeverChained")),
    LINKED_SEGMENT_IS_CUT(StoreProof.LINKS, Mutation.replaced("journal.Tail", "cut", "Disk.linkCount")),
    FAILURE_IS_FORGOTTEN(
            StoreProof.FAULTS, Mutation.dropped("engine.internal.commit.Committer", "failed", "StoreHealth.fail")),
    ORDINAL_BEGINS_ANEW(StoreProof.MODEL, Mutation.replaced("engine.internal.txn.Evaluation", "put", "Moment.ordinal")),
    REMOVALS_ARE_NOT_SEEN(StoreProof.MODEL, Mutation.replaced("rows.KeyWalk", "next", "Removals.cover")),
    STAMP_FOLLOWS_THE_CLOCK_BACK(
            StoreProof.MODEL, Mutation.replaced("engine.internal.txn.Evaluation", "moment", "Math.max")),
    COMMIT_TIME_FOLLOWS_THE_CLOCK_BACK(
            StoreProof.MODEL, Mutation.replaced("engine.internal.commit.CommitParts", "commitTime", "Math.max")),

    // Merges
    MERGE_LEAVES_OUT_WHAT_THE_HORIZON_STILL_SEES(
            StoreProof.MODEL, Mutation.replaced("rows.HistoryFilter", "row", "Reach.endsAt")),
    MERGE_DOES_NOT_KNOW_WHAT_IS_ERASED_ABOVE_IT(
            StoreProof.MERGES, Mutation.dropped("rows.HistoryFilter", "row", "HistoryFilter.mayBeErased")),
    MERGED_TABLES_COME_LAST(
            StoreProof.MERGES, Mutation.replaced("engine.internal.lsm.AppliedState", "merged", "TableOrder.replace")),
    MERGED_TABLES_ARE_LISTED_LAST(
            StoreProof.MERGES, Mutation.replaced("manifest.ManifestState", "afterMerged", "TableOrder.replace")),
    EVERY_MERGE_IS_AT_THE_BOTTOM(
            StoreProof.MERGES,
            Mutation.replaced("engine.internal.compaction.CompactionJob", "run", "Compaction.bottom")),
    ROWS_WHOSE_VALUES_MOVE_ARE_LOST(
            StoreProof.MODEL, Mutation.dropped("engine.internal.compaction.CompactionJob", "run", "Relocation.finish")),

    // The space of values
    SEGMENTS_OF_LIVING_VALUES_LEAVE(
            StoreProof.MODEL, Mutation.replaced("engine.internal.lsm.SegmentPins", "retire", "Map.containsKey")),
    SEGMENTS_GO_WITHOUT_AN_EDIT(
            StoreProof.MODEL,
            Mutation.dropped("engine.internal.compaction.SegmentCollector", "retire", "Manifest.append")),
    SEGMENTS_GO_BEFORE_THEIR_READERS(
            StoreProof.PINS, Mutation.replaced("engine.internal.lsm.SegmentPins", "retire", "Map.containsKey")),
    TABLES_PIN_NOTHING(
            StoreProof.PINS, Mutation.dropped("engine.internal.lsm.LiveTable", "<init>", "SegmentPins.refer")),
    UPLOADS_PIN_NOTHING(
            StoreProof.PINS, Mutation.replaced("engine.internal.lsm.UploadPins", "<init>", "SegmentPins.pin")),
    IMAGES_PIN_NOTHING(
            StoreProof.PINS, Mutation.replaced("engine.internal.core.StoreImage", "take", "SegmentPins.pinFiles")),

    // The horizon, and what is kept
    TRIM_IS_ANSWERED_AND_NOT_WRITTEN(
            StoreProof.MODEL, Mutation.replaced("engine.internal.commit.Committer", "encode", "InFlight.horizon")),
    HORIZON_GOES_WITH_THE_JOURNAL(
            StoreProof.CRASHES, Mutation.replaced("engine.internal.lsm.AppliedState", "applied", "Reach.horizon")),
    HORIZON_GOES_BACK(
            StoreProof.MODEL, Mutation.replaced("engine.internal.lsm.AppliedState", "apply", "Reach.trimmedTo")),
    TRIMMED_REVISIONS_ARE_READ(
            StoreProof.MODEL, Mutation.replaced("engine.internal.read.ReadPath", "checkReadable", "Reach.horizon")),
    ONLY_THE_NEWEST_VERSION_IS_READ(StoreProof.RETENTION, Mutation.replaced("rows.KeyWalk", "next", "Reach.isBeyond")),
    ONLY_THE_NEWEST_VERSION_IS_KEPT(
            StoreProof.MODEL, Mutation.replaced("rows.HistoryFilter", "isSeen", "Reach.isBeyond")),
    HIDDEN_PAST_COMES_BACK(
            StoreProof.RETENTION,
            Mutation.replaced("engine.internal.lsm.AppliedState", "configure", "Reach.versionsMax")),
    AGE_IS_HALVED(
            StoreProof.TIME,
            Mutation.replaced("engine.internal.compaction.RevisionAges", "revisionAgo", "TimeUnit.convert")),

    // Reverts
    DRAFT_OUTLIVES_A_CHANGE(
            StoreProof.MODEL,
            Mutation.replaced("engine.internal.revert.RevertAttempt", "isCurrent", "ChangeFeed.isQuiet")),
    START_BEGINS_BEHIND_A_DRAFT(
            StoreProof.PINS,
            Mutation.notLookedAt("engine.internal.lsm.EntryLog", "applied", "BooleanSupplier.getAsBoolean")),
    OLD_VALUES_ARE_NOT_KEPT(
            StoreProof.PINS, Mutation.dropped("engine.internal.lsm.ValuePlaces", "referFrom", "Set.forEach")),
    FORGOTTEN_KEYS_ARE_DELETED(
            StoreProof.MODEL, Mutation.dropped("engine.internal.txn.Reversal", "look", "VersionReader.mayHaveLost")),

    // Leases
    LEASE_ENDS_AND_ITS_KEYS_STAY(
            StoreProof.LEASES, Mutation.dropped("engine.internal.txn.Evaluation", "revoke", "Evaluation.delete")),
    LEASED_KEYS_ARE_NOT_NOTED(
            StoreProof.LEASES, Mutation.dropped("engine.internal.txn.Evaluation", "put", "LeaseEvaluation.attach")),
    LEASED_KEYS_ARE_MERGED_AWAY(
            StoreProof.LEASES,
            Mutation.dropped("engine.internal.compaction.OwnRows", "stays", "OwnRows$Holding.holds")),
    ERASE_LETS_GO_OF_THE_LEASE(
            StoreProof.LEASES,
            Mutation.dropped("engine.internal.txn.LeaseEvaluation", "attachAgain", "LeaseEvaluation.attach")),
    LEASES_GO_WITH_THE_JOURNAL(
            StoreProof.LEASES, Mutation.dropped("engine.internal.lsm.Leases", "readUpwards", "Leases.apply")),
    WHAT_IS_DUE_IS_RENEWED(
            StoreProof.LEASES, Mutation.dropped("engine.internal.lease.Lessor", "extend", "Lessor.nanos")),
    TIME_TO_LIVE_BEGINS_TOO_EARLY(
            StoreProof.LEASES, Mutation.dropped("engine.internal.lease.Lessor", "add", "Lessor.nanos")),
    REVOCATION_IS_TRIED_ONCE(
            StoreProof.LEASES, Mutation.dropped("engine.internal.lease.Lessor", "retry", "Lessor.look")),

    // Times
    SECONDS_ARE_MERGED_AWAY(
            StoreProof.TIME, Mutation.notLookedAt("engine.internal.compaction.OwnRows", "row", "Reach.horizon")),
    SECONDS_BEGIN_AN_ENTRY_EARLY(
            StoreProof.TIME, Mutation.replaced("engine.internal.lsm.TimeIndex", "add", "EntryCodec$Head.baseRevision")),
    CHANGES_ARE_COUNTED_ANEW(
            StoreProof.MODEL, Mutation.dropped("engine.internal.lsm.ChangeTally", "<init>", "Totals.puts")),

    // Watches
    EVENT_IS_TOLD_BEFORE_ITS_SYNC(
            StoreProof.WATCHES, Mutation.dropped("engine.internal.commit.SoloReplicator", "commit", "EntryLog.sync")),
    REMOVAL_IS_MERGED_AWAY_UNTOLD(
            StoreProof.WATCHES, Mutation.replaced("rows.HistoryFilter", "row", "HistoryFilter.isTold")),
    REMOVED_PAST_IS_TOLD(
            StoreProof.WATCHES, Mutation.replaced("engine.internal.read.WatchReader", "isHidden", "Removals.cover")),
    SLEEPING_WATCH_IS_NOT_WOKEN(
            StoreProof.WATCHES, Mutation.dropped("engine.internal.lsm.AppliedState", "apply", "ChangeFeed.wake")),
    BUSY_WATCH_IS_TAKEN_FOR_QUIET(
            StoreProof.WATCHES, Mutation.replaced("engine.internal.core.StoreWatch", "tell", "ChangeFeed.skipQuiet")),
    PASS_SKIPS_A_REVISION(
            StoreProof.WATCHES, Mutation.replaced("engine.internal.core.StoreWatch", "past", "CatchUp.through")),
    HORIZON_PASSES_UNSAID(
            StoreProof.WATCHES, Mutation.dropped("engine.internal.core.StoreWatch", "tell", "Reach.checkKept")),

    // Compressed values
    MOVED_PIECES_ARE_TAKEN_FOR_PLAIN(
            StoreProof.COMPRESSION,
            Mutation.replaced("engine.internal.compaction.Relocation", "moved", "Stored$Scattered.compressed")),
    DECOMPRESSED_LENGTH_IS_NOT_VERIFIED(
            StoreProof.COMPRESSION,
            Mutation.notLookedAt("rows.Compressions", "decompress", "ValueCompression.decompress")),
    OLDER_BUILDS_ARE_LET_IN(
            StoreProof.COMPRESSION, Mutation.dropped("engine.internal.lsm.EntryLog", "keepOut", "Manifest.require")),
    FEATURES_ARE_FORGOTTEN(
            StoreProof.COMPRESSION, Mutation.replaced("manifest.Manifest", "begin", "ManifestState.features")),
    TABLES_REFER_TO_NO_COMPRESSED_VALUE(
            StoreProof.COMPRESSION,
            Mutation.replaced("engine.internal.lsm.TableOutput", "refer", "Stored$Compressed.bytes")),

    // Copies
    RESTORED_REVISION_DOES_NOT_MOVE_ON(
            StoreProof.BACKUPS, Mutation.replaced("engine.StoreRestore", "moveOn", "ManifestState.movedOn")),
    RESTORED_BYTES_ARE_NOT_SUMMED(
            StoreProof.BACKUPS, Mutation.notLookedAt("backup.internal.FinishedBackup", "read", "HeldFile.crc32c")),
    RESTORED_BYTES_ARE_NOT_SYNCED(
            StoreProof.RESTORES, Mutation.dropped("backup.internal.FinishedBackup", "copyTo", "DiskFile.sync")),
    CHECKPOINT_IS_NAMED_BEFORE_IT_IS_SYNCED(
            StoreProof.CHECKPOINTS,
            Mutation.dropped("backup.internal.StagedDirectory", "finish", "Disk.syncDirectory")),
    CHECKPOINT_LINKS_A_SEGMENT_THAT_GROWS(
            StoreProof.CHECKPOINTS,
            Mutation.replaced("backup.internal.CheckpointWriter", "write", "ImageFile.isShared"));

    private final StoreProof proof;
    private final Mutation mutation;

    Mutant(StoreProof proof, Mutation mutation) {
        this.proof = proof;
        this.mutation = mutation;
    }

    /// Returns the proof that must fail.
    StoreProof proof() {
        return proof;
    }

    Mutation mutation() {
        return mutation;
    }

    /// Runs the proof on code that has this mistake.
    void prove() throws ReflectiveOperationException {
        loader(mutation).task(proof).run();
    }

    /// Returns a loader of the rooms of the store, with these mistakes in them.
    static MutantLoader loader(Mutation... mutations) {
        Set<String> rooms = Set.of(
                "journal",
                "table",
                "api",
                "rows",
                "manifest",
                "backup",
                "upgrade",
                "optimistic",
                "concurrent",
                "engine");
        return new MutantLoader(rooms, MutantParts.class, mutations);
    }
}

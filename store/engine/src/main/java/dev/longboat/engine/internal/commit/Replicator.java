package dev.longboat.engine.internal.commit;

import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.read.ReadBarrier;
import dev.longboat.engine.internal.shared.Features;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/// Commits entries: by a sync in a single store, and by a majority in a cluster.
/// A committed entry stays, whichever node leads. One that is not committed may be taken back.
///
/// Confined to the store-journal thread, and before that to the thread that opens the store. But
/// the methods of [ReadBarrier], and those that report on all nodes, are safe for concurrent use.
public interface Replicator extends ReadBarrier {
    /// The term in which this node may propose entries. It is empty when another node leads, and
    /// while the last entry of the log is not committed, because proposals build on the applied
    /// state.
    OptionalLong term();

    /// Lets a leader tell the other nodes that it is alive. It is called now and then while
    /// transactions are evaluated, which may take seconds.
    default void heartbeat() {}

    /// Commits and applies the last entry of the log, which is not durable here yet. The payload of
    /// the entry is lent. An implementation that does not commit the entry before anything else is
    /// appended must call [EntryLog#keepLast] first.
    ///
    /// @throws dev.longboat.api.NotLeadingException when another node has begun to lead; the entry
    ///     may still be committed, or taken back
    /// @throws IOException when this node's journal cannot be written
    void commit(EntryLog log) throws IOException;

    /// Gives the answers of a step that has ended. An implementation whose [#commit] returns before
    /// the entry is committed keeps them until then.
    default void answer(List<FairQueue> queues) {
        queues.forEach(FairQueue::answer);
    }

    /// Takes an entry that was found in the journal when the store was opened. It is the last one
    /// of the log. Its payload is lent, as in [#commit].
    void found(EntryLog log);

    /// Is told that the opening is about to cut off a damaged end of the journal.
    default void beforeDamagedEndIsCut(String description) throws IOException {}

    /// Decides about a transaction that has met damage, and so has done nothing.
    ///
    /// @return whether it keeps its place until a repair or another leader lets it succeed. No
    ///     further step is then made for callers
    default boolean tryHoldForRepair() {
        return false;
    }

    /// The features that all nodes have.
    default Features announcedByAll() {
        return Features.SUPPORTED;
    }

    /// Whether a feature is in use, or all nodes have it.
    default boolean mayUse(Features feature, EntryLog log) {
        return log.featuresInUse().containsAll(feature) || announcedByAll().containsAll(feature);
    }

    /// How many leases all nodes have room for, if this one has room for so many.
    default int leasesHeldMax(int hereMax) {
        return hereMax;
    }
}

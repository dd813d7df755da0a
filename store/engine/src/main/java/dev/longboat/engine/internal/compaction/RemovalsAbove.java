package dev.longboat.engine.internal.compaction;

import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.rows.Change;
import dev.longboat.rows.HistoryFilter;
import dev.longboat.rows.Reach;
import dev.longboat.rows.Removals;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/// Finds removals in a whole store for one merge, which sees only a part of it. Confined to the
/// store-compaction thread.
///
/// A merge must ask before it leaves out what is behind a version at the horizon: a row that is
/// merged elsewhere may have erased that version, and then the one behind it can be seen.
final class RemovalsAbove implements HistoryFilter.Above {
    private final TableSet whole;
    private final Reach reach;
    private final boolean hasRemovals;
    private final boolean areApplied;

    /// The key that was asked about last, and its removals.
    private byte[] lastKey = {};

    private Removals lastRemovals = new Removals();

    /// Only the merge of a long history leaves out what removals above it take away, because that
    /// costs a search for each key.
    RemovalsAbove(TableSet whole, Reach reach, Compaction.Reason reason) {
        this.whole = whole;
        this.reach = reach;
        this.hasRemovals = whole.hasRemovals();
        this.areApplied = reason == Compaction.Reason.LONG_HISTORY;
    }

    /// Returns the revision of a key's newest removal that reads must still look for; 0 when there
    /// is none. If damage hides this, there may be one, so the highest revision is returned and
    /// more rows stay.
    @Override
    public long newestRemoval(byte[] storedKey) throws IOException {
        try {
            return hasRemovals ? removalUpTo(storedKey, Long.MAX_VALUE) : 0;
        } catch (UnreadableException _) {
            return Long.MAX_VALUE;
        }
    }

    /// Considers only removals that have been flushed, because every read of the new tables knows
    /// those.
    @Override
    public boolean takesAway(byte[] storedKey, long revision) throws IOException {
        if (areApplied && !Arrays.equals(storedKey, lastKey)) {
            lastKey = storedKey.clone();
            lastRemovals = flushedRemovals(storedKey, revision);
        }
        return lastRemovals.cover(revision);
    }

    /// Follows the chain of a key's removals: each row names the newest one up to itself. A delete
    /// that hides everything older counts as a removal too.
    ///
    /// @param asked the newest revision about which the merge asks
    private Removals flushedRemovals(byte[] storedKey, long asked) throws IOException {
        Removals removals = new Removals();
        try {
            if (reach.limitsVersions()) {
                deleteAfter(storedKey, asked)
                        .ifPresent(delete -> removals.add(0, delete.at().revision() - 1));
            }
            long revision = removalUpTo(storedKey, whole.flushedRevision());
            for (; revision > 0; revision = removalUpTo(storedKey, revision - 1)) {
                if (find(storedKey, revision).orElse(null) instanceof Change.Removal removal) {
                    removals.add(removal);
                }
            }
        } catch (UnreadableException _) {
            // The rows of the removals that damage hides stay.
        }
        return removals;
    }

    /// Returns the newest flushed delete of a key, if it is newer than `revision`.
    private Optional<Change> deleteAfter(byte[] storedKey, long revision) throws IOException {
        Optional<Change> change = find(storedKey, whole.flushedRevision());
        while (change.isPresent() && change.get().at().revision() > revision) {
            if (change.get() instanceof Change.Delete) {
                return change;
            }
            change = find(storedKey, change.get().at().revision() - 1);
        }
        return Optional.empty();
    }

    private long removalUpTo(byte[] storedKey, long revision) throws IOException {
        return find(storedKey, revision)
                .map(change -> change.at().openRemoval())
                .orElse(0L);
    }

    private Optional<Change> find(byte[] storedKey, long revision) throws IOException {
        return UnreadableException.unlessDamaged(() -> whole.find(storedKey, revision));
    }
}

package dev.longboat.engine;

import dev.longboat.rows.Change;
import dev.longboat.rows.HistoryFilter;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/// Finds removals in a whole store for one merge, which sees only a part of it. Confined to the
/// store-compaction thread.
final class RemovalsAbove implements HistoryFilter.Above {
    private final TableSet whole;
    private final boolean hasRemovals;
    private final boolean areApplied;

    /// The key that was asked about last, and its newest removal.
    private byte[] lastKey = {};

    private Optional<Change.Removal> lastRemoval = Optional.empty();

    /// Only the merge of a long history leaves out what removals above it take away, because that
    /// costs a search for each key.
    RemovalsAbove(TableSet whole, Compaction.Reason reason) {
        this.whole = whole;
        this.hasRemovals = whole.hasRemovals();
        this.areApplied = hasRemovals && reason == Compaction.Reason.LONG_HISTORY;
    }

    /// Returns the revision of a key's newest removal that reads must still look for; 0 when there
    /// is none. If damage hides this, there may be one, so the highest revision is returned and
    /// more rows stay.
    @Override
    public long newestRemoval(byte[] storedKey) throws IOException {
        try {
            return hasRemovals
                    ? find(storedKey, Long.MAX_VALUE)
                            .map(change -> change.at().openRemoval())
                            .orElse(0L)
                    : 0;
        } catch (UnreadableException _) {
            return Long.MAX_VALUE;
        }
    }

    /// Considers only the newest removal of the key, and only once it has been flushed, because
    /// every read of the new tables then knows it.
    @Override
    public boolean takesAway(byte[] storedKey, long revision) throws IOException {
        if (areApplied && !Arrays.equals(storedKey, lastKey)) {
            lastKey = storedKey.clone();
            lastRemoval = flushedRemoval(storedKey);
        }
        return lastRemoval
                .filter(removal -> removal.from() <= revision && revision <= removal.to())
                .isPresent();
    }

    private Optional<Change.Removal> flushedRemoval(byte[] storedKey) throws IOException {
        long revision = newestRemoval(storedKey);
        if (revision == 0 || revision > whole.flushedRevision()) {
            return Optional.empty();
        }
        try {
            return find(storedKey, revision)
                    .filter(Change.Removal.class::isInstance)
                    .map(Change.Removal.class::cast);
        } catch (UnreadableException _) {
            return Optional.empty();
        }
    }

    private Optional<Change> find(byte[] storedKey, long revision) throws IOException {
        return UnreadableException.unlessDamaged(() -> whole.find(storedKey, revision));
    }
}

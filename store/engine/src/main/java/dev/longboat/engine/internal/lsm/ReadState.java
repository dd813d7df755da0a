package dev.longboat.engine.internal.lsm;

import dev.longboat.api.View;
import dev.longboat.manifest.Totals;
import dev.longboat.rows.Reach;
import dev.longboat.rows.VersionReader;

/// The state in which a read begins: an MVCC read view. Immutable. Lifetime: holds the table set,
/// and with it the files, until it is closed. Each `close` gives back one hold: the first, or one
/// from [TableSet#tryHold].
///
/// @param owner takes the set back
/// @param reach how far back the read can look; at least as recent as the merges of the set
/// @param totals the totals of all changes; at least as recent as the revision
public record ReadState(AppliedState owner, long revision, TableSet set, Reach reach, Totals totals)
        implements AutoCloseable {
    /// Returns to how many milliseconds the store knows a time, at best.
    long unitOf(long millis) {
        return reach.limitsVersions()
                ? TimeIndex.unitOf(millis, owner.corrections().highestSince(millis, totals.commitTime()))
                : 1;
    }

    /// Returns the beginning of the millisecond, second, minute or hour to which it knows a time.
    public long known(long millis) {
        return TimeIndex.floor(millis, unitOf(millis));
    }

    /// Returns a reader of what a view sees in this state.
    public VersionReader reader(View view) {
        return new VersionReader(set, reach, revision, view);
    }

    @Override
    public void close() {
        owner.release(set);
    }
}

package dev.longboat.engine.internal.compaction;

import dev.longboat.api.Key;
import dev.longboat.api.View;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.ClockCorrections;
import dev.longboat.engine.internal.lsm.LargeChanges;
import dev.longboat.engine.internal.lsm.Leases;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.TimeIndex;
import dev.longboat.rows.Change;
import dev.longboat.rows.DeadlineRows;
import dev.longboat.rows.FormerLease;
import dev.longboat.rows.HistoryFilter;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Reach;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Decides which of the store's own rows outlive a merge. For users' rows, [HistoryFilter] decides
/// this. The rows of each key come newest first. Confined to one thread.
final class OwnRows {
    /// Looks at the versions of users' keys. Damage counts as a yes.
    private record Holding(VersionReader reader) {
        /// Whether a key's newest version is attached to a lease.
        boolean holds(long lease, Key key) throws IOException {
            return UnreadableException.orIfDamaged(
                    () -> reader.find(key.stored())
                            .filter(put -> put.lease() == lease)
                            .isPresent(),
                    true);
        }

        /// Whether the history of a key still tells of a revision.
        boolean tells(byte[] storedKey, long revision) throws IOException {
            return UnreadableException.orIfDamaged(
                    () -> reader.changes(storedKey, revision + 1, 1).stream()
                            .anyMatch(change -> change.at().revision() == revision),
                    true);
        }
    }

    private final Reach reach;
    private final boolean bottom;
    private final Holding holding;
    private final Leases leases;
    private final long lastCommitTime;
    private final long realMillis;
    private final ClockCorrections corrections;
    private byte @Nullable [] last;

    /// The lease of the last of the [DeadlineRows].
    private long lastDeadlineOf = -1;

    /// The time of the last row of the [TimeIndex], rounded to the second, minute or hour to which
    /// it is known.
    private long lastKnown = -1;

    /// The newest time so far that is not above the horizon, held back until it is known whether a
    /// newer one follows. The horizon may lie within its second, so it must stay: it tells that the
    /// horizon had not been reached when this second began.
    private @Nullable Change held;

    private byte[] heldKey = {};

    /// @param bottom whether no older table holds a row of any of the keys
    /// @param whole all rows of the store, at least as new as those of the merge
    /// @param state tells the leases, the last commit time, and the corrections of the clock
    OwnRows(Reach reach, boolean bottom, RowSource whole, AppliedState state) {
        this.reach = reach;
        this.bottom = bottom;
        this.holding = new Holding(new VersionReader(whole, reach, Long.MAX_VALUE, View.NEWEST));
        this.leases = state.leases();
        this.lastCommitTime = state.commitTime();
        this.realMillis = state.leases().reading().realMillis();
        this.corrections = state.corrections();
    }

    /// Takes the next row, and passes it on if it stays.
    ///
    /// @param key in an array that must not be changed
    void row(byte[] key, Change change, HistoryFilter.Sink sink) throws IOException {
        if (TimeIndex.isKey(key) && corrections.voids(key, change.at().revision())) {
            return;
        }
        if (!TimeIndex.isKey(key)) {
            end(sink); // Some kinds of rows lie behind the times.
            if (stays(key, change)) {
                sink.row(key, change, false);
            }
        } else if (change.at().revision() > reach.horizon()) {
            end(sink);
            if (!reach.limitsVersions()) {
                sink.row(key, change, false);
            } else if (isKnownApart(key)) {
                sink.row(key, TimeIndex.thinned(change, lastCommitTime), false);
            }
        } else {
            held = change;
            heldKey = key;
        }
    }

    /// Passes on the row that is held back. To be called after the last row.
    void end(HistoryFilter.Sink sink) throws IOException {
        Change time = held;
        held = null;
        if (time != null) {
            sink.row(heldKey, time, false);
        }
    }

    private boolean stays(byte[] key, Change change) throws IOException {
        if (LargeChanges.isKey(key)) {
            return LargeChanges.isKept(change, reach, lastCommitTime);
        }
        if (DeadlineRows.isKey(key)) {
            return isCurrentDeadline(DeadlineRows.lease(key));
        }
        boolean newest = !Arrays.equals(key, last);
        last = key;
        if (NoteRow.isPartKey(key)) {
            return NoteRow.revisionIn(key) > reach.horizon();
        } else if (NoteRow.isKey(key)) {
            return newest && isNeeded(NoteRow.of(key, change), change.at());
        } else if (LeaseRows.isLeasedKey(key)) {
            return newest && holding.holds(LeaseRows.lease(key), LeaseRows.key(key));
        }
        boolean isSpent = FormerLease.isKey(key)
                ? !FormerLease.isNeeded(change, reach, realMillis, lastCommitTime)
                : change instanceof Change.Delete;
        return newest && !(bottom && isSpent);
    }

    private boolean isNeeded(NoteRow note, Moment stored) throws IOException {
        return note.isAboveHorizon(reach)
                && (!note.endsWithVersion(stored, reach, lastCommitTime)
                        || holding.tells(note.keys().prefix(), note.revision()));
    }

    private boolean isCurrentDeadline(long lease) {
        boolean newest = lease != lastDeadlineOf;
        lastDeadlineOf = lease;
        return newest && (lease == DeadlineRows.UPTIME || leases.mayExist(lease));
    }

    /// Whether a row of the [TimeIndex] is the first of its second, minute or hour.
    private boolean isKnownApart(byte[] key) {
        long known = TimeIndex.known(TimeIndex.millis(key), lastCommitTime);
        boolean first = known != lastKnown;
        lastKnown = known;
        return first;
    }
}

package dev.longboat.engine.internal.compaction;

import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.rows.PrefixTrim;
import dev.longboat.rows.Reach;
import dev.longboat.rows.TrimState;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Decides when rows below the horizon are merged away although they are too few for an ordinary
/// merge. They cost little space, but the first scan of their keys steps over them.
///
/// A round of such merges begins when the store is idle and they are a noticeable share of it. It
/// ends when nothing below the horizon of its beginning is left.
///
/// Confined to the store-compaction thread.
public final class EagerMerges {
    /// Fewer rows of garbage are never worth a round.
    private static final int GARBAGE_ROWS_MIN = 1000;

    /// In an idle store, a round begins when one row in this many may be garbage.
    private static final int IDLE_GARBAGE_SHARE = 64;

    /// A store is idle when it has been neither written nor trimmed for this long.
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final AppliedState state;
    private final Clock clock;

    /// The reach at the beginning of the round; unlimited between rounds.
    private Reach goal = Reach.UNLIMITED;

    /// Whether the memtable is still to be sealed for this round.
    private boolean needsSeal;

    /// Whether the goal still lacks the horizons of prefixes that this seal records.
    private boolean needsPrefixes;

    private long lastRevision;
    private long lastHorizon;
    private long changedNanos;

    /// The most rows of garbage since the last round. A round also finishes what ordinary merges
    /// have left of them.
    private long garbageMax;

    /// The id of the first table that this process has begun since the store drops deleted keys; 0
    /// while it does not.
    private long firstDroppingTable;

    /// Whether the store has kept deleted keys at some time since it was opened.
    private boolean hasKeptDeleted;

    public EagerMerges(AppliedState state, Clock clock) {
        this.state = state;
        this.clock = clock;
        this.hasKeptDeleted = !state.trimState().settings().dropsDeletedKeys();
    }

    /// Notes what has happened since the last step of the compaction, and begins a round if one is
    /// due.
    ///
    /// @param nextTable a number above the id of every table
    void observe(TableSet set, long nextTable) {
        Reach reach = state.reach();
        long horizon = reach.horizonMax();
        long now = clock.monotonicNanos();
        if (state.revision() != lastRevision || horizon != lastHorizon) {
            lastRevision = state.revision();
            lastHorizon = horizon;
            changedNanos = now;
        }

        if (goal.horizonMax() == 0 && horizon > 0 && isRoundDue(set, reach, now - changedNanos >= IDLE_NANOS)) {
            goal = reach;
            needsPrefixes = !reach.prefixes().isEmpty();
            needsSeal = needsPrefixes || set.active().shadowingUpTo(horizon) > 0;
        }
        if (!state.trimState().settings().dropsDeletedKeys()) {
            firstDroppingTable = 0;
            hasKeptDeleted = true;
        } else if (firstDroppingTable == 0) {
            firstDroppingTable = nextTable;
        }
    }

    private boolean isRoundDue(TableSet set, Reach reach, boolean isIdle) {
        long garbage = set.active().shadowingUpTo(reach.horizonMax()) + CompactionPicker.garbage(set.runs(), reach);
        long rows = set.active().count()
                + set.tables().stream().mapToLong(table -> table.entry().rows()).sum();
        garbageMax = Math.max(garbageMax, garbage);
        return garbageMax >= GARBAGE_ROWS_MIN && isIdle && garbageMax * IDLE_GARBAGE_SHARE >= rows;
    }

    /// The reach beyond which all garbage is to go now; unlimited between rounds.
    ///
    /// @param ofMerges the reach by which merges leave rows out now
    Reach goal(Reach ofMerges) {
        if (needsPrefixes) {
            needsPrefixes = false;
            goal = goal.withPrefixes(ofMerges.prefixes());
            garbageMax = 0;
        }
        return goal;
    }

    /// Returns true once in a round, if the memtable had rows below the horizon at its beginning.
    boolean takeSeal() {
        boolean seals = needsSeal;
        needsSeal = false;
        return seals;
    }

    /// Ends the round, if there is one.
    void end() {
        if (goal.horizonMax() > 0) {
            goal = Reach.UNLIMITED;
            garbageMax = 0;
        }
    }

    /// Whether a table may have been written before the store began to drop deleted keys. Nothing
    /// tells how many of its rows are the last ones of such keys, so it is written once more.
    boolean predatesDropping(LiveTable table, Reach reach) {
        TrimState trimState = state.trimState();
        boolean isOlder = table.id() < firstDroppingTable
                && trimState.droppedBelow() > 0
                && table.entry().horizon() <= trimState.droppedBelow();
        Predicate<PrefixTrim> isKept = each -> table.entry().revisionMin() < each.droppedBelow()
                && table.writtenWith().of(each.prefix().stored()).droppedBelow() == 0
                && table.rowsIn(each.keys()) > 0;
        return isOlder || (hasKeptDeleted && reach.prefixes().stream().anyMatch(isKept));
    }
}

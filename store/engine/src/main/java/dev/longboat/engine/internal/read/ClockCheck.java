package dev.longboat.engine.internal.read;

import dev.longboat.api.RevisionException;
import dev.longboat.engine.internal.base.CommitClock;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.TimeIndex;
import dev.longboat.engine.internal.lsm.WrongStamps;
import java.io.IOException;
import java.util.Optional;

/// Compares the time of the last commit with the wall clock. Commit times do not go back by
/// themselves, so after a clock that was ahead they stand still, and say nothing about when a
/// revision was made. The store cannot tell whether the clock was wrong then or is wrong now. Safe
/// for concurrent use.
public final class ClockCheck {
    /// The clocks of a cluster's nodes may differ by this much without harm.
    public static final long TOLERANCE_MILLIS = 5000;

    private final AppliedState state;
    private final CommitClock clock;
    private final long openedMonotonic;
    private final long openedRevision;
    private final long openedCommitTime;

    public ClockCheck(AppliedState state, CommitClock clock) {
        this.state = state;
        this.clock = clock;
        this.openedMonotonic = clock.monotonicMillis();
        this.openedRevision = state.revision();
        this.openedCommitTime = state.commitTime();
    }

    public CommitClock clock() {
        return clock;
    }

    /// Returns how far the last commit is ahead of the wall clock; 0 if that is of no account.
    public long aheadMillis() {
        long ahead = state.commitTime() - clock.wallMillis();
        return ahead > TOLERANCE_MILLIS ? ahead : 0;
    }

    /// Makes sure that the time index tells the truth about a time.
    ///
    /// @param next the first second with a commit from that time on
    /// @throws RevisionException when it may not
    void checkMapped(long millis, Optional<TimeIndex.Second> next, TableSet set) throws IOException {
        long revision = next.map(it -> it.mark().next()).orElse(state.revision());
        boolean isUnknown = next.isPresent()
                ? isBeforeACorrection(millis, next.get()) || isMisdated(millis, next.get(), set)
                : aheadMillis() > 0 && state.revision() > openedRevision && state.commitTime() == openedCommitTime;
        if (isUnknown) {
            throw new RevisionException(
                    RevisionException.Reason.LOST,
                    revision - 1,
                    revision,
                    "the revision of that time is not known, because commits were stamped by a wrong clock; name a revision instead"
                            + (aheadMillis() > 0 ? ", and see lbclient clock" : ""));
        }
    }

    private boolean isBeforeACorrection(long millis, TimeIndex.Second next) {
        return state.corrections().isAt(next.mark().next())
                && millis < next.time().toEpochMilli();
    }

    /// Whether a commit claims a time that had not come when it was made. A time in the future can
    /// only be meant as a stamp, and is taken as one.
    private boolean isMisdated(long millis, TimeIndex.Second next, TableSet set) throws IOException {
        long now = clock.wallMillis();
        long revision = next.mark().next();
        long latest = Math.min(
                revision <= openedRevision ? now - (clock.monotonicMillis() - openedMonotonic) : now,
                WrongStamps.latestMillisOf(revision, set));
        return millis <= now + TOLERANCE_MILLIS && next.time().toEpochMilli() > latest + TOLERANCE_MILLIS;
    }
}

package dev.longboat.api;

import java.time.Instant;

/// The revision that was the newest at a time. Immutable.
///
/// A store knows the millisecond of each commit. It knows only the second for commits of releases
/// before 2.0. If it keeps only some versions, it knows the second after an hour, the minute after
/// a day, and the hour after two months. Such a time may mean any of several revisions.
///
/// @param revision the newest one that was certainly committed by then
/// @param revisionMax the newest one that may have been; the same if the time is exact
/// @param time that which was asked for if it is exact, and otherwise when `revision` was committed
public record PointInTime(long revision, long revisionMax, Instant time) {
    /// Whether the time means one revision.
    public boolean isExact() {
        return revision == revisionMax;
    }

    /// Returns the one revision that the time means.
    ///
    /// @throws RevisionException when it may mean several; it names the first and the last
    public long exactRevision() {
        if (!isExact()) {
            throw new RevisionException(
                    RevisionException.Reason.AMBIGUOUS,
                    revision,
                    revisionMax,
                    "the store has only coarse times of that moment, at which it was at one of the revisions from "
                            + revision + " to " + revisionMax + ": name a revision instead");
        }
        return revision;
    }
}

package dev.longboat.kube;

/// What has become of an object, as far as one storage knows. Immutable.
///
/// @param last its last version there
/// @param outlivesBackup whether the storage is a backup that still has it
/// @param endedInGap whether it vanished in a gap of a live copy
/// @param hasUncountedPods whether it is a Job whose status lacks Pods that have succeeded
record Outcome(Candidate last, boolean outlivesBackup, boolean endedInGap, boolean hasUncountedPods) {
    static Outcome in(Storage storage, Gaps gaps, Candidate last, long moment) {
        return new Outcome(
                last,
                last.outlives(storage),
                gaps.hideEndOf(storage, last),
                last.key().isIn("jobs") && FinishedWork.hasUncountedPods(storage, last, moment));
    }
}

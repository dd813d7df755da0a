package dev.longboat.concurrent;

/// What a [PendingJob] is doing. Immutable.
public enum JobStatus {
    /// It is free for the next worker.
    WAITING,
    /// Its last run by `startWorkers` has failed, and it waits for the end of its pause.
    PAUSED,
    /// A worker has claimed it.
    RUNNING
}

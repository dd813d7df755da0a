package dev.longboat.concurrent;

/// How many jobs of a [JobQueue] have each [JobStatus], and how many are set aside. Immutable.
///
/// @param waiting those that are free for the next worker
/// @param paused those that wait after a failure
/// @param running those that a worker has claimed
/// @param failed those that are set aside
public record JobCounts(long waiting, long paused, long running, long failed) {}

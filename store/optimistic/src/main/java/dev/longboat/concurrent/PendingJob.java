package dev.longboat.concurrent;

/// A job that is neither finished nor set aside. Immutable.
///
/// @param id for [JobQueue#cancel] and [JobQueue#resume]
/// @param status what it was doing when it was listed
/// @param tries how many tries it has used, a running one included
/// @param reason why it has to run again, or why a worker cannot decode it; otherwise empty
/// @param bytes a copy of the job as it is stored, for [Codec#decode], which may refuse it
public record PendingJob(String id, JobStatus status, int tries, String reason, byte[] bytes) {}

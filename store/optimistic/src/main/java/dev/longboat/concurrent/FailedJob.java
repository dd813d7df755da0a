package dev.longboat.concurrent;

/// A job that its [JobQueue] has set aside. Immutable.
///
/// @param id for [JobQueue#retry] and [JobQueue#discard]
/// @param tries how often it was claimed
/// @param reason why its last try has failed
/// @param bytes a copy of the job as it is stored, for [Codec#decode], which may refuse it
public record FailedJob(String id, int tries, String reason, byte[] bytes) {}

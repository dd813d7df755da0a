package dev.longboat.concurrent;

/// A job of a [JobQueue] that this process has claimed, under a lease that is renewed until the job
/// is finished, failed or closed. Safe for concurrent use.
public interface ClaimedJob<T> extends AutoCloseable {
    /// Returns the id, which is the same in each try. Other systems can tell a repetition by it.
    String id();

    /// Returns what was added to the queue.
    T value();

    /// Returns the number of this try, from 1. Only failures and crashes use up a try.
    int tries();

    /// Returns whether the claim holds as far as this process knows. Does not ask the store.
    boolean isHeld();

    /// Removes the job from its queue. Inside a transaction, this is a part of it, and that commits
    /// only while the claim holds.
    ///
    /// @throws JobLostException if the claim is lost or has ended
    default void finish() {
        finish(() -> {});
    }

    /// Like [#finish()], in one transaction with what a block writes to maps and queues. As in
    /// [TypedStore#atomically], the block may run several times. If it throws, the claim stays.
    void finish(Runnable results);

    /// Fails this try, and sets the job aside if it was the last. Otherwise, with `claim` and
    /// `runNext`, the job is free at once and keeps its place; with `startWorkers` it pauses.
    ///
    /// The try does not count if `finish` has found the store away or full. With `claim` and
    /// `runNext`, it also does not count while the thread's interrupt flag is set.
    ///
    /// @param reason its first 1,000 characters are kept
    /// @throws JobLostException if the claim is lost or has ended
    void fail(String reason);

    /// Fails the job unless the claim has ended. If the store cannot be told now, that is done in
    /// the background.
    ///
    /// @throws IllegalStateException inside a transaction, which may yet finish the job
    @Override
    void close();
}

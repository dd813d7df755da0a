package dev.longboat.concurrent;

import dev.longboat.api.Condition;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// A lock that this process has taken: a key with a lease, which is renewed until the lock is
/// closed. It is not reentrant, and any thread may close it. Safe for concurrent use.
///
/// The lock is lost if the store cannot be reached for its time to live, if somebody changes its
/// key, or if its store or client is closed. A process can also be paused just after it has seen
/// that the lock is held. So guard changes of the store by [#requireHeld], and those of other
/// systems by [#token].
public interface FencedLock extends AutoCloseable {
    /// How long a lock outlives a holder who has died, by default.
    Duration TTL_DEFAULT = Duration.ofSeconds(10);

    /// Returns the fencing token, which is higher for each later holder. It is the revision of the
    /// lock's key. Another system should refuse a token below the highest that it has seen.
    long token();

    /// Returns whether the lock is held as far as this process knows. Does not ask the store.
    boolean isHeld();

    /// Waits for some time, or until the lock is lost or closed, and returns [#isHeld].
    boolean isHeldAfter(Duration wait) throws InterruptedException;

    /// Returns the condition that holds only while the store counts this lock as held. It guards a
    /// `commit` as [#requireHeld] guards a function.
    Condition condition();

    /// Asks the store whether the lock is held. A transaction that calls this commits only if the
    /// lock is still held at its commit.
    ///
    /// @throws LockLostException if the lock is lost or closed
    void requireHeld();

    /// Returns a future that completes when the lock is lost, and never if it is closed first.
    /// What depends on it runs on a thread of its own, and may block.
    CompletableFuture<LockLostException> lost();

    /// Releases the lock, and never that of a later holder. If the store cannot be told, this
    /// throws, and the lock is free after its time to live.
    ///
    /// Inside a transaction that has written, or that the lock guards by [#requireHeld] or
    /// [#condition], it is released when the transaction ends, in whichever way; otherwise at once.
    @Override
    void close();
}

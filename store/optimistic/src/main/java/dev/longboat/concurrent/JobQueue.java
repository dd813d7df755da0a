package dev.longboat.concurrent;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// A durable work queue. A job stays in the store until a worker has finished it. Safe for
/// concurrent use.
///
/// ```java
/// JobQueue<String> mails = store.queue("mail/", Codec.TEXT);
/// mails.add("ada@example.org");
/// mails.runNext(Duration.ofSeconds(30), job -> send(job.value()));
/// ```
///
/// A job runs again if its worker fails or dies, but only one worker can finish it. So what is
/// written with [ClaimedJob#finish(Runnable)] is stored exactly once. Jobs are handed out by the
/// time at which they were added, but workers who compete may take them out of order.
public interface JobQueue<T> {
    /// How often a job is tried before it is set aside, by default.
    int TRIES_DEFAULT = 5;

    /// Adds a job, and returns its id. Inside a transaction, this is a part of it.
    String add(T job);

    /// Claims the oldest job that no worker has, and waits up to `timeout` for one, without
    /// polling. The caller must close it. A job that the codec refuses is set aside on the way.
    ///
    /// @throws InterruptedException only if nothing was claimed
    /// @throws IllegalStateException inside a transaction
    Optional<ClaimedJob<T>> claim(Duration timeout) throws InterruptedException;

    /// Claims a job, runs a handler on it, and finishes it unless the handler has ended it. An
    /// exception of the handler fails this try, and is logged; so is the loss of the job. The try
    /// also fails if the handler returns after a `finish` or `fail` that was not committed.
    ///
    /// After a failed try the worker backs off: for 0.4 seconds, doubled with each try of the job
    /// up to ten. It keeps the job meanwhile, unless the handler has called `fail`. After a job's
    /// last try it pauses as after the first. `timeout` also limits the pause, down to 50 ms.
    ///
    /// @return false if no job came within `timeout`
    /// @throws InterruptedException also if an interrupt ends the pause or fails the handler. A try
    ///     that it fails does not count.
    boolean runNext(Duration timeout, JobHandler<T> handler) throws InterruptedException;

    /// Counts the jobs that wait or run.
    long size();

    /// Returns the jobs that were set aside, oldest first. The stream needs no closing.
    Stream<FailedJob> failed();

    /// Gives a job that was set aside all its tries again; false if there is no such job.
    boolean retry(String id);

    /// Deletes a job that was set aside; false if there is no such job.
    boolean discard(String id);

    /// Returns this queue for workers who set a job aside after so many tries, from 1.
    JobQueue<T> withTries(int triesMax);

    /// Returns this queue for workers whose claims outlive their death by `ttl`, and not by ten
    /// seconds. It does not limit how long a job may take.
    ///
    /// @throws IllegalArgumentException below 100 ms, which leaves no time to renew the lease
    JobQueue<T> withLease(Duration ttl);

    /// The work on a job.
    @FunctionalInterface
    interface JobHandler<T> {
        /// Does the work, outside of any transaction.
        void handle(ClaimedJob<T> job) throws Exception;
    }
}

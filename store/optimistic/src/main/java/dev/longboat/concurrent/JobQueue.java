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
/// JobWorkers workers = mails.startWorkers(4, job -> send(job.value()));
/// ```
///
/// A job runs again if its worker fails or dies, but only one worker can finish it. So what is
/// written with [ClaimedJob#finish(Runnable)] is stored exactly once. Jobs are handed out by the
/// time at which they were added, but workers who compete may take them out of order.
///
/// With [#claim] and [#runNext], a job that fails keeps its place until it is finished or set
/// aside. With [#startWorkers] it pauses, and later jobs overtake it.
///
/// Failures and crashes cost a job a try. An interrupted worker, a store that is away or full, and
/// a codec that refuses the job do not. Nor does a shutdown or the store's close; but `claim` and
/// `runNext` excuse only three of those, so that a job which hangs is set aside in the end. Jobs of
/// a queue that were in two crashes in a row take turns, so that only the cause is set aside.
public interface JobQueue<T> {
    /// How often [#claim] and [#runNext] try a job before they set it aside, by default.
    int TRIES_DEFAULT = 5;

    /// Adds a job, and returns its id. Inside a transaction, this is a part of it.
    String add(T job);

    /// Starts so many workers with the defaults of [WorkerOptions]. The caller must close them.
    default JobWorkers startWorkers(int workers, JobHandler<T> handler) {
        return startWorkers(WorkerOptions.of(workers), handler);
    }

    /// Starts threads that run a handler on each job, and finish the job unless the handler has
    /// ended it. They outlive a store that is away and all that the handler throws, and log both.
    ///
    /// A job that fails pauses, while its worker goes on. Unless [#withTries] says otherwise, it is
    /// set aside after 20 tries, which take about an hour, or after five crashes in a row.
    ///
    /// @throws IllegalStateException inside a transaction
    JobWorkers startWorkers(WorkerOptions options, JobHandler<T> handler);

    /// Claims the oldest job that is free, and waits up to `timeout` for one, without polling. The
    /// caller must close it. A job that the codec refuses is left to other workers for 15 minutes,
    /// and then set aside; at once, if the timeout is zero and this JVM has added it.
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
    /// last try it pauses as after the first. `timeout` also limits the pause, down to 50 ms,
    /// unless the store has been away or full for more runs than the job has tries.
    ///
    /// @return false if no job came within `timeout`
    /// @throws InterruptedException also if an interrupt ends the pause or fails the handler. A try
    ///     that it fails does not count.
    boolean runNext(Duration timeout, JobHandler<T> handler) throws InterruptedException;

    /// Counts the jobs that wait, pause or run.
    long size();

    /// Counts the jobs by their status. It reads the state of each, so [#size] is cheaper. A job
    /// that is set aside meanwhile may count twice.
    JobCounts counts();

    /// Returns the jobs that wait, pause or run, oldest first. The stream needs no closing.
    Stream<PendingJob> pending();

    /// Deletes a job that waits or pauses; false if it runs, is set aside, or does not exist.
    /// Inside a transaction, this is a part of it.
    boolean cancel(String id);

    /// Ends the pause of a job, which keeps its count of tries; false if no such job pauses.
    boolean resume(String id);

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

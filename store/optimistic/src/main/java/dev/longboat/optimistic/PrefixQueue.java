package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.FAILED;
import static dev.longboat.optimistic.QueueLayout.JOB;
import static dev.longboat.optimistic.QueueLayout.OPEN;

import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FailedJob;
import dev.longboat.concurrent.JobCounts;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobStatus;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.PendingJob;
import dev.longboat.concurrent.WorkerOptions;
import dev.longboat.optimistic.GroupCommitDriver.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The keys of a [QueueLayout] as a queue, with the settings of its workers. Safe for concurrent
/// use.
///
/// @param tries empty for the default of each call
record PrefixQueue<T>(
        JobClaims claims, QueueLayout layout, Codec<T> codec, SearchHints hints, OptionalInt tries, Duration ttl)
        implements JobQueue<T> {
    static final System.Logger LOGGER = System.getLogger(JobQueue.class.getPackageName());

    private static final Duration TTL_MIN = Duration.ofMillis(100);
    private static final int CAUSES_MAX = 20;

    /// A longer job has a commit of its own, so that it holds up no other.
    private static final int SHARING_BYTES_MAX = 4096;

    PrefixQueue {
        if (tries.orElse(1) < 1) {
            throw new IllegalArgumentException("a job has at least 1 try, not " + tries.orElseThrow());
        } else if (ttl.compareTo(TTL_MIN) < 0) {
            throw new IllegalArgumentException("the lease of a job is at least " + TTL_MIN.toMillis() + " ms, not "
                    + ttl + ": a shorter one would end before it is renewed");
        }
    }

    StorePort port() {
        return claims.port;
    }

    @Override
    public String add(T job) {
        byte[] bytes = Objects.requireNonNull(
                codec.encode(Objects.requireNonNull(job, "the job is null")), "the codec has returned null");
        String id = JobOrderDriver.nextId();
        List<Write> writes = List.of(layout.put(JOB, id, bytes), layout.put(OPEN, id, JobState.NEW.encode()));
        Transactor transactor = port().transactor();
        if (transactor.isRunning() || transactor.changes().isNoting() || bytes.length > SHARING_BYTES_MAX) {
            return port().transact(attempt -> {
                writes.forEach(attempt::write);
                return id;
            });
        }
        Part add = new Part(writes.getFirst().key(), List.of(), writes);
        claims.additions.commit(true, List.of(add));
        var unused = add.succeeded();
        return id;
    }

    @Override
    public Optional<ClaimedJob<T>> claim(Duration timeout) throws InterruptedException {
        return claims.claim(this, RetryPolicy.ofLoop(tries, timeout), timeout).map(job -> job);
    }

    @Override
    public JobWorkers startWorkers(WorkerOptions options, JobHandler<T> handler) {
        Objects.requireNonNull(options, "the options are null");
        Objects.requireNonNull(handler, "the handler is null");
        if (port().transactor().isRunning()) {
            throw new IllegalStateException(
                    "a transaction may run again, so start the workers of " + this + " outside it");
        }
        return new WorkersDriver<>(this, options, handler).start();
    }

    @Override
    public boolean runNext(Duration timeout, JobHandler<T> handler) throws InterruptedException {
        Objects.requireNonNull(handler, "the handler is null");
        Optional<LeasedJob<T>> claimed = claims.claim(this, RetryPolicy.ofLoop(tries, timeout), timeout);
        if (claimed.isEmpty()) {
            return false;
        }
        LeasedJob<T> job = claimed.get();
        try {
            handler.handle(job);
            job.conclude();
        } catch (Error e) {
            job.close(reasonOf(e));
            throw e;
        } catch (Throwable e) {
            if (Thread.interrupted() || isInterrupt(e)) {
                job.release();
                throw e instanceof InterruptedException same
                        ? same
                        : (InterruptedException) new InterruptedException("interrupted in " + job).initCause(e);
            }
            job.conclude(e);
        }
        job.backOff();
        return true;
    }

    static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(CAUSES_MAX);
    }

    /// Looks through wrappers, except those that carry the failure of another thread.
    private static boolean isInterrupt(Throwable failure) {
        return causes(failure)
                .takeWhile(cause -> !(cause instanceof ExecutionException || cause instanceof CompletionException))
                .anyMatch(InterruptedException.class::isInstance);
    }

    static String reasonOf(Throwable failure) {
        String text = failure.toString();
        Throwable cause = failure.getCause();
        return cause == null || text.contains(cause.toString()) ? text : text + ", caused by " + cause;
    }

    /// Leaves out the reason, which may quote the job.
    void logSetAside(String id) {
        warn(id, "is set aside; failed() lists it with the reason");
    }

    void warn(String id, String what) {
        LOGGER.log(System.Logger.Level.WARNING, shown(id) + " " + what);
    }

    void logThrown(LeasedJob<T> job, Throwable failure) {
        String excuse = job.isDeferred() ? ", and does not count, because a store is away or full" : "";
        LOGGER.log(System.Logger.Level.WARNING, "try " + job.tries() + " of " + job + " has thrown" + excuse, failure);
    }

    String shown(String id) {
        return "the job " + id + " of the queue " + layout.prefix();
    }

    /// Counts the failed jobs first, so that one which is set aside meanwhile hides no other.
    @Override
    public long size() {
        long failed = folder(FAILED).count();
        return Math.max(0, folder(JOB).count() - failed);
    }

    @Override
    public JobCounts counts() {
        Map<JobStatus, Long> open = new OpenJobs(port(), layout, "")
                .stream().collect(Collectors.groupingBy(OpenJobs.Job::status, Collectors.counting()));
        return new JobCounts(
                open.getOrDefault(JobStatus.WAITING, 0L),
                open.getOrDefault(JobStatus.PAUSED, 0L),
                open.getOrDefault(JobStatus.RUNNING, 0L),
                folder(FAILED).count());
    }

    @Override
    public Stream<PendingJob> pending() {
        return new OpenJobs(port(), layout, "").stream().flatMap(this::described);
    }

    private Stream<PendingJob> described(OpenJobs.Job job) {
        JobState state = job.state();
        String reason = job.status() == JobStatus.RUNNING ? "" : state.explanation();
        return Stream.ofNullable(folder(JOB).get(layout.key(JOB, job.id())))
                .map(bytes -> new PendingJob(job.id(), job.status(), state.tries(), reason, bytes.clone()));
    }

    @Override
    public boolean cancel(String id) {
        return QueueLayout.ID.matcher(id).matches()
                && port().transact(attempt -> {
                    boolean isFree = attempt.getForUpdate(layout.key(OPEN, id)).isPresent()
                            && isPause(attempt, id).orElse(true);
                    if (isFree) {
                        layout.remove(id).forEach(attempt::write);
                    }
                    return isFree;
                });
    }

    @Override
    public boolean resume(String id) {
        return QueueLayout.ID.matcher(id).matches()
                && port().transact(attempt -> {
                    boolean isPaused = isPause(attempt, id).orElse(false);
                    if (isPaused) {
                        attempt.write(new Write.Delete(layout.claimKey(id)));
                        attempt.afterCommit(hints::closeShortcut);
                    }
                    return isPaused;
                });
    }

    /// Returns whether the claim of a job is a pause; empty if it has none.
    private Optional<Boolean> isPause(Attempt attempt, String id) {
        return attempt.get(layout.claimKey(id))
                .map(claim -> JobPause.decode(claim.value().bytes()).isPresent());
    }

    @Override
    public Stream<FailedJob> failed() {
        return folder(FAILED).stream().flatMap(row -> {
            String id = layout.name(FAILED, row.key());
            JobState state = JobState.decode(row.value());
            return Stream.ofNullable(folder(JOB).get(layout.key(JOB, id)))
                    .map(bytes -> new FailedJob(id, state.tries(), state.reason(), bytes.clone()));
        });
    }

    private Selection folder(String name) {
        return new Selection(port(), layout.span(name));
    }

    @Override
    public boolean retry(String id) {
        return removeFailed(id, layout.put(OPEN, id, JobState.NEW.encode()));
    }

    @Override
    public boolean discard(String id) {
        return removeFailed(id, layout.delete(JOB, id));
    }

    private boolean removeFailed(String id, Write also) {
        return port().transact(attempt -> {
            boolean exists = attempt.getForUpdate(layout.key(FAILED, id)).isPresent();
            if (exists) {
                attempt.write(layout.delete(FAILED, id));
                attempt.write(also);
                attempt.afterCommit(hints::closeShortcut);
            }
            return exists;
        });
    }

    @Override
    public JobQueue<T> withTries(int triesMax) {
        return new PrefixQueue<>(claims, layout, codec, hints, OptionalInt.of(triesMax), ttl);
    }

    @Override
    public JobQueue<T> withLease(Duration time) {
        return new PrefixQueue<>(claims, layout, codec, hints, tries, time);
    }

    @Override
    public String toString() {
        return "the queue " + layout.prefix();
    }
}

package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.FAILED;
import static dev.longboat.optimistic.QueueLayout.JOB;
import static dev.longboat.optimistic.QueueLayout.OPEN;

import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FailedJob;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.optimistic.QueueLayout.State;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The keys of a [QueueLayout] as a queue, with the settings of its workers. Immutable.
record PrefixQueue<P, T>(
        StorePort<P> port, JobClaims<P> claims, QueueLayout layout, Codec<T> codec, int triesMax, Duration ttl)
        implements JobQueue<T> {
    private static final System.Logger LOGGER = System.getLogger(JobQueue.class.getPackageName());
    private static final Duration TTL_MIN = Duration.ofMillis(100);
    private static final long BACKOFF_MILLIS_MIN = 50;
    private static final long BACKOFF_MILLIS_FIRST = 400;
    private static final long BACKOFF_MILLIS_MAX = 10_000;
    private static final int CAUSES_MAX = 20;

    PrefixQueue {
        if (triesMax < 1) {
            throw new IllegalArgumentException("a job has at least 1 try, not " + triesMax);
        } else if (ttl.compareTo(TTL_MIN) < 0) {
            throw new IllegalArgumentException("the lease of a job is at least " + TTL_MIN.toMillis() + " ms, not "
                    + ttl + ": a shorter one would end before it is renewed");
        }
    }

    @Override
    public String add(T job) {
        byte[] bytes = Objects.requireNonNull(
                codec.encode(Objects.requireNonNull(job, "the job is null")), "the codec has returned null");
        String id = JobOrderDriver.nextId();
        return port.transact(attempt -> {
            attempt.write(layout.put(JOB, id, bytes));
            attempt.write(layout.put(OPEN, id, State.NEW.encode()));
            return id;
        });
    }

    @Override
    public Optional<ClaimedJob<T>> claim(Duration timeout) throws InterruptedException {
        return claims.claim(this, timeout).map(job -> job);
    }

    @Override
    public boolean runNext(Duration timeout, JobHandler<T> handler) throws InterruptedException {
        Objects.requireNonNull(handler, "the handler is null");
        Optional<LeasedJob<P, T>> claimed = claims.claim(this, timeout);
        if (claimed.isEmpty()) {
            return false;
        }
        LeasedJob<P, T> job = claimed.get();
        String reason = "its handler has returned, although its finish or fail was not committed";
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
            LOGGER.log(System.Logger.Level.WARNING, "try " + job.tries() + " of " + job + " has thrown", e);
            reason = reasonOf(e);
        }
        if (!job.isFinished()) {
            backOff(job, reason, timeout);
        }
        return true;
    }

    /// Keeps the claim during the pause, or idle workers would use up the job's tries at once.
    private void backOff(LeasedJob<P, T> job, String reason, Duration timeout) throws InterruptedException {
        boolean isLast = job.tries() >= triesMax;
        if (isLast || Thread.currentThread().isInterrupted()) {
            job.close(reason);
        }
        try {
            job.pause(backoffMillis(isLast ? 1 : job.tries(), timeout));
        } finally {
            job.close(reason);
        }
    }

    static long backoffMillis(int tries, Duration timeout) {
        long limit = Math.clamp(TimeUnit.MILLISECONDS.convert(timeout), BACKOFF_MILLIS_MIN, BACKOFF_MILLIS_MAX);
        return Math.min(limit, BACKOFF_MILLIS_FIRST << Math.min(tries - 1, Integer.SIZE));
    }

    /// Looks through wrappers, except those that carry the failure of another thread.
    private static boolean isInterrupt(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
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
        LOGGER.log(System.Logger.Level.WARNING, shown(id) + " is set aside; failed() lists it with the reason");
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
    public Stream<FailedJob> failed() {
        return folder(FAILED).stream().flatMap(row -> {
            String id = layout.name(FAILED, row.key());
            State state = State.decode(row.value());
            byte[] bytes = folder(JOB).get(layout.key(JOB, id));
            return bytes == null
                    ? Stream.empty()
                    : Stream.of(new FailedJob(id, state.tries(), state.reason(), bytes.clone()));
        });
    }

    private Selection<P> folder(String name) {
        return new Selection<>(port, layout.span(name), false, 0);
    }

    @Override
    public boolean retry(String id) {
        return removeFailed(id, layout.put(OPEN, id, State.NEW.encode()));
    }

    @Override
    public boolean discard(String id) {
        return removeFailed(id, layout.delete(JOB, id));
    }

    private boolean removeFailed(String id, Write also) {
        return port.transact(attempt -> {
            boolean exists = attempt.getForUpdate(layout.key(FAILED, id)).isPresent();
            if (exists) {
                attempt.write(layout.delete(FAILED, id));
                attempt.write(also);
            }
            return exists;
        });
    }

    @Override
    public JobQueue<T> withTries(int tries) {
        return new PrefixQueue<>(port, claims, layout, codec, tries, ttl);
    }

    @Override
    public JobQueue<T> withLease(Duration time) {
        return new PrefixQueue<>(port, claims, layout, codec, triesMax, time);
    }

    @Override
    public String toString() {
        return "the queue " + layout.prefix();
    }
}

package dev.longboat.optimistic;

import static dev.longboat.optimistic.PrefixQueue.LOGGER;

import dev.longboat.concurrent.JobQueue.JobHandler;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.WorkerOptions;
import dev.longboat.optimistic.GroupCommitDriver.Part;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// The workers of one call of `startWorkers`. Safe for concurrent use.
///
/// Each `job-worker` claims a job, lets a `job-handler` thread run it, and ends the try. So nothing
/// that a handler throws, and no handler that hangs, takes a worker away.
final class WorkersDriver<T> implements JobWorkers {
    private static final Duration CLAIM_WAIT = Duration.ofSeconds(30);
    private static final Duration INTERRUPT_WAIT = Duration.ofSeconds(1);
    private static final Duration RELEASE_WAIT = Duration.ofSeconds(5);
    private static final long REST_MILLIS = 1000;
    private static final int HUNG_HANDLERS_MAX = 100;
    private static final int LEASES = 2;

    private final PrefixQueue<T> queue;
    private final WorkerOptions options;
    private final RetryPolicy policy;
    private final JobHandler<T> handler;
    private final CountDownLatch alive;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final ExecutorService handlers = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("job-handler-", 1).factory());
    private final Set<Thread> busyHandlers = ConcurrentHashMap.newKeySet();

    /// The running jobs, each with what its worker waits for.
    private final Map<LeasedJob<T>, CompletableFuture<Void>> running = new ConcurrentHashMap<>();

    /// The workers that have no job, and so may be interrupted. Guarded by this object's monitor.
    private final Set<Thread> idle = new HashSet<>();

    private final AtomicBoolean isTroubled = new AtomicBoolean();
    private volatile boolean isStopping;
    private volatile boolean isAborted;
    private volatile boolean hasCutShort;

    WorkersDriver(PrefixQueue<T> queue, WorkerOptions options, JobHandler<T> handler) {
        this.queue = queue;
        this.options = options;
        this.policy = RetryPolicy.ofWorkers(queue.tries(), options);
        this.handler = handler;
        this.alive = new CountDownLatch(options.workers());
    }

    JobWorkers start() {
        queue.claims().started(this);
        Thread.Builder threads = Thread.ofPlatform().daemon(false).name("job-worker-", 1);
        try {
            for (int i = 0; i < options.workers(); i++) {
                threads.start(this::work);
            }
        } catch (OutOfMemoryError e) { // The caller gets nothing by which to stop the others.
            abort();
            throw e;
        }
        return this;
    }

    /// A worker has two leases, because it claims a job in the commit that ends the last.
    private void work() {
        LeaseDriver leases = queue.claims().leases;
        try {
            boolean shouldRest = false;
            while (!isStopping) {
                try {
                    Optional<LeasedJob<T>> job = claim(shouldRest);
                    while (job.isPresent()) {
                        job = run(job.get());
                    }
                    shouldRest = false;
                } catch (InterruptedException | RuntimeException | Error e) {
                    shouldRest = true;
                    warnOnce(e);
                }
            }
        } finally {
            for (int i = 0; i < LEASES; i++) {
                leases.takeSpare(queue.ttl()).ifPresent(LeaseDriver.Held::abandon);
            }
            alive.countDown();
            if (alive.getCount() == 0) {
                handlers.shutdown();
                queue.claims().stopped(this);
                ended.complete(null);
            }
        }
    }

    private void warnOnce(Throwable failure) {
        try {
            if (!isStopping && !isTroubled.getAndSet(true)) {
                LOGGER.log(Level.WARNING, this + " cannot take jobs, and keep trying", failure);
            }
        } catch (OutOfMemoryError e) {
            // A handler has filled the heap, and will free it when it fails.
        }
    }

    private Optional<LeasedJob<T>> claim(boolean shouldRest) throws InterruptedException {
        synchronized (this) {
            if (isStopping) {
                return Optional.empty();
            }
            idle.add(Thread.currentThread());
        }
        try {
            queue.claims().rest(shouldRest ? REST_MILLIS : 0);
            if (hasTooManyHung()) {
                throw new IllegalStateException(HUNG_HANDLERS_MAX + " handlers hang beyond their time limit and ignore"
                        + " their interrupts: give the calls that they make a timeout");
            }
            Optional<LeasedJob<T>> job = queue.claims().claim(queue, policy, CLAIM_WAIT);
            if (isTroubled.getAndSet(false)) {
                LOGGER.log(Level.INFO, this + " take jobs again");
            }
            return job;
        } finally {
            synchronized (this) {
                idle.remove(Thread.currentThread());
                Thread.interrupted();
            }
        }
    }

    private boolean hasTooManyHung() {
        return busyHandlers.size() - running.size() >= HUNG_HANDLERS_MAX;
    }

    /// Returns the next job, if that was claimed with the end of this one.
    private Optional<LeasedJob<T>> run(LeasedJob<T> job) {
        CompletableFuture<Void> wakeUp = new CompletableFuture<>();
        try {
            running.put(job, wakeUp);
            return isStopping ? Optional.empty() : supervise(job, wakeUp);
        } finally {
            running.remove(job);
            job.release();
        }
    }

    private Optional<LeasedJob<T>> supervise(LeasedJob<T> job, CompletableFuture<Void> wakeUp) {
        CompletableFuture<Optional<Throwable>> outcome = new CompletableFuture<>();
        CompletableFuture<Void> returned = outcome.thenRun(() -> wakeUp.complete(null));
        Future<?> task = handlers.submit(() -> outcome.complete(handle(job)));
        options.timeLimit().ifPresentOrElse(limit -> Structures.await(List.of(wakeUp), limit), wakeUp::join);
        if (outcome.isDone()) {
            try {
                if (outcome.join().isEmpty() && job.isUntouched() && !isStopping && !hasTooManyHung()) {
                    return finishAndClaim(job);
                }
                outcome.join().ifPresentOrElse(job::conclude, job::conclude);
            } catch (RuntimeException e) {
                job.conclude(e);
            }
            return Optional.empty();
        }
        boolean isLate = !isAborted;
        String reason = isLate
                ? "it has run longer than its time limit of "
                        + TimeUnit.MILLISECONDS.convert(options.timeLimit().orElseThrow()) + " ms"
                : "its workers are stopped";
        job.revoke(reason);
        task.cancel(true);
        Structures.await(List.of(returned), INTERRUPT_WAIT);
        if (isLate) {
            job.close(reason);
            LOGGER.log(Level.WARNING, "try " + job.tries() + " of " + job + " is interrupted: " + reason);
        } else {
            hasCutShort = true;
        }
        return Optional.empty();
    }

    private Optional<LeasedJob<T>> finishAndClaim(LeasedJob<T> job) {
        Part end = job.beginFinish();
        Optional<LeasedJob<T>> next = Optional.empty();
        try (JobSearch<T> search = new JobSearch<>(queue, policy, new Countdown(Duration.ZERO))) {
            next = search.runWith(end);
        } catch (InterruptedException | RuntimeException | Error e) {
            // The end has an outcome of its own, and the next claim meets the failure if it lasts.
        }
        try {
            job.finishBy(end);
        } catch (RuntimeException | Error e) {
            next.ifPresent(LeasedJob::release);
            throw e;
        }
        return next;
    }

    private Optional<Throwable> handle(LeasedJob<T> job) {
        try {
            busyHandlers.add(Thread.currentThread());
            job.claim().runOnThisThread();
            handler.handle(job);
            return Optional.empty();
        } catch (Throwable e) {
            return Optional.of(e);
        } finally {
            busyHandlers.remove(Thread.currentThread());
        }
    }

    @Override
    public boolean stop(Duration grace) {
        long graceNanos = TimeUnit.NANOSECONDS.convert(grace);
        stopClaiming();
        if (busyHandlers.contains(Thread.currentThread())) {
            Thread.ofVirtual().name("job-stop").start(() -> stop(grace));
            return false;
        }
        try {
            // A handler in `System.exit` waits for the shutdown hook that is calling this.
            if (busyHandlers.stream().noneMatch(RunningJobsDriver::isInExit)
                    && alive.await(graceNanos, TimeUnit.NANOSECONDS)) {
                return !hasCutShort;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        abort();
        Structures.await(List.of(ended), RELEASE_WAIT);
        return ended.isDone() && !hasCutShort;
    }

    private synchronized void stopClaiming() {
        isStopping = true;
        idle.forEach(Thread::interrupt);
    }

    /// Tells the workers to give their jobs back and to end, and does not wait for that.
    void abort() {
        stopClaiming();
        isAborted = true;
        running.values().forEach(wakeUp -> wakeUp.complete(null));
    }

    @Override
    public String toString() {
        return "the workers of " + queue;
    }
}

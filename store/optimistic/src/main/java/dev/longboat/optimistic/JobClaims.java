package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.OPEN;

import dev.longboat.optimistic.OpenJobs.Job;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// What the workers of one store or client share. It repeats a [JobSearch] until that has claimed a
/// job (OC7). Safe for concurrent use.
final class JobClaims {
    private static final long PROBE_TTL_MILLIS = 100;
    private static final long REPORT_WAIT_MILLIS = 5000;

    final StorePort port;
    final LeaseDriver leases;

    /// The jobs that threads are claiming just now. The others try them last.
    final Set<String> contested = ConcurrentHashMap.newKeySet();

    private final Waiters waiters;
    private final Set<WorkersDriver<?>> workers = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);

    JobClaims(StorePort port, Waiters waiters, LeaseDriver leases) {
        this.port = port;
        this.waiters = waiters;
        this.leases = leases;
    }

    <T> Optional<LeasedJob<T>> claim(PrefixQueue<T> queue, RetryPolicy policy, Duration timeout)
            throws InterruptedException {
        Countdown countdown = new Countdown(timeout);
        AtomicBoolean wasLast = new AtomicBoolean();
        Optional<LeasedJob<T>> job = waiters.awaitOneOfMany(queue.layout().span(OPEN), queue.codec(), countdown, () -> {
            wasLast.set(countdown.isOver());
            return search(queue, policy, countdown);
        });
        // Only a search after the timeout trusts the clocks of other processes.
        return job.isPresent() || wasLast.get() ? job : claim(queue, policy, Duration.ZERO);
    }

    /// A claim with an unknown outcome can be made anew, because it is given up.
    private <T> Waiters.Try<LeasedJob<T>> search(PrefixQueue<T> queue, RetryPolicy policy, Countdown countdown) {
        do {
            try {
                if (policy.isLoop()) {
                    awaitReports(queue.layout());
                }
                Waiters.Try<LeasedJob<T>> tried = new JobSearch<>(queue, policy, countdown).run();
                if (tried.result().isEmpty()) {
                    leases.takeSpare(queue.ttl()).ifPresent(LeaseDriver.Held::abandon);
                }
                return tried;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                if (port.kindOf(e) != StorePort.FailureKind.OUTCOME_UNKNOWN || countdown.isOver()) {
                    throw e;
                }
            }
        } while (!Thread.currentThread().isInterrupted());
        throw port.failure(StorePort.Reason.INTERRUPTED, "interrupted while claiming a job");
    }

    /// Waits for the jobs that loops are giving back in the background, so that none is overtaken.
    private void awaitReports(QueueLayout layout) throws InterruptedException {
        for (ClaimDriver claim : own().filter(each -> !each.isRunning() && each.isOfLoop() && each.isOfQueue(layout))
                .toList()) {
            if (port.get(layout.claimKey(claim.id()), 0) != null) { // This throws while the store is away.
                try {
                    claim.settled().get(REPORT_WAIT_MILLIS, TimeUnit.MILLISECONDS);
                } catch (ExecutionException | TimeoutException e) {
                    return; // The job is free when its lease ends.
                }
            }
        }
    }

    /// Returns the state of a free job, with what could not yet be reported about its last try.
    JobState stateOf(Job job) {
        JobState stored = job.state();
        return stored.crashes() == 0
                ? stored
                : own().flatMap(claim -> claim.unreported(job).stream())
                        .findAny()
                        .orElse(stored);
    }

    private Stream<ClaimDriver> own() {
        return RunningJobsDriver.PROCESS.all().stream().filter(claim -> claim.isOf(this));
    }

    Optional<Long> commitIfUnchanged(QueueLayout layout, Job job, List<Write> writes) {
        ReadSet unchanged = new ReadSet();
        unchanged.add(layout.key(OPEN, job.id()), job.revision());
        unchanged.add(layout.claimKey(job.id()), job.claimRevision());
        return port.transactor().changes().apart(() -> port.commit(unchanged, 0, writes, false));
    }

    /// Whether the store is away or full for an ordinary put; false inside a transaction. Only a
    /// put can tell, because a worker may lack the right to ask.
    boolean refusesPuts(QueueLayout layout, String id) {
        try {
            port.transact(attempt -> {
                attempt.write(new Write.Put(layout.key(QueueLayout.PROBE, id), new byte[0], 0, PROBE_TTL_MILLIS));
                return true;
            });
            return false;
        } catch (RuntimeException e) {
            return port.isOutage(e);
        }
    }

    /// Sleeps, but not beyond the store's close. Returns whether the store is still open.
    boolean rest(long millis) throws InterruptedException {
        return !closed.await(millis, TimeUnit.MILLISECONDS);
    }

    boolean isClosed() {
        return closed.getCount() == 0;
    }

    void requireOpen() {
        if (isClosed()) {
            throw port.failure(StorePort.Reason.CLOSED, LeaseDriver.CLOSED);
        }
    }

    void started(WorkersDriver<?> driver) {
        workers.add(driver);
        requireOpen();
    }

    void stopped(WorkersDriver<?> driver) {
        workers.remove(driver);
    }

    /// Refuses further claims, and tells the workers to stop. The loss of their leases then gives
    /// the running jobs back, which completes the futures.
    List<CompletableFuture<Void>> close() {
        closed.countDown();
        workers.forEach(WorkersDriver::abort);
        return own().map(ClaimDriver::settled).toList();
    }
}

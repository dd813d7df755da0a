package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.OPEN;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.optimistic.GroupCommitDriver.Part;
import dev.longboat.optimistic.OpenJobs.Job;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// What the workers of one store or client share. It repeats a [JobSearch] until that has claimed a
/// job (OC7). Safe for concurrent use.
final class JobClaims {
    private static final long PROBE_TTL_MILLIS = 100;
    private static final long REPORT_WAIT_MILLIS = 5000;

    final StorePort port;
    final LeaseDriver leases;

    /// Claims and their ends share commits with each other only, because a full store has a
    /// reserve for them.
    final GroupCommitDriver commits;

    final GroupCommitDriver additions;

    /// The claims that have ended, of which the store has yet to be told.
    final Set<ClaimDriver> reporting = ConcurrentHashMap.newKeySet();

    /// The jobs that threads are claiming just now. The others pass them over.
    final Set<String> contested = ConcurrentHashMap.newKeySet();

    private final Waiters waiters;
    private final Set<WorkersDriver<?>> workers = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);

    JobClaims(StorePort port, Waiters waiters, LeaseDriver leases) {
        this.port = port;
        this.waiters = waiters;
        this.leases = leases;
        this.commits = new GroupCommitDriver(port);
        this.additions = new GroupCommitDriver(port);
    }

    <T> Optional<LeasedJob<T>> claim(PrefixQueue<T> queue, RetryPolicy policy, Duration timeout)
            throws InterruptedException {
        Countdown countdown = new Countdown(timeout);
        try (JobSearch<T> search = new JobSearch<>(queue, policy, countdown)) {
            Optional<LeasedJob<T>> job = waiters.awaitOneOfMany(
                    queue.layout().span(OPEN),
                    queue.codec(),
                    countdown,
                    () -> new Waiters.Try<>(run(search, queue, policy, countdown), 0, Countdown.ENDLESS),
                    () -> {
                        awaitReports(queue.layout(), policy);
                        return search.findOrWait();
                    });
            if (job.isPresent()) {
                return job;
            } else if (search.wasLast()) {
                leases.takeSpare(queue.ttl()).ifPresent(LeaseDriver.Held::abandon);
                return job;
            }
        }
        // Only a search after the timeout trusts the clocks of other processes.
        return claim(queue, policy, Duration.ZERO);
    }

    /// A claim with an unknown outcome can be made anew, because it is given up.
    private <T> Optional<LeasedJob<T>> run(
            JobSearch<T> search, PrefixQueue<T> queue, RetryPolicy policy, Countdown countdown)
            throws InterruptedException {
        while (true) {
            try {
                awaitReports(queue.layout(), policy);
                return search.run();
            } catch (RuntimeException e) {
                if (port.kindOf(e) != StorePort.FailureKind.OUTCOME_UNKNOWN || countdown.isOver()) {
                    throw e;
                } else if (Thread.interrupted()) {
                    throw new InterruptedException("interrupted while claiming a job");
                }
            }
        }
    }

    /// Waits for the jobs that loops are giving back in the background, so that none is overtaken.
    private void awaitReports(QueueLayout layout, RetryPolicy policy) throws InterruptedException {
        for (ClaimDriver claim : reporting) {
            if (policy.isLoop()
                    && claim.isOfLoop()
                    && claim.isOfQueue(layout)
                    && port.get(layout.claimKey(claim.id()), 0) != null) { // This throws while the store is away.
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
                : reporting.stream()
                        .flatMap(claim -> claim.unreported(job).stream())
                        .findAny()
                        .orElse(stored);
    }

    Optional<Long> commitIfUnchanged(QueueLayout layout, Job job, List<Write> writes) {
        return commitIfUnchanged(layout, job, writes, List.of());
    }

    /// @param along is sent in the same commit, and has an outcome of its own
    Optional<Long> commitIfUnchanged(QueueLayout layout, Job job, List<Write> writes, List<Part> along) {
        byte[] claim = layout.claimKey(job.id());
        Part change = new Part(
                claim,
                List.of(isAt(layout.key(OPEN, job.id()), job.revision()), isAt(claim, job.claimRevision())),
                writes);
        List<Part> parts = new ArrayList<>(along);
        parts.add(change);
        commits.commit(false, parts);
        return change.succeeded() ? Optional.of(change.revision()) : Optional.empty();
    }

    private static Condition isAt(byte[] key, long revision) {
        return Condition.on(Key.ofStored(key)).revision(Condition.Is.EQUAL, revision);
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
        return RunningJobsDriver.PROCESS.all().stream()
                .filter(claim -> claim.isOf(this))
                .map(ClaimDriver::settled)
                .toList();
    }
}

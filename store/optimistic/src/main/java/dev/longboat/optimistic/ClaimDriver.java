package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.OPEN;

import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.concurrent.Codec;
import dev.longboat.optimistic.GroupCommitDriver.Part;
import dev.longboat.optimistic.OpenJobs.Job;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// One claim of a job, from before its commit until the store knows how it has ended. Safe for
/// concurrent use.
///
/// The commit stores the try as a crash, because a dead worker can report nothing. If the claim
/// cannot be ended in the usual way although its process lives, the thread `job-report` corrects
/// that state as soon as the store answers, unless another worker has taken the job (OC8).
final class ClaimDriver {
    private static final long REPORT_AGAIN_MILLIS = 250;

    private final PrefixQueue<?> queue;
    private final JobClaims claims;
    private final Job job;
    private final JobState before;
    private final RetryPolicy policy;
    private final CompletableFuture<Void> sent = new CompletableFuture<>();
    private final CompletableFuture<Void> settled = new CompletableFuture<>();

    /// Whoever sets this disposes of the lease.
    private final AtomicBoolean isOver = new AtomicBoolean();

    private volatile LeaseDriver.@Nullable Held lease;
    private volatile @Nullable JobState unreported;
    private volatile @Nullable JobState concluded;
    private volatile Thread runner = Thread.currentThread();

    /// The revision of the commit; 0 if it is not known.
    private volatile long token;

    ClaimDriver(PrefixQueue<?> queue, Job job, JobState before, RetryPolicy policy) {
        this.queue = queue;
        this.claims = queue.claims();
        this.job = job;
        this.before = before;
        this.policy = policy;
    }

    String id() {
        return job.id();
    }

    /// Returns the job's state without this try.
    JobState before() {
        return before;
    }

    JobState during() {
        return before.claimed(policy.isLoop());
    }

    LeaseDriver.Held lease() {
        return Objects.requireNonNull(lease);
    }

    long token() {
        return token;
    }

    void runOnThisThread() {
        runner = Thread.currentThread();
    }

    boolean isOf(JobClaims owner) {
        return claims.equals(owner);
    }

    boolean isRunning() {
        return !isOver.get();
    }

    boolean isSuspect() {
        return policy.isSuspect(before);
    }

    boolean isOfLoop() {
        return policy.isLoop();
    }

    boolean isOfQueue(QueueLayout layout) {
        return queue.layout().prefix().equals(layout.prefix());
    }

    /// Whether this suspect has to wait for the turn of another. Where a program's own loop has one
    /// of them, that holds only within a queue, and a thread never waits for itself.
    boolean takesTurnsWith(ClaimDriver other) {
        boolean areRivals = isOfQueue(other.queue.layout()) && !runner.equals(other.runner);
        return other.isSuspect() && !supersedes(other) && (areRivals || !(isOfLoop() || other.isOfLoop()));
    }

    /// Whether the other is an earlier claim of the same job, which has not noticed its loss.
    private boolean supersedes(ClaimDriver other) {
        return id().equals(other.id()) && job.revision() > other.job.revision();
    }

    CompletableFuture<Void> settled() {
        return settled;
    }

    /// Returns the true state of a job that the store shows as this claim has left it.
    Optional<JobState> unreported(Job found) {
        return found.id().equals(id()) && found.revision() == token
                ? Optional.ofNullable(unreported)
                : Optional.empty();
    }

    /// Commits the claim; false if a rival was faster.
    ///
    /// @param along is sent in the same commit
    boolean acquire(List<Part> along) {
        try {
            commit(along);
            if (token == 0) {
                ended();
                return false;
            }
            lease().onLoss(this::lost);
            return true;
        } finally {
            withdraw();
        }
    }

    /// Forgets the claim unless it was, or may have been, committed.
    void withdraw() {
        sent.complete(null);
        if (token == 0 && isOver.compareAndSet(false, true)) {
            settle();
        }
    }

    private void commit(List<Part> along) {
        claims.requireOpen();
        Optional<LeaseDriver.Held> spare = claims.leases.takeSpare(queue.ttl());
        LeaseDriver.Held held = spare.orElseGet(() -> claims.leases.grant(queue.ttl()));
        lease = held;
        JobState state = RunningJobsDriver.isShuttingDown() ? before : during();
        List<Write> writes = List.of(
                queue.layout().put(OPEN, id(), state.encode()),
                new Write.Put(queue.layout().claimKey(id()), Codec.TEXT.encode(claims.port.holder()), held.id(), 0));
        try {
            token = claims.commitIfUnchanged(queue.layout(), job, writes, along).orElse(0L);
        } catch (RuntimeException e) {
            StorePort.FailureKind kind = claims.port.kindOf(e);
            if (kind == StorePort.FailureKind.OUTCOME_UNKNOWN) {
                giveUp(before, 0);
                throw e;
            }
            held.abandon();
            if (spare.isEmpty() || kind == StorePort.FailureKind.UNAVAILABLE) {
                throw e;
            }
            commit(List.of()); // The spare one may have been revoked.
        }
    }

    /// Is told that the lease certainly has no key.
    void ended() {
        if (isOver.compareAndSet(false, true)) {
            lease().recycle();
            settle();
        }
    }

    /// Is told that the claim does not hold. That costs no try if the store was away or is closed.
    void lost() {
        if (isRunning() && lease().loss().isPresent() && !lease().hasEnded()) {
            giveUp(claims.isClosed() ? stopped() : refunded(), 0);
        } else if (isOver.compareAndSet(false, true)) {
            lease().abandon();
            settle();
        }
    }

    /// Is told how the try has failed, although the claim stays for now.
    void concluded(JobState state) {
        concluded = state;
    }

    /// Returns the state for a try that was cut short.
    JobState refunded() {
        return cutShort(false);
    }

    /// Like [#refunded], if the process ends or the store is closed under the claim. A loop has no
    /// time limit, so that is also how a job ends that hangs, and such a job must use up its tries.
    private JobState stopped() {
        return cutShort(policy.isLoop());
    }

    /// A job that ends the JVM must use up its tries, or it would do so for ever, and any other
    /// thread may have acted for it.
    private JobState cutShort(boolean isDoubtful) {
        JobState failed = concluded;
        if (failed != null) {
            return failed;
        } else if (RunningJobsDriver.isInExit(runner)) {
            return during();
        }
        return isDoubtful || RunningJobsDriver.isEndingItself()
                ? before.doubted().orElseGet(this::during)
                : before;
    }

    /// Reports a state in the background, and then ends the lease, which frees the job.
    ///
    /// @param pauseMillis how long the lease stands in for a pause that could not be stored
    void giveUp(JobState state, long pauseMillis) {
        if (isOver.compareAndSet(false, true)) {
            unreported = state;
            claims.reporting.add(this);
            Thread.ofVirtual().name("job-report").start(() -> reportAndRelease(state, pauseMillis));
        }
    }

    private void reportAndRelease(JobState state, long pauseMillis) {
        try {
            boolean isOpen = true;
            while (!report(state) && isOpen) {
                isOpen = claims.rest(REPORT_AGAIN_MILLIS);
            }
            claims.rest(pauseMillis);
        } catch (InterruptedException e) {
            // The end of the lease frees the job all the same.
        } finally {
            lease().abandon();
            settle();
        }
    }

    /// Takes the try back and keeps the claim, so that the job can still be finished.
    void refund() {
        sent.join();
        if (lease != null && !settled.isDone()) {
            report(Objects.requireNonNullElseGet(unreported, this::stopped));
        }
    }

    /// Returns false if it is worth another attempt.
    private boolean report(JobState state) {
        try {
            return claims.port.transact(attempt -> {
                if (isLatest(attempt)) {
                    attempt.write(queue.layout().put(OPEN, id(), state.encode()));
                }
                return true;
            });
        } catch (RuntimeException e) {
            return !claims.port.isOutage(e);
        }
    }

    private boolean isLatest(Attempt attempt) {
        Optional<KeyVersion> state = attempt.get(queue.layout().key(OPEN, id())).map(KeyValue::version);
        return state.isPresent()
                && attempt.get(queue.layout().claimKey(id()))
                        .map(KeyValue::version)
                        .map(claim -> claim.lease() == lease().id() && (token == 0 || claim.revision() == token))
                        .orElse(state.get().revision() == token);
    }

    private void settle() {
        RunningJobsDriver.PROCESS.remove(this);
        claims.reporting.remove(this);
        settled.complete(null);
    }
}

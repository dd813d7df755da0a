package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.OPEN;

import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.JobLostException;
import dev.longboat.optimistic.GroupCommitDriver.Part;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A job with its claim. Each way to end it is a transaction that checks the claim's key, and
/// deletes it or makes it a [JobPause] (OC7). Safe for concurrent use.
final class LeasedJob<T> implements ClaimedJob<T> {
    private final PrefixQueue<T> queue;
    private final QueueLayout layout;
    private final RetryPolicy policy;
    private final ClaimDriver claim;
    private final T value;
    private final Countdown clock = new Countdown(Countdown.ENDLESS);

    private volatile boolean wasEndTried;
    private volatile boolean isEnded;
    private volatile boolean isFinished;
    private volatile boolean hasMetOutage;
    private volatile boolean isDeferred;

    /// Why the job was taken from its handler, if it was.
    private volatile @Nullable String revocation;

    /// The state that the latest setback gives the job.
    private volatile @Nullable JobState left;

    /// How a try ends that has not finished the job. The times are those of [RetryPolicy].
    private record Setback(JobState state, long yieldMillis, long dueMillis) {}

    LeasedJob(PrefixQueue<T> queue, RetryPolicy policy, ClaimDriver claim, T value) {
        this.queue = queue;
        this.layout = queue.layout();
        this.policy = policy;
        this.claim = claim;
        this.value = value;
    }

    @Override
    public String id() {
        return claim.id();
    }

    @Override
    public T value() {
        return value;
    }

    @Override
    public int tries() {
        return claim.during().tries();
    }

    @Override
    public boolean isHeld() {
        return !isEnded && revocation == null && claim.lease().isHeld();
    }

    ClaimDriver claim() {
        return claim;
    }

    /// Whether this run has cost no try, because a store was away or full.
    boolean isDeferred() {
        return isDeferred;
    }

    /// Keeps the handler from ending the job, which is then left to its worker.
    void revoke(String why) {
        revocation = why;
    }

    /// Finishes the job for a handler that has returned, unless that has tried to end it. If it
    /// has tried in vain, the job would be gone without its results.
    void conclude() {
        if (wasEndTried) {
            concludeFailed("its handler has returned, although its finish or fail was not committed");
        } else {
            finish();
        }
    }

    /// Ends the try of a handler that has thrown.
    void conclude(Throwable failure) {
        noteOutage(failure);
        concludeFailed(PrefixQueue.reasonOf(failure));
        queue.logThrown(this, failure);
    }

    /// `runNext` keeps the claim until [#backOff] ends it, or idle workers would use up the job's
    /// tries at once.
    private void concludeFailed(String reason) {
        if (isEnded) {
            return;
        }
        Setback setback = setback(reason);
        if (policy.isLoop() && !policy.isSpent(setback.state())) {
            claim.concluded(setback.state());
        } else {
            closeWith(setback);
        }
    }

    /// Lets the caller of `runNext` rest unless the job is finished, and then frees the job.
    void backOff() throws InterruptedException {
        if (!isFinished) {
            try {
                queue.claims().rest(policy.restMillis(Objects.requireNonNullElseGet(left, claim::during)));
            } finally {
                release();
            }
        }
    }

    /// Without results, the end needs no read, and shares its commit.
    @Override
    public void finish() {
        Transactor transactor = queue.port().transactor();
        if (transactor.isRunning() || transactor.changes().isNoting() || !isHeld()) {
            finish(() -> {});
        } else {
            finishBy(beginFinish());
        }
    }

    /// Whether [#conclude()] would finish the job, so that [#beginFinish] can stand in for it.
    boolean isUntouched() {
        return !wasEndTried && isHeld();
    }

    /// Returns what finishes the job, for [#finishBy]. It may be sent with a claim before that.
    Part beginFinish() {
        wasEndTried = true;
        return Part.ending(layout.claimKey(id()), claim.token(), claim.lease().id(), layout.remove(id()));
    }

    void finishBy(Part end) {
        try {
            if (!end.wasSent()) {
                queue.claims().commits.commit(false, List.of(end));
            }
            if (!end.succeeded()) {
                throw lost();
            }
        } catch (RuntimeException e) {
            noteOutage(e);
            throw e;
        }
        isFinished = true;
        isEnded = true;
        claim.ended();
    }

    @Override
    public void finish(Runnable results) {
        try {
            end(attempt -> {
                requireNotRevoked();
                layout.remove(id()).forEach(attempt::write);
                attempt.afterCommit(() -> isFinished = true);
                results.run();
                requireNotRevoked();
            });
        } catch (RuntimeException e) {
            noteOutage(e);
            throw e;
        }
    }

    private void noteOutage(Throwable failure) {
        if (revocation == null && PrefixQueue.causes(failure).anyMatch(queue.port()::isOutage)) {
            hasMetOutage = true;
        }
    }

    @Override
    public void fail(String reason) {
        requireNotRevoked();
        Setback setback = setback(Objects.requireNonNullElse(reason, "no reason was given"));
        end(attempt -> write(attempt, setback));
    }

    private Setback setback(String reason) {
        Setback setback = judge(reason);
        left = setback.state();
        return setback;
    }

    /// An interrupt is how a program stops its own loop. [WorkersDriver] revokes the job instead.
    private Setback judge(String reason) {
        if (policy.isLoop() && Thread.currentThread().isInterrupted()) {
            return new Setback(claim.refunded(), 0, 0);
        }
        Optional<JobState> deferred = hasMetOutage ? deferred(reason) : Optional.empty();
        isDeferred = deferred.isPresent();
        if (deferred.isPresent()) {
            int deferrals = deferred.get().deferrals();
            // The first run may have been long only because it has waited for the store.
            long ranMillis = deferrals == 1 ? 0 : clock.elapsed().toMillis();
            return new Setback(
                    deferred.get(), policy.yieldMillis(deferrals, ranMillis), policy.deferralMillis(deferrals));
        }
        return new Setback(
                claim.during().failed(reason),
                policy.yieldMillis(tries(), clock.elapsed().toMillis()),
                policy.dueMillis(tries()));
    }

    /// If the queue's store is well, it may just have recovered. But the failure may also come from
    /// another store, or from a request that can never succeed.
    private Optional<JobState> deferred(String reason) {
        JobState state = claim.before().deferred(reason);
        return !claim.lease().isHeld() || queue.claims().refusesPuts(layout, id())
                ? Optional.of(state)
                : state.doubted();
    }

    private void write(Attempt attempt, Setback setback) {
        JobState state = setback.state();
        if (policy.isLoop()) {
            queue.hints().closeShortcut();
        }
        if (policy.isSpent(state)) {
            layout.setAside(id(), state.tries(), state.explanation()).forEach(attempt::write);
            attempt.afterCommit(() -> queue.logSetAside(id()));
            return;
        }
        attempt.write(layout.put(OPEN, id(), state.encode()));
        if (setback.yieldMillis() > 0) {
            JobPause pause = new JobPause(JobOrderDriver.nowMillis() + setback.dueMillis(), JobOrderDriver.PROCESS, 0);
            attempt.write(new Write.Put(layout.claimKey(id()), pause.encode(), 0, setback.yieldMillis()));
        }
    }

    /// An earlier interrupt is put off, so that a worker who is told to stop keeps its result.
    private void end(Consumer<Attempt> writing) {
        wasEndTried = true;
        boolean wasInterrupted = Thread.interrupted();
        try {
            queue.port().transact(attempt -> {
                requireHeld(attempt);
                attempt.write(new Write.Delete(layout.claimKey(id())));
                attempt.afterCommit(() -> {
                    isEnded = true;
                    claim.ended();
                });
                writing.accept(attempt);
                return true;
            });
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void requireNotRevoked() {
        if (revocation != null) {
            throw new JobLostException(this + " was taken from its handler: " + revocation);
        }
    }

    private void requireHeld(Attempt attempt) {
        LeaseDriver.Held lease = claim.lease();
        if (isEnded || attempt.writes().containsKey(layout.claimKey(id()))) {
            throw new JobLostException(this + " was finished, failed or closed before");
        } else if (lease.loss().isPresent() || !attempt.holds(layout.claimKey(id()), claim.token(), lease.id())) {
            throw lost();
        }
    }

    private JobLostException lost() {
        return new JobLostException(this + " is lost, and another worker may have it: "
                + claim.lease().loss().orElse("its claim has expired, or was deleted"));
    }

    @Override
    public void close() {
        if (revocation == null) {
            close("its worker has closed it without finishing it");
        }
    }

    void close(String reason) {
        if (!isEnded) {
            closeWith(setback(reason));
        }
    }

    /// Like [#close()], but a try that has not yet failed does not count.
    void release() {
        if (!isEnded) {
            closeWith(new Setback(claim.refunded(), 0, 0));
        }
    }

    private void closeWith(Setback setback) {
        if (queue.port().transactor().isRunning()) {
            throw new IllegalStateException("a transaction may run again, so close " + this + " after it");
        }
        try {
            end(attempt -> write(attempt, setback));
        } catch (JobLostException e) {
            claim.lost();
        } catch (RuntimeException e) {
            claim.giveUp(setback.state(), setback.dueMillis());
        }
        isEnded = true;
    }

    @Override
    public String toString() {
        return queue.shown(id());
    }
}

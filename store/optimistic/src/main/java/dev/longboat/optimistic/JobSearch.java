package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.JOB;
import static dev.longboat.optimistic.QueueLayout.OPEN;

import dev.longboat.optimistic.GroupCommitDriver.Part;
import dev.longboat.optimistic.OpenJobs.Job;
import dev.longboat.optimistic.ReadyJobs.Candidate;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One call of a worker that ends when it has claimed a job. Confined to its thread.
///
/// The [JobFeed] names a job, and the claim is a compare-and-set on that one. So it conflicts with
/// no producer and with no claim of another job. Jobs whose [JobPause] is due come last.
final class JobSearch<T> implements AutoCloseable {
    /// A codec may need a service that is away, so it is asked again, ever more rarely.
    static final long DECODE_AGAIN_MILLIS_MIN = 1000;

    private static final long DECODE_AGAIN_MILLIS_MAX = 300_000;

    private final PrefixQueue<T> queue;
    private final JobClaims claims;
    private final QueueLayout layout;
    private final JobFeed feed;
    private final RetryPolicy policy;
    private final Countdown timeout;
    private final long began;

    /// The suspects that have to wait for their turn.
    private final Set<String> passed = new HashSet<>();

    /// The job that this thread will try next. It is among [JobClaims#contested].
    private @Nullable Candidate found;

    /// Whether the last look at the queue was made after the timeout.
    private boolean wasLast;

    JobSearch(PrefixQueue<T> queue, RetryPolicy policy, Countdown timeout) {
        this.queue = queue;
        this.claims = queue.claims();
        this.layout = queue.layout();
        this.feed = queue.hints().feed;
        this.policy = policy;
        this.timeout = timeout;
        this.began = feed.now();
        feed.searchers.incrementAndGet();
    }

    boolean wasLast() {
        return wasLast;
    }

    /// Claims a job if one is free.
    Optional<LeasedJob<T>> run() throws InterruptedException {
        Optional<LeasedJob<T>> job = Optional.empty();
        while (job.isEmpty() && (found != null || find().result().isPresent())) {
            job = takeFound(List.of());
        }
        return job;
    }

    /// Claims a job in one commit with the end of the last, if that takes no wait. Otherwise the
    /// end is not sent.
    Optional<LeasedJob<T>> runWith(Part end) throws InterruptedException {
        found = feed.poll(policy.isLoop(), began);
        return found == null ? Optional.empty() : takeFound(List.of(end));
    }

    /// Like [#find], for the first thread in the line, which waits if it finds nothing.
    Waiters.Try<Boolean> findOrWait() throws InterruptedException {
        Waiters.Try<Boolean> tried = find();
        if (tried.result().isEmpty()) {
            passed.clear();
        }
        return tried;
    }

    /// A loop such as `while (runNext(…))` should not end while a job is due. So at its timeout
    /// it trusts the clocks of other processes.
    private Waiters.Try<Boolean> find() throws InterruptedException {
        wasLast = timeout.isOver();
        JobFeed.Found next = feed.next(queue, policy.isLoop(), began, passed);
        found = next.candidate();
        Duration recheck = next.read().recheck;
        for (Job job : found == null ? next.read().paused : List.<Job>of()) {
            JobPause pause = job.pause().orElseThrow();
            Duration left = Duration.ofMillis(pause.leftMillis());
            if (left.isZero() && (pause.isExact() || (policy.isLoop() && wasLast))) {
                if (!passed.contains(job.id()) && claims.contested.add(job.id())) {
                    found = new Candidate(job, null, next.read());
                    break;
                }
                left = ReadyJobs.PASSED_RECHECK;
            }
            recheck = pause.isExact() && left.compareTo(recheck) < 0 ? left : recheck;
        }
        return found == null
                ? new Waiters.Try<>(Optional.empty(), next.read().revision, recheck)
                : Waiters.Try.got(true);
    }

    private Optional<LeasedJob<T>> takeFound(List<Part> along) throws InterruptedException {
        try {
            return take(Objects.requireNonNull(found), along);
        } finally {
            drop();
        }
    }

    private void drop() {
        if (found != null) {
            claims.contested.remove(found.job().id());
            found = null;
        }
    }

    @Override
    public void close() {
        drop();
        feed.searchers.decrementAndGet();
    }

    /// Claims a job, unless it has to be set aside or left to others.
    private Optional<LeasedJob<T>> take(Candidate candidate, List<Part> along) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Job job = candidate.job();
        JobState state = claims.stateOf(job);
        byte[] bytes =
                candidate.bytes() != null ? candidate.bytes() : queue.port().get(layout.key(JOB, job.id()), 0);
        if (bytes == null) { // A rival has finished it, or somebody has deleted it by hand.
            if (claims.commitIfUnchanged(layout, job, layout.remove(job.id())).isEmpty()) {
                feed.lost(candidate);
            }
            return Optional.empty();
        } else if (policy.isSpent(state)) {
            setAside(job, state.tries(), state.explanation());
            return Optional.empty();
        }
        T value;
        try {
            value = Objects.requireNonNull(queue.codec().decode(bytes), "the codec has returned null");
        } catch (Exception | VirtualMachineError | LinkageError | AssertionError e) {
            leaveToOthers(job, state, "it cannot be decoded: " + PrefixQueue.reasonOf(e));
            return Optional.empty();
        }
        ClaimDriver claim = new ClaimDriver(queue, job, state.decoded(), policy);
        if (!(along.isEmpty()
                ? RunningJobsDriver.PROCESS.admit(claim, timeout)
                : RunningJobsDriver.PROCESS.admitAtOnce(claim))) {
            passed.add(job.id());
            if (!along.isEmpty()) {
                feed.forget();
            }
            return Optional.empty();
        } else if (!claim.acquire(along)) {
            feed.lost(candidate);
            return Optional.empty();
        } else if (claim.isSuspect()) {
            queue.warn(job.id(), "may have ended its last worker, so other jobs of this JVM may have to wait for it");
        }
        return Optional.of(new LeasedJob<>(queue, policy, claim, value));
    }

    /// The job gets no pause, which would hide it from the workers that can decode it.
    ///
    /// A program that adds jobs and drains them without waiting expects an empty queue. No newer
    /// release has written those.
    private void leaveToOthers(Job job, JobState state, String reason) {
        long now = JobOrderDriver.nowMillis();
        long waitedMillis = state.refusedMillis() == 0 ? 0 : Math.max(0, now - state.refusedMillis());
        boolean isDrained =
                policy.isPolling() && state.refusedMillis() == 0 && job.id().endsWith(JobOrderDriver.PROCESS);
        if (isDrained || waitedMillis >= policy.decodeGraceMillis()) {
            setAside(job, state.tries(), reason);
            return;
        }
        Duration time = Duration.ofMillis(Math.min(
                policy.decodeGraceMillis() - waitedMillis,
                Math.clamp(waitedMillis, DECODE_AGAIN_MILLIS_MIN, DECODE_AGAIN_MILLIS_MAX)));
        queue.hints().refuse(job.id(), time);
        if (state.refusedMillis() == 0) {
            Write note = layout.put(OPEN, job.id(), state.refused(now, reason).encode());
            if (claims.commitIfUnchanged(layout, job, List.of(note)).isPresent()) {
                queue.warn(
                        job.id(),
                        "cannot be decoded, and is left to other workers; pending() lists it with the reason");
            }
        }
    }

    private void setAside(Job job, int tries, String reason) {
        claims.commitIfUnchanged(layout, job, layout.setAside(job.id(), tries, reason))
                .ifPresent(done -> queue.logSetAside(job.id()));
    }
}

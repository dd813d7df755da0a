package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.JOB;
import static dev.longboat.optimistic.QueueLayout.OPEN;

import dev.longboat.concurrent.JobStatus;
import dev.longboat.optimistic.OpenJobs.Job;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// One pass of a worker over a queue, which ends when it has claimed a job. Confined to its thread.
///
/// A claim is a compare-and-set on one job, so it conflicts with no producer and with no claim of
/// another job. Each worker first tries the oldest job. If it loses that, it tries the next ones in
/// random order, or all losers would meet again. Jobs whose [JobPause] is due come last.
final class JobSearch<T> {
    /// To pass over fewer jobs is cheap, and keeps their order.
    private static final int SHORTCUT_JOBS_MIN = 16;

    private static final Duration SUSPECT_RECHECK = Duration.ofMillis(250);

    /// A codec may need a service that is away, so it is asked again, ever more rarely.
    private static final long DECODE_AGAIN_MILLIS_MIN = 1000;

    private static final long DECODE_AGAIN_MILLIS_MAX = 300_000;

    private final PrefixQueue<T> queue;
    private final JobClaims claims;
    private final QueueLayout layout;
    private final RetryPolicy policy;
    private final Countdown timeout;
    private final List<Job> postponed = new ArrayList<>();
    private final List<Job> paused = new ArrayList<>();

    /// When there may be something to take although the queue has not changed.
    private Duration recheck = Countdown.ENDLESS;

    private long revision;

    JobSearch(PrefixQueue<T> queue, RetryPolicy policy, Countdown timeout) {
        this.queue = queue;
        this.claims = queue.claims();
        this.layout = queue.layout();
        this.policy = policy;
        this.timeout = timeout;
    }

    Waiters.Try<LeasedJob<T>> run() throws InterruptedException {
        String shortcut = queue.hints().shortcut();
        Optional<LeasedJob<T>> job = scan(shortcut);
        if (job.isEmpty() && !shortcut.isEmpty()) {
            queue.hints().closeShortcut();
            paused.clear();
            job = scan("");
        }
        if (job.isEmpty()) {
            job = takePaused();
        }
        return new Waiters.Try<>(job, revision, recheck);
    }

    private Optional<LeasedJob<T>> scan(String firstId) throws InterruptedException {
        OpenJobs open = new OpenJobs(queue.port(), layout, firstId);
        Optional<LeasedJob<T>> job = Optional.empty();
        Duration reading = Duration.ZERO;
        int passed = 0;
        while (job.isEmpty() && open.hasMore()) {
            Countdown clock = new Countdown(Countdown.ENDLESS);
            List<Job> free = new ArrayList<>();
            for (Job each : open.nextPage()) {
                if (isFree(each)) {
                    free.add(each);
                } else if (free.isEmpty() && each.status() != JobStatus.RUNNING) {
                    passed++;
                }
            }
            reading = reading.plus(clock.elapsed());
            if (passed >= SHORTCUT_JOBS_MIN && !free.isEmpty()) {
                noteShortcut(firstId, free.getFirst(), reading);
            }
            job = takeAny(free);
        }
        while (job.isEmpty() && !postponed.isEmpty()) {
            job = take(postponed.removeFirst(), () -> {});
        }
        revision = open.firstRevision();
        return job;
    }

    private void noteShortcut(String firstId, Job found, Duration reading) {
        if (firstId.isEmpty()) {
            queue.hints().openShortcut(found.id(), reading);
        } else {
            queue.hints().moveShortcut(found.id());
        }
    }

    /// Also notes a job that may become free.
    private boolean isFree(Job job) {
        Duration refusal = queue.hints().refusedFor(job.id());
        if (refusal.isPositive()) {
            recheckIn(refusal.plusMillis(DECODE_AGAIN_MILLIS_MIN)); // One search then serves many.
            return false;
        } else if (job.status() == JobStatus.PAUSED) {
            if (policy.isLoop() && job.pause().orElseThrow().isOfLoop()) {
                return true; // A job that a loop has failed keeps its place (OC10).
            }
            paused.add(job);
        }
        return job.status() == JobStatus.WAITING;
    }

    private void recheckIn(Duration time) {
        recheck = time.compareTo(recheck) < 0 ? time : recheck;
    }

    private Optional<LeasedJob<T>> takeAny(List<Job> free) throws InterruptedException {
        Optional<LeasedJob<T>> job = Optional.empty();
        while (job.isEmpty() && !free.isEmpty()) {
            Job next = free.removeFirst();
            if (claims.contested.add(next.id())) {
                try {
                    job = take(next, () -> JobOrderDriver.shuffle(free));
                } finally {
                    claims.contested.remove(next.id());
                }
            } else {
                postponed.add(next);
            }
        }
        return job;
    }

    /// A loop such as `while (runNext(…))` should not end while a job is due. So at its timeout
    /// it trusts the clocks of other processes.
    private Optional<LeasedJob<T>> takePaused() throws InterruptedException {
        boolean isLastChance = policy.isLoop() && timeout.isOver();
        paused.sort(Comparator.comparingLong(job -> job.pause().orElseThrow().dueMillis()));
        for (Job job : paused) {
            JobPause pause = job.pause().orElseThrow();
            long leftMillis = pause.leftMillis();
            if (leftMillis == 0 && (isLastChance || pause.isExact())) {
                Optional<LeasedJob<T>> taken = take(job, () -> {});
                if (taken.isPresent()) {
                    return taken;
                }
            } else if (pause.isExact()) {
                recheckIn(Duration.ofMillis(leftMillis));
            }
        }
        return Optional.empty();
    }

    /// Claims a job, unless it has to be set aside or left to others.
    private Optional<LeasedJob<T>> take(Job job, Runnable onConflict) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        JobState state = claims.stateOf(job);
        byte[] bytes = queue.port().get(layout.key(JOB, job.id()), 0);
        if (bytes == null) { // A rival has finished it, or somebody has deleted it by hand.
            if (claims.commitIfUnchanged(layout, job, layout.remove(job.id())).isEmpty()) {
                onConflict.run();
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
        if (!RunningJobsDriver.PROCESS.admit(claim, timeout)) {
            recheckIn(SUSPECT_RECHECK);
            return Optional.empty();
        } else if (!claim.acquire()) {
            onConflict.run();
            return Optional.empty();
        } else if (claim.isSuspect()) {
            queue.logSuspect(job.id());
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
        recheckIn(time);
        if (state.refusedMillis() == 0) {
            Write note = layout.put(OPEN, job.id(), state.refused(now, reason).encode());
            claims.commitIfUnchanged(layout, job, List.of(note)).ifPresent(done -> queue.logLeft(job.id()));
        }
    }

    private void setAside(Job job, int tries, String reason) {
        claims.commitIfUnchanged(layout, job, layout.setAside(job.id(), tries, reason))
                .ifPresent(done -> queue.logSetAside(job.id()));
    }
}

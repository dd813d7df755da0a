package dev.longboat.optimistic;

import dev.longboat.optimistic.ReadyJobs.Candidate;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Reads a queue for all threads that take jobs from one queue object, and hands out the
/// [ReadyJobs]. Safe for concurrent use; one thread reads at a time, and the others share its read.
///
/// A loop uses only a read that has begun during its call, so it gets the oldest job (OC10). The
/// workers of `startWorkers` use a read for a moment longer, and it has as many jobs as they have
/// lately taken in that time.
///
/// Processes that all take the oldest jobs would lose most of their claims. So one that has lost a
/// claim, and sees a rival at work, *leaps* over some jobs, and goes on from there for a short
/// time. The leap doubles while conflicts are frequent, and shrinks when they are rare.
final class JobFeed {
    private static final Duration READ_LIFE = Duration.ofMillis(50);
    private static final int READ_JOBS_MAX = 512;

    private static final Duration LEAP_LIFE = Duration.ofMillis(200);
    private static final int LEAP_JOBS_MIN = 8;
    private static final int LEAP_JOBS_MAX = 2048;

    /// The threads that are in a call that claims a job.
    final AtomicInteger searchers = new AtomicInteger();

    private final ReentrantLock reading = new ReentrantLock();
    private volatile long readsBegun;
    private volatile @Nullable Read latest;
    private volatile @Nullable ReadyJobs outrun;
    private volatile @Nullable Failure failure;

    /// This and the next two fields are guarded by the lock.
    private int leap;

    private Countdown sinceLeap = new Countdown(Duration.ZERO);
    private boolean isAway;

    private record Read(ReadyJobs jobs, Countdown life) {}

    private record Failure(RuntimeException cause) {}

    /// What a search has found: a job, or else a read that shows no free one.
    record Found(@Nullable Candidate candidate, ReadyJobs read) {}

    /// Returns a number below those of all reads that begin from now on.
    long now() {
        return readsBegun;
    }

    /// Returns a job without asking the store; null if that takes a read.
    ///
    /// @param began the [#now] of the caller's call
    @Nullable
    Candidate poll(boolean isLoop, long began) {
        Read read = latest;
        return read != null
                        && read.jobs().isForLoop == isLoop
                        && (!isLoop || read.jobs().number > began)
                        && !read.jobs().equals(outrun)
                        && !read.life().isOver()
                ? read.jobs().poll()
                : null;
    }

    /// @param passed the jobs that the caller has already looked at
    Found next(PrefixQueue<?> queue, boolean isLoop, long began, Set<String> passed) throws InterruptedException {
        long asked = now();
        Failure earlier = failure;
        Candidate job = poll(isLoop, began);
        if (job != null) {
            return new Found(job, job.source());
        }
        reading.lockInterruptibly();
        try {
            job = poll(isLoop, began);
            Read last = latest;
            Failure later = failure;
            if (job != null) {
                return new Found(job, job.source());
            } else if (last != null
                    && last.jobs().number > asked
                    && last.jobs().size() == 0
                    && last.jobs().isForLoop == isLoop) {
                return new Found(null, last.jobs());
            } else if (later != null && !later.equals(earlier)) {
                throw later.cause(); // Or each thread would wait for its own deadline, in turn.
            }
            while (true) {
                ReadyJobs jobs = read(queue, isLoop, passed);
                job = jobs.poll();
                latest = new Read(jobs, new Countdown(READ_LIFE));
                if (job != null || jobs.size() == 0) {
                    return new Found(job, jobs);
                }
            }
        } finally {
            reading.unlock();
        }
    }

    /// Is told that a job was not as a read has shown it.
    void lost(Candidate job) {
        Read read = latest;
        if (read != null && read.jobs().equals(job.source())) {
            outrun = job.source();
        }
    }

    /// Is told that a job was handed out in vain, so that the next read finds it again.
    void forget() {
        Read read = latest;
        if (read != null) {
            var unused = read.jobs().close();
        }
    }

    private ReadyJobs read(PrefixQueue<?> queue, boolean isLoop, Set<String> passed) {
        Read last = latest;
        boolean wasOutrun = last != null && last.jobs().equals(outrun);
        int wanted = Math.clamp(last == null ? 0 : demand(last, isLoop), searchers(), READ_JOBS_MAX);
        ReadyJobs jobs = new ReadyJobs(queue, readsBegun + 1, isLoop);
        readsBegun = jobs.number;
        // A claim that ends before this is in the read, and one that ends later is among these.
        Set<String> taken = new HashSet<>(queue.claims().contested);
        taken.addAll(passed);
        int distance = wasOutrun ? nextLeap() : 0;
        isAway = isAway
                && !isLoop
                && !sinceLeap.isOver()
                && last != null
                && last.jobs().size() > 0;
        String firstId =
                isAway && last != null ? last.jobs().lastId() : queue.hints().shortcut();
        try {
            jobs.read(firstId, wanted + distance, taken, !isAway);
            if (jobs.size() == 0 && !firstId.isEmpty()) {
                isAway = false;
                queue.hints().closeShortcut();
                jobs.read("", wanted, taken, true);
            }
            jobs.keep(jobs.showsRival && distance > 0 ? leap(distance, jobs.size() - wanted) : 0, wanted);
            return jobs;
        } catch (RuntimeException e) {
            if (queue.port().isOutage(e) && !Thread.currentThread().isInterrupted()) {
                failure = new Failure(e);
            }
            throw e;
        }
    }

    private int searchers() {
        return Math.clamp(searchers.get(), 1, READ_JOBS_MAX);
    }

    /// Ends the last read, and returns for how many jobs the next one should last.
    private int demand(Read last, boolean isLoop) {
        int taken = last.jobs().close();
        return isLoop ? 0 : taken == last.jobs().size() && !last.life().isOver() ? 2 * taken : taken;
    }

    private int nextLeap() {
        long lives = sinceLeap.elapsed().dividedBy(READ_LIFE);
        int next = lives == 0 ? 2 * leap : leap >> Math.min(lives / 4, Integer.SIZE - 1);
        return Math.clamp(next, Math.max(LEAP_JOBS_MIN, searchers()), LEAP_JOBS_MAX);
    }

    /// Returns how many jobs to leave to others. It is random, or all losers would meet again.
    private int leap(int distance, int spare) {
        leap = Math.clamp(spare, 0, distance);
        sinceLeap = new Countdown(LEAP_LIFE);
        isAway = leap > 0;
        return leap - JobOrderDriver.below(leap / 2 + 1);
    }
}

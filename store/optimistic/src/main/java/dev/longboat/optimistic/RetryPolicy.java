package dev.longboat.optimistic;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.WorkerOptions;
import java.time.Duration;
import java.util.OptionalInt;

/// How often and when the jobs of one call are tried. Immutable.
///
/// The *backoff* doubles with each failure. In a program's own loop the worker *rests* for that
/// time, and the job keeps its place (OC10). With `startWorkers` the job gets a [JobPause] instead:
/// it *yields* to all others until the later of two times, and is *due* for an idle worker at the
/// earlier one. A *deferral* is a failure that costs no try.
///
/// @param isLoop whether the program has its own loop around `claim` or `runNext`
/// @param timeoutMillis how long the call waits for a job; 0 only if it does not wait at all
record RetryPolicy(
        boolean isLoop,
        long timeoutMillis,
        OptionalInt chosenTries,
        long pauseMillisFirst,
        long pauseMillisMax,
        long decodeGraceMillis) {
    private static final long LOOP_PAUSE_MILLIS_MIN = 50;
    private static final long LOOP_PAUSE_MILLIS_FIRST = 400;
    private static final long LOOP_PAUSE_MILLIS_MAX = 10_000;
    private static final long LOOP_DECODE_GRACE_MILLIS = Duration.ofMinutes(15).toMillis();
    private static final int WORKER_TRIES_DEFAULT = 20;
    private static final int DOUBLINGS_MAX = 31;

    /// While other jobs wait, one that fails slowly gets a tenth of a worker's time.
    private static final int YIELD_FACTOR = 9;

    /// Lets the lease of a pause end first, or a broken process would always get its job back.
    private static final long HEAD_START_MILLIS = 500;

    static RetryPolicy ofLoop(OptionalInt tries, Duration timeout) {
        return new RetryPolicy(
                true,
                timeout.isPositive() ? Math.max(1, MILLISECONDS.convert(timeout)) : 0,
                tries,
                LOOP_PAUSE_MILLIS_FIRST,
                LOOP_PAUSE_MILLIS_MAX,
                LOOP_DECODE_GRACE_MILLIS);
    }

    static RetryPolicy ofWorkers(OptionalInt tries, WorkerOptions options) {
        return new RetryPolicy(
                false,
                Long.MAX_VALUE,
                tries,
                options.firstPause().toMillis(),
                options.longestPause().toMillis(),
                MILLISECONDS.convert(options.decodeGrace()));
    }

    boolean isPolling() {
        return timeoutMillis == 0;
    }

    int triesMax() {
        return chosenTries.orElse(isLoop() ? JobQueue.TRIES_DEFAULT : WORKER_TRIES_DEFAULT);
    }

    boolean isSpent(JobState state) {
        return (isLoop() ? state.loopTries() : state.tries()) >= triesMax()
                || state.crashes() >= chosenTries.orElse(JobQueue.TRIES_DEFAULT);
    }

    /// Whether a job may be what ends its workers. One crash is too common to slow jobs down for,
    /// unless the next would set them aside.
    boolean isSuspect(JobState state) {
        return state.crashes() > 1 || (state.crashes() == 1 && isSpent(state.claimed(isLoop())));
    }

    /// Returns for how long the other jobs go first after a failure.
    long yieldMillis(int failures, long ranMillis) {
        return isLoop ? 0 : Math.clamp(YIELD_FACTOR * ranMillis, backoffMillis(failures), pauseMillisMax);
    }

    /// Returns the pause after a failure, if there is no other job.
    long dueMillis(int failures) {
        return isLoop ? 0 : backoffMillis(failures) + HEAD_START_MILLIS;
    }

    /// Like [#dueMillis] for a deferral.
    long deferralMillis(int deferrals) {
        return isLoop ? 0 : backoffMillis(deferrals);
    }

    /// Returns how long `runNext` sleeps after a run that has left its job in this state.
    ///
    /// No count of tries ends deferrals. So the timeout stops limiting their rests where the tries
    /// would have run out, or a polling worker would use up the reserve of a full store.
    long restMillis(JobState state) {
        int failures = isSpent(state) ? 1 : Math.max(1, state.tries() + state.deferrals());
        return state.deferrals() > triesMax()
                ? backoffMillis(failures)
                : Math.min(backoffMillis(failures), Math.max(timeoutMillis, LOOP_PAUSE_MILLIS_MIN));
    }

    private long backoffMillis(int failures) {
        return Math.min(pauseMillisMax, pauseMillisFirst << Math.min(failures - 1, DOUBLINGS_MAX));
    }
}

package dev.longboat.optimistic;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.WorkerOptions;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// How often and when the jobs of one call are tried. Immutable.
///
/// The *backoff* doubles with each failure, and gives a [JobPause] its two times: the job *yields*
/// to all others until the later one, and is *due* for an idle worker at the earlier one. A
/// *deferral* is a failure that costs no try. A *rest* is the only wait of the worker itself.
///
/// @param isPolling whether the call has a timeout of zero
/// @param dueMillisMax the longest pause while the workers have nothing else to do
record RetryPolicy(
        Call call,
        boolean isPolling,
        OptionalInt chosenTries,
        long pauseMillisFirst,
        long pauseMillisMax,
        long dueMillisMax,
        long decodeGraceMillis) {
    static final long LOOP_PAUSE_MILLIS_MIN = 50;
    static final long LOOP_PAUSE_MILLIS_MAX = 10_000;

    private static final long LOOP_PAUSE_MILLIS_FIRST = 400;
    private static final long LOOP_YIELD_MILLIS_MAX = Duration.ofMinutes(5).toMillis();
    private static final long LOOP_DECODE_GRACE_MILLIS = Duration.ofMinutes(15).toMillis();
    private static final int WORKER_TRIES_DEFAULT = 20;
    private static final int DOUBLINGS_MAX = 31;

    /// While other jobs wait, one that fails slowly gets a tenth of a worker's time.
    private static final int YIELD_FACTOR = 9;

    /// Lets the lease of a pause end first, or a broken process would always get its job back.
    private static final long HEAD_START_MILLIS = 500;

    enum Call {
        CLAIM,
        RUN_NEXT,
        START_WORKERS
    }

    static RetryPolicy ofLoop(Call call, OptionalInt tries, Duration timeout) {
        return new RetryPolicy(
                call,
                !timeout.isPositive(),
                tries,
                LOOP_PAUSE_MILLIS_FIRST,
                LOOP_PAUSE_MILLIS_MAX,
                call == Call.CLAIM ? 0 : Math.max(MILLISECONDS.convert(timeout), LOOP_PAUSE_MILLIS_MIN),
                LOOP_DECODE_GRACE_MILLIS);
    }

    static RetryPolicy ofWorkers(OptionalInt tries, WorkerOptions options) {
        return new RetryPolicy(
                Call.START_WORKERS,
                false,
                tries,
                options.firstPause().toMillis(),
                options.longestPause().toMillis(),
                Long.MAX_VALUE,
                MILLISECONDS.convert(options.decodeGrace()));
    }

    /// Whether the program has its own loop around `claim` or `runNext`.
    boolean isLoop() {
        return call != Call.START_WORKERS;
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

    /// Returns for how long the other jobs go first after a failure. A caller of `claim` paces its
    /// tries itself, so its job keeps its place unless it fails unusually often.
    long yieldMillis(int failures, long ranMillis) {
        if (call == Call.CLAIM && failures < JobQueue.TRIES_DEFAULT) {
            return 0;
        }
        return Math.clamp(
                YIELD_FACTOR * ranMillis, backoffMillis(failures), isLoop() ? LOOP_YIELD_MILLIS_MAX : pauseMillisMax);
    }

    /// Returns the pause after a failure, if there is no other job.
    long dueMillis(int failures) {
        return Math.min(backoffMillis(failures), dueMillisMax) + (isLoop() ? 0 : HEAD_START_MILLIS);
    }

    /// Like [#dueMillis] for a deferral. No timeout limits it, because no count of tries ends them.
    long deferralMillis(int deferrals) {
        return call == Call.CLAIM ? 0 : backoffMillis(deferrals);
    }

    /// Returns somewhat more than the sum of a job's pauses, within the bound of a single one.
    long restMillis() {
        long pauses = IntStream.range(1, Math.min(triesMax(), DOUBLINGS_MAX))
                .mapToLong(this::dueMillis)
                .sum();
        return Math.min(dueMillis(1) + pauses * 3 / 2, pauseMillisMax);
    }

    private long backoffMillis(int failures) {
        return Math.min(pauseMillisMax, pauseMillisFirst << Math.min(failures - 1, DOUBLINGS_MAX));
    }
}

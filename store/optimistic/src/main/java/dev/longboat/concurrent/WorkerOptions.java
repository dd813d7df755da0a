package dev.longboat.concurrent;

import java.time.Duration;
import java.util.Optional;

/// The settings of [JobQueue#startWorkers]. The tries and the lease are those of the queue.
/// Immutable.
///
/// ```java
/// mails.startWorkers(WorkerOptions.of(4).withTimeLimit(Duration.ofMinutes(2)), handler);
/// ```
public final class WorkerOptions {
    private static final Duration PAUSE_MIN = Duration.ofMillis(1);
    private static final Duration PAUSE_MAX = Duration.ofDays(30);

    private final int workers;
    private final Optional<Duration> timeLimit;
    private final Duration firstPause;
    private final Duration longestPause;
    private final Duration decodeGrace;

    private WorkerOptions(
            int workers,
            Optional<Duration> timeLimit,
            Duration firstPause,
            Duration longestPause,
            Duration decodeGrace) {
        this.workers = workers;
        this.timeLimit = timeLimit;
        this.firstPause = firstPause;
        this.longestPause = longestPause;
        this.decodeGrace = decodeGrace;
    }

    /// Returns the defaults for a number of workers, from 1.
    public static WorkerOptions of(int workers) {
        if (workers < 1) {
            throw new IllegalArgumentException("start at least 1 worker, not " + workers);
        }
        return new WorkerOptions(
                workers, Optional.empty(), Duration.ofSeconds(1), Duration.ofMinutes(5), Duration.ofDays(1));
    }

    /// Fails a try that takes longer. Its handler is interrupted and can no longer finish the job.
    /// The worker goes on even if the handler does not end, until 100 such handlers hang. By
    /// default there is no limit.
    public WorkerOptions withTimeLimit(Duration limit) {
        if (!limit.isPositive()) {
            throw new IllegalArgumentException("the time limit of a job must be positive, not " + limit);
        }
        return new WorkerOptions(workers, Optional.of(limit), firstPause, longestPause, decodeGrace);
    }

    /// Sets the pause after a job's first failure, which doubles with each further one up to
    /// `longest`. The defaults are one second and five minutes.
    ///
    /// @throws IllegalArgumentException unless both lie between 1 ms and 30 days, in this order
    public WorkerOptions withPauses(Duration first, Duration longest) {
        if (first.compareTo(PAUSE_MIN) < 0 || longest.compareTo(first) < 0 || longest.compareTo(PAUSE_MAX) > 0) {
            throw new IllegalArgumentException(
                    "pauses grow from at least 1 ms to at most 30 days, not from " + first + " to " + longest);
        }
        return new WorkerOptions(workers, timeLimit, first, longest, decodeGrace);
    }

    /// Sets how long a job that the codec refuses is left to other workers before it is set aside.
    /// The default is a day.
    public WorkerOptions withDecodeGrace(Duration grace) {
        if (grace.isNegative()) {
            throw new IllegalArgumentException("the grace for decoding must be zero or more, not " + grace);
        }
        return new WorkerOptions(workers, timeLimit, firstPause, longestPause, grace);
    }

    /// Returns how many jobs run at a time.
    public int workers() {
        return workers;
    }

    /// Returns how long a try may take; empty if there is no limit.
    public Optional<Duration> timeLimit() {
        return timeLimit;
    }

    /// Returns the pause after a job's first failure.
    public Duration firstPause() {
        return firstPause;
    }

    /// Returns the bound of the pauses.
    public Duration longestPause() {
        return longestPause;
    }

    /// Returns how long a job that the codec refuses is left to other workers.
    public Duration decodeGrace() {
        return decodeGrace;
    }
}

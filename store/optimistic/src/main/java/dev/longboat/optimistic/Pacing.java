package dev.longboat.optimistic;

/// The clock and the pauses of a backoff. Safe for concurrent use.
public interface Pacing {
    /// Returns the time of a monotonic clock.
    long nanos();

    /// Sleeps for a random time of up to this length.
    void pause(long nanosMax) throws InterruptedException;
}

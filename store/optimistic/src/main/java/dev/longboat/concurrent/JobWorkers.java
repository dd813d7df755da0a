package dev.longboat.concurrent;

import java.time.Duration;

/// The threads that [JobQueue#startWorkers] has started. They keep the JVM alive until they, or
/// their store or client, are closed. Safe for concurrent use.
public interface JobWorkers extends AutoCloseable {
    /// Takes no further job, and gives the running ones up to `grace` to end. Then it interrupts
    /// their handlers and gives those jobs back, which costs them no try and may take five seconds.
    ///
    /// An interrupt ends the grace, and stays set. If one of the handlers calls this, the workers
    /// stop in the background, and it returns false at once.
    ///
    /// @return whether the workers have ended without cutting a job short
    boolean stop(Duration grace);

    /// Stops with a grace of 20 seconds. Call it before the store or client is closed, which stops
    /// the workers without any grace.
    @Override
    default void close() {
        stop(Duration.ofSeconds(20));
    }
}

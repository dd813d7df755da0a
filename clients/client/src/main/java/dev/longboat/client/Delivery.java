package dev.longboat.client;

/// Completes futures on a network thread, and marks the thread while it does so. The caller's
/// dependent actions run meanwhile. They must not wait for another answer, because no connection of
/// that thread delivers any until they return (K9). So every method that may wait first checks for
/// the mark. Immutable.
final class Delivery {
    /// Not a `ScopedValue`, which Java 21 has only as a preview.
    private static final ThreadLocal<Boolean> RUNNING = ThreadLocal.withInitial(() -> false);

    private Delivery() {}

    static void run(Runnable completion) {
        boolean nested = RUNNING.get();
        RUNNING.set(true);
        try {
            completion.run();
        } finally {
            RUNNING.set(nested);
        }
    }

    /// Returns whether this thread is delivering an answer and so must not wait.
    static boolean isRunning() {
        return RUNNING.get();
    }

    /// Fails if this thread is delivering an answer, because a blocking call would then wait for
    /// itself.
    ///
    /// @throws IllegalStateException if the thread must not wait
    static void refuseToWait() {
        if (isRunning()) {
            throw new IllegalStateException("a blocking call on the thread that delivers answers would wait for itself:"
                    + " use the async client, or one of the future's …Async methods");
        }
    }
}

package dev.longboat.server.listen;

import dev.longboat.calls.SpareReaders;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Lets a few threads become more while long turns hold all of them. Immutable; holds no state.
final class SpareThreads {
    /// The time between two looks at the turns.
    private static final int LOOK_MILLIS = 50;

    private SpareThreads() {}

    /// @param max how many threads may be added to those that there are now
    static SpareReaders of(ThreadPoolExecutor threads, int max, ScheduledExecutorService timer) {
        return new SpareReaders(
                threads.getCorePoolSize(), max, count -> resize(threads, count), look -> later(timer, look));
    }

    private static void resize(ThreadPoolExecutor threads, int count) {
        if (count > threads.getCorePoolSize()) {
            threads.setMaximumPoolSize(count);
            threads.setCorePoolSize(count);
        } else if (count < threads.getCorePoolSize()) {
            threads.setCorePoolSize(count);
            threads.setMaximumPoolSize(count);
        }
    }

    private static void later(ScheduledExecutorService timer, Runnable look) {
        try {
            var _ = timer.schedule(look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException _) {
            // The server is stopping, and needs no more threads.
        }
    }
}

package dev.longboat.server.listen;

import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.SpareReaders;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The threads of the services: a few readers that may wait for the disk, and one timer. Safe for
/// concurrent use.
public record CallThreads(ThreadPoolExecutor readers, ScheduledExecutorService timer) {
    /// Its name is part of the logs that operators filter, so it does not follow the class.
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.DoorThreads");

    /// The time between two looks at the turns.
    private static final int LOOK_MILLIS = 50;

    public static CallThreads start(int readers) {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("lb-timer").factory());
        timer.setRemoveOnCancelPolicy(true);
        ThreadFactory threads = Thread.ofPlatform().name("lb-reader-", 1).factory();
        return new CallThreads(
                new ThreadPoolExecutor(readers, readers, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads),
                timer);
    }

    /// Returns the pool over the readers. Must be called only once.
    ///
    /// @param spares how many readers it may add while long turns hold all the others
    public ReaderPool pool(int waitingMax, int spares) {
        SpareReaders spare = new SpareReaders(readers.getCorePoolSize(), spares, this::resize, this::later);
        return new ReaderPool(readers, waitingMax, spare);
    }

    private void resize(int count) {
        if (count > readers.getCorePoolSize()) {
            readers.setMaximumPoolSize(count);
            readers.setCorePoolSize(count);
        } else if (count < readers.getCorePoolSize()) {
            readers.setCorePoolSize(count);
            readers.setMaximumPoolSize(count);
        }
    }

    private void later(Runnable look) {
        try {
            var _ = timer.schedule(look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException _) {
            // The server is stopping, and needs no more threads.
        }
    }

    /// Cancels what the timer has not begun, and waits up to five seconds for the readers to finish
    /// their work.
    public void end() {
        timer.shutdownNow();
        readers.shutdown();
        try {
            if (!readers.awaitTermination(5, TimeUnit.SECONDS)) {
                LOGGER.log(System.Logger.Level.WARNING, "a reader is still waiting for the disk");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

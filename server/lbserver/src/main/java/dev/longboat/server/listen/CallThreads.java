package dev.longboat.server.listen;

import dev.longboat.calls.ReaderPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// The threads of the services: a few readers that may wait for the disk, and one timer. Safe for
/// concurrent use.
public record CallThreads(ThreadPoolExecutor readers, ScheduledExecutorService timer) {
    /// Its name is part of the logs that operators filter, so it does not follow the class.
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.DoorThreads");

    public static CallThreads start(int readers) {
        AtomicInteger number = new AtomicInteger();
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
                1, work -> Thread.ofPlatform().daemon().name("lb-timer").unstarted(work));
        timer.setRemoveOnCancelPolicy(true);
        return new CallThreads(
                new ThreadPoolExecutor(
                        readers,
                        readers,
                        0,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        work -> new Thread(work, "lb-reader-" + number.incrementAndGet())),
                timer);
    }

    /// Returns the pool over the readers. Must be called only once.
    ///
    /// @param spares how many readers it may add while long turns hold all the others
    public ReaderPool pool(int waitingMax, int spares) {
        return new ReaderPool(readers, waitingMax, SpareThreads.of(readers, spares, timer));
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

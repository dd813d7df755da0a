package dev.longboat.engine.internal.base;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Clock;
import dev.longboat.disk.ExhaustedException;
import java.io.IOException;

/// A thread that does one kind of work, piece by piece, whenever it is woken and also at regular
/// intervals. Regular work does not begin at once when the store starts, because the start has
/// enough to do. If the disk is full, or does not give back what was just written, the thread waits
/// and tries again. After any other failure the store has failed.
///
/// Safe for concurrent use.
public final class WorkerDriver implements Pace {
    private static final long RETRY_MILLIS = 500;
    private static final long URGENT_MILLIS = 10;
    private static final long NANOS_PER_MILLI = 1_000_000;

    @FunctionalInterface
    public interface Work {
        /// Does one piece of the work.
        ///
        /// @param pace limits the speed; call it for all bytes that are read or written
        /// @return whether there was anything to do
        boolean step(Pace pace) throws IOException;

        /// Whether somebody waits for the work, so that the next step should come soon. Safe for
        /// concurrent use.
        default boolean isUrgent() {
            return false;
        }

        /// Returns the time until the next regular step.
        default long pauseMillis(long usual) {
            return usual;
        }

        /// Called after the last step when the store closes without a failure.
        default void end() throws IOException {}
    }

    private final Work work;
    private final Clock clock;
    private final StoreHealth health;
    private final Runnable afterwards;
    private final long everyMillis;
    private final long bytesPerSecond;
    private final Thread thread;

    @GuardedBy("this")
    private boolean woken;

    /// Whether the last attempt failed and is to be repeated.
    @GuardedBy("this")
    private boolean stuck;

    @GuardedBy("this")
    private boolean closing;

    /// Whether the work was urgent when the thread last waited.
    private volatile boolean isPolling;

    /// The number of bytes that were spent since the last wait. Confined to the thread.
    private long ahead;

    /// When the last wait ended, by the monotonic clock. Confined to the thread.
    private long aheadSince;

    /// @param afterwards called after each piece of work
    /// @param everyMillis the time between two steps when the thread is not woken; 0 for no regular
    ///     steps
    /// @param bytesPerSecond the highest speed of the work
    public WorkerDriver(
            String name,
            Work work,
            Clock clock,
            StoreHealth health,
            Runnable afterwards,
            long everyMillis,
            long bytesPerSecond) {
        this.work = work;
        this.clock = clock;
        this.health = health;
        this.afterwards = afterwards;
        this.everyMillis = everyMillis;
        this.bytesPerSecond = bytesPerSecond;
        this.woken = everyMillis == 0;
        this.thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    public synchronized void wake() {
        woken = true;
        notifyAll();
    }

    /// Wakes the thread if the work has become urgent, and it does not know yet.
    public void wakeIfUrgent() {
        if (!isPolling && work.isUrgent()) {
            wake();
        }
    }

    public synchronized boolean isStuck() {
        return stuck;
    }

    /// Ends the work when it next calls its pace or finishes a piece, and waits for that.
    public void close() {
        synchronized (this) {
            closing = true;
            notifyAll();
        }
        Threads.join(thread);
    }

    /// Counts bytes. After those of a tenth of a second, it waits for what is left of that time.
    @Override
    public void spend(long bytes) throws AbandonedException {
        ahead += bytes;
        if (ahead * 10 < bytesPerSecond) {
            return;
        }
        long millis = ahead * 1000 / bytesPerSecond;
        ahead = 0;
        if (!breatheUntil(aheadSince + millis * NANOS_PER_MILLI)) {
            throw new AbandonedException("the store is closing");
        }
        aheadSince = clock.monotonicNanos();
    }

    /// Waits until a time of the monotonic clock, or until the store closes.
    ///
    /// @return false when the thread should end
    private synchronized boolean breatheUntil(long until) {
        try {
            long left = until - clock.monotonicNanos();
            while (!closing && left > 0) {
                wait(left / NANOS_PER_MILLI + 1);
                left = until - clock.monotonicNanos();
            }
        } catch (InterruptedException _) {
            closing = true;
        }
        return !closing;
    }

    private void run() {
        try {
            while (await(work.isUrgent(), work.pauseMillis(everyMillis))) {
                work();
            }
            if (!health.hasFailed()) {
                work.end();
            }
        } catch (Throwable e) { // The outermost catch of the thread: the store cannot go on without it.
            health.fail(e);
            afterwards.run();
        }
    }

    private void work() throws IOException {
        aheadSince = clock.monotonicNanos();
        try {
            while (!isClosing() && work.step(this)) {
                afterwards.run();
            }
        } catch (ExhaustedException | UnreadableException _) {
            stick();
            afterwards.run();
        } catch (AbandonedException _) {
            // The store is closing, or the work is done again when the thread next wakes.
        }
    }

    /// Waits until there may be work.
    ///
    /// @return false when the thread should end
    private synchronized boolean await(boolean isUrgent, long pauseMillis) throws InterruptedException {
        while (!woken && !closing) {
            isPolling = isUrgent;
            wait(stuck ? RETRY_MILLIS : isUrgent ? URGENT_MILLIS : pauseMillis);
            woken |= stuck || everyMillis > 0;
        }
        woken = false;
        stuck = false;
        return !closing;
    }

    private synchronized void stick() {
        stuck = true;
    }

    private synchronized boolean isClosing() {
        return closing;
    }
}

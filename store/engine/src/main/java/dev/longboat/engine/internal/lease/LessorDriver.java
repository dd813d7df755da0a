package dev.longboat.engine.internal.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.base.Threads;
import java.util.OptionalLong;

/// Runs the store-leases thread, which sleeps until the [Lessor] has something to do. Safe for
/// concurrent use.
public final class LessorDriver {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Lessor lessor;
    private final StoreHealth health;
    private final Thread thread;

    @GuardedBy("this")
    private boolean woken;

    @GuardedBy("this")
    private boolean closing;

    public LessorDriver(Lessor lessor, StoreHealth health) {
        this.lessor = lessor;
        this.health = health;
        this.thread = new Thread(this::run, "store-leases");
        thread.setDaemon(true);
    }

    public void start() {
        lessor.onEarlier(this::wake);
        thread.start();
    }

    private synchronized void wake() {
        woken = true;
        notifyAll();
    }

    /// Ends the thread, and waits until it has ended.
    public void close() {
        synchronized (this) {
            closing = true;
            notifyAll();
        }
        Threads.join(thread);
    }

    private void run() {
        try {
            while (await()) {
                boolean more = lessor.step();
                while (more && !isClosing()) {
                    more = lessor.step();
                }
            }
        } catch (Throwable e) { // Whatever ends this thread, the store cannot go on without it.
            health.fail(e);
        }
    }

    /// @return false when the thread must end
    private synchronized boolean await() throws InterruptedException {
        OptionalLong nanos = lessor.untilNextNanos();
        while (!woken && !closing && (nanos.isEmpty() || nanos.getAsLong() > 0)) {
            wait(nanos.isEmpty() ? 0 : nanos.getAsLong() / NANOS_PER_MILLI + 1);
            nanos = lessor.untilNextNanos();
        }
        woken = false;
        return !closing;
    }

    private synchronized boolean isClosing() {
        return closing;
    }
}

package dev.longboat.client;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs the monitor: the thread that finds out how the nodes of a cluster are. It starts when it is
/// first woken, and ends when the client is closed. Safe for concurrent use.
final class NodeMonitorDriver {
    private final Nodes nodes;
    private final AtomicBoolean started = new AtomicBoolean();
    private final Semaphore news = new Semaphore(0);
    private final CountDownLatch ended = new CountDownLatch(1);

    NodeMonitorDriver(Nodes nodes) {
        this.nodes = nodes;
    }

    /// Returns the time of the monotonic clock, by which answers are timed.
    static long nanos() {
        return System.nanoTime();
    }

    /// Returns a number from 0, inclusive, to 1, exclusive, by which nodes are drawn.
    static double random() {
        return ThreadLocalRandom.current().nextDouble();
    }

    /// Makes the monitor take its next step now.
    void wake() {
        news.release();
        if (!started.getAndSet(true)) {
            Thread.ofPlatform().daemon().name("lb-scout").start(this::run);
        }
    }

    boolean hasEnded() {
        return ended.getCount() == 0;
    }

    boolean awaitEnd(long timeout, TimeUnit unit) throws InterruptedException {
        return ended.await(timeout, unit);
    }

    /// The monitor's clock advances by at most one calm period for each step. So if this process is
    /// suspended, the nodes are not blamed for the silence.
    private void run() {
        long clockNanos = 0;
        try {
            while (!nodes.isShutdown()) {
                long before = System.nanoTime();
                awaitNews(nodes.step(TimeUnit.NANOSECONDS.toMillis(clockNanos)));
                clockNanos += Math.min(System.nanoTime() - before, TimeUnit.MILLISECONDS.toNanos(Nodes.CALM_PERIOD_MS));
            }
        } finally {
            nodes.shutdownNow(); // The last step may have made a new connection.
            ended.countDown();
        }
    }

    private void awaitNews(long periodMs) {
        try {
            boolean unused = news.tryAcquire(periodMs, TimeUnit.MILLISECONDS);
            news.drainPermits();
        } catch (InterruptedException e) {
            // An action of a caller has interrupted this thread, which only the client may end.
        }
    }
}

package dev.longboat.transport;

import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/// The connections of one event loop that have used up a turn and wait for the next. Together they
/// get one turn in each round of the loop, so a short request does not wait for every one of them.
/// That turn is as long as the rest of the round was, which leaves them at least half of the time.
///
/// Confined to the event loop.
final class BusyConnections {
    private static final ThreadLocal<BusyConnections> OF_THREAD = new ThreadLocal<>();

    private final EventExecutor loop;
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    /// Whether a turn is scheduled or running.
    private boolean isActive;

    private BusyConnections(EventExecutor loop) {
        this.loop = loop;
    }

    /// Returns those of the event loop on which this is called.
    static BusyConnections of(EventExecutor loop) {
        BusyConnections busy = OF_THREAD.get();
        if (busy == null || !busy.loop.equals(loop)) {
            busy = new BusyConnections(loop);
            OF_THREAD.set(busy);
        }
        return busy;
    }

    /// Resumes a connection in a later round, after those that wait already.
    void add(Runnable resume) {
        waiting.add(resume);
        if (!isActive) {
            scheduleTurn();
        }
    }

    /// A task without a delay would run before the loop looks at its sockets again.
    private void scheduleTurn() {
        isActive = !waiting.isEmpty();
        if (isActive) {
            long sinceNanos = loop.ticker().nanoTime();
            var _ = loop.schedule(() -> takeTurn(sinceNanos), 1, TimeUnit.NANOSECONDS);
        }
    }

    private void takeTurn(long sinceNanos) {
        long begun = loop.ticker().nanoTime();
        long nanos = Math.max(ReadThrottle.TURN_NANOS, begun - sinceNanos);
        try {
            for (int left = waiting.size(); left > 0 && loop.ticker().nanoTime() - begun < nanos; left--) {
                waiting.remove().run();
            }
        } finally {
            scheduleTurn();
        }
    }
}

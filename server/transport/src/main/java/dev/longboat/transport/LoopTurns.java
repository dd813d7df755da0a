package dev.longboat.transport;

import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.Queue;

/// Keeps work that has no end in sight from holding an event loop, such as the requests that wait
/// in the streams of a connection. Between two turns, it waits in the [FairQueue].
///
/// A turn is over when its time has passed, whether or not it was used. That needs no timer while
/// nothing happens, and makes rare work wait for one round of the loop. Safe for concurrent use;
/// its state is confined to the event loop.
final class LoopTurns {
    private final EventExecutor loop;
    private final FairQueue.Flow flow = new FairQueue.Flow();

    /// The work for later turns. While there is any, the next turn is scheduled or running.
    private final Queue<Runnable> waiting = new ArrayDeque<>(1);

    private boolean isScheduled;
    private long begunNanos;

    LoopTurns(EventExecutor loop) {
        this.loop = loop;
        this.begunNanos = loop.ticker().nanoTime();
    }

    /// Runs work on the event loop, in this turn or a later one.
    void run(Runnable work) {
        if (!loop.inEventLoop()) {
            loop.execute(() -> run(work));
        } else if (isOver()) {
            waiting.add(work);
            scheduleTurn();
        } else {
            work.run();
        }
    }

    private boolean isOver() {
        return loop.ticker().nanoTime() - begunNanos > ReadThrottle.TURN_NANOS;
    }

    private void scheduleTurn() {
        if (!isScheduled && !waiting.isEmpty()) {
            isScheduled = true;
            FairQueue.of(loop).add(flow, this::takeTurn);
        }
    }

    private void takeTurn() {
        isScheduled = false;
        begunNanos = loop.ticker().nanoTime();
        try {
            while (!waiting.isEmpty() && !isOver()) {
                waiting.remove().run();
            }
        } finally {
            scheduleTurn();
        }
    }
}

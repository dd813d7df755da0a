package dev.longboat.transport;

import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/// Fair queuing for the work that waits for a further turn on one event loop. Busy flows are served
/// round robin. A *sparse* [Flow], whose last turn was short, goes before them, as in FQ-CoDel. So
/// a modest connection does not wait for all the busy ones.
///
/// No flow keeps a debt. The clock also counts the time in which the system ran other threads, and
/// a flow would sit out many cycles for that.
///
/// In each round of the loop, the queue runs for one turn, so the loop soon looks at its sockets
/// again. It runs for a quarter of what the rest of the round took, if that is longer. More would
/// let the rounds grow, because the rest includes writing what the turns have answered.
///
/// Confined to the event loop.
final class FairQueue {
    /// The longest turn after which a flow is sparse.
    static final long SPARSE_NANOS_MAX = ReadThrottle.TURN_NANOS / 4;

    private static final ThreadLocal<FairQueue> OF_THREAD = new ThreadLocal<>();

    private final EventExecutor loop;
    private final Queue<Turn> sparse = new ArrayDeque<>();
    private final Queue<Turn> busy = new ArrayDeque<>();

    /// The turns that were added since the last run began. The flow of one may still be running.
    private final List<Turn> added = new ArrayList<>();

    /// Whether a run of the queue is scheduled or under way.
    private boolean isActive;

    /// One source of work, such as a connection. Confined to the event loop.
    static final class Flow {
        /// False at first, so that ever new connections gain nothing.
        private boolean isSparse;
    }

    private record Turn(Flow flow, Runnable work) {}

    private FairQueue(EventExecutor loop) {
        this.loop = loop;
    }

    /// Returns the queue of the event loop on which this is called.
    static FairQueue of(EventExecutor loop) {
        FairQueue queue = OF_THREAD.get();
        if (queue == null || !queue.loop.equals(loop)) {
            queue = new FairQueue(loop);
            OF_THREAD.set(queue);
        }
        return queue;
    }

    /// Gives a turn in a later round to a flow that waits for none.
    void add(Flow flow, Runnable work) {
        added.add(new Turn(flow, work));
        if (!isActive) {
            schedule();
        }
    }

    /// A task without a delay would run before the loop looks at its sockets again.
    private void schedule() {
        isActive = !sparse.isEmpty() || !busy.isEmpty() || !added.isEmpty();
        if (isActive) {
            long sinceNanos = loop.ticker().nanoTime();
            var _ = loop.schedule(() -> run(sinceNanos), 1, TimeUnit.NANOSECONDS);
        }
    }

    private void run(long sinceNanos) {
        for (Turn turn : added) {
            (turn.flow().isSparse ? sparse : busy).add(turn);
        }
        added.clear();
        long now = loop.ticker().nanoTime();
        long end = now + Math.max(ReadThrottle.TURN_NANOS, (now - sinceNanos) / 4);
        try {
            serve(sparse, end);
            serve(busy, end);
        } finally {
            schedule();
        }
    }

    /// Runs turns until the end, but at least one, so that neither kind of flow starves.
    private void serve(Queue<Turn> turns, long endNanos) {
        long now = loop.ticker().nanoTime();
        while (!turns.isEmpty()) {
            Turn turn = turns.remove();
            long begun = now;
            turn.work().run();
            now = loop.ticker().nanoTime();
            turn.flow().isSparse = now - begun <= SPARSE_NANOS_MAX;
            if (now - endNanos >= 0) {
                return;
            }
        }
    }
}

package dev.longboat.transport;

import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/// Fair queuing for the work that waits for a further turn on one event loop. The [Flow] that has
/// used the least time comes first, so a modest connection does not wait for all the busy ones.
///
/// In each round of the loop, the queue runs for one turn, so the loop soon looks at its sockets
/// again. It runs for a quarter of what the rest of the round took, if that is longer. More would
/// let the rounds grow, because the rest includes writing what the turns have answered.
///
/// Confined to the event loop.
final class FairQueue {
    /// How much time a flow can save up while others work.
    static final long CREDIT_NANOS_MAX = 10 * ReadThrottle.TURN_NANOS;

    private static final ThreadLocal<FairQueue> OF_THREAD = new ThreadLocal<>();

    private final EventExecutor loop;
    private final Queue<Turn> waiting = new PriorityQueue<>(
            Comparator.comparingLong((Turn turn) -> turn.flow().usedNanos).thenComparingLong(Turn::number));

    /// The turns that were added since the last run began. The flow of one may still be running.
    private final List<Turn> added = new ArrayList<>();

    /// The virtual time: the most that a flow had used when its turn began.
    private long virtualNanos;

    private long turns;

    /// Whether a run of the queue is scheduled or under way.
    private boolean isActive;

    /// The account of one source of work, such as a connection. Confined to the event loop.
    static final class Flow {
        private boolean isNew = true;
        private long usedNanos;
    }

    private record Turn(long number, Flow flow, Runnable work) {}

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

    /// Gives a turn in a later round to a flow that waits for none. A new flow owes a turn, so that
    /// ever new connections cannot starve the old ones.
    void add(Flow flow, Runnable work) {
        long leastNanos = virtualNanos + (flow.isNew ? ReadThrottle.TURN_NANOS : -CREDIT_NANOS_MAX);
        flow.usedNanos = Math.max(flow.usedNanos, leastNanos);
        flow.isNew = false;
        added.add(new Turn(turns++, flow, work));
        if (!isActive) {
            schedule();
        }
    }

    /// A task without a delay would run before the loop looks at its sockets again.
    private void schedule() {
        isActive = !waiting.isEmpty() || !added.isEmpty();
        if (isActive) {
            long sinceNanos = loop.ticker().nanoTime();
            var _ = loop.schedule(() -> run(sinceNanos), 1, TimeUnit.NANOSECONDS);
        }
    }

    private void run(long sinceNanos) {
        waiting.addAll(added);
        added.clear();
        long now = loop.ticker().nanoTime();
        long end = now + Math.max(ReadThrottle.TURN_NANOS, (now - sinceNanos) / 4);
        try {
            while (!waiting.isEmpty() && now - end < 0) {
                Turn turn = waiting.remove();
                virtualNanos = Math.max(virtualNanos, turn.flow().usedNanos);
                long begun = now;
                turn.work().run();
                now = loop.ticker().nanoTime();
                turn.flow().usedNanos += now - begun;
            }
        } finally {
            schedule();
        }
    }
}

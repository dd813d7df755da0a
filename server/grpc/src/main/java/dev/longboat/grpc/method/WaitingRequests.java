package dev.longboat.grpc.method;

import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.StreamControl;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// The long requests of one connection that wait for memory, in their order. Flow control keeps
/// their bytes with the client meanwhile. Confined to the connection's event loop.
final class WaitingRequests {
    /// Memory is freed on many threads and by all connections, so looking costs less than being
    /// told.
    private static final int LOOK_MILLIS = 5;

    private final ConnectionBudget budget;
    private final StreamControl streams;
    private final SequencedMap<CallMeter, Request> waiting = new LinkedHashMap<>();
    private boolean willLook;

    private record Request(int bytes, Runnable admit) {}

    WaitingRequests(ConnectionBudget budget, StreamControl streams) {
        this.budget = budget;
        this.streams = streams;
    }

    /// Takes memory for the request of a call as soon as there is some, and then runs `admit`.
    void add(CallMeter call, int bytes, Runnable admit, ScheduledExecutorService timer) {
        waiting.put(call, new Request(bytes, admit));
        admitSome(timer);
    }

    void remove(CallMeter call) {
        waiting.remove(call);
    }

    private void admitSome(ScheduledExecutorService timer) {
        while (!waiting.isEmpty() && tryTake(waiting.firstEntry().getValue().bytes())) {
            waiting.pollFirstEntry().getValue().admit().run();
        }
        if (!waiting.isEmpty() && !willLook) {
            willLook = true;
            Runnable look = () -> {
                willLook = false;
                admitSome(timer);
            };
            var _ = timer.schedule(() -> streams.inTurn(look), LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /// Leaves memory for short calls, which do not wait.
    private boolean tryTake(int bytes) {
        return budget.room() - bytes >= Math.min(budget.bytesHeld(), budget.roomMax() / 4) && budget.tryTake(bytes);
    }
}

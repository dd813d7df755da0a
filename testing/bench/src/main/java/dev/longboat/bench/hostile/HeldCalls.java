package dev.longboat.bench.hostile;

import dev.longboat.bench.hostile.actor.Actor;
import dev.longboat.bench.hostile.actor.BegunCall;
import dev.longboat.bench.hostile.actor.Opening;
import dev.longboat.bench.hostile.actor.TargetServer;
import io.grpc.ManagedChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/// Begins calls on one connection until it holds a given number, and never continues any of them.
/// If the server ends a call, another one is begun in its place, at most one in each step. Confined
/// to one thread at a time.
final class HeldCalls implements Actor {
    private static final int PAUSE_MILLIS = 50;

    private final ManagedChannel channel;
    private final int count;
    private final IntFunction<Opening<?, ?>> openings;
    private final Deque<BegunCall> held = new ArrayDeque<>();
    private int begun;

    /// @param count how many calls it holds
    /// @param openings returns how to begin the call with a given number, from 0
    HeldCalls(TargetServer server, int count, IntFunction<Opening<?, ?>> openings) {
        this.channel = server.openChannel();
        this.count = count;
        this.openings = openings;
    }

    @Override
    public void act() throws InterruptedException {
        if (held.size() < count) {
            BegunCall call = BegunCall.begin(channel, openings.apply(begun++));
            held.add(call);
            call.awaitAnswer();
        } else {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            BegunCall oldest = held.removeFirst();
            if (!oldest.isOver()) {
                held.addLast(oldest);
            }
        }
    }

    @Override
    public void close() {
        // Closing the channel alone would leak the unread answers of calls that the server has
        // ended.
        held.forEach(BegunCall::cancel);
        channel.shutdownNow();
    }
}

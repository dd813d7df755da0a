package dev.longboat.bench.hostile;

import dev.longboat.bench.hostile.actor.Actor;
import dev.longboat.bench.hostile.honest.HonestActor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Guests that act at the same time. Honest ones have a platform thread each. Hostile ones have
/// virtual threads, which share a few platform threads: otherwise the work of attacking would take
/// the processors away from the honest clients. Holds no state.
final class ActorGroup {
    /// How long the actors may take to finish. This is longer than any deadline that they set.
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private static final long PAUSE_AFTER_TROUBLE_NANOS = 10_000_000;

    private ActorGroup() {}

    /// Lets all actors act again and again for this time, and then finish what they are doing.
    ///
    /// @param over returns whether the actors should stop early, because the server has ended
    /// @return whether all of them finished; actors that take too long are interrupted
    static boolean act(List<Actor> actors, Duration time, BooleanSupplier over) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        List<Thread> threads = actors.stream()
                .map(actor -> thread(actor).start(() -> act(actor, end, over)))
                .toList();
        boolean ended = join(threads, time.plus(PATIENCE));
        if (!ended) {
            threads.forEach(Thread::interrupt);
            boolean _ = join(threads, PATIENCE);
        }
        return ended;
    }

    private static Thread.Builder thread(Actor actor) {
        return actor instanceof HonestActor ? Thread.ofPlatform() : Thread.ofVirtual();
    }

    private static boolean join(List<Thread> threads, Duration most) throws InterruptedException {
        long end = System.nanoTime() + most.toNanos();
        boolean ended = true;
        for (Thread thread : threads) {
            ended &= thread.join(Duration.ofNanos(Math.max(1, end - System.nanoTime())));
        }
        return ended;
    }

    private static void act(Actor actor, long endNanos, BooleanSupplier over) {
        while (System.nanoTime() < endNanos && !over.getAsBoolean()) {
            try {
                actor.act();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            } catch (Exception _) {
                // The server refused a hostile actor, or has ended. Honest actors report it
                // themselves.
                LockSupport.parkNanos(PAUSE_AFTER_TROUBLE_NANOS);
            }
        }
    }
}

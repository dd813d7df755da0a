package dev.longboat.bench.load;

import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/// Chooses the pairs for the operations of a load. Immutable; what it makes is safe for concurrent
/// use.
public enum Distribution {
    /// Every pair is equally likely.
    UNIFORM,
    /// Every write makes a new pair. Reads choose among the loaded pairs, which are all equally
    /// likely.
    GROWING,
    /// Every pair is chosen once, in order, and then again from the start.
    ONCE;

    /// Chooses pairs for all clients of a run.
    record Chooser(ToLongFunction<SplittableRandom> reads, ToLongFunction<SplittableRandom> writes) {

        long read(SplittableRandom random) {
            return reads.applyAsLong(random);
        }

        long write(SplittableRandom random) {
            return writes.applyAsLong(random);
        }
    }

    Chooser chooser(long pairs) {
        AtomicLong next = new AtomicLong();
        ToLongFunction<SplittableRandom> any = random -> random.nextLong(pairs);
        ToLongFunction<SplittableRandom> inTurn = _ -> Math.floorMod(next.getAndIncrement(), pairs);
        return switch (this) {
            case UNIFORM -> new Chooser(any, any);
            case GROWING -> new Chooser(any, _ -> pairs + next.getAndIncrement());
            case ONCE -> new Chooser(inTurn, inTurn);
        };
    }

    /// Returns the name of the distribution, such as `uniform`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

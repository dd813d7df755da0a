package dev.longboat.bench.load;

import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/// Chooses the pairs for the operations of a load. Immutable; what it makes is safe for concurrent
/// use.
public enum Distribution {
    /// Every pair is equally likely.
    UNIFORM {
        @Override
        Chooser chooser(long pairs) {
            return Chooser.same(random -> random.nextLong(pairs));
        }
    },
    /// Every write makes a new pair. Reads choose among the loaded pairs, which are all equally
    /// likely.
    GROWING {
        @Override
        Chooser chooser(long pairs) {
            AtomicLong next = new AtomicLong(pairs);
            return new Chooser(random -> random.nextLong(pairs), _ -> next.getAndIncrement());
        }
    },
    /// Every pair is chosen once, in order, and then again from the start.
    ONCE {
        @Override
        Chooser chooser(long pairs) {
            AtomicLong next = new AtomicLong();
            return Chooser.same(_ -> Math.floorMod(next.getAndIncrement(), pairs));
        }
    };

    /// Draws the number of a pair.
    interface Draw {
        long next(SplittableRandom random);
    }

    /// Chooses pairs for all clients of a run.
    record Chooser(Draw reads, Draw writes) {
        private static Chooser same(Draw draw) {
            return new Chooser(draw, draw);
        }

        long read(SplittableRandom random) {
            return reads.next(random);
        }

        long write(SplittableRandom random) {
            return writes.next(random);
        }
    }

    abstract Chooser chooser(long pairs);

    /// Returns the name of the distribution, such as `uniform`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

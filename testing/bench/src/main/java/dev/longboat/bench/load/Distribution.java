package dev.longboat.bench.load;

import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/// Chooses the pairs for the operations of a load. Immutable; what it makes is safe for concurrent
/// use.
public enum Distribution {
    /// Every pair is equally likely.
    UNIFORM,
    /// The pair of rank r has a probability in proportion to 1 / r^0.99. The ranks are scattered
    /// over the pairs.
    ZIPFIAN,
    /// Writes go from pair to pair. Reads prefer those written last, as [#ZIPFIAN] prefers ranks.
    LATEST,
    /// Every write makes a new pair. Reads choose among the loaded pairs, which are all equally
    /// likely.
    GROWING,
    /// Every pair is chosen once, in order, and then again from the start.
    ONCE;

    private static final double THETA = 0.99;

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
            case ZIPFIAN -> {
                ToLongFunction<SplittableRandom> ranks = ranks(pairs);
                ToLongFunction<SplittableRandom> popular =
                        random -> Math.floorMod(Dataset.scatter(ranks.applyAsLong(random)), pairs);
                yield new Chooser(popular, popular);
            }
            case LATEST -> {
                ToLongFunction<SplittableRandom> ages = ranks(pairs);
                yield new Chooser(random -> Math.floorMod(next.get() - 1 - ages.applyAsLong(random), pairs), inTurn);
            }
            case GROWING -> new Chooser(any, _ -> pairs + next.getAndIncrement());
            case ONCE -> new Chooser(inTurn, inTurn);
        };
    }

    /// Draws Zipfian ranks from 0 in constant time, by the method of Gray and others (SIGMOD 1994).
    private static ToLongFunction<SplittableRandom> ranks(long count) {
        double zeta = LongStream.rangeClosed(1, count)
                .mapToDouble(rank -> Math.pow((double) rank, -THETA))
                .sum();
        double zetaOfTwo = 1 + Math.pow(2, -THETA);
        double eta = (1 - Math.pow(2.0 / count, 1 - THETA)) / (1 - zetaOfTwo / zeta);
        return random -> {
            double u = random.nextDouble();
            if (u * zeta < zetaOfTwo) {
                return u * zeta < 1 ? 0 : 1;
            }
            return Math.min(count - 1, (long) (count * Math.pow(eta * u - eta + 1, 1 / (1 - THETA))));
        };
    }

    /// Returns the name of the distribution, such as `uniform`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

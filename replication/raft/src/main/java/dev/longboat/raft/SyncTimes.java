package dev.longboat.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/// How long this node has lately waited for its disk. It keeps one figure for each of the last six
/// *periods*, which last about a second and begin with a sync. So one stall, however long, is one
/// figure. Confined to the store-journal thread.
///
/// A figure is the mean of the syncs weighted by their length: how long the one takes that a write
/// finds under way. A plain mean would hide the stalls of a throttled disk behind the many quick
/// syncs between them.
final class SyncTimes {
    /// A disk that is quicker than this is never called slow.
    static final long SLOW_MILLIS_MIN = 20;

    private static final long PERIOD_MILLIS = 1000;
    private static final int PERIODS = 6;

    /// In so many of the periods a disk must be slow.
    private static final int PERIODS_SLOW = 4;

    /// After this time a period says nothing about the disk any more.
    private static final long AGE_MILLIS_MAX = 30_000;

    private final LongSupplier millis;
    private final Deque<Period> periods = new ArrayDeque<>();

    private record Period(long begunMillis, long sum, long sumOfSquares) {
        long figure() {
            return sumOfSquares / sum;
        }
    }

    SyncTimes(LongSupplier millis) {
        this.millis = millis;
    }

    long now() {
        return millis.getAsLong();
    }

    /// Notes a sync that has just ended.
    void noteSync(long begunMillis) {
        long took = Math.max(1, now() - begunMillis);
        boolean isNew = periods.isEmpty() || begunMillis - periods.getLast().begunMillis() >= PERIOD_MILLIS;
        Period last = isNew ? new Period(begunMillis, 0, 0) : periods.removeLast();
        periods.addLast(new Period(last.begunMillis(), last.sum() + took, last.sumOfSquares() + took * took));
        if (periods.size() > PERIODS) {
            periods.removeFirst();
        }
    }

    /// Notes work that has just ended and seldom writes, such as marking the journal. It counts
    /// only if it has stalled.
    void noteUpkeep(long begunMillis) {
        if (now() - begunMillis >= SLOW_MILLIS_MIN) {
            noteSync(begunMillis);
        }
    }

    /// The time that most periods have reached; empty if there have been too few.
    OptionalLong usualMillis() {
        return highest(PERIODS_SLOW);
    }

    /// The time that only one period has exceeded; empty if there have been too few. When all disks
    /// slow down together, this rises at each node before the usual time does at any.
    OptionalLong highMillis() {
        return highest(2);
    }

    private OptionalLong highest(int rank) {
        long oldest = now() - AGE_MILLIS_MAX;
        long[] figures = periods.stream()
                .filter(period -> period.begunMillis() >= oldest)
                .mapToLong(Period::figure)
                .sorted()
                .toArray();
        return figures.length < PERIODS_SLOW ? OptionalLong.empty() : OptionalLong.of(figures[figures.length - rank]);
    }
}

package dev.longboat.calls;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/// Counts durations in buckets whose bounds double from 125 µs to about 8 s. Safe for concurrent
/// use.
public final class LatencyHistogram {
    /// The number of buckets with a bound. One more has all longer durations.
    public static final int BOUNDS = 17;

    private static final long FIRST_NANOS = 125_000;

    private final AtomicLongArray counts = new AtomicLongArray(BOUNDS + 1);
    private final LongAdder nanosTotal = new LongAdder();

    /// The longest duration in a bucket.
    public static long boundNanos(int bucket) {
        return FIRST_NANOS << bucket;
    }

    public void record(long nanos) {
        int bucket = 0;
        while (bucket < BOUNDS && nanos > boundNanos(bucket)) {
            bucket++;
        }
        counts.incrementAndGet(bucket);
        nanosTotal.add(nanos);
    }

    public long count(int bucket) {
        return counts.get(bucket);
    }

    public long nanosTotal() {
        return nanosTotal.sum();
    }
}

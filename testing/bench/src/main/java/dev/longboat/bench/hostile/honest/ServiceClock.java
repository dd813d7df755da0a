package dev.longboat.bench.hostile.honest;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;

/// Measures the calls of honest clients, including those that are refused or never answered. Safe
/// for concurrent use.
public final class ServiceClock {
    private static final long MICROS_MAX = TimeUnit.MINUTES.toMicros(2);

    private final ConcurrentHistogram micros = new ConcurrentHistogram(MICROS_MAX, 3);
    private final LongAdder answers = new LongAdder();
    private final LongAdder refusals = new LongAdder();
    private final AtomicReference<String> refusal = new AtomicReference<>("");
    private final LongAdder nanos = new LongAdder();

    void answered(long nanosTaken) {
        answers.increment();
        unanswered(nanosTaken);
    }

    void refused(long nanosTaken, String why) {
        refusals.increment();
        refusal.compareAndSet("", why);
        unanswered(nanosTaken);
    }

    void unanswered(long nanosTaken) {
        micros.recordValue(Math.min(MICROS_MAX, nanosTaken / 1000));
    }

    /// Adds to the time during which the clients were at work.
    public void ran(long nanosGone) {
        nanos.add(nanosGone);
    }

    /// Returns the service that the clients had until now.
    public ServiceLevel service() {
        return new ServiceLevel(
                answers.sum() / Math.max(1e-9, nanos.sum() / 1e9),
                micros.getValueAtPercentile(99) / 1e3,
                refusals.sum(),
                micros.getTotalCount(),
                refusal.get());
    }
}

package dev.longboat.bench.load;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/// One run of a workload: what its clients share, and its results. Safe for
/// concurrent use by the clients; one thread ends the ticks and the run.
final class ClientRun {
    private static final long LATENCY_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);
    private static final int DIGITS = 3;
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Workload workload;
    private final Dataset dataset;
    private final Distribution.Chooser chooser;
    private final Recorder reads = new Recorder(LATENCY_NANOS_MAX, DIGITS);
    private final Recorder writes = new Recorder(LATENCY_NANOS_MAX, DIGITS);
    private final AtomicLong claimed = new AtomicLong();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final long startNanos;
    private volatile long endNanos;

    private final Histogram allReads = new Histogram(LATENCY_NANOS_MAX, DIGITS);
    private final Histogram allWrites = new Histogram(LATENCY_NANOS_MAX, DIGITS);

    private long lastNanos;

    /// @param most how long the run may take
    ClientRun(Workload workload, Distribution.Chooser chooser, Duration most) {
        this.workload = workload;
        this.dataset = workload.dataset();
        this.chooser = chooser;
        this.startNanos = System.nanoTime();
        this.endNanos = startNanos + most.toNanos();
        this.lastNanos = startNanos;
    }

    Workload workload() {
        return workload;
    }

    long startNanos() {
        return startNanos;
    }

    /// Takes one of the operations that the run has left. Returns false when the run is over.
    ///
    /// @param nanos when the operation is to begin
    /// @param isFirst whether it is a client's first. That is made also if its thread has started
    ///     too late, so that no run ends without a figure.
    boolean claim(long nanos, boolean isFirst) {
        return failure.get() == null
                && (nanos - endNanos < 0 || isFirst)
                && (workload.operations() == 0 || claimed.getAndIncrement() < workload.operations());
    }

    Pair pairToRead(SplittableRandom random) {
        return dataset.pair(chooser.read(random));
    }

    Pair pairToWrite(SplittableRandom random) {
        return dataset.pair(chooser.write(random));
    }

    void record(boolean isRead, long nanos) {
        (isRead ? reads : writes).recordValue(Math.clamp(nanos, 0, LATENCY_NANOS_MAX));
    }

    void fail(Throwable why) {
        failure.compareAndSet(null, why);
    }

    /// Returns how long it takes until the next tick ends.
    Duration untilTick() {
        return Duration.ofNanos(Math.max(1, lastNanos + TICK_NANOS - System.nanoTime()));
    }

    /// Ends the tick and shows it, if its time is up.
    void tick(LiveLine line) {
        if (System.nanoTime() - lastNanos >= TICK_NANOS) {
            long sinceNanos = lastNanos;
            Histogram newest = gather();
            if (workload.operations() > 0) {
                line.show(allReads.getTotalCount() + allWrites.getTotalCount(), workload.operations());
            } else {
                line.show(newest.getTotalCount() * 1e9 / (lastNanos - sinceNanos), newest);
            }
        }
    }

    /// Returns the latencies since the last time.
    private Histogram gather() {
        Histogram newReads = reads.getIntervalHistogram();
        Histogram newWrites = writes.getIntervalHistogram();
        allReads.add(newReads);
        allWrites.add(newWrites);
        newReads.add(newWrites);
        lastNanos = System.nanoTime();
        return newReads;
    }

    /// Returns the results when all clients are done.
    ///
    /// @throws IllegalStateException when an operation failed
    Measured end(Usage server, Usage clients) {
        gather();
        Throwable failed = failure.get();
        if (failed != null) {
            throw new IllegalStateException("an operation failed: " + failed, failed);
        }
        long operations = allReads.getTotalCount() + allWrites.getTotalCount();
        double seconds = (lastNanos - startNanos) / 1e9;
        return new Measured(operations, seconds, allReads, allWrites, server, clients);
    }
}

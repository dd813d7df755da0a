package dev.longboat.bench.cluster;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/// Begins a put every 10 ms, whether or not earlier ones have been answered, and finds the pauses
/// in which none was acknowledged. So the result does not depend on a client's timeout. Safe for
/// concurrent use.
final class WriteProbe implements AutoCloseable {
    private static final long EVERY_MILLIS = 10;

    /// A shorter time without an acknowledgement is not counted as lost.
    private static final long PAUSE_NANOS_MIN = 50_000_000;

    private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<Long> acknowledgedNanos = new ConcurrentLinkedQueue<>();
    private final Runnable closing;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final AtomicLong begun = new AtomicLong();
    private final Queue<FailedPut> failed = new ConcurrentLinkedQueue<>();

    private record FailedPut(long tookNanos, RuntimeException error) {}

    /// What a fault has cost. Immutable.
    ///
    /// @param lostNanos the sum of the pauses
    /// @param failed how many puts have ended with an error
    record Loss(long lostNanos, long longestNanos, long failed) {
        Loss and(Loss other) {
            return new Loss(
                    lostNanos + other.lostNanos, Math.max(longestNanos, other.longestNanos), failed + other.failed);
        }

        /// Finds the pauses between two moments. One that lasts until the end counts too.
        static Loss of(Collection<Long> acknowledgedNanos, long fromNanos, long toNanos, long failed) {
            long[] moments = LongStream.concat(
                            LongStream.of(fromNanos, toNanos),
                            acknowledgedNanos.stream()
                                    .mapToLong(Long::longValue)
                                    .filter(at -> at > fromNanos && at < toNanos))
                    .sorted()
                    .toArray();
            Loss loss = new Loss(0, 0, failed);
            for (int i = 1; i < moments.length; i++) {
                long gap = moments[i] - moments[i - 1];
                loss = loss.and(new Loss(gap >= PAUSE_NANOS_MIN ? gap : 0, gap, 0));
            }
            return loss;
        }
    }

    /// @param closing closes the client
    WriteProbe(Consumer<String> put, Runnable closing) {
        this.closing = closing;
        var _ = pace.scheduleAtFixedRate(() -> calls.execute(() -> run(put)), 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void run(Consumer<String> put) {
        long begunNanos = System.nanoTime();
        try {
            put.accept("probe/" + begun.incrementAndGet());
            acknowledgedNanos.add(System.nanoTime());
        } catch (RuntimeException e) {
            failed.add(new FailedPut(System.nanoTime() - begunNanos, e));
        }
    }

    /// Ends the probe, and returns what was lost since a moment.
    Loss finish(long fromNanos) {
        long toNanos = System.nanoTime();
        close();
        return Loss.of(acknowledgedNanos, fromNanos, toNanos, failed.size());
    }

    /// Describes the failed puts. The quickest one tells whether any has failed before its
    /// deadline, which the error does not: a client that runs out of time reports why it lost the
    /// first answer.
    Optional<String> failures() {
        return failed.stream()
                .min(Comparator.comparingLong(FailedPut::tookNanos))
                .map(quickest -> String.format(
                        Locale.ROOT,
                        "%d of %d puts failed, the quickest after %.2f s: %s",
                        failed.size(),
                        begun.get(),
                        quickest.tookNanos() / 1e9,
                        quickest.error()));
    }

    /// Begins no more puts, and waits for those under way.
    @Override
    public void close() {
        pace.close();
        calls.close();
        if (!isClosed.getAndSet(true)) {
            closing.run();
            failures().ifPresent(System.err::println);
        }
    }
}

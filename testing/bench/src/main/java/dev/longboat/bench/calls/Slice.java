package dev.longboat.bench.calls;

import dev.longboat.bench.results.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// The short time in which some callers do one job through one interface. Immutable.
///
/// @param prefix what the keys of the job begin with
record Slice(Calls calls, Job job, String prefix, int callers, int valueBytes) {
    private static final int LOADERS = 32;

    /// What one caller has done. Confined to one thread at a time.
    private record Tally(long done, Histogram nanos) {}

    /// Returns whether the interface has the job.
    boolean isPossible() throws Exception {
        try (Input in = new Input(prefix, 1, 1, valueBytes, null)) {
            return calls.call(job, in) != null;
        }
    }

    /// Stores each of [Input#KEYS] keys once.
    void loadKeys() throws Exception {
        repeat(Job.SET, Input.KEYS);
    }

    private void repeat(Job writer, int times) throws Exception {
        AtomicInteger begun = new AtomicInteger();
        new Slice(calls, writer, prefix, LOADERS, valueBytes)
                .run(new AtomicInteger()::getAndIncrement, () -> begun.getAndIncrement() < times);
    }

    /// Lets each caller repeat the job for a time. A backlog is made before, of a size that takes
    /// about as long.
    ///
    /// @return the rate and the p99 of one call, which is 0 for the work on a backlog
    Row measure(Duration time) throws Exception {
        if (job == Job.QUEUE_WORK) {
            repeat(Job.QUEUE_ADD, (int) (time.toMillis() * Math.min(2L * callers, 15)) + 1);
            return run(null, () -> true).with("call_ms", 0.0);
        }
        AtomicLong end = new AtomicLong();
        return run(null, () -> {
            long now = System.nanoTime();
            return (end.get() == 0 && end.compareAndSet(0, now + time.toNanos())) || now - end.get() < 0;
        });
    }

    private Row run(@Nullable IntSupplier order, BooleanSupplier goesOn) throws Exception {
        List<Input> inputs = IntStream.range(0, callers)
                .mapToObj(caller -> new Input(prefix, caller, callers, valueBytes, order))
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(callers)) {
            List<Callable<Tally>> loops = new ArrayList<>();
            for (Input in : inputs) {
                Calls.Call call = Objects.requireNonNull(calls.call(job, in));
                loops.add(() -> loop(call, goesOn));
            }
            long start = System.nanoTime();
            List<Future<Tally>> tallies = threads.invokeAll(loops);
            double seconds = (System.nanoTime() - start) / 1e9;
            Histogram nanos = new Histogram(2);
            long done = 0;
            for (Future<Tally> tally : tallies) {
                done += tally.get().done();
                nanos.add(tally.get().nanos());
            }
            return Row.EMPTY.with("per_second", done / seconds).with("call_ms", nanos.getValueAtPercentile(99) / 1e6);
        } finally {
            for (Input in : inputs) {
                in.close();
            }
        }
    }

    private static Tally loop(Calls.Call call, BooleanSupplier goesOn) throws Exception {
        Histogram nanos = new Histogram(2);
        long done = 0;
        while (goesOn.getAsBoolean()) {
            long start = System.nanoTime();
            int dealt = call.run();
            if (dealt == 0) {
                break;
            }
            nanos.recordValue(System.nanoTime() - start);
            done += dealt;
        }
        return new Tally(done, nanos);
    }
}

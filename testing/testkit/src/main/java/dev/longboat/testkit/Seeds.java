package dev.longboat.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/// Runs a property with many seeds, and names the one with which it fails.
///
///     Seeds.of(JournalModelTest.class).run(200, seed -> replayFindsWhatWasAcknowledged(seed));
///
/// The first seeds are those with which the property once failed. They are kept in the
/// resource `seeds/<simple class name>.txt`, one number in each line, with `#` for comments. After
/// them come as many others as were asked for in `make test-long`, and an eighth of them otherwise.
/// They are the same in every run, so that only the code decides whether a build passes.
///
/// | property | effect |
/// |---|---|
/// | `-Dlongboat.seed=N` | only this seed |
/// | `-Dlongboat.count=N` | this many seeds besides the kept ones |
/// | `-Dlongboat.base=N` | other seeds than usual |
/// | `-Dlongboat.threads=N` | this many threads, in [#runOnThreads] |
/// | `-Dlongboat.minutes=N` | [#runOnThreads] begins no seed after this time |
///
/// Immutable.
public final class Seeds {
    private final Class<?> test;

    private Seeds(Class<?> test) {
        this.test = test;
    }

    /// Returns the seeds of a test class.
    public static Seeds of(Class<?> test) {
        return new Seeds(test);
    }

    /// Runs a property with the kept seeds and `count` others.
    ///
    /// @throws AssertionError with the first seed for which the property does not hold
    public void run(int count, Property property) {
        run(seeds(share(count)), property);
    }

    void run(List<Long> seeds, Property property) {
        seeds.forEach(seed -> run(seed, property));
    }

    /// Searches with the same seeds as [#run(int, Property)], on as many threads as
    /// `-Dlongboat.threads` says, or else on one. It goes on after a failure. The property must not
    /// depend on the thread in which it runs.
    ///
    /// @throws AssertionError with all seeds for which the property does not hold, in groups
    public void runOnThreads(int count, Property property) {
        runOnThreads(seeds(share(count)), property);
    }

    void runOnThreads(List<Long> seeds, Property property) {
        long begunNanos = System.nanoTime();
        long nanosMax = TimeUnit.MINUTES.toNanos(Long.getLong("longboat.minutes", Long.MAX_VALUE));
        Findings findings = new Findings();
        LongAdder tried = new LongAdder();
        try (ExecutorService threads = Executors.newFixedThreadPool(Integer.getInteger("longboat.threads", 1))) {
            List<Future<?>> runs = new ArrayList<>();
            seeds.forEach(seed -> runs.add(threads.submit(() -> {
                if (System.nanoTime() - begunNanos < nanosMax) {
                    tried.increment();
                    try {
                        run(seed, property);
                    } catch (AssertionError failure) {
                        findings.add(seed, failure);
                    }
                }
            })));
            try {
                for (Future<?> run : runs) {
                    run.get();
                }
            } finally {
                runs.forEach(run -> run.cancel(false)); // The JVM is in trouble, or the test is over.
            }
            findings.requireNone(tried.sum());
        } catch (ExecutionException e) {
            throw new AssertionError(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    private void run(long seed, Property property) {
        try {
            property.holds(seed);
        } catch (Exception | AssertionError | SimulatedCrash failure) {
            throw new AssertionError(
                    "seed " + seed + " (again: -Dtest=" + test.getSimpleName() + " -Dlongboat.seed=" + seed
                            + (Effort.isLong() ? " -Dlongboat.long" : "") + "): " + failure,
                    failure);
        }
    }

    /// Returns the kept seeds and `count` others, for a search that stops at the first that fails.
    public List<Long> seeds(int count) {
        Long only = Long.getLong("longboat.seed");
        return only != null
                ? List.of(only)
                : seeds(Long.getLong("longboat.base", 1), Integer.getInteger("longboat.count", count));
    }

    private static int share(int count) {
        return Effort.of(Math.ceilDiv(count, 8), count);
    }

    /// Returns the kept seeds, followed by `count` others that depend on `base`.
    List<Long> seeds(long base, int count) {
        List<Long> seeds = new ArrayList<>(kept());
        long start = SimRandomness.mix(base ^ test.getName().hashCode());
        for (int at = 0; at < count; at++) {
            seeds.add(SimRandomness.mix(start + at) >>> 16);
        }
        return seeds;
    }

    private List<Long> kept() {
        String resource = "/seeds/" + test.getSimpleName() + ".txt";
        try (InputStream file = test.getResourceAsStream(resource)) {
            if (file == null) {
                return List.of();
            }
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.replaceFirst("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .map(Long::valueOf)
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(resource, failure);
        }
    }
}

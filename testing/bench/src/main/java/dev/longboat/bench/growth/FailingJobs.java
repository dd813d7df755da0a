package dev.longboat.bench.growth;

import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.concurrent.WorkerOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;

/// Measures what failing jobs cost the good ones, for [JobsExperiment]. Confined to one thread.
final class FailingJobs {
    private static final String BAD = "bad";
    private static final String GOOD = "good";
    private static final int WORKERS = 4;
    private static final int GOOD_JOBS = 200;
    private static final Duration WORK = Duration.ofMillis(50);
    private static final List<Integer> PAUSED = List.of(0, 100, 1000);
    private static final int ROUNDS = 3;
    private static final int CLAIMS = 50;

    private final String system;
    private final TypedStore store;
    private int queues;

    FailingJobs(String system, TypedStore store) {
        this.system = system;
        this.store = store;
    }

    void measure() throws InterruptedException {
        measureClaims();
        double beside = rate(WORKERS);
        double alone = rate(0);
        System.out.printf(
                Locale.ROOT,
                "%s, startWorkers: %.1f good jobs a second, %.1f beside %d that always fail, ratio %.2f%n",
                system,
                alone,
                beside,
                WORKERS,
                beside / alone);
    }

    private JobQueue<String> newQueue(int badJobs) {
        queues++;
        JobQueue<String> queue = store.queue("failing-" + queues, Codec.TEXT).withTries(100);
        add(queue, badJobs, BAD);
        return queue;
    }

    private void add(JobQueue<String> queue, int count, String job) {
        store.atomically(() -> Collections.nCopies(count, job).forEach(queue::add));
    }

    private double rate(int badJobs) throws InterruptedException {
        JobQueue<String> queue = newQueue(badJobs);
        add(queue, GOOD_JOBS, GOOD);
        CountDownLatch left = new CountDownLatch(GOOD_JOBS);
        JobQueue.JobHandler<String> handler = job -> {
            Thread.sleep(WORK);
            if (job.value().equals(BAD)) {
                job.fail("it always fails");
            } else {
                job.finish();
                left.countDown();
            }
        };
        long began = System.nanoTime();
        try (JobWorkers _ = queue.startWorkers(WORKERS, handler)) {
            left.await();
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        requireSize(queue, badJobs);
        return GOOD_JOBS / seconds;
    }

    /// The queues take turns, and the first round only warms up.
    private void measureClaims() throws InterruptedException {
        List<JobQueue<String>> all = new ArrayList<>();
        for (int count : PAUSED) {
            all.add(withPausedJobs(count));
        }
        double[] busy = new double[all.size()];
        double[] idle = new double[all.size()];
        for (int round = 0; round <= ROUNDS; round++) {
            double weight = round == 0 ? 0 : 1.0 / ROUNDS;
            for (int i = 0; i < all.size(); i++) {
                busy[i] += weight * claimMillis(all.get(i), CLAIMS, false);
                idle[i] += weight * claimMillis(all.get(i), CLAIMS / 5, true);
                requireSize(all.get(i), PAUSED.get(i));
            }
        }
        for (int i = 0; i < all.size(); i++) {
            System.out.printf(
                    Locale.ROOT,
                    "%s, beside %d paused jobs: a claim takes %.1f ms in a backlog, %.1f ms after an idle time (means)%n",
                    system,
                    PAUSED.get(i),
                    busy[i],
                    idle[i]);
        }
    }

    private JobQueue<String> withPausedJobs(int count) throws InterruptedException {
        JobQueue<String> queue = newQueue(count);
        CountDownLatch left = new CountDownLatch(count);
        Duration day = Duration.ofDays(1);
        try (JobWorkers _ = queue.startWorkers(WorkerOptions.of(WORKERS).withPauses(day, day), job -> {
            job.fail("it always fails");
            left.countDown();
        })) {
            left.await();
        }
        return queue;
    }

    /// @param isIdle whether the worker finds the queue empty before each job
    private double claimMillis(JobQueue<String> queue, int claims, boolean isIdle) throws InterruptedException {
        add(queue, isIdle ? 0 : claims, GOOD);
        long nanos = 0;
        for (int i = 0; i < claims; i++) {
            if (isIdle && queue.claim(Duration.ZERO).isEmpty()) {
                queue.add(GOOD);
            }
            long began = System.nanoTime();
            try (ClaimedJob<String> job = queue.claim(Duration.ZERO).orElseThrow()) {
                nanos += System.nanoTime() - began;
                job.finish();
            }
        }
        return nanos / 1e6 / claims;
    }

    private static void requireSize(JobQueue<String> queue, int badJobs) {
        if (queue.size() != badJobs) {
            throw new IllegalStateException(
                    queue + " should have " + badJobs + " jobs left, but has " + queue.counts());
        }
    }
}

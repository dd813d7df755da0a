package dev.longboat.examples;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FailedJob;
import dev.longboat.concurrent.JobCounts;
import dev.longboat.concurrent.JobLostException;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.WorkerOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What workers do with jobs that fail, hang or cannot be decoded, on every kind of store (OC8).
abstract class JobWorkersContract extends JobQueueContract {
    private static final WorkerOptions HASTY =
            WorkerOptions.of(1).withPauses(Duration.ofMillis(1), Duration.ofMillis(4));
    private static final WorkerOptions PATIENT = WorkerOptions.of(1).withPauses(Duration.ofDays(1), Duration.ofDays(1));

    private static List<String> shown(JobQueue<?> queue) {
        return queue.pending()
                .map(job -> (Codec.TEXT.decode(job.bytes()) + " " + job.status() + " " + job.tries() + " "
                                + job.reason())
                        .strip())
                .toList();
    }

    @Test
    void worker_outlivesAllThatItsHandlerThrows() {
        JobQueue<String> queue = queue().withTries(2);
        Stream.of("error", "interrupt", "flag", "good").forEach(queue::add);
        try (JobWorkers _ = queue.startWorkers(HASTY, job -> {
            switch (job.value()) {
                case "error" -> throw new StackOverflowError();
                case "interrupt" -> throw new InterruptedException();
                case "flag" -> {
                    Thread.currentThread().interrupt();
                    job.fail("no");
                }
                default -> assertThat(Thread.interrupted()).isFalse();
            }
        })) {
            until(() -> queue.size() == 0);
        }
        assertThat(queue.failed().map(job -> job.tries() + " " + job.reason()))
                .containsExactly("2 java.lang.StackOverflowError", "2 java.lang.InterruptedException", "2 no");
    }

    @Test
    void failedJobs_pause_whileTheirWorkerGoesOn_andAreFoundAgain() {
        JobQueue<String> queue = queue();
        List<String> ids = store().atomically(() -> IntStream.range(0, 60)
                .mapToObj(i -> queue.add(i < 50 ? "bad" : "good"))
                .toList());
        try (JobWorkers _ = queue.startWorkers(PATIENT, job -> {
            if (job.value().equals("bad") && job.tries() == 1) {
                job.fail("down");
            }
        })) {
            until(() -> queue.counts().equals(new JobCounts(0, 50, 0, 0)));
            assertThat(queue.resume(ids.getFirst())).isTrue();
            until(() -> queue.size() == 49);
        }
        queue.resume(ids.get(1)); // Now a page ends between a job and its pause.
        assertThat(queue.counts()).isEqualTo(new JobCounts(1, 48, 0, 0));
    }

    @Test
    void jobThatOneWorkerCannotDecode_isLeftToTheOthers_untilItsGraceIsOver() throws InterruptedException {
        String name = prefix();
        JobQueue<String> newer = store().queue(name, Codec.TEXT).withTries(1);
        JobQueue<Long> older = store().queue(name, Codec.DECIMAL).withTries(1);
        Stream.of("x", "1").forEach(newer::add);
        assertThat(older.runNext(HANG, _ -> {})).isTrue();
        try (JobWorkers _ = older.startWorkers(2, _ -> {})) {
            newer.add("y");
            until(() -> newer.pending().noneMatch(job -> job.reason().isEmpty()));
            assertThat(shown(newer)).hasSize(2).allMatch(job -> job.contains("WAITING 0 it cannot be decoded"));
            try (JobWorkers _ = newer.startWorkers(1, _ -> {})) {
                until(() -> newer.size() == 0);
                newer.add("z");
                until(() -> newer.size() == 0);
            }
        }
        assertThat(newer.failed()).isEmpty();

        newer.add("garbage");
        try (JobWorkers _ = older.startWorkers(HASTY.withDecodeGrace(Duration.ofMillis(1)), _ -> {})) {
            until(() -> newer.size() == 0);
        }
        assertThat(newer.failed().map(FailedJob::tries)).containsExactly(0);
    }

    @Test
    void pollingWorker_leavesAJobOfAnotherProgramThatItCannotDecode() throws InterruptedException {
        String name = prefix();
        String id = "0000000000000001-0123456789abcdef";
        store().put(name + "job/" + id, "x");
        store().put(name + "open/" + id, "0");
        assertThat(store().queue(name, Codec.DECIMAL).runNext(ZERO, _ -> {})).isFalse();
        assertThat(store().queue(name, Codec.DECIMAL).claim(ZERO)).isEmpty();
        assertThat(store().queue(name, Codec.TEXT).runNext(ZERO, _ -> {})).isTrue();
    }

    @Test
    void outageThatTheStoreDoesNotConfirm_costsNoTry_onlyThreeTimes() throws InterruptedException {
        JobQueue<String> queue = queue().withTries(1);
        RuntimeException outage = outage();
        queue.add("a");
        try (ClaimedJob<String> job = queue.claim(ZERO).orElseThrow()) {
            assertThat(catchThrowable(() -> job.finish(() -> {
                        throw outage;
                    })))
                    .isSameAs(outage);
        }
        AtomicInteger runs = new AtomicInteger();
        JobQueue.JobHandler<String> handler = _ -> {
            runs.incrementAndGet();
            throw new IOException(outage);
        };
        assertThat(queue.runNext(ZERO, handler)).isTrue();
        try (JobWorkers _ = queue.startWorkers(HASTY, handler)) {
            until(() -> runs.get() > 3 || queue.size() == 0);
        }
        assertThat(runs).hasValue(3);
        assertThat(queue.failed().map(FailedJob::tries)).containsExactly(1);
    }

    @Test
    void handlerBeyondItsTimeLimit_losesItsJob_andHoldsUpNoWorker() {
        JobQueue<String> queue = queue().withTries(1);
        CompletableFuture<Void> nextJob = new CompletableFuture<>();
        CompletableFuture<Throwable> lateFinish = new CompletableFuture<>();
        Stream.of("deaf", "next").forEach(queue::add);
        try (JobWorkers _ = queue.startWorkers(HASTY.withTimeLimit(Duration.ofMillis(300)), job -> {
            if (job.value().equals("deaf")) {
                nextJob.join();
                lateFinish.complete(catchThrowable(job::finish));
            }
            nextJob.complete(null);
        })) {
            assertThat(lateFinish).succeedsWithin(HANG).isInstanceOf(JobLostException.class);
        }
        assertThat(queue.failed().findFirst().orElseThrow().reason()).contains("time limit");
    }

    @Test
    void stop_letsJobsEndWithinItsGrace_andGivesTheOthersBackWithTheirTries() throws InterruptedException {
        JobQueue<String> queue = queue().withTries(1);
        Stream.of("a", "b").forEach(queue::add);
        CompletableFuture<JobWorkers> first = new CompletableFuture<>();
        List<Boolean> stops = new CopyOnWriteArrayList<>();
        first.complete(queue.startWorkers(1, _ -> stops.add(first.join().stop(HANG))));
        until(() -> !stops.isEmpty());
        assertThat(first.join().stop(HANG)).isTrue();
        assertThat(shown(queue)).containsExactly("b WAITING 0");

        CountDownLatch began = new CountDownLatch(1);
        JobWorkers second = queue.startWorkers(2, _ -> {
            began.countDown();
            var _ = catchThrowable(new CountDownLatch(1)::await); // It returns with its work undone.
        });
        began.await();
        assertThat(second.stop(ZERO)).isFalse();
        until(() -> queue.counts().running() == 0);
        assertThat(shown(queue)).containsExactly("b WAITING 0");
    }

    @Test
    void jobs_areListed_andCancelledUnlessTheyRun() throws InterruptedException {
        String name = prefix();
        JobQueue<String> queue = store().queue(name, Codec.TEXT);
        String paused = queue.add("a");
        try (JobWorkers _ = queue.startWorkers(PATIENT, job -> job.fail("no paper"))) {
            until(() -> queue.counts().paused() == 1);
        }
        String running = queue.add("b");
        String waiting = queue.add("c");
        try (ClaimedJob<String> job = queue.claim(ZERO).orElseThrow()) {
            rolledBack(() -> {
                queue.cancel(waiting);
                assertThat(queue.counts()).isEqualTo(new JobCounts(0, 1, 1, 0));
            });
            assertThat(shown(queue)).containsExactly("a PAUSED 1 no paper", "b RUNNING 1", "c WAITING 0");
            assertThat(Stream.of(running, waiting, "").filter(queue::resume)).isEmpty();
            assertThat(Stream.of(paused, running, running + "/claim", waiting, waiting, "")
                            .filter(queue::cancel))
                    .containsExactly(paused, waiting);
            job.finish();
        }
        assertThat(contents(name)).as("keys of the queue").isEmpty();
    }
}

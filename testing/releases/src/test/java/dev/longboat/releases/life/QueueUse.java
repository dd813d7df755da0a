package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FailedJob;
import dev.longboat.concurrent.JobLostException;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.StoreMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A queue has a finished, a failed, a running and two waiting jobs. The result of each good one is
/// stored exactly once. Immutable.
record QueueUse() implements Use {
    @Override
    public String name() {
        return "queue";
    }

    @Override
    public Check work(Deployment store, Round round) throws Exception {
        LongboatClient worker = store.lastingClient();
        List<Check> queues = new ArrayList<>();
        for (int pass = 0; pass < round.passes(); pass++) {
            queues.add(fill(store, round, worker, round.prefix("queue") + pass + "/"));
        }
        return (cell, pass) -> queues.get(pass).run(cell, pass);
    }

    /// Housekeeping may free a little, so a producer runs into the quota before each job.
    @Override
    public Check prepareForFull(Deployment store) {
        LongboatClient worker = store.lastingClient();
        JobQueue<String> jobs = worker.queue("queue/full/jobs/", Codec.TEXT);
        JobQueue<String> later = worker.queue("queue/full/later/", Codec.TEXT);
        StoreMap<String, String> results = worker.map("queue/full/results/", Codec.TEXT, Codec.TEXT);
        List<String> ids = Stream.of("a", "b", "c").map(jobs::add).toList();
        return (_, _) -> {
            for (String id : ids) {
                assertThatThrownBy(() -> IntStream.range(0, 100).forEach(_ -> later.add("j".repeat(100_000))))
                        .hasMessageContaining("has reached its quota");
                jobs.runNext(Duration.ZERO, job -> job.finish(() -> results.merge(job.id(), "done", String::concat)));
                assertThat(results.get(id)).isEqualTo("done");
            }
            assertThat(jobs.size()).isZero();
        };
    }

    private static Check fill(Deployment store, Round round, LongboatClient worker, String prefix) throws Exception {
        JobQueue<String> jobs =
                worker.queue(prefix + "jobs/", Codec.TEXT).withTries(1).withLease(Duration.ofHours(1));
        StoreMap<String, String> results = worker.map(prefix + "results/", Codec.TEXT, Codec.TEXT);
        JobQueue.JobHandler<String> handler = job -> job.finish(() -> results.merge(job.id(), "done", String::concat));
        List<String> ids = Stream.of("finished", "failed", "running", BadDisk.fragile(prefix), "waiting")
                .map(jobs::add)
                .toList();
        jobs.runNext(Duration.ZERO, handler);
        try (ClaimedJob<String> failing = jobs.claim(Duration.ZERO).orElseThrow()) {
            failing.fail("no paper");
        }
        ClaimedJob<String> running = jobs.claim(Duration.ZERO).orElseThrow();
        return (cell, _) -> {
            eventually(() -> worker.get(prefix));
            if (store.fate().isLost(round)) {
                assertThatThrownBy(() -> handler.handle(running)).isInstanceOf(JobLostException.class);
                assertThat(jobs.size() + results.size()).isZero();
                cell.refused(Reason.AFTER_THE_BACKUP);
                return;
            }
            assertThat(jobs.failed().map(FailedJob::reason)).containsExactly("no paper");
            assertThat(jobs.retry(ids.get(1))).isTrue();
            while (jobs.runNext(Duration.ZERO, handler)) {
                assertThat(results.get(running.id()))
                        .as("a job that another worker has")
                        .isNull();
            }
            handler.handle(running);
            running.close();
            assertThat(jobs.size()).isZero();
            ids.forEach(id -> store.fate().check(cell, round, id, Optional.ofNullable(results.get(id)), "done"));
        };
    }
}

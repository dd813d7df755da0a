package dev.longboat.examples;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobCounts;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.PendingJob;
import dev.longboat.concurrent.WorkerOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A loop around `runNext` or `claim` gets its jobs in their order, on every kind of store (OC10).
abstract class JobLoopContract extends JobWorkersContract {
    /// Puts a job whose last two tries have ended in crashes.
    private void addSuspect(String name, String value) {
        store().put(name + "open/" + store().queue(name, Codec.TEXT).add(value), "0 [2,2,0,0,0]");
    }

    private static ClaimedJob<String> claimElsewhere(JobQueue<String> queue, Duration timeout) throws Exception {
        var claiming = new FutureTask<>(() -> queue.claim(timeout).orElseThrow());
        Thread.startVirtualThread(claiming);
        return claiming.get();
    }

    @Test
    void failedJob_keepsItsPlace_howeverItFails() throws InterruptedException {
        JobQueue<String> queue = queue().withTries(100);
        Stream.of("first", "second").forEach(queue::add);
        List<JobQueue.JobHandler<String>> failures = List.of(
                _ -> {
                    throw new IOException("busy");
                },
                _ -> {
                    throw outage();
                },
                job -> job.fail("busy"),
                ClaimedJob::close,
                job -> rolledBack(job::finish));
        List<String> runs = new ArrayList<>();
        for (JobQueue.JobHandler<String> failure : failures) {
            queue.runNext(ZERO, job -> {
                runs.add(job.value());
                failure.handle(job);
            });
            try (ClaimedJob<String> job = queue.claim(ZERO).orElseThrow()) {
                runs.add(job.value());
            }
        }
        assertThat(runs).hasSize(10).containsOnly("first");
        assertThat(queue.counts()).isEqualTo(new JobCounts(2, 0, 0, 0));
    }

    @Test
    void runNext_backsOffAfterAFailure_andThenFreesTheJob() throws Exception {
        String name = prefix();
        JobQueue<String> queue = store().queue(name, Codec.TEXT).withTries(100);
        store().put(name + "open/" + queue.add("first"), "5 busy");
        queue.add("second");
        long began = System.nanoTime();
        queue.runNext(Duration.ofMillis(150), _ -> {
            throw new IOException("busy");
        });
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofMillis(150));
        assertThat(queue.pending().map(PendingJob::reason)).containsExactly("java.io.IOException: busy", "");
        try (ClaimedJob<String> job = claimElsewhere(queue, ZERO)) {
            assertThat(job.value() + job.tries()).isEqualTo("first7");
        }
    }

    @Test
    void jobThatALoopOfRelease140HasPaused_hasItsPlaceAgain() throws InterruptedException {
        String name = prefix();
        JobQueue<String> queue = store().queue(name, Codec.TEXT);
        String id = queue.add("first");
        queue.add("second");
        store().put(name + "open/" + id, "1 busy");
        store().put(name + "open/" + id + "/claim", "pause 1798919913958 189d23dc04718360 3", HANG);
        assertThat(queue.counts()).isEqualTo(new JobCounts(1, 1, 0, 0));
        List<String> runs = new ArrayList<>();
        while (queue.runNext(ZERO, job -> runs.add(job.value() + job.tries()))) {}
        assertThat(runs).containsExactly("first2", "second1");
        assertThat(contents(name)).as("keys of the queue").isEmpty();
    }

    @Test
    void loopBesideWorkers_passesTheJobsThatTheyHavePaused_andKeepsTheOrderOfItsOwn() throws InterruptedException {
        JobQueue<String> queue = queue();
        List<String> ids = store().atomically(() ->
                IntStream.range(0, 20).mapToObj(i -> queue.add("old " + i)).toList());
        Duration day = Duration.ofDays(1);
        try (JobWorkers _ = queue.startWorkers(WorkerOptions.of(1).withPauses(day, day), job -> job.fail("down"))) {
            until(() -> queue.counts().paused() == ids.size());
        }
        queue.resume(ids.getFirst());
        Stream.of("new", "newer").forEach(queue::add);
        ClaimedJob<String> oldest = queue.claim(ZERO).orElseThrow();
        queue.claim(ZERO).orElseThrow().finish();
        oldest.fail("busy");
        List<String> runs = new ArrayList<>();
        while (queue.runNext(ZERO, job -> runs.add(job.value()))) {}
        assertThat(runs).containsExactly("old 0", "newer");
    }

    @Test
    void suspectOfALoop_holdsUpOnlyTheOtherSuspectsOfItsQueue_atOtherThreads() throws Exception {
        String orders = prefix();
        String mails = prefix();
        JobQueue<String> queue = store().queue(orders, Codec.TEXT);
        Stream.of("a", "b", "c").forEach(value -> addSuspect(orders, value));
        queue.add("ordinary");
        addSuspect(mails, "mail");
        List<ClaimedJob<String>> claimed = List.of(
                queue.claim(ZERO).orElseThrow(),
                queue.claim(ZERO).orElseThrow(),
                claimElsewhere(queue, HANG),
                claimElsewhere(store().queue(mails, Codec.TEXT), ZERO));
        claimed.forEach(ClaimedJob::finish);
        assertThat(claimed).map(ClaimedJob::value).containsExactly("a", "b", "ordinary", "mail");
    }
}

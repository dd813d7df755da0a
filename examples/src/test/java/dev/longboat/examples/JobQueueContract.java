package dev.longboat.examples;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FailedJob;
import dev.longboat.concurrent.JobLostException;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.StoreMap;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What a queue does on every kind of store (OC7).
abstract class JobQueueContract extends ManyKeysContract {
    @Test
    void job_isAddedAndFinishedOnlyWithItsTransaction() throws InterruptedException {
        JobQueue<String> queue = queue();
        StoreMap<String, String> results = texts(prefix());
        rolledBack(() -> queue.add("never"));
        String id = store().atomically(() -> queue.add("a"));
        try (ClaimedJob<String> job = queue.claim(ZERO).orElseThrow()) {
            rolledBack(job::finish);
            store().atomically(() -> {
                results.set("outer", "");
                rolledBack(() -> job.finish(() -> results.set("inner", "")));
            });
            assertThat(job.isHeld()).isTrue();
            assertThat(queue.claim(ZERO)).isEmpty();
            job.finish(() -> results.set(job.id(), job.value()));
            assertThatThrownBy(job::finish).isInstanceOf(JobLostException.class);
        }
        assertThat(results).isEqualTo(Map.of(id, "a", "outer", ""));
        assertThat(queue.size()).isZero();
    }

    @Test
    void job_staysIfItsHandlerCatchesTheFailureOfItsEnd() throws InterruptedException {
        JobQueue<String> queue = queue();
        StoreMap<String, String> results = texts(prefix());
        queue.add("a");
        queue.runNext(
                ZERO,
                job -> assertThatThrownBy(() ->
                                job.finish(() -> results.set("a", job.value().substring(2))))
                        .isInstanceOf(IndexOutOfBoundsException.class));
        queue.runNext(ZERO, job -> rolledBack(job::finish));
        queue.runNext(ZERO, job -> rolledBack(() -> job.fail("no")));
        queue.runNext(ZERO, job -> job.finish(() -> results.set("a", "try " + job.tries())));
        assertThat(results).isEqualTo(Map.of("a", "try 4"));
        assertThat(queue.size()).isZero();
    }

    @Test
    void jobs_comeInTheirOrder_howeverManyAreClaimed() throws InterruptedException {
        JobQueue<String> queue = queue();
        List<String> values = IntStream.range(0, 40).mapToObj(Integer::toString).toList();
        store().atomically(() -> values.forEach(queue::add));
        List<ClaimedJob<String>> claimed = new ArrayList<>();
        while (claimed.size() < values.size()) {
            claimed.add(queue.claim(ZERO).orElseThrow());
        }
        assertThat(claimed).map(ClaimedJob::value).isEqualTo(values);
        store().atomically(() -> claimed.forEach(ClaimedJob::finish));
        assertThat(queue.size()).isZero();
    }

    @Test
    void jobOfALostWorker_goesToAnother_andTheFirstCannotFinishIt() throws InterruptedException {
        Duration ttl = Duration.ofMinutes(7);
        JobQueue<String> queue = queue().withLease(ttl).withTries(2);
        StoreMap<String, String> results = texts(prefix());
        String id = queue.add("a");
        ClaimedJob<String> first = queue.claim(ZERO).orElseThrow();
        assertThatThrownBy(() -> first.finish(() -> {
                    results.set("a", "first");
                    CompletableFuture.runAsync(() -> expireLeases(ttl), Thread::startVirtualThread)
                            .join();
                }))
                .isInstanceOf(JobLostException.class);
        try (ClaimedJob<String> second = queue.claim(ZERO).orElseThrow()) {
            assertThat(second.tries()).isEqualTo(2);
            assertThatThrownBy(first::finish).isInstanceOf(JobLostException.class);
            first.close();
            assertThat(queue.claim(ZERO)).isEmpty();
            assertThat(queue.failed()).isEmpty();
            expireLeases(ttl);
            assertThat(queue.claim(ZERO)).isEmpty();
        }
        assertThat(results).isEmpty();
        assertThat(queue.failed().map(FailedJob::reason))
                .singleElement()
                .asString()
                .contains("has died");

        assertThat(queue.retry(id)).isTrue();
        queue.claim(ZERO).orElseThrow().close();
        expireLeases(ttl); // The one that is kept for the next claim.
        queue.runNext(ZERO, job -> job.finish(() -> results.set("a", "last")));
        assertThat(results).isEqualTo(Map.of("a", "last"));
    }

    @Test
    void jobThatFailsOrCannotBeDecoded_isSetAside_andStopsNoOther() throws InterruptedException {
        String name = prefix();
        JobQueue<String> producer = store().queue(name, Codec.TEXT);
        List<String> ids = Stream.of("x", "0", "4").map(producer::add).toList();
        JobQueue<Long> queue = store().queue(name, Codec.DECIMAL).withTries(2);
        List<Long> quotients = new ArrayList<>();
        int runs = 0;
        while (queue.runNext(ZERO, job -> quotients.add(12 / job.value()))) {
            runs++;
        }
        assertThat(runs).isEqualTo(3);
        assertThat(quotients).containsExactly(3L);
        assertThat(queue.size()).isZero();
        assertThat(queue.failed().map(job -> Codec.TEXT.decode(job.bytes()) + " " + job.tries() + " " + job.reason()))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("x 0 it cannot be decoded"),
                        second -> assertThat(second).startsWith("0 2 java.lang.ArithmeticException"));

        assertThat(List.of(
                        queue.retry(ids.get(0)),
                        queue.discard(ids.get(0)),
                        queue.discard(ids.get(1)),
                        queue.retry(ids.get(2))))
                .containsExactly(true, false, true, false);
        producer.claim(ZERO).orElseThrow().finish();
        assertThat(contents(name)).as("keys of the queue").isEmpty();
    }

    @Test
    void shortOutage_setsNoJobAside_althoughOtherWorkersAreIdle() throws Exception {
        JobQueue<String> queue = queue().withTries(2);
        queue.add("a");
        CompletableFuture<Long> began = new CompletableFuture<>();
        try (var workers = Executors.newFixedThreadPool(2)) {
            for (int i = 0; i < 2; i++) {
                var _ = workers.submit(() -> queue.runNext(HANG, _ -> {
                    if (began.complete(System.nanoTime())
                            || System.nanoTime() - began.join() < TimeUnit.MILLISECONDS.toNanos(300)) {
                        throw new IOException("down");
                    }
                }));
            }
        }
        assertThat(queue.failed()).isEmpty();
        assertThat(queue.size()).isZero();
    }

    @Test
    void leaseTooShortToRenew_isRefused() {
        assertThatThrownBy(() -> queue().withLease(Duration.ofMillis(1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at least 100 ms");
    }

    @Test
    void jobOfAMap_movesToAQueue() throws InterruptedException {
        StoreMap<String, String> old = texts(prefix());
        JobQueue<String> queue = queue();
        old.set("1", "a");
        old.takeFirst(ZERO, job -> queue.add(job.getValue()));
        assertThat(old).isEmpty();
        assertThat(queue.runNext(ZERO, job -> assertThat(job.value()).isEqualTo("a")))
                .isTrue();
    }

    @Test
    void jobOfAnInterruptedWorker_keepsItsTriesOrIsFinished() throws InterruptedException {
        JobQueue<String> queue = queue().withTries(1);
        queue.add("a");
        List<JobQueue.JobHandler<String>> handlers = List.of(
                _ -> {
                    throw new InterruptedException();
                },
                _ -> {
                    throw new IllegalStateException(new InterruptedException());
                },
                _ -> {
                    Thread.currentThread().interrupt();
                    throw new IOException("closed");
                },
                job -> {
                    Thread.currentThread().interrupt();
                    job.close();
                });
        for (JobQueue.JobHandler<String> handler : handlers) {
            assertThatThrownBy(() -> queue.runNext(ZERO, handler)).isInstanceOf(InterruptedException.class);
            assertThat(queue.failed()).isEmpty();
        }
        assertThat(queue.runNext(ZERO, _ -> Thread.currentThread().interrupt())).isTrue();
        assertThatThrownBy(() -> queue.claim(HANG)).isInstanceOf(InterruptedException.class);
        assertThat(queue.size()).isZero();
    }

    @Test
    void jobs_runOnceEach_onEightWorkersAtATime() throws Exception {
        JobQueue<String> queue = queue();
        CyclicBarrier together = new CyclicBarrier(8);
        List<String> runs = new CopyOnWriteArrayList<>();
        List<String> ids;
        try (var workers = Executors.newFixedThreadPool(8)) {
            for (int i = 0; i < 48; i++) {
                var _ = workers.submit(() -> queue.runNext(HANG, job -> {
                    runs.add(job.id());
                    together.await(HANG.toSeconds(), TimeUnit.SECONDS);
                }));
            }
            ids = Stream.generate(() -> queue.add("")).limit(48).toList();
        }
        assertThat(runs).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(queue.size()).isZero();
    }
}

package dev.longboat.optimistic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Outcome;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.StoreException;
import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.JobLostException;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Queues (OC5) and locks (OC6) at the moments that a real store seldom shows.
final class WaitersTest {
    private static final Duration HANG = Duration.ofMinutes(5);

    private final MemoryPort port = new MemoryPort();
    private final TypedStore store = port.store();
    private final StoreMap<String, String> map = store.map("m/", Codec.TEXT, Codec.TEXT);

    @Test
    void putBetweenTheTryAndTheWatch_isNotMissed() throws InterruptedException {
        port.beforeWatch = () -> port.rivalPuts("m/a", "job");
        assertThat(map.takeFirst(Countdown.ENDLESS)).contains(Map.entry("a", "job"));
    }

    @Test
    void emptyQueue_isReadOnlyAtBothEndsOfTheWait() throws InterruptedException {
        assertThat(map.takeFirst(Duration.ofMillis(200))).isEmpty();
        assertThat(port.reads).hasValueBetween(1, 2);
    }

    @Test
    void manyWaiters_shareOneWatch_andAPutWakesOne() throws Exception {
        List<Future<Optional<Map.Entry<String, String>>>> taken = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, 20).forEach(_ -> taken.add(threads.submit(() -> map.takeFirst(HANG))));
            for (int i = 0; i < 20; i++) {
                port.watches.acquire();
                port.rivalPuts("m/" + i, "");
            }
        }
        assertThat(taken).map(each -> each.get().orElseThrow().getKey()).doesNotHaveDuplicates();
        assertThat(port.reads).hasValue(40);
    }

    @Test
    void outageDuringATry_isOutlasted_untilTheTimeout() throws InterruptedException {
        AtomicInteger tries = new AtomicInteger();
        Consumer<Object> failingTwice = _ -> {
            if (tries.incrementAndGet() <= 2) {
                throw new MemoryPort.Failure(StoreException.Kind.UNAVAILABLE, Outcome.NOT_APPLIED, "away");
            }
        };
        map.set("a", "job");
        assertThatThrownBy(() -> map.takeFirst(Duration.ZERO, failingTwice)).hasMessage("away");
        assertThat(map.takeFirst(HANG, failingTwice)).isPresent();
    }

    @Test
    void lock_thatIsYoungerThanATransaction_isNotLostByIt() {
        FutureTask<FencedLock> taking = new FutureTask<>(() -> store.lock("l"));
        store.atomically(() -> {
            map.put("a", "guarded");
            CompletableFuture.runAsync(taking, Thread::startVirtualThread).join();
            taking.resultNow().requireHeld();
        });
        try (FencedLock lock = taking.resultNow()) {
            assertThat(lock.isHeld()).isTrue();
        }
    }

    @Test
    void oneKey_isNotBothALockAndData() throws InterruptedException {
        try (FencedLock lock = store.lock("a")) {
            assertThatThrownBy(() -> store.update("a", _ -> "oars")).hasMessageContaining("is a lock");
            lock.requireHeld();
        }
        port.rivalPuts("a", "oars");
        assertThatThrownBy(() -> store.lock("a")).hasMessageContaining("holds data");
    }

    @Test
    void claimWithoutAResponse_isTakenBack_andMadeAnew() throws InterruptedException {
        port.losesNextResponse.set(true);
        try (FencedLock lock = store.tryLock("l", Duration.ZERO).orElseThrow()) {
            lock.requireHeld();
            assertThat(lock.token()).as("after a put and its end").isEqualTo(4);
        }
        assertThat(store.get("l")).isEmpty();
    }

    @Test
    void lock_whoseWatchFails_stillNoticesItsLoss() throws InterruptedException {
        port.beforeWatch = () -> {
            throw new IllegalStateException("the history is trimmed");
        };
        try (FencedLock lock = store.lock("l")) {
            port.rivalPuts("l", "rival");
            assertThat(lock.lost()).succeedsWithin(HANG);
        }
        assertThat(store.get("l").orElseThrow().value().text()).isEqualTo("rival");
    }

    @Test
    void lock_whoseLeaseIsNotRenewed_isLost() throws InterruptedException {
        try (FencedLock lock = store.lock("l")) {
            port.leaseLoss.complete(NotLeadingException.before().withMessage("no leader"));
            assertThat(lock.isHeld()).isFalse();
            assertThat(lock.lost().join()).hasMessage("the lock l is lost: no leader");
        }
    }

    @Test
    void claimWhoseAnswerIsLost_isMadeAnew_andALostFinishIsNotRepeated() throws InterruptedException {
        JobQueue<String> queue = store.queue("q/", Codec.TEXT);
        queue.add("a");
        String later = queue.add("b");
        port.losesNextResponse.set(true);
        try (ClaimedJob<String> job = queue.claim(Duration.ofMinutes(5)).orElseThrow()) {
            assertThat(job.value()).isEqualTo("a");
            queue.cancel(later);
            assertThat(job.tries()).isOne();
            port.losesNextResponse.set(true);
            assertThatThrownBy(job::finish).hasMessage("no response");
            assertThatThrownBy(job::finish).isInstanceOf(JobLostException.class);
        }
        // The worker's probe is left, because no key of this port expires.
        assertThat(store.count(RangeQuery.prefix("q"))).isEqualTo(store.count(RangeQuery.prefix("q/probe/")));
    }

    @Test
    void workerWithoutAFreeJob_watchesOnce_untilOneIsGivenBack() throws Exception {
        JobQueue<String> queue = store.queue("q/", Codec.TEXT);
        queue.add("a");
        ClaimedJob<String> first = queue.claim(Duration.ZERO).orElseThrow();
        var second = new FutureTask<>(
                () -> queue.claim(Duration.ofMinutes(5)).orElseThrow().tries());
        Thread.startVirtualThread(second);
        port.watches.acquire();
        first.close();
        assertThat(second.get()).isEqualTo(2);
        assertThat(port.watches.availablePermits()).isZero();
    }
}

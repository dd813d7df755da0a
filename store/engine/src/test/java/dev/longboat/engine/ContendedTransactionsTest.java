package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Transactions of eight threads on the same keys of a real store take effect once each (OC3).
final class ContendedTransactionsTest {
    private static final int THREADS = 8;

    private Store store;

    @BeforeEach
    void open(@TempDir Path directory) {
        store = Store.open(
                directory,
                StoreOptions.builder().memoryBytes(16 << 20).ballastBytes(0).build());
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void increments_giveEachNumberOnce_withFewRetries() {
        AtomicInteger runs = new AtomicInteger();
        Queue<Long> numbers = new ConcurrentLinkedQueue<>();
        onAllThreads(
                100,
                _ -> numbers.add(store.transact(tx -> {
                    runs.incrementAndGet();
                    return tx.increment("n");
                })));
        assertThat(runs).hasValueLessThanOrEqualTo(1600);
        assertThat(numbers.stream().sorted().toList())
                .isEqualTo(LongStream.rangeClosed(1, 800).boxed().toList());
    }

    @Test
    @Tag("ci")
    void transfers_keepTheirSum() {
        onAllThreads(40, random -> {
            store.transact(tx -> {
                int amount = random.nextInt(50);
                tx.increment("account/" + random.nextInt(5), -amount);
                tx.increment("account/" + random.nextInt(5), amount);
            });
            assertThat(store.prefix("account/").stream()
                            .mapToLong(pair -> Long.parseLong(pair.value().text()))
                            .sum())
                    .isZero();
        });
        assertThat(store.revision()).isEqualTo(1 + THREADS * 40);
    }

    @Test
    void workers_takeEachJobOnce() {
        store.putAll(IntStream.range(0, THREADS * 20)
                .mapToObj(i -> Operation.put("job/" + i, ""))
                .toList());
        Set<Key> taken = ConcurrentHashMap.newKeySet();
        onAllThreads(20, _ -> taken.add(store.takeFirst("job/").orElseThrow().key()));
        assertThat(taken).hasSize(THREADS * 20);
    }

    @Test
    @Tag("ci")
    void functionThatWaitsForARival_losesItsTurn_andRunsAgain() {
        AtomicBoolean first = new AtomicBoolean(true);
        store.transact(tx -> {
            tx.increment("n", 100);
            if (first.getAndSet(false)) {
                onAllThreads(1, _ -> store.increment("n"));
            }
        });
        assertThat(store.increment("n", 0)).isEqualTo(100 + THREADS);
    }

    /// The rivals are interrupted, so they end as soon as they have to wait.
    @Test
    void transactionThatHasLost_keepsLaterOnesOutOfItsRange() {
        AtomicBoolean first = new AtomicBoolean(true);
        store.transact(tx -> {
            tx.put("count", "" + tx.prefix("job/").count());
            if (first.getAndSet(false)) {
                onAllThreads(1, _ -> store.put("job/1", ""));
                return;
            }
            onAllThreads(1, random -> {
                Thread.currentThread().interrupt();
                assertThat(store.putIfAbsent("other/" + random.nextLong(), "")).isTrue();
                assertThatThrownBy(() -> store.putIfAbsent("job/2", "")).isInstanceOf(CancellationException.class);
                assertThat(Thread.interrupted()).isTrue();
            });
        });
        assertThat(store.increment("count", 0)).isEqualTo(1);
    }

    private static void onAllThreads(int times, Consumer<Random> step) {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            IntStream.range(0, THREADS)
                    .mapToObj(seed -> Collections.nCopies(times, new Random(seed)))
                    .map(steps -> CompletableFuture.runAsync(() -> steps.forEach(step), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }
}

package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.base.SideJob;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.table.CacheStatistics;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What batches cost, and the work that other threads take from the store-journal thread: look-ups,
/// and the preparation of an entry during its sync (E1).
final class SharedWorkTest {
    private static final StoreOptions OPTIONS = StoreOptions.builder()
            .memoryBytes(64L << 20)
            .memtableRowsMax(1500)
            .ballastBytes(0)
            .zeroAheadBytes(0)
            .build();

    private final SimDisk disk = new SimDisk();
    private final Store store = open();

    @AfterEach
    void close() {
        store.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"never", "at once", "on a thread"})
    void batches_findTheirPreviousValues_wheneverTheHelpersCome(String when) {
        AtomicInteger offers = new AtomicInteger();
        Executor helpers = switch (when) {
            case "never" -> _ -> {};
            case "at once" -> Runnable::run;
            default -> work -> Thread.ofPlatform().start(work);
        };
        store.parts.state().acceptHelp(work -> {
            offers.incrementAndGet();
            helpers.execute(work);
        });
        put(0, 600, "0".repeat(30));
        for (int round = 1; round < 8; round++) {
            String before = String.valueOf(round - 1).repeat(30);
            assertThat(put(0, 600, String.valueOf(round).repeat(30)).results())
                    .extracting(result -> ((OperationResult.Put) result)
                            .previous()
                            .orElseThrow()
                            .value()
                            .text())
                    .containsOnly(before);
        }
        assertThat(store.statistics().tables()).isPositive();
        assertThat(offers.getAndSet(0)).isGreaterThanOrEqualTo(8);

        store.put("a lone put", "needs no help");
        assertThat(offers).hasValue(0);
    }

    @Test
    void duringTheSync_valuesAreCached_butNoRowCanBeFound() {
        put(0, 1, "first");
        List<Long> cached = new ArrayList<>();
        store.parts.state().acceptHelp(work -> {
            work.run();
            cached.add(store.parts.valueCache().statistics().entries());
            assertThat(hasRow(key(5))).isFalse();
        });

        put(1, 100, "v".repeat(1000));

        assertThat(cached).containsExactly(100L);
        assertThat(hasRow(key(5))).isTrue();
    }

    @Test
    void entryForWhichTheDiskHasNoRoom_leavesNeitherRowsNorCachedValues() {
        put(0, 1, "first");
        AtomicInteger prepared = new AtomicInteger();
        store.parts.state().acceptHelp(work -> {
            work.run();
            prepared.incrementAndGet();
            disk.capacityBytes(1);
        });

        assertThatThrownBy(() -> put(1, 100, "v".repeat(1000))).isInstanceOf(StoreException.class);

        assertThat(prepared).hasPositiveValue();
        assertThat(hasRow(key(5))).isFalse();
        assertThat(store.parts.valueCache().statistics().entries()).isZero();
        assertThat(store.get(key(0)).orElseThrow().value().text()).isEqualTo("first");
        disk.capacityBytes(1L << 40);
    }

    @Test
    void batchOfLongValues_looksItsKeysUpOnlyOnce() {
        put(0, 1500, "old");
        put(2000, 1, "after the flush");
        long[] blocks = new long[2];
        for (int i = 0; i < 2; i++) {
            long before = asked(store.parts.blockCache().statistics());
            put(700 * i, 700, i == 0 ? "short" : "v".repeat(1000));
            blocks[i] = asked(store.parts.blockCache().statistics()) - before;
        }
        assertThat(blocks[1]).isPositive().isLessThan(blocks[0] * 3 / 2);
    }

    @Test
    void shortLookAtScatteredValues_readsNoMoreThanItShows() {
        for (int i = 0; i < 20; i++) {
            store.put(key(i), new byte[100_000]);
        }
        long before = asked(store.parts.valueCache().statistics());
        try (Snapshot snapshot = store.snapshot();
                KeyCursor pairs = snapshot.range(KeyRange.all(), Order.ASCENDING)) {
            for (int i = 0; i < 6 && pairs.next(); i++) {
                assertThat(pairs.current().value().bytes()).hasSize(100_000);
            }
        }
        assertThat(asked(store.parts.valueCache().statistics()) - before).isEqualTo(6);
    }

    @Test
    void sideJob_beatsWhileItWaits_andThrowsWhatTheWorkHasThrown() {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch beaten = new CountDownLatch(1);
        SideJob job = SideJob.offer(
                work -> Thread.ofPlatform().start(work),
                () -> {
                    begun.countDown();
                    Threads.await(beaten);
                    throw new IOException("no such block");
                },
                beaten::countDown);
        Threads.await(begun);

        assertThatThrownBy(job::close).hasMessage("no such block");
    }

    private boolean hasRow(Key key) {
        TableSet set = store.parts.state().hold();
        try {
            return set.find(key.stored(), Long.MAX_VALUE).isPresent();
        } catch (IOException e) {
            throw new AssertionError(e);
        } finally {
            store.parts.state().release(set);
        }
    }

    private static long asked(CacheStatistics cache) {
        return cache.hits() + cache.misses();
    }

    private Commit put(int first, int count, String value) {
        List<Operation> puts = new ArrayList<>();
        IntStream.range(first, first + count).forEach(i -> puts.add(Operation.put(key(i).text(), value)));
        Collections.shuffle(puts, new Random(first));
        return store.commit(Transaction.of(puts.toArray(Operation[]::new)));
    }

    private static Key key(int number) {
        return Key.of("%05d".formatted(number));
    }

    private Store open() {
        return Store.open(
                new StorePorts(disk, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(7), false), OPTIONS);
    }
}

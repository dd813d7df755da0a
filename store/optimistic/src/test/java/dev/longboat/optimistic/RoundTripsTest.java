package dev.longboat.optimistic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Counts how often a call asks the store.
final class RoundTripsTest {
    private static final int KEYS = 500;

    private final MemoryPort port = new MemoryPort();
    private final TypedStore store = port.store();
    private final StoreMap<Long, Long> map = store.map("n/", Codec.LONG, Codec.DECIMAL);

    private int tripsOf(Runnable call) {
        int before = port.reads.get() + port.commits.get();
        call.run();
        return port.reads.get() + port.commits.get() - before;
    }

    @Test
    void changeOfOneKey_isOneCommit_withoutARead() {
        List<Runnable> calls = List.of(
                () -> assertThat(map.put(1L, 1L)).isNull(),
                () -> assertThat(map.put(1L, 2L)).isEqualTo(1),
                () -> assertThat(map.putIfAbsent(1L, 3L)).isEqualTo(2),
                () -> assertThat(map.putIfAbsent(2L, 3L)).isNull(),
                () -> assertThat(map.replace(2L, 4L)).isEqualTo(3),
                () -> assertThat(map.replace(3L, 4L)).isNull(),
                () -> assertThat(map.replace(2L, 3L, 5L)).isFalse(),
                () -> assertThat(map.replace(2L, 4L, 5L)).isTrue(),
                () -> assertThat(map.remove(2L, 5L)).isTrue(),
                () -> assertThat(map.remove(1L)).isEqualTo(2),
                () -> assertThat(store.putIfAbsent("k", "7")).isTrue(),
                () -> assertThat(store.putIfAbsent("k", "8")).isFalse(),
                () -> assertThat(store.increment("k", -9)).isEqualTo(-2));

        calls.forEach(call -> assertThat(tripsOf(call)).isOne());
        assertThat(port.reads).hasValue(0);
    }

    @Test
    void increment_atAStoreThatCannotAdd_isAFunction_untilTheStoreIsAskedAgain() {
        port.adds = false;
        assertThat(tripsOf(() -> store.increment("k"))).isEqualTo(3);
        port.adds = true;

        assertThat(LongStream.range(0, 1002).mapToObj(_ -> tripsOf(() -> store.increment("k"))))
                .startsWith(2, 2)
                .endsWith(2, 1, 1);
        assertThat(store.increment("k", 0)).isEqualTo(1003);
    }

    /// OC3.
    @Test
    void increment_whoseAnswerIsLost_isNotRepeated() {
        port.losesNextResponse.set(true);

        assertThatThrownBy(() -> store.increment("k")).hasMessage("no response");
        assertThat(store.increment("k")).isEqualTo(2);
    }

    @TestFactory
    Stream<DynamicTest> bulkCall_makesFewRoundTrips_alsoInATransaction() {
        Map<Long, Long> all = new TreeMap<>();
        LongStream.range(0, KEYS).forEach(key -> all.put(key, key));
        Map<String, Predicate<Map<Long, Long>>> calls = new TreeMap<>();
        calls.put("keySet.containsAll", it -> it.keySet().containsAll(all.keySet()));
        calls.put("keySet.removeAll", it -> it.keySet().removeAll(all.keySet()) && it.isEmpty());
        calls.put("keySet.removeIf", it -> it.keySet().removeIf(all::containsKey) && it.isEmpty());
        calls.put("values.containsAll", it -> it.values().containsAll(all.values()));
        calls.put("values.removeAll", it -> it.values().removeAll(all.values()) && it.isEmpty());
        calls.put("entrySet.containsAll", it -> it.entrySet().containsAll(all.entrySet()));
        calls.put("entrySet.removeAll", it -> it.entrySet().removeAll(all.entrySet()) && it.isEmpty());
        calls.put("entrySet.retainAll", it -> it.entrySet().retainAll(List.of()) && it.isEmpty());
        calls.put("equals", it -> it.equals(map.reversed()));
        calls.put("replaceAll", it -> {
            it.replaceAll((key, value) -> key - value);
            return it.values().stream().allMatch(value -> value == 0);
        });
        return calls.entrySet().stream()
                .map(call -> DynamicTest.dynamicTest(call.getKey(), () -> {
                    Runnable checked =
                            () -> assertThat(call.getValue().test(map)).isTrue();
                    for (Runnable way : List.of(checked, () -> store.atomically(checked))) {
                        map.putAll(all);
                        assertThat(tripsOf(way)).isLessThan(KEYS / 20);
                    }
                }));
    }

    /// OC1.
    @Test
    void replacement_thatReadsAnotherKey_seesNoOlderValueOfItsOwn() {
        StoreMap<String, Long> pair = store.map("p/", Codec.TEXT, Codec.DECIMAL);
        pair.putAll(Map.of("a", 0L, "b", 0L));
        List<Long> seen = new ArrayList<>();

        pair.replaceAll((key, value) -> {
            if (key.equals("a")) {
                port.rivalPuts("p/b", "5");
                port.rivalPuts("copy", "5");
            } else {
                seen.add(Long.parseLong(store.get("copy").orElseThrow().value().text()) - value);
            }
            return value + 1;
        });

        assertThat(seen).containsExactly(0L);
        assertThat(pair).isEqualTo(Map.of("a", 1L, "b", 6L));
    }

    @Test
    void conflictWithAnotherThread_isFoundWithoutACommit_andWithoutAPause() {
        AtomicInteger runs = new AtomicInteger();

        store.atomically(() -> {
            long seen = map.getOrDefault(1L, 0L);
            if (runs.incrementAndGet() == 1) {
                CompletableFuture.runAsync(() -> map.set(1L, 5L), Thread::startVirtualThread)
                        .join();
            }
            map.set(2L, seen);
        });

        assertThat(map.get(2L)).isEqualTo(5);
        assertThat(port.commits).hasValue(2);
        assertThat(port.pausedNanos).hasValue(0);
    }

    /// OC1. The function goes on at a later revision only if its earlier reads hold there.
    @ParameterizedTest
    @CsvSource({"false, 1, 16", "true, 2, 21"})
    void secondKeyThatAnotherThreadHasWritten_runsTheFunctionAgain_onlyIfTheFirstHasChangedToo(
            boolean writesBoth, int runsExpected, long sum) {
        map.putAll(Map.of(1L, 5L, 2L, 5L));
        List<Long> seen = new ArrayList<>();

        store.atomically(() -> {
            long first = map.getOrDefault(1L, 0L);
            if (seen.isEmpty()) {
                Map<Long, Long> changed = writesBoth ? Map.of(1L, 10L, 2L, 10L) : Map.of(2L, 10L);
                CompletableFuture.runAsync(() -> map.putAll(changed), Thread::startVirtualThread)
                        .join();
            }
            seen.add(first + Objects.requireNonNull(map.merge(2L, 1L, Long::sum)));
        });

        assertThat(seen).hasSize(runsExpected).endsWith(sum).isSubsetOf(11L, sum);
    }

    /// The thread would otherwise make the transaction fail for as long as it counts.
    @Test
    void increment_waitsForATransactionThatHasClaimedItsKey() throws InterruptedException {
        Thread counting = new Thread(() -> store.increment("k"));

        long sum = store.transact(tx -> {
            long first = tx.increment("k", 10);
            counting.start();
            while (counting.isAlive() && counting.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            return first;
        });

        counting.join();
        assertThat(List.of(sum, store.increment("k", 0))).containsExactly(10L, 11L);
    }
}

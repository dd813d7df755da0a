package dev.longboat.optimistic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreException;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import java.io.IOException;
import java.lang.reflect.TypeVariable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When a function runs again, and what it sees.
final class TransactorTest {
    private final MemoryPort port = new MemoryPort();
    private final TypedStore store = port.store();
    private final StoreMap<String, String> map = store.map("m/", Codec.TEXT, Codec.TEXT);
    private final AtomicInteger runs = new AtomicInteger();

    /// OC1, with more keys than a page has.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void viewsOfAMap_equalThoseOfASortedMap_insideAndOutside(long seed) {
        Random random = new Random(seed);
        NavigableMap<String, String> model = new TreeMap<>();
        Runnable comparing = () -> {
            String bound = "" + random.nextInt(999);
            assertThat(map.from(bound).toString())
                    .isEqualTo(model.tailMap(bound).toString());
            assertThat(map.below(bound).reversed().toString())
                    .isEqualTo(model.headMap(bound, false).descendingMap().toString());
            assertThat(map.size()).isEqualTo(model.size());
        };
        for (int round = 0; round < 5; round++) {
            store.atomically(() -> {
                random.ints(300, 0, 999)
                        .forEach(key -> assertThat(map.merge("" + key, "x", String::concat))
                                .isEqualTo(model.merge("" + key, "x", String::concat)));
                random.ints(100, 0, 999)
                        .forEach(key -> assertThat(map.remove("" + key)).isEqualTo(model.remove("" + key)));
                comparing.run();
            });
            comparing.run();
        }
    }

    /// OC2.
    @Test
    void rivalsWrite_runsTheFunctionAgain() {
        store.atomically(() -> {
            map.set("seen", map.keySet().toString());
            if (runs.incrementAndGet() == 1) {
                port.rivalPuts("m/rival", "");
            }
        });
        assertThat(runs).hasValue(2);
        assertThat(map.get("seen")).isEqualTo("[rival]");
    }

    @Test
    void endlessConflicts_endAfterThirtySeconds() {
        assertThatThrownBy(() -> store.transact(tx -> {
                    port.pausedNanos.addAndGet(Duration.ofMillis(10).toNanos());
                    tx.increment("m/n");
                    port.rivalPuts("m/n", "5");
                }))
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.kind()).isEqualTo(StoreException.Kind.CONFLICT));
        assertThat(Duration.ofNanos(port.pausedNanos.get()).toSeconds()).isBetween(30L, 31L);
        assertThat(map.get("n")).isEqualTo("5");
    }

    /// The holder of the turn lets a minute pass as soon as the other thread waits for it.
    @Test
    void waitForATurn_doesNotCountTowardsTheTimeout() {
        FutureTask<Long> later = new FutureTask<>(() -> store.transact(tx -> {
            long sum = tx.increment("n");
            if (runs.incrementAndGet() == 1) {
                port.rivalPuts("n", "10");
            }
            return sum;
        }));
        Thread waiter = new Thread(later);
        assertThatThrownBy(() -> store.transact(tx -> {
                    tx.increment("n");
                    waiter.start();
                    while (waiter.isAlive() && waiter.getState() != Thread.State.TIMED_WAITING) {
                        Thread.onSpinWait();
                    }
                    port.pausedNanos.addAndGet(Duration.ofMinutes(1).toNanos());
                    throw new CancellationException();
                }))
                .isInstanceOf(CancellationException.class);
        assertThat(later).succeedsWithin(Duration.ofMinutes(5)).isEqualTo(11L);
    }

    @Test
    void renewal_followsTheKeyToItsNewLease() {
        Operation.Put put = Operation.put("k", "");
        port.apply(List.of(put.living(Lifetime.ofLease(7))));
        assertThat(store.renew("k")).isEmpty();
        port.renewal = lease -> {
            port.apply(List.of(put.living(Lifetime.ofLease(8))));
            return Optional.of(Duration.ofDays(1)).filter(_ -> lease == 8);
        };
        assertThat(store.renew("k")).isPresent();
    }

    /// OC3.
    @Test
    void unknownOutcome_isNotRepeated() {
        port.losesNextResponse.set(true);
        assertThatThrownBy(() -> map.merge("a", "x", String::concat)).hasMessage("no response");
        assertThat(map.get("a")).isEqualTo("x");
    }

    @Test
    void nestedFunctionThatThrows_losesOnlyItsOwnWrites() {
        store.atomically(() -> {
            map.set("a", "outer");
            assertThatThrownBy(() -> map.compute("c", (_, _) -> {
                        map.remove("a");
                        map.set("b", "inner");
                        return map.put("c", "recursive");
                    }))
                    .hasMessageContaining("has itself changed that key");
        });
        assertThat(map).isEqualTo(Map.of("a", "outer"));
    }

    @Test
    void retainAll_knowsCopiesByTheirBytes() {
        StoreMap<byte[], byte[]> bytes = store.map("m/", Codec.BYTES, Codec.BYTES);
        byte[] a = {'a'};
        map.putAll(Map.of("a", "a", "b", "b"));
        assertThat(bytes.keySet().retainAll(List.of(a))).isTrue();
        assertThat(bytes.values().retainAll(List.of(a))).isFalse();
        assertThat(bytes.entrySet().retainAll(List.of(Map.entry(a, a)))).isFalse();
        assertThat(map).isEqualTo(Map.of("a", "a"));
        assertThat(bytes.values().removeAll(List.of(a))).isTrue();
    }

    @Test
    void mapThatWouldBypassItsTransaction_isRefused() {
        Stream<String> early = map.keySet().stream();
        assertThatThrownBy(() -> store.atomically(early::toList)).hasMessageContaining("made before");
        assertThat(map).isEmpty();
    }

    @Test
    void checkedException_alsoDropsTheWritesOfANestedFunction() {
        store.atomically(() -> assertThatThrownBy(() -> store.atomically(() -> {
                    map.set("a", "");
                    throwUnchecked(new IOException());
                }))
                .isInstanceOf(IOException.class));
        assertThat(map).isEmpty();
    }

    @SuppressWarnings("unchecked") // As Kotlin does.
    private static <E extends Exception> void throwUnchecked(Exception checked) throws E {
        throw (E) checked;
    }

    @Test
    void prefixWithoutASeparator_isRefused() {
        assertThatThrownBy(() -> store.map("ord", Codec.LONG, Codec.TEXT)).hasMessageContaining("ord/");
    }

    @Test
    void removeIf_sparesAValueThatHasChangedSinceItsTest() {
        map.set("a", "expired");
        assertThat(map.values().removeIf(_ -> {
                    port.rivalPuts("m/a", "renewed");
                    return true;
                }))
                .isFalse();
        assertThat(map.get("a")).isEqualTo("renewed");
    }

    @Test
    void valueWithANewFieldThatVaries_isRemovedByAFilter_andSparedByRetainAll() {
        record Item(String name, int drawn) {}
        AtomicInteger draws = new AtomicInteger();
        StoreMap<String, Item> items = store.map(
                "m/",
                Codec.TEXT,
                Codec.ofText(item -> item.name() + item.drawn(), name -> new Item(name, draws.incrementAndGet())));
        Stream.of("a", "b", "c", "d", "e", "f", "g").forEach(name -> map.set(name, name));
        List<Item> read = List.copyOf(items.values());

        assertThat(items.values().retainAll(read)).isFalse();
        assertThat(items.entrySet().retainAll(List.copyOf(items.entrySet()))).isFalse();
        assertThat(items.replace("a", read.get(0), new Item("z", 0))).isFalse();
        assertThat(items.values().removeIf(_ -> true)).isTrue();
        assertThat(map).isEmpty();
    }

    @Test
    @SuppressWarnings("CollectionIncompatibleType") // The map also compares bytes.
    void valueInAnOlderForm_matchesOnlyWhileItIsUnchanged() {
        StoreMap<String, StringBuilder> names =
                store.map("m/", Codec.TEXT, Codec.ofText(name -> name + " ", text -> new StringBuilder(text.strip())));
        map.set("a", "ada");
        StringBuilder read = names.values().iterator().next().replace(0, 3, "bob");
        assertThat(List.of(
                        names.containsValue(read),
                        names.remove("a", read),
                        names.replace("a", read, read),
                        names.entrySet().contains(Map.entry("a", read)),
                        names.values().remove(read),
                        names.values().removeAll(List.of(read))))
                .containsOnly(false);
        assertThat(names.replace("a", names.values().iterator().next(), read)).isTrue();
        assertThat(map).isEqualTo(Map.of("a", "bob "));
    }

    /// Kotlin would choose a form that takes a plain `Consumer` or `Runnable`, and drop the result.
    @Test
    void formsWithoutAResult_areTheOnesThatKotlinTakesLast() throws NoSuchMethodException {
        assertThat(TypedStore.class.getMethod("transact", Consumer.class).getGenericParameterTypes()[0])
                .isInstanceOf(TypeVariable.class);
        assertThat(TypedStore.class
                        .getMethod("atomically", Runnable.class, Void[].class)
                        .isVarArgs())
                .isTrue();
    }
}

package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.RangeQuery;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.StoreMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// What the calls of a map that change many keys do (OC11, OC12).
abstract class ManyKeysContract extends MapContract {
    private static final int KEYS = 100;

    /// Returns a map in which each key below `count` is its own value.
    private StoreMap<Long, Long> numbers(String prefix, int count) {
        StoreMap<Long, Long> map = store().map(prefix, Codec.LONG, Codec.DECIMAL);
        map.putAll(model(count));
        return map;
    }

    private static Map<Long, Long> model(int count) {
        Map<Long, Long> model = new TreeMap<>();
        LongStream.range(0, count).forEach(i -> model.put(i, i));
        return model;
    }

    /// Counts the commits of a call, without those that a slow machine adds: one in each second.
    private long commitsOf(Runnable call) {
        long before = store().revision();
        long start = System.nanoTime();
        call.run();
        return store().revision()
                - before
                - Duration.ofNanos(System.nanoTime() - start).toSeconds();
    }

    private static void asRival(Runnable write) {
        CompletableFuture.runAsync(write, Thread::startVirtualThread).join();
    }

    private static Map<String, Predicate<Map<Long, Long>>> calls() {
        List<Long> odd =
                LongStream.range(0, KEYS).filter(i -> i % 2 == 1).boxed().toList();
        List<Map.Entry<Long, Long>> entries =
                odd.stream().map(i -> Map.entry(i, i)).toList();
        Map<String, Predicate<Map<Long, Long>>> calls = new TreeMap<>();
        calls.put("keySet.removeIf", map -> map.keySet().removeIf(odd::contains));
        calls.put("keySet.removeAll", map -> map.keySet().removeAll(odd));
        calls.put("keySet.retainAll", map -> map.keySet().retainAll(odd));
        calls.put("values.removeIf", map -> map.values().removeIf(odd::contains));
        calls.put("values.removeAll", map -> map.values().removeAll(odd));
        calls.put("values.retainAll", map -> map.values().retainAll(odd));
        calls.put("entrySet.removeIf", map -> map.entrySet().removeIf(entries::contains));
        calls.put("entrySet.removeAll", map -> map.entrySet().removeAll(entries));
        calls.put("entrySet.retainAll", map -> map.entrySet().retainAll(entries));
        calls.put("replaceAll", map -> {
            Map<Long, Long> before = Map.copyOf(map);
            map.replaceAll((key, _) -> -key);
            return !before.equals(map);
        });
        return calls;
    }

    private Stream<DynamicTest> forEveryCall(Function<Predicate<Map<Long, Long>>, Runnable> test) {
        return calls().entrySet().stream()
                .map(call -> DynamicTest.dynamicTest(call.getKey(), test.apply(call.getValue())::run));
    }

    @TestFactory
    Stream<DynamicTest> callOnAView_hasOneCommit_andChangesOnlyThatView() {
        return forEveryCall(call -> () -> {
            StoreMap<Long, Long> map = numbers(prefix(), KEYS);
            StoreMap<Long, Long> view = map.from(10L).below(90L).reversed();
            TreeMap<Long, Long> model = new TreeMap<>(model(KEYS));
            assertThat(call.test(model.subMap(10L, 90L))).isTrue();

            assertThat(commitsOf(() -> assertThat(call.test(view)).isTrue())).isLessThanOrEqualTo(1);

            assertThat(Map.copyOf(map)).isEqualTo(model);
            assertThat(call.test(view)).isFalse();
        });
    }

    @TestFactory
    Stream<DynamicTest> callInATransaction_isDroppedWithIt() {
        return forEveryCall(call -> () -> {
            StoreMap<Long, Long> map = numbers(prefix(), 10);

            assertThatThrownBy(() -> store().atomically(() -> {
                        assertThat(call.test(map)).isTrue();
                        assertThat(Map.copyOf(map)).isNotEqualTo(model(10));
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(ArithmeticException.class);

            assertThat(Map.copyOf(map)).isEqualTo(model(10));
        });
    }

    @Test
    @Tag("ci")
    void moreKeysThanATransactionTakes_haveACommitForEachThousand() {
        StoreMap<Long, Long> map = numbers(prefix(), 11_000);

        assertThat(commitsOf(() -> map.values().removeIf(value -> value > 0))).isLessThanOrEqualTo(11);

        assertThat(Map.copyOf(map)).isEqualTo(model(1));
    }

    @Test
    @Tag("ci")
    void largeValues_areReplacedWithinTheLimitOfAMessage_andRemovedTogether() {
        StoreMap<Long, String> map = store().map(prefix(), Codec.LONG, Codec.TEXT);
        LongStream.range(0, 12).forEach(key -> map.set(key, ""));

        assertThat(commitsOf(() -> map.replaceAll((_, _) -> "x".repeat(900_000))))
                .isLessThanOrEqualTo(3);
        AtomicInteger calls = new AtomicInteger();
        assertThat(map.entrySet().removeIf(entry -> {
                    if (calls.incrementAndGet() == 1) {
                        asRival(() -> map.set(0L, entry.getValue().substring(1) + "y"));
                    }
                    return entry.getValue().length() == 900_000;
                }))
                .isTrue();

        assertThat(map.keySet()).containsExactly(0L);
    }

    @Test
    void callback_seesEarlierRemovals_throughTheMap_itsSnapshot_aTransaction_andTheStore() {
        String prefix = prefix();
        StoreMap<Long, Long> map = numbers(prefix, 12);

        map.keySet().removeIf(key -> {
            long left = switch (key.intValue() % 6) {
                case 0 -> map.size();
                case 1 -> LongStream.range(0, 12).filter(map::containsKey).count();
                case 2 -> map.snapshot().size();
                case 3 -> store().atomically(map::size);
                case 4 -> List.copyOf(map.values()).size();
                default -> store().count(RangeQuery.prefix(prefix));
            };
            assertThat(left).isEqualTo(12 - key);
            return true;
        });

        assertThat(map).isEmpty();
    }

    @Test
    void callbackThatReadsOtherKeys_stillSharesItsCommit() {
        StoreMap<Long, Long> map = numbers(prefix(), KEYS);
        StoreMap<Long, Long> banned = numbers(prefix(), KEYS / 2);

        assertThat(commitsOf(() -> map.keySet().removeIf(key -> banned.containsKey(key) && map.containsKey(key))))
                .isLessThanOrEqualTo(1);

        assertThat(map).hasSize(KEYS / 2);
    }

    @Test
    void replacement_seesEarlierOnes_andItsWritesToOtherMapsShareTheCommit() {
        StoreMap<Long, Long> map = numbers(prefix(), KEYS);
        StoreMap<Long, Long> counts = numbers(prefix(), 1);

        assertThat(commitsOf(() -> map.replaceAll((key, value) -> {
                    assertThat(counts.merge(0L, 1L, Long::sum)).isEqualTo(key + 1);
                    return value + map.getOrDefault(key - 1, 0L);
                })))
                .isLessThanOrEqualTo(1);

        assertThat(Map.copyOf(map)).allSatisfy((key, sum) -> assertThat(sum).isEqualTo(key * (key + 1) / 2));
        assertThat(counts.get(0L)).isEqualTo(KEYS);
    }

    @Test
    void replacementThatCallsTheStoreItself_stillSharesItsCommit() {
        StoreMap<Long, Long> map = numbers(prefix(), KEYS);
        String other = filled("step");

        assertThat(commitsOf(() -> map.replaceAll((_, _) -> store().increment(
                                other + "sum",
                                Long.parseLong(store().get(other + "step")
                                        .orElseThrow()
                                        .value()
                                        .text())))))
                .isLessThanOrEqualTo(1);

        assertThat(Map.copyOf(map)).allSatisfy((key, sum) -> assertThat(sum).isEqualTo(key + 1));
        assertThat(contents(other)).isEqualTo("step=1 sum=" + KEYS);
    }

    @Test
    void replacementThatReadsRangesAndTheStore_runsOnceForEachKey() {
        String prefix = prefix();
        StoreMap<Long, Long> map = numbers(prefix(), 10);
        StoreMap<Long, Long> log = numbers(prefix, 0);
        List<Long> seen = new ArrayList<>();

        map.replaceAll((key, _) -> {
            seen.add(key);
            long logged = log.size();
            if (key % 3 == 2) {
                assertThat(store().count(RangeQuery.prefix(prefix))).isEqualTo(key);
            }
            log.set(key, key);
            return logged * 10;
        });

        assertThat(seen).containsExactlyElementsOf(model(10).keySet());
        assertThat(Map.copyOf(map)).allSatisfy((key, value) -> assertThat(value).isEqualTo(key * 10));
    }

    @Test
    void earlierChanges_stay_ifTheCallbackThrows_evenOnAnInterruptedThread() {
        StoreMap<Long, Long> map = numbers(prefix(), 5);
        StoreMap<Long, Long> log = numbers(prefix(), 0);

        assertThatThrownBy(() -> map.replaceAll((key, value) -> {
                    log.set(key, key);
                    return 60 / (3 - value);
                }))
                .isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> map.keySet().removeIf(key -> {
                    if (key == 2) {
                        Thread.currentThread().interrupt();
                        throw new AssertionError("enough");
                    }
                    return true;
                }))
                .hasMessage("enough");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(Map.copyOf(map)).isEqualTo(Map.of(2L, 60L, 3L, 3L, 4L, 4L));
        assertThat(log.keySet()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void writeOfTheCallback_followsTheEarlierRemovals() {
        StoreMap<Long, Long> map = numbers(prefix(), 4);

        map.entrySet().removeIf(entry -> {
            if (entry.getKey() == 2) {
                map.set(0L, 0L);
                entry.setValue(7L);
            }
            return entry.getKey() < 3;
        });

        assertThat(Map.copyOf(map)).isEqualTo(Map.of(0L, 0L, 3L, 3L));
    }

    @Test
    void valueThatARivalChanges_isNotRemoved_andNoTestRunsAgain() {
        StoreMap<Long, Long> map = numbers(prefix(), KEYS);
        AtomicInteger calls = new AtomicInteger();

        long commits = commitsOf(() -> map.values().removeIf(value -> {
            calls.incrementAndGet();
            if (value == 40) {
                asRival(() -> map.putAll(Map.of(40L, -1L, 41L, 41L, 1000L, 0L)));
            }
            return true;
        }));

        assertThat(Map.copyOf(map)).isEqualTo(Map.of(40L, -1L, 1000L, 0L));
        assertThat(calls).hasValue(KEYS);
        assertThat(commits).isLessThan(20);
    }

    @Test
    void replacement_runsAgainOnlyForTheKeysThatARivalHasChanged() {
        StoreMap<Long, Long> map = numbers(prefix(), KEYS);
        List<Long> seen = new ArrayList<>();

        map.replaceAll((key, value) -> {
            seen.add(key);
            if (key == 50) {
                asRival(() -> {
                    map.merge(20L, 1000L, Long::sum);
                    map.merge(70L, 1000L, Long::sum);
                    map.remove(30L);
                });
            }
            return value + 1;
        });

        Map<Long, Long> expected = model(KEYS);
        expected.replaceAll((key, value) -> value + (key == 20 || key == 70 ? 1001 : 1));
        expected.remove(30L);
        assertThat(Map.copyOf(map)).isEqualTo(expected);
        seen.removeIf(key -> key == 20 || key == 70);
        assertThat(seen).hasSize(KEYS - 2).doesNotHaveDuplicates();
    }

    @Test
    void replacementsThatDependOnEachOther_loseNoUpdateOfARival() {
        StoreMap<Long, Long> map = numbers(prefix(), 20);
        StoreMap<Long, Long> sums = numbers(prefix(), 1);
        AtomicInteger calls = new AtomicInteger();

        map.replaceAll((_, value) -> {
            if (calls.incrementAndGet() == 15) {
                asRival(() -> map.merge(5L, 1000L, Long::sum));
            }
            sums.merge(0L, value, Long::sum);
            return 0L;
        });

        assertThat(sums.getOrDefault(0L, 0L) + map.getOrDefault(5L, 0L)).isEqualTo(190 + 1000);
    }
}

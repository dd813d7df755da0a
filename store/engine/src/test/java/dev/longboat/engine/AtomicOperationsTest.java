package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.concurrent.TransactionContext;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Transactions as functions, on a simulated store. The function waits for a rival's write,
/// so every conflict comes at a known moment.
final class AtomicOperationsTest {
    private final Store store = Store.open(
            new StorePorts(new SimDisk(), new SimClock(1000), new SimRandomness(7), false),
            StoreOptions.builder()
                    .memoryBytes(16 << 20)
                    .zeroAheadBytes(0)
                    .ballastBytes(0)
                    .build());
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void close() {
        store.close();
    }

    /// OC1, with more keys than a page has.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void ranges_showTheOwnWrites_likeASortedMap(long seed) {
        Random random = new Random(seed);
        NavigableMap<String, String> model = new TreeMap<>();
        Supplier<String> keys = () -> "k" + random.nextInt(1000);
        for (int round = 0; round < 4; round++) {
            store.transact(tx -> {
                for (int step = 0; step < 400; step++) {
                    String key = keys.get();
                    if (random.nextInt(3) == 0) {
                        tx.delete(key);
                        model.remove(key);
                    } else {
                        assertThat(tx.update(key, old -> old.orElse("") + "x"))
                                .isEqualTo(model.merge(key, "x", String::concat));
                    }
                    if (step % 20 == 0) {
                        int limit = 1 + random.nextInt(400);
                        assertThat(texts(tx.range(RangeQuery.between(key, "").limit(limit))))
                                .isEqualTo(texts(model.tailMap(key, true), limit));
                        assertThat(texts(tx.range(RangeQuery.between("", key).reversed())))
                                .isEqualTo(texts(model.headMap(key, false).descendingMap(), 1000));
                    }
                }
            });
            assertThat(texts(store.prefix("").stream())).isEqualTo(texts(model, 1000));
        }
    }

    /// OC2. The function takes the first of the keys b, d and f, from either end.
    @ParameterizedTest
    @CsvSource({
        "false, 9, +q/a, 2",
        "false, 9, +q/z, 2",
        "false, 9, +q/d, 2",
        "false, 9, -q/d, 2",
        "false, 9, +r, 1",
        "false, 9, -q/d +q/e, 2",
        "false, 9, +q/e -q/e, 1",
        "false, 2, +q/c, 2",
        "false, 2, -q/d, 2",
        "false, 2, +q/e -q/f, 1",
        "true, 2, +q/z, 2",
        "true, 2, -q/d, 2",
        "true, 2, +q/c -q/b, 1"
    })
    void function_runsAgain_onlyIfWhatItHasTakenChanges(boolean reverse, int taken, String rivals, int expected) {
        store.transact(tx -> tx.put("q/b", "").put("q/d", "").put("q/f", ""));
        RangeQuery query = reverse ? RangeQuery.prefix("q/").reversed() : RangeQuery.prefix("q/");

        store.transact(tx -> {
            tx.put("seen", texts(tx.range(query).limit(taken)).toString());
            if (runs.incrementAndGet() == 1) {
                for (String rival : rivals.split(" ", -1)) {
                    String key = rival.substring(1);
                    rivalCommits(rival.startsWith("+") ? Operation.put(key, "new") : Operation.delete(key));
                }
            }
        });

        assertThat(runs).hasValue(expected);
        assertThat(text("seen"))
                .isEqualTo(texts(store.range(query.limit(taken)).stream()).toString());
    }

    @Test
    void erase_thatBringsAnOlderVersionBack_isAConflict() {
        store.put("q/a", "old");
        KeyVersion newer = store.put("q/a", "new");
        store.transact(tx -> {
            tx.put("seen", texts(tx.prefix("q/")).toString());
            rivalCommits(new Operation.Erase(newer.key(), newer.revision()));
        });
        assertThat(text("seen")).isEqualTo("[q/a=old]");
    }

    @Test
    void contextAndItsStreams_outsideTheFunction_areRefused() {
        TransactionContext escaped = store.transact(tx -> tx);
        Stream<KeyValue> unread = store.transact(tx -> tx.prefix(""));
        assertThatThrownBy(() -> escaped.put("a", "lost")).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(unread::toList).isInstanceOf(IllegalStateException.class);
    }

    @Test
    @Tag("ci")
    void functionThatReadsTooMuch_mayNotWrite() {
        store.putAll(IntStream.range(0, 25_002)
                .mapToObj(i -> Operation.put("k" + i, ""))
                .toList());
        long count = store.transact(tx -> tx.prefix("k").count());
        assertThat(count).isEqualTo(25_002);
        assertThatThrownBy(() ->
                        store.transact(tx -> tx.put("count", "" + tx.prefix("k").count())))
                .hasMessageContaining("at most 25000 keys");
    }

    @Test
    void longValues_areEqualByTheirBytes_andSpanSeveralPages() {
        byte[] bytes = new byte[(2 << 20) + 1];
        Value made = Value.of(bytes);
        bytes[bytes.length - 1] = 1;
        store.transact(tx -> tx.put(Key.of("a"), made).put(Key.of("b"), made).put(Key.of("c"), Value.of(bytes)));
        List<Value> read =
                store.transact(tx -> tx.prefix("").map(KeyValue::value).toList());
        assertThat(read.getFirst())
                .isEqualTo(read.get(1))
                .isEqualTo(made)
                .hasSameHashCodeAs(made)
                .isNotEqualTo(read.get(2));
        assertThat(made.pieces()).extracting(piece -> piece.length).containsExactly(1 << 20, 1 << 20, 1);
    }

    private void rivalCommits(Operation operation) {
        CompletableFuture.runAsync(() -> store.commit(Transaction.of(operation)), Thread::startVirtualThread)
                .join();
    }

    private String text(String key) {
        return store.get(key).orElseThrow().value().text();
    }

    private static List<String> texts(Stream<KeyValue> pairs) {
        return pairs.map(pair -> pair.key() + "=" + pair.value().text()).toList();
    }

    private static List<String> texts(Map<String, String> model, int limit) {
        return model.entrySet().stream().limit(limit).map(Object::toString).toList();
    }
}

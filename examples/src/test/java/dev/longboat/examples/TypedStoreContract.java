package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.testing.ConcurrentMapTestSuiteBuilder;
import com.google.common.collect.testing.TestStringMapGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.Feature;
import com.google.common.collect.testing.features.MapFeature;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.LockLostException;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.UndecodableEntryException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import junit.framework.TestCase;
import junit.framework.TestSuite;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.json.JsonMapper;

/// What maps, locks and queues do on the engine and on the client alike. The tests share a store,
/// and each has prefixes of its own.
abstract class TypedStoreContract extends JobLoopContract {
    record User(String name, List<String> roles) {}

    /// Returns the ways to change a key that are no part of a transaction, by their methods.
    abstract Map<String, Consumer<String>> plainWrites();

    /// Sends every kind of write that has no effect, while the only key of a prefix is `stock`.
    abstract void writeIdly(String prefix);

    /// Runs a block in `transact`, after it has put a key through `tx`.
    abstract void transactAfterPut(String key, Runnable block);

    abstract boolean expires(String key);

    static <T> CompletableFuture<T> elsewhere(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        return CompletableFuture.runAsync(task, Thread::startVirtualThread).thenApply(_ -> task.resultNow());
    }

    @TestFactory
    @Tag("ci")
    DynamicNode map_passesGuavasSuite() {
        return suite(
                "map",
                UnaryOperator.identity(),
                MapFeature.GENERAL_PURPOSE,
                CollectionFeature.SUPPORTS_ITERATOR_REMOVE);
    }

    private DynamicNode suite(String name, UnaryOperator<StoreMap<String, String>> view, Feature<?>... features) {
        TestStringMapGenerator generator = new TestStringMapGenerator() {
            @Override
            protected Map<String, String> create(Map.Entry<String, String>[] entries) {
                Map<String, String> all = new LinkedHashMap<>();
                Stream.of(entries).forEach(entry -> all.put(entry.getKey(), entry.getValue()));
                StoreMap<String, String> map = texts(prefix());
                map.putAll(all);
                return view.apply(map);
            }

            @Override
            public Iterable<Map.Entry<String, String>> order(List<Map.Entry<String, String>> inserted) {
                return inserted.stream().sorted(Map.Entry.comparingByKey()).toList();
            }
        };
        return dynamic(ConcurrentMapTestSuiteBuilder.using(generator)
                .named(name)
                .withFeatures(CollectionSize.ANY, CollectionFeature.KNOWN_ORDER)
                .withFeatures(features)
                .createTestSuite());
    }

    @TestFactory
    @Tag("ci")
    DynamicNode snapshot_passesGuavasSuite_afterItsMapIsCleared() {
        return suite("snapshot", map -> {
            StoreMap<String, String> snapshot = map.snapshot();
            map.clear();
            return snapshot;
        });
    }

    @SuppressWarnings("JdkObsolete") // Guava builds suites of JUnit 3.
    private static DynamicNode dynamic(junit.framework.Test test) {
        return test instanceof TestSuite suite
                ? DynamicContainer.dynamicContainer(
                        suite.getName(),
                        Collections.list(suite.tests()).stream().map(TypedStoreContract::dynamic))
                : DynamicTest.dynamicTest(test.toString(), ((TestCase) test)::runBare);
    }

    @Test
    void records_areListedInTheOrderOfTheirNumbers_overManyPages() {
        JsonMapper json = new JsonMapper();
        StoreMap<Long, User> users = store().map(
                        prefix(), Codec.LONG, Codec.of(json::writeValueAsBytes, b -> json.readValue(b, User.class)));
        NavigableMap<Long, User> model = new TreeMap<>();
        LongStream.range(-600, 600).forEach(id -> model.put(id, new User("u" + id, List.of("crew"))));
        users.putAll(model);

        assertThat(List.copyOf(users.entrySet())).isEqualTo(List.copyOf(model.entrySet()));
        assertThat(users.from(-1L).below(2L).reversed().keySet()).containsExactly(1L, 0L, -1L);
        assertThat(users.from(5L).below(2L)).isEmpty();
        assertThat(users.below(0L).remove(1L)).isNull();
        assertThatThrownBy(() -> users.below(0L).set(1L, new User("", List.of())))
                .hasMessageContaining("outside");
        assertThat(users.asOf(1)).isEmpty();
        assertThat(users.asOf(Instant.now().plusSeconds(60)).first()).contains(model.firstEntry());
        users.below(0L).clear();
        assertThat(users.size()).isEqualTo(600);
    }

    @Test
    void valueOfAnotherCodec_isNamed_andNotLost() {
        String prefix = prefix();
        texts(prefix).set("a", "many");
        StoreMap<String, Long> numbers = store().map(prefix, Codec.TEXT, Codec.DECIMAL);
        assertThatThrownBy(() -> numbers.put("a", 1L)).hasMessageContaining("the value of " + prefix + "a");
        assertThatThrownBy(numbers::takeFirst).isInstanceOf(IllegalArgumentException.class);
        assertThat(store().map(prefix, Codec.BYTES, Codec.BYTES).remove(new byte[] {'a'}, "many".getBytes(UTF_8)))
                .isTrue();
        assertThatThrownBy(() -> texts("")).hasMessageContaining("empty prefix");
    }

    @Test
    void timeToLive_isKeptByMerge_andRemovedByPut() {
        String prefix = prefix();
        texts(prefix).set("a", "1", Duration.ofHours(1));
        texts(prefix).merge("a", "2", String::concat);
        texts(prefix).entrySet().forEach(entry -> entry.setValue(entry.getValue()));
        assertThat(expires(prefix + "a")).isTrue();
        assertThat(texts(prefix).put("a", "3")).isEqualTo("12");
        assertThat(expires(prefix + "a")).isFalse();
    }

    @Test
    void mapInsideTransact_isPartOfIt() {
        String prefix = prefix();
        StoreMap<String, String> map = texts(prefix);
        transactAfterPut(prefix + "a", () -> {
            map.put("b", map.keySet().toString());
            assertThat(elsewhere(map::size).join()).isZero();
        });
        assertThatThrownBy(() -> transactAfterPut(prefix + "c", () -> {
                    map.clear();
                    throw new ArithmeticException();
                }))
                .isInstanceOf(ArithmeticException.class);
        assertThat(map).isEqualTo(Map.of("a", "", "b", "[a]"));
    }

    @Test
    void writePastTheTransaction_thatSettles_letsItCommit() {
        plainWrites().forEach((method, write) -> {
            String prefix = prefix();
            StoreMap<String, String> map = texts(prefix);
            map.set("stock", "1000");
            transactAfterPut(prefix + "order", () -> {
                if ("1000".equals(map.get("stock"))) {
                    write.accept(prefix + "stock");
                }
            });
            assertThat(map).as(method).isIn(Map.of("order", ""), Map.of("order", "", "stock", "999"));
        });
    }

    @Test
    @Tag("ci")
    void writePastTheTransaction_thatRepeats_endsIt_andIsNamed() {
        plainWrites().forEach((method, write) -> {
            String prefix = prefix();
            StoreMap<String, String> map = texts(prefix);
            AtomicInteger runs = new AtomicInteger();
            assertThatThrownBy(() -> transactAfterPut(prefix + "order", () -> {
                        runs.incrementAndGet();
                        rivalPuts(prefix + "stock"); // A delete would settle otherwise.
                        assertThat(map.get("stock")).isEqualTo("999");
                        write.accept(prefix + "stock");
                    }))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("has called " + method.replaceFirst(".* ", "") + "() at "
                            + write.getClass().getNestHost().getName());
            assertThat(runs).as(method).hasValue(11);
            assertThat(map).as(method).doesNotContainKey("order");
        });
    }

    /// After ten real writes, a single one that is wrongly blamed would end the transaction.
    @Test
    @Tag("ci")
    void writeWithoutAnEffect_isNotBlamedForARivalsConflict() {
        String prefix = prefix();
        StoreMap<String, String> map = texts(prefix);
        AtomicInteger runs = new AtomicInteger();
        map.set("stock", "1000");
        transactAfterPut(prefix + "order", () -> {
            assertThat(map.keySet()).containsExactly("order", "stock");
            if (runs.incrementAndGet() == 11) {
                writeIdly(prefix);
                rivalPuts(prefix + "stock");
            } else if (runs.get() < 13) {
                putPlainly(prefix + "stock");
            }
        });
        assertThat(runs).hasValue(13);
        assertThat(map).containsKey("order");
    }

    private void putPlainly(String key) {
        Objects.requireNonNull(plainWrites().get("put")).accept(key);
    }

    private void rivalPuts(String key) {
        CompletableFuture.runAsync(() -> putPlainly(key), Thread::startVirtualThread)
                .join();
    }

    @Test
    void worker_waitsForAJob_whichStaysIfItsActionFails() throws Exception {
        StoreMap<String, String> jobs = texts(prefix());
        StoreMap<String, String> begun = texts(prefix());
        assertThat(jobs.takeFirst(Duration.ofMillis(20))).isEmpty();
        var taking = new FutureTask<>(
                () -> jobs.takeFirst(Duration.ofDays(1), job -> begun.set(job.getKey(), job.getValue())));
        startAndAwaitItsWait(taking);
        jobs.putAll(Map.of("1", "pack", "2", "ship"));

        assertThat(taking.get()).contains(Map.entry("1", "pack"));
        assertThatThrownBy(() -> jobs.takeFirst(HANG, job -> begun.below("0").set(job.getKey(), "")))
                .hasMessageContaining("outside");
        assertThat(List.of(begun, jobs)).hasToString("[{1=pack}, {2=ship}]");
        store().atomically(() -> assertThatThrownBy(() -> jobs.takeFirst(HANG)).hasMessageContaining("cannot wait"));
    }

    private static Thread startAndAwaitItsWait(FutureTask<?> task) {
        Thread thread = Thread.ofPlatform().start(task);
        await().atMost(HANG).until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        return thread;
    }

    @Test
    void interrupt_endsAWait_andLosesNoJob() throws InterruptedException {
        StoreMap<String, String> jobs = texts(prefix());
        var taking = new FutureTask<>(() -> jobs.takeFirst(HANG));
        startAndAwaitItsWait(taking).interrupt();
        assertThatThrownBy(taking::get).hasCauseInstanceOf(InterruptedException.class);

        jobs.set("1", "pack");
        assertThat(jobs.takeFirst(HANG, _ -> Thread.currentThread().interrupt()))
                .isPresent();
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void lock_goesToAWaiter_withAHigherToken_evenFromAnInterruptedThread() throws Exception {
        String name = prefix();
        FencedLock first =
                store().tryLock(name, Duration.ZERO, Duration.ofHours(1)).orElseThrow();
        assertThat(store().tryLock(name, Duration.ofMillis(20))).isEmpty();
        assertThatThrownBy(() -> store().lock(name)).hasMessageContaining("not reentrant");
        var waiting = new FutureTask<>(() -> store().tryLock(name, HANG, HANG).orElseThrow());
        startAndAwaitItsWait(waiting);
        Thread.currentThread().interrupt();
        try {
            first.close();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        try (FencedLock second = waiting.get()) {
            first.close();
            second.requireHeld();
            assertThat(second.token()).isGreaterThan(first.token());
            assertThat(first.isHeld()).isFalse();
            assertThat(first.lost()).isNotDone();
        }
    }

    @Test
    void lockThatIsLostBeforeTheCommit_fencesTheTransaction() throws InterruptedException {
        String prefix = prefix();
        StoreMap<String, String> map = texts(prefix);
        try (FencedLock lock = store().lock(prefix + "lock")) {
            assertThatThrownBy(() -> store().atomically(() -> {
                        lock.requireHeld();
                        map.set("guarded", "late");
                        elsewhere(() -> map.put("lock", "rival")).join();
                        lock.lost().join();
                    }))
                    .isInstanceOf(LockLostException.class);
        }
        assertThat(map).isEqualTo(Map.of("lock", "rival"));
    }

    @Test
    @Tag("ci")
    void lock_outlivesItsTimeToLive() throws InterruptedException {
        String name = prefix();
        try (FencedLock lock =
                store().tryLock(name, HANG, Duration.ofSeconds(5)).orElseThrow()) {
            assertThat(store().tryLock(name, Duration.ofSeconds(6))).isEmpty();
            assertThat(lock.isHeld()).isTrue();
        }
    }

    private void strictly(Runnable block) {
        store().strict(true);
        try {
            block.run();
        } finally {
            store().strict(false);
        }
    }

    /// Returns the lines with some words that a block logs.
    static List<String> warningsOf(String words, Runnable block) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            block.run();
        } finally {
            System.setErr(before);
        }
        return log.toString(UTF_8).lines().filter(line -> line.contains(words)).toList();
    }

    @Test
    void writePastTheTransaction_ofAStrictStore_isRefusedBeforeItWrites() {
        String prefix = prefix();
        StoreMap<String, String> map = texts(prefix);
        map.set("k", "1");
        strictly(() -> plainWrites().forEach((name, write) -> {
            assertThatThrownBy(() -> store().atomically(() -> {
                        map.set("other", "");
                        write.accept(prefix + "k");
                    }))
                    .as(name)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll(
                            name.replaceAll(".* ", "") + "() at ",
                            "at dev.longboat.examples.",
                            ".java:",
                            "Write through a map");
            assertThat(map).as(name).isEqualTo(Map.of("k", "1"));
        }));
    }

    @Test
    void trap_isLoggedOnceForEachPlace_andKeepsItsResult() throws InterruptedException {
        String prefix = prefix();
        StoreMap<String, String> outer = texts(prefix);
        List<FencedLock> locks = List.of(store().lock(prefix()), store().lock(prefix()));
        assertThat(warningsOf("strict(true)", () -> {
                    for (int i = 0; i < 3; i++) {
                        store().map(prefix + i + "/", Codec.TEXT, Codec.TEXT).set("k", "");
                    }
                    store().atomically(() -> locks.forEach(FencedLock::close));
                }))
                .satisfiesExactly(
                        first -> assertThat(first)
                                .contains(
                                        "map() at ",
                                        "TypedStoreContract.java:",
                                        "the map " + prefix + "0/ overlap the map " + prefix),
                        second -> assertThat(second)
                                .contains(
                                        "close() at ", "TypedStoreContract.java:", "outside the running transaction"));
        assertThat(outer).hasSize(3);
        assertThat(outer.startingWith("1/")).containsOnlyKeys("1/k");
        assertThat(locks).noneMatch(FencedLock::isHeld);
    }

    @Test
    void overlap_inAStrictStore_isRefusedInEitherOrder() throws InterruptedException {
        String root = prefix();
        try (FencedLock _ = store().lock(root + "held/lock")) {
            strictly(() -> {
                Stream.of("user/", "user/", "user-by-mail/", "deep/er/").forEach(name -> texts(root + name));
                Stream.of("job", "job/").forEach(name -> store().queue(root + name, Codec.TEXT));
                Map.of(
                                "user/by-mail/",
                                "map " + root + "user/,",
                                "deep/",
                                "deep/er/",
                                "job/",
                                "queue",
                                "job/done/",
                                "queue",
                                "held/",
                                "held/lock")
                        .forEach((name, other) -> assertThatThrownBy(() -> texts(root + name))
                                .isInstanceOf(IllegalArgumentException.class)
                                .hasMessageContainingAll(root + name, other));
                assertThatThrownBy(() -> store().queue(root + "user", Codec.TEXT))
                        .hasMessageContaining("overlap");
                assertThatThrownBy(() -> store().lock(root + "user/lock")).hasMessageContaining("overlap");
                assertThat(texts(root + "user/")).isEmpty();
            });
        }
    }

    @Test
    void undecodableValue_comesWithItsKeyAndBytes() {
        String prefix = prefix();
        texts(prefix).set("k", "x");
        assertThatThrownBy(store().map(prefix, Codec.TEXT, Codec.DECIMAL)::takeFirst)
                .isInstanceOfSatisfying(UndecodableEntryException.class, e -> {
                    assertThat(e.key()).asString(UTF_8).isEqualTo(prefix + "k");
                    assertThat(e.bytes()).containsExactly('x');
                });
    }
}

package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.testing.ConcurrentMapTestSuiteBuilder;
import com.google.common.collect.testing.TestStringMapGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.Feature;
import com.google.common.collect.testing.features.MapFeature;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.UndecodableEntryException;
import dev.longboat.testkit.Effort;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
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

/// What maps do, and which prefixes they may have.
abstract class MapContract extends WatchContract {
    record User(String name, List<String> roles) {}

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

    /// Whether this case of Guava's suites runs. Except in the long tier, each kind of store takes
    /// another eighth of them, because their 1,700 cases take minutes over a network.
    boolean runs(TestCase test) {
        return (getClass().getSimpleName() + test).hashCode() % Effort.of(8, 1) == 0;
    }

    @SuppressWarnings("JdkObsolete") // Guava builds suites of JUnit 3.
    private DynamicNode dynamic(junit.framework.Test test) {
        return test instanceof TestSuite suite
                ? DynamicContainer.dynamicContainer(
                        suite.getName(),
                        Collections.list(suite.tests()).stream()
                                .filter(each -> !(each instanceof TestCase one) || runs(one))
                                .map(this::dynamic))
                : DynamicTest.dynamicTest(test.toString(), ((TestCase) test)::runBare);
    }

    @Test
    void records_areListedInTheOrderOfTheirNumbers_overManyPages() {
        JsonMapper json = new JsonMapper();
        StoreMap<Long, User> users = store().map(
                        prefix(), Codec.LONG, Codec.of(json::writeValueAsBytes, b -> json.readValue(b, User.class)));
        NavigableMap<Long, User> model = new TreeMap<>();
        LongStream.range(-600, 600).forEach(id -> model.put(id, new User("u" + id, List.of("crew"))));
        long before = store().revision();
        users.putAll(model);

        assertThat(List.copyOf(users.entrySet())).isEqualTo(List.copyOf(model.entrySet()));
        assertThat(users.from(-1L).below(2L).reversed().keySet()).containsExactly(1L, 0L, -1L);
        assertThat(users.from(5L).below(2L)).isEmpty();
        assertThat(users.below(0L).remove(1L)).isNull();
        assertThatThrownBy(() -> users.below(0L).set(1L, new User("", List.of())))
                .hasMessageContaining("outside");
        assertThat(users.asOf(before)).isEmpty();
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
    void timeToLiveOfAnEntry_isKeptByMerge_andRemovedByPut() {
        String prefix = prefix();
        texts(prefix).set("a", "1", Duration.ofHours(1));
        texts(prefix).merge("a", "2", String::concat);
        texts(prefix).entrySet().forEach(entry -> entry.setValue(entry.getValue()));
        assertThat(store().renew(prefix + "a")).isPresent();
        assertThat(texts(prefix).put("a", "3")).isEqualTo("12");
        assertThat(store().renew(prefix + "a")).isEmpty();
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
        store().atomically(
                        () -> assertThatThrownBy(() -> jobs.takeFirst(HANG)).isInstanceOf(IllegalStateException.class));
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
    void overlap_isRefusedInEitherOrder() throws InterruptedException {
        String root = prefix();
        try (FencedLock _ = store().lock(root + "held/lock")) {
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
            assertThatThrownBy(() -> store().queue(root + "user", Codec.TEXT)).hasMessageContaining("overlap");
            assertThatThrownBy(() -> store().lock(root + "user/lock")).hasMessageContaining("overlap");
            assertThat(texts(root + "user/")).isEmpty();
        }
        assertThat(texts(root + "held/")).as("the prefix of a released lock").isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> texts(root + "order"));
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

    @Test
    void writeOverAnUndecodableValue_throws_andLeavesItWithItsTimeToLive() {
        String prefix = prefix();
        texts(prefix).set("lasting", "x");
        texts(prefix).set("ending", "y", Duration.ofDays(1));
        StoreMap<String, Long> numbers = store().map(prefix, Codec.TEXT, Codec.DECIMAL);

        for (String key : List.of("lasting", "ending")) {
            assertThatThrownBy(() -> numbers.put(key, 1L)).isInstanceOf(UndecodableEntryException.class);
            assertThatThrownBy(() -> numbers.replace(key, 1L)).isInstanceOf(UndecodableEntryException.class);
            assertThatThrownBy(() -> numbers.remove(key)).isInstanceOf(UndecodableEntryException.class);
        }

        assertThat(contents(prefix)).isEqualTo("ending=y lasting=x");
        assertThat(numbers.ttl("ending")).isPresent();
        assertThat(texts(prefix).history("ending")).hasSize(1);
    }

    @Test
    void replace_keepsTheTimeToLive_andPutEndsIt() {
        StoreMap<String, String> map = texts(prefix());
        map.set("k", "a", Duration.ofDays(1));

        assertThat(map.replace("k", "b")).isEqualTo("a");
        assertThat(map.replace("k", "b", "c")).isTrue();
        assertThat(map.ttl("k")).isPresent();
        assertThat(map.put("k", "d")).isEqualTo("c");
        assertThat(map.ttl("k")).isEmpty();
    }
}

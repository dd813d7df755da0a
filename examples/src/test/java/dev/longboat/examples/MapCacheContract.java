package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.StoreException.Kind;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.MapCache;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.concurrent.UndecodableEntryException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cache that follows a map (OC13).
abstract class MapCacheContract extends MapViewsContract {
    @Test
    void cache_showsItsView_andOwnWritesAfterAWait() throws InterruptedException {
        StoreMap<Long, Long> map = numbers(prefix(), 4);
        try (MapCache<Long, Long> cache = map.from(1L).reversed().cache()) {
            MapCache.Snapshot<Long, Long> first = cache.snapshot();
            map.putAll(Map.of(0L, 10L, 1L, 11L, 7L, 7L));
            map.remove(2L);

            assertThat(cache.awaitRevision(map.revision(), HANG)).isTrue();
            assertThat(cache).hasToString("{7=7, 3=3, 1=11}");
            assertThat(List.of(cache.get(1L), cache.getOrDefault(0L, -1L))).containsExactly(11L, -1L);
            assertThat(first).hasToString("{3=3, 2=2, 1=1}");
            assertThat(first.revision()).isLessThan(cache.revision());
            assertThatThrownBy(() -> cache.put(1L, 1L)).isInstanceOf(UnsupportedOperationException.class);
        }
        assertThatThrownBy(map.snapshot()::cache).isInstanceOf(UnsupportedOperationException.class);
        rolledBack(() -> assertThatThrownBy(map::cache).isInstanceOf(IllegalStateException.class));
    }

    @Test
    void waitOfACache_endsByARevisionOfOtherKeys_orByItsTimeout() throws Exception {
        StoreMap<String, String> map = texts(filled("a"));
        try (MapCache<String, String> cache = map.cache()) {
            assertThat(cache.awaitRevision(Long.MAX_VALUE, Duration.ofMillis(20)))
                    .isFalse();
            long next = map.revision() + 1;
            var waiting = new FutureTask<>(() -> cache.awaitRevision(next, HANG));
            Thread.ofPlatform().start(waiting);
            filled("other");

            assertThat(waiting.get()).isTrue();
            assertThat(cache.revision()).isGreaterThanOrEqualTo(next);
        }
    }

    @Test
    void cache_neverShowsHalfATransaction() throws InterruptedException {
        StoreMap<Long, Long> map = numbers(prefix(), 20);
        try (MapCache<Long, Long> cache = map.cache()) {
            CompletableFuture<Long> transfers = elsewhere(() -> {
                Random random = new Random(1);
                for (int i = 0; i < 40; i++) {
                    long from = random.nextInt(30);
                    long to = random.nextInt(30);
                    store().atomically(() -> {
                        Long all = map.remove(from);
                        map.merge(to, all == null ? 0 : all, Long::sum);
                    });
                }
                return map.revision();
            });
            while (!transfers.isDone()) {
                MapCache.Snapshot<Long, Long> seen = cache.snapshot();
                assertThat(seen.values().stream().mapToLong(n -> n).sum()).isEqualTo(190);
                assertThat(seen).isEqualTo(Map.copyOf(map.asOf(seen.revision())));
            }
            assertThat(cache.awaitRevision(transfers.join(), HANG)).isTrue();
            assertThat(cache).isEqualTo(Map.copyOf(map));
        }
    }

    /// The codec holds the cache up, so that its watch falls behind the trim.
    @Test
    void cache_reloadsAfterATrim() throws InterruptedException {
        String prefix = filled("a", "b");
        CompletableFuture<Boolean> held = new CompletableFuture<>();
        CompletableFuture<Boolean> trimmed = new CompletableFuture<>();
        Codec<String> slow = Codec.ofText(text -> text, text -> {
            if (text.equals("slow") && held.complete(true)) {
                trimmed.join();
            }
            return text;
        });
        StoreMap<String, String> map = texts(prefix);
        try (MapCache<String, String> cache =
                store().map(prefix, Codec.TEXT, slow).cache()) {
            map.set("a", "slow");
            held.join();
            map.remove("b");
            map.set("c", "3");
            map.set("c", "4");
            trimTo(map.revision());
            trimmed.complete(true);

            assertThat(cache.awaitRevision(map.revision(), HANG)).isTrue();
            assertThat(cache).hasToString("{a=slow, c=4}");
            map.remove("a");
            until(() -> cache.size() == 1);
        }
    }

    @Test
    void cache_failsForGood_atAnEntryThatItsCodecRefuses() {
        String prefix = filled("a");
        StoreMap<String, Long> map = store().map(prefix, Codec.TEXT, Codec.DECIMAL);
        try (MapCache<String, Long> cache = map.cache()) {
            long revision = store().put(prefix + "b", "many").revision();

            assertThatThrownBy(() -> cache.awaitRevision(revision, HANG)).isInstanceOf(UndecodableEntryException.class);
            assertThatThrownBy(() -> cache.get("a")).hasMessageContaining(prefix + "b");
            assertThatThrownBy(cache::size).isInstanceOf(UndecodableEntryException.class);
        }
        assertThatThrownBy(map::cache).isInstanceOf(UndecodableEntryException.class);
    }

    @Test
    void cache_failsOnceItOrItsStoreIsClosed(@TempDir Path directory) throws IOException {
        MapCache<String, String> closed = texts(filled("a")).cache();
        closed.close();
        assertFails(Kind.CLOSED, () -> closed.get("a"));

        TypedStore other = openAnother(directory);
        try (MapCache<String, String> cache =
                other.map(prefix(), Codec.TEXT, Codec.TEXT).cache()) {
            var waiting = new FutureTask<>(
                    () -> assertFails(Kind.CLOSED, () -> cache.awaitRevision(Long.MAX_VALUE, HANG)), true);
            startAndAwaitItsWait(waiting);
            other.close();

            assertFails(Kind.CLOSED, () -> cache.get("a"));
            until(waiting::isDone);
            assertThat(waiting.resultNow()).isTrue();
        }
    }
}

package dev.longboat.examples;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.StoreException.Kind;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.MapWatch;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.StoreMap.Event;
import dev.longboat.concurrent.UndecodableEntryException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// The pages, rows, times to live, histories and watches of maps.
abstract class MapViewsContract extends JobLoopContract {
    final StoreMap<Long, Long> numbers(String prefix, int count) {
        StoreMap<Long, Long> map = store().map(prefix, Codec.LONG, Codec.DECIMAL);
        map.putAll(LongStream.range(0, count).boxed().collect(Collectors.toMap(n -> n, n -> n)));
        return map;
    }

    @Test
    void pages_haveEachEntryOnce_forwardsAndReversed() {
        StoreMap<Long, Long> all = numbers(prefix(), 450);
        for (StoreMap<Long, Long> map :
                List.of(all, all.reversed(), all.from(7L).below(300L).reversed())) {
            List<Entry<Long, Long>> seen = new ArrayList<>();
            for (var page = map.first(200); !page.isEmpty(); ) {
                assertThat(page).hasSize(Math.min(200, map.size() - seen.size()));
                seen.addAll(page);
                page = map.after(page.getLast().getKey()).first(200);
            }
            assertThat(seen).isEqualTo(List.copyOf(map.entrySet()));
        }
        assertThat(all.reversed().after(5L).first(2)).containsExactly(entry(4L, 4L), entry(3L, 3L));
        assertThat(all.reversed().from(5L).first()).contains(entry(449L, 449L));
        assertThat(all.from(9L).after(5L).first()).contains(entry(9L, 9L));
        assertThat(all.first(0)).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> all.first(-1));
        rolledBack(() -> {
            all.remove(1L);
            assertThat(all.after(0L).first(1)).containsExactly(entry(2L, 2L));
        });
    }

    @Test
    void after_keepsLongerKeys_andRefusesToClearByAnEmptyKey() {
        StoreMap<String, String> map = texts(filled("a", "a\0", "ab"));
        assertThat(map.after("a").keySet()).containsExactly("a\0", "ab");
        assertThatIllegalArgumentException().isThrownBy(map.after("")::clear);
        assertThatIllegalArgumentException().isThrownBy(() -> map.after("a").set("a", ""));
    }

    @Test
    void row_hasThePairsOfOneFirstPart_andNoLongerOnes() {
        var index = store().map(prefix(), Codec.pair(Codec.TEXT, Codec.LONG), Codec.TEXT);
        for (String name : List.of("", "Bo", "Bob", "Bob B", "Bobby")) {
            index.putAll(Map.of(entry(name, -1L), name, entry(name, 2L), name));
        }
        StoreMap<Long, String> bob = StoreMap.row(index, "Bob");
        bob.set(3L, "new");

        assertThat(bob).containsExactly(entry(-1L, "Bob"), entry(2L, "Bob"), entry(3L, "new"));
        assertThat(index.get(entry("Bob", 3L))).isEqualTo("new");
        assertThat(StoreMap.row(index.reversed(), "Bob").after(3L).keySet()).containsExactly(2L, -1L);
        assertThat(bob.startingWith(2L).keySet()).containsExactly(2L);
        bob.clear();
        StoreMap.row(index, "").clear();
        assertThat(index.values()).hasSize(6).containsOnly("Bo", "Bob B", "Bobby");

        Codec<Entry<String, Long>> own = Codec.ofText(Entry::getKey, text -> entry(text, 0L));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> StoreMap.row(store().map(prefix(), own, Codec.TEXT), "a"));
    }

    @Test
    void timeToLive_isSetIfAbsent_read_andRenewed() {
        StoreMap<String, String> map = texts(filled("lasting"));
        assertThat(map.putIfAbsent("a", "1", HOUR)).isTrue();
        assertThat(map.putIfAbsent("a", "2", HANG)).isFalse();
        assertThat(map.putIfAbsent("lasting", "2", HANG)).isFalse();

        assertThat(map).containsExactly(entry("a", "1"), entry("lasting", "1"));
        assertThat(map.ttl("a").orElseThrow()).isBetween(HOUR.minus(HANG), HOUR.plusSeconds(5));
        assertThat(map.renew("a")).contains(HOUR);
        assertThat(List.of(
                        map.ttl("lasting"),
                        map.renew("lasting"),
                        map.ttl("none"),
                        map.from("b").renew("a")))
                .allSatisfy(none -> assertThat(none).isEmpty());
        rolledBack(() -> {
            map.set("a", "3", HANG);
            assertThat(map.ttl("a")).contains(HANG);
            map.set("a", "4");
            assertThat(map.ttl("a")).isEmpty();
        });
        assertThatIllegalArgumentException().isThrownBy(() -> map.putIfAbsent("b", "", Duration.ZERO));
    }

    @Test
    void historyOfAnEntry_isTyped_overManyPages_andEndsAtItsView() {
        StoreMap<Long, Long> map = numbers(prefix(), 2);
        LongStream.rangeClosed(1, 104).forEach(n -> map.set(0L, n));
        StoreMap<Long, Long> before = map.snapshot();
        map.remove(0L);

        assertThat(map.revision()).isEqualTo(store().revision()).isGreaterThan(before.revision());
        assertThat(map.history(0L).map(event -> event.value().orElse(-1L)))
                .hasSize(106)
                .startsWith(-1L, 104L, 103L)
                .endsWith(0L);
        assertThat(before.history(0L).findFirst().orElseThrow().revision()).isEqualTo(before.revision());
        assertThat(map.from(1L).history(0L)).isEmpty();
    }

    @Test
    void watchOfAMap_reportsItsView_fromASnapshotOrAPosition() {
        StoreMap<Long, Long> map = numbers(prefix(), 3);
        StoreMap<Long, Long> snapshot = map.from(1L).snapshot();
        map.putAll(Map.of(0L, 10L, 1L, 11L));
        String position;
        try (MapWatch<Long, Long> watch = snapshot.watch();
                MapWatch<Long, Long> nothing = map.from(2L).below(1L).watch()) {
            assertThat(told(watch, 1)).containsExactly("1=11");
            assertThat(watch.next(Duration.ofMillis(20))).isEmpty();
            assertThat(nothing.next(Duration.ZERO)).isEmpty();
            assertThat(watch.revision()).isGreaterThan(snapshot.revision());
            position = watch.position();
        }
        map.remove(2L);
        try (MapWatch<Long, Long> watch = map.watch(position)) {
            assertThat(told(watch, 1)).containsExactly("2 deleted");
        }
    }

    @Test
    void watchOfAMap_neverPassesAnEventThatItCannotDecode() {
        String prefix = prefix();
        MapWatch<String, Long> watch =
                store().map(prefix, Codec.TEXT, Codec.DECIMAL).watch();
        try (watch) {
            long revision = store().put(prefix + "a", "many").revision();
            assertThatThrownBy(() -> watch.next(HANG)).isInstanceOf(UndecodableEntryException.class);
            store().put(prefix + "b", "1");
            assertThatThrownBy(() -> watch.next(HANG)).isInstanceOf(UndecodableEntryException.class);
            assertThat(watch.revision()).isLessThan(revision);
        }
        assertFails(Kind.CLOSED, () -> watch.next(HANG));
    }

    @Test
    void expiry_differsFromADeleteAndARevocation() {
        String prefix = filled("a");
        StoreMap<String, String> map = texts(prefix);
        long lease = store().put(prefix + "b", "", HOUR).lease();
        try (MapWatch<String, String> watch = map.watch();
                Watch plain = store().watch(WatchQuery.key(prefix + "c").withoutPuts())) {
            map.remove("a");
            store().revoke(lease);
            map.set("c", "1", Duration.ofMillis(1));

            assertThat(told(watch, 4)).containsExactly("a deleted", "b deleted", "c=1", "c expired");
            assertThat(plain.next(HANG).events().getFirst())
                    .isInstanceOfSatisfying(
                            WatchEvent.Deleted.class,
                            end -> assertThat(end.isExpiry()).isTrue());
        }
        assertThat(store().history(HistoryQuery.of(prefix + "c")).events().getFirst())
                .isInstanceOfSatisfying(
                        KeyEvent.Deleted.class,
                        end -> assertThat(end.isExpiry()).isTrue());
        assertThat(map.history("c").map(Event::isExpiry)).containsExactly(true, false);
    }

    private static List<String> told(MapWatch<?, ?> watch, int count) {
        List<String> told = new ArrayList<>();
        while (told.size() < count) {
            for (Event<?, ?> event : watch.next(HANG)) {
                String end = event.isExpiry() ? " expired" : " deleted";
                told.add(event.key() + event.value().map(value -> "=" + value).orElse(end));
            }
        }
        return told;
    }
}

package dev.longboat.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.longboat.access.Grant;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Rights;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Activity;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.Seeds;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Asks how much has changed, and when, for all keys and for some (O1, O2).
final class TimelineTest {
    private static final KeyRange FOLDER = KeyRange.prefix("dir/");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SimClock clock = new SimClock();
    private final long began = clock.wallMillis();
    private final Store store = Store.open(
            new StorePorts(new SimDisk(), clock, new SimRandomness(7), false),
            StoreOptions.builder().memoryBytes(8L << 20).segmentBytes(16 << 20).build());
    private final Timeline all = new Timeline(new GuardedStore(store, Principal.EVERYBODY));
    private final Timeline some = new Timeline(new GuardedStore(
            store, new Principal("eva", Rights.of(List.of(new Grant(Right.READ, FOLDER))), false)));

    @AfterEach
    void close() {
        store.close();
    }

    /// Puts keys with these numbers at one revision.
    private void put(String prefix, IntStream numbers) {
        store.commit(Transaction.of(numbers.mapToObj(i -> Operation.put(prefix + "%05d".formatted(i), "value"))
                .toArray(Operation[]::new)));
    }

    /// Returns how much changed in each minute since the beginning.
    private Activity minutes(Timeline timeline, KeyRange keys, int minutes) {
        return timeline.activity(keys, began, began + minutes * MINUTE.toMillis(), minutes);
    }

    @Test
    void activity_ofAFolder_hasItsChangesAlone() {
        put("dir/", IntStream.range(0, 6));
        put("other/", IntStream.range(0, 7));
        long first = store.revision() - 1;
        clock.advance(MINUTE);
        store.delete("dir/00001");
        store.put("dir/00002", "again");
        store.put("other/00002", "again");
        Activity expected = new Activity(
                List.of(new Activity.Part(6, 0), new Activity.Part(1, 1), new Activity.Part(0, 0)),
                List.of(new LargeChange(first, began, "", KeyRange.prefix("dir/0000"), 6, 0)),
                true);
        assertThat(minutes(all, FOLDER, 3)).isEqualTo(expected);
        assertThat(minutes(some, KeyRange.all(), 3)).isEqualTo(expected);
        assertThat(minutes(some, KeyRange.prefix("other/"), 3).parts()).containsOnly(new Activity.Part(0, 0));
        assertThat(minutes(all, KeyRange.all(), 3).parts())
                .startsWith(new Activity.Part(13, 0), new Activity.Part(2, 1));
    }

    @Test
    void largestChanges_areThoseOfKeysThatOneMayRead() {
        put("dir/", IntStream.range(0, 5));
        put("other/", IntStream.range(0, 9));
        put("dir/", IntStream.range(0, 4));
        put("dir/", IntStream.range(5, 15));
        assertThat(some.largest(10)).extracting(LargeChange::puts).containsExactly(10L, 5L);
        assertThat(all.largest(2)).extracting(LargeChange::puts).containsExactly(10L, 9L);
    }

    /// Otherwise whoever has written some long keys would fill the memory.
    @Test
    void activity_remembersOnlyHowLongKeysBegin() {
        put("dir/" + "x".repeat(60_000), IntStream.range(0, 5));
        assertThat(minutes(all, FOLDER, 1).large())
                .singleElement()
                .satisfies(change -> assertThat(change.keys().first()).hasSize(200));
    }

    /// There are more events than are counted, and one key has very many.
    @Test
    @Tag("ci")
    void activity_ofVeryManyEvents_isEstimated() {
        for (int from = 0; from < 20_000; from += 2000) {
            put("dir/", IntStream.range(from, from + 2000));
        }
        clock.advance(MINUTE);
        for (int from = 0; from < 20_000; from += 2000) {
            put("dir/", IntStream.range(from, from + 2000).filter(i -> i % 2 == 0));
        }
        for (int minute = 2; minute < 4; minute++) {
            clock.advance(MINUTE);
            for (int i = 0; i < 1000; i++) {
                store.put("dir/hot", "value");
            }
        }
        long end = began + 4 * MINUTE.toMillis();
        Activity activity = some.activity(FOLDER, began, end, 4, 25_000);
        assertThat(activity.isExact()).isFalse();
        assertThat(activity.parts().get(0).puts()).isCloseTo(20_000L, within(4000L));
        assertThat(activity.parts().get(1).puts()).isCloseTo(10_000L, within(2000L));
        assertThat(activity.parts().get(2).puts()).isCloseTo(1000L, within(500L));
        assertThat(activity.parts().get(3).puts()).isCloseTo(1000L, within(500L));
    }

    /// The rows of old events are not read, and do not count.
    @Test
    void fewLateEventsAmongVeryManyOldOnes_areCounted() {
        for (int from = 0; from < 20_000; from += 2000) {
            put("dir/", IntStream.range(from, from + 2000));
        }
        clock.advance(MINUTE);
        put("dir/", IntStream.of(7, 10_000, 19_000));
        long late = began + MINUTE.toMillis();
        Activity activity = all.activity(FOLDER, late, late + MINUTE.toMillis(), 1, 6000);
        assertThat(activity).isEqualTo(new Activity(List.of(new Activity.Part(3, 0)), List.of(), true));
    }

    @Test
    void steps_throughTheWholeStore_areItsRevisions() {
        store.put("a", "1");
        store.put("b", "1");
        assertThat(all.step(KeyRange.all(), 2, true)).hasValue(3);
        assertThat(all.step(KeyRange.all(), 3, true)).isEmpty();
        assertThat(all.step(KeyRange.all(), 3, false)).hasValue(2);
        assertThat(all.step(KeyRange.all(), 1, false)).isEmpty();
    }

    @Test
    void steps_leadFromChangeToChange() {
        SortedSet<Long> changes = new TreeSet<>();
        Seeds.of(TimelineTest.class).run(3, seed -> {
            Random random = new Random(seed);
            int rarity = 1 + random.nextInt(30);
            for (int i = 0; i < 100; i++) {
                boolean isInside = random.nextInt(rarity) == 0;
                store.put((isInside ? "dir/" : "other/") + random.nextInt(10), "value");
                if (isInside) {
                    changes.add(store.revision());
                }
            }
            for (long revision = 1; revision <= store.revision(); revision++) {
                assertThat(all.step(FOLDER, revision, true))
                        .isEqualTo(changes.tailSet(revision + 1).stream()
                                .mapToLong(Long::longValue)
                                .min());
                assertThat(some.step(KeyRange.all(), revision, false))
                        .isEqualTo(changes.headSet(revision).stream()
                                .mapToLong(Long::longValue)
                                .max());
            }
        });
    }
}

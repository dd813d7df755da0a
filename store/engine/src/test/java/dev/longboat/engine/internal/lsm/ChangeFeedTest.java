package dev.longboat.engine.internal.lsm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that a watcher finds all of its changes, and looks at few of the others.
final class ChangeFeedTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 1000, 10_000})
    void watchersOfFewKeys_passOverFewOthers(int keysPerRevision) {
        int count = 10_000;
        ChangeFeed feed = new ChangeFeed(4 << 20, 1);
        for (int from = 0; from < count; from += keysPerRevision) {
            feed.add(List.of(IntStream.range(from, from + keysPerRevision)
                    .mapToObj(i -> Key.of(i + "/a").stored())
                    .toList()));
        }
        for (int i = 0; i < count; i++) {
            KeyRange keys = i % 2 == 0 ? KeyRange.only(Key.of(i + "/a")) : KeyRange.prefix(i + "/");
            assertThat(read(feed, keys, 1, count / keysPerRevision, 4096))
                    .containsExactly((1 + i / keysPerRevision) + " " + Key.of(i + "/a"));
        }
        assertThat(feed.passedKeysTotal()).isLessThan(20L * count);
    }

    @Test
    void changes_areTheSame_whetherSortedOrNot_andWhileOldOnesAreForgotten() {
        Seeds.of(ChangeFeedTest.class).run(10, seed -> compare(new Samples(seed)));
    }

    private static void compare(Samples samples) {
        ChangeFeed feed = new ChangeFeed(8 << (10 + samples.below(5)), 1);
        List<List<Key>> revisions = new ArrayList<>();
        for (int step = 0; step < 2000; step++) {
            if (samples.oneIn(700)) {
                revisions.add(List.of());
                feed.advanceTo(revisions.size());
            } else if (samples.oneIn(3) || feed.first() > revisions.size()) {
                revisions.add(IntStream.range(0, samples.below(samples.oneIn(20) ? 300 : 4))
                        .mapToObj(_ -> Key.of(String.valueOf(samples.below(1000))))
                        .distinct()
                        .toList());
                feed.add(List.of(revisions.getLast().stream().map(Key::stored).toList()));
            } else {
                int first = (int) feed.first() + samples.below(revisions.size() + 1 - (int) feed.first());
                int last = first + samples.below(revisions.size() + 1 - first);
                String name = String.valueOf(samples.below(samples.oneIn(2) ? 10 : 1000));
                KeyRange keys = samples.oneIn(5) ? KeyRange.from(name) : KeyRange.prefix(name);
                List<String> expected = IntStream.rangeClosed(first, last)
                        .boxed()
                        .flatMap(revision -> revisions.get(revision - 1).stream()
                                .filter(keys::contains)
                                .map(key -> revision + " " + key))
                        .toList();
                assertThat(read(feed, keys, first, last, 1 + samples.below(200)))
                        .isEqualTo(expected);
            }
        }
    }

    private static List<String> read(ChangeFeed feed, KeyRange keys, long first, long last, int revisionsMax) {
        Watcher watcher = new Watcher(keys, first, () -> {});
        List<String> found = new ArrayList<>();
        for (long next = first; next <= last; ) {
            List<ChangedKeys> changed = feed.changed(watcher, next, last, revisionsMax);
            changed.forEach(
                    each -> each.storedKeys().forEach(key -> found.add(each.revision() + " " + Key.ofStored(key))));
            next = changed.getLast().revision() + 1;
        }
        return found;
    }
}

package dev.longboat.engine.internal.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The log answers like a list of all entries, for every revision that it says it reaches.
final class KeyLogTest {
    private static final int BYTES_MAX = 40_000;
    private static final KeyRange RANGE = KeyRange.between("2", "7");

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void tails_haveTheEntriesOfTheList(int seed) {
        Random random = new Random(seed);
        KeyLog log = new KeyLog(BYTES_MAX, 0);
        List<KeyLog.Entry> all = new ArrayList<>();
        for (long revision = 1; revision <= 400; revision++) {
            KeyLog.Tail before = log.after(revision - 1);
            for (int left = random.nextInt(random.nextInt(10) == 0 ? 60 : 4); left > 0; left--) {
                String key = random.nextInt(10) + "k".repeat(random.nextInt(random.nextInt(50) == 0 ? 2000 : 20));
                all.add(new KeyLog.Entry(Key.of(key).stored(), revision, random.nextInt(3) - 1, random.nextBoolean()));
                log.add(all.getLast());
            }
            long asked = Math.max(0, revision - random.nextInt(150));

            assertThat(log.bytes()).isLessThanOrEqualTo(BYTES_MAX);
            assertThat(log.reaches(Math.max(0, revision - 5))).isTrue();
            assertThat(before.within(RANGE)).isEmpty();
            assertThat(shown(log.since(before).within(RANGE))).isEqualTo(after(all, revision - 1));
            if (log.reaches(asked)) {
                assertThat(shown(log.after(asked).within(RANGE))).isEqualTo(after(all, asked));
            }
        }
        assertThat(log.reaches(1)).isFalse();
    }

    private static List<String> after(List<KeyLog.Entry> all, long revision) {
        return shown(all.stream()
                .filter(entry -> entry.revision() > revision && RANGE.contains(Key.ofStored(entry.key())))
                .toList());
    }

    private static List<String> shown(List<KeyLog.Entry> entries) {
        return entries.stream()
                .map(entry ->
                        Key.ofStored(entry.key()) + "@" + entry.revision() + " " + entry.delta() + entry.isRemoval())
                .toList();
    }
}

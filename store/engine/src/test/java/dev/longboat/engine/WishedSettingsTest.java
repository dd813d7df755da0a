package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.View;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The options of a start never make an existing store forget more.
final class WishedSettingsTest {
    private final SimClock clock = new SimClock();
    private final SimDisk disk = new SimDisk();

    /// Ages are hours, and rules follow the retention.
    @ParameterizedTest
    @CsvSource({
        "all, 1, all",
        "all, newest-1, all",
        "9, 1, 9",
        "9, newest-5, 9",
        "1, 9, 9",
        "1, all, all",
        "newest-3, newest-2, newest-3",
        "newest-3, all a/=1, newest-3",
        "newest-1, 9 a/=1, 9 a/=1",
        "all, all a/=1, all",
        "all a/=5, all a/=1, all a/=5",
        "all a/=5, 2 a/=1, all a/=5",
        "all a/=5, all, all",
        "all a/=5, all a/=7 b/=1, all a/=7",
        "all a/=5, all a/x=1 a/y=7, all a/x=5 a/y=7",
        "all a/x=5, all a/=1, all a/x=5",
        "2, 9 a/=3 b/=1, 9 a/=3"
    })
    void start_keepsTheLongerHistoryForEachKey(String stored, String wished, String kept) {
        try (Store store = open(options(stored))) {
            assertHas(store, stored);
            store.put("a/x", "1");
        }
        try (Store store = open(options(wished))) {
            assertHas(store, kept);
        }
    }

    @Test
    void history_outlastsAStartWithShorterOptions_butNotAnOrder() {
        long first;
        try (Store store = open(options("all"))) {
            first = store.put("price", "10").revision();
            store.put("price", "20");
        }
        try (Store store = open(options("1").dropsDeletedKeys(true).leasesMax(7))) {
            pass(store);
            assertThat(store.get(Key.of("price"), View.at(first))).isPresent();
            assertThat(store.trimSettings().dropsDeletedKeys()).isFalse();
            assertThat(store.settings().leasesMax()).isEqualTo(7);

            store.configure(store.settings().withRetention(retention("1")));
            pass(store);
            assertThat(store.oldestRevision()).isGreaterThan(first);
        }
    }

    private void pass(Store store) {
        for (int hour = 0; hour < 3; hour++) {
            clock.advance(Duration.ofHours(1));
            store.parts.background().wake();
        }
    }

    private static void assertHas(Store store, String text) {
        assertThat(store.settings().retention()).isEqualTo(retention(text));
        assertThat(store.prefixHorizons().rules()).isEqualTo(rules(text));
    }

    private static StoreOptions.Builder options(String text) {
        return StoreOptions.tiny().toBuilder().retention(retention(text)).retentionRules(rules(text));
    }

    private static Retention retention(String text) {
        String word = text.split(" ", 2)[0];
        if (word.startsWith("newest-")) {
            return new Retention.Versions(Integer.parseInt(word.substring("newest-".length())));
        }
        return word.equals("all") ? Retention.all() : new Retention.Age(Duration.ofHours(Long.parseLong(word)));
    }

    private static List<RetentionRule> rules(String text) {
        return Arrays.stream(text.split(" "))
                .skip(1)
                .map(rule -> rule.split("=", 2))
                .map(parts -> RetentionRule.of(parts[0], Duration.ofHours(Long.parseLong(parts[1]))))
                .toList();
    }

    private Store open(StoreOptions.Builder options) {
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options.build());
    }
}

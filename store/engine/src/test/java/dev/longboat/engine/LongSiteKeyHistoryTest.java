package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.engine.internal.site.UpdateFeed;
import dev.longboat.engine.internal.site.UpdateScan;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a site tells of a key with a long past. [SendingCostTest] counts what that costs.
@Tag("ci")
final class LongSiteKeyHistoryTest {
    private static final int ROUNDS = 1500;
    private static final Key KEY = Key.of("k");

    private final Store store = open(Retention.all());
    private final SiteStore site = SiteStore.begin(store, "ship");

    private static Store open(Retention retention) {
        return Store.open(
                new StorePorts(new SimDisk(), Clock.system(), new SimRandomness(1), false),
                StoreOptions.builder().retention(retention).build());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void erase(long revision) {
        store.commit(Transaction.of(new Operation.Erase(KEY, revision)));
    }

    @Test
    void feedOfAKeyWithManyErases_tellsWhatIsLeft() {
        List<Long> left = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            left.add(store.put("k", "stays").revision());
            erase(store.put("k", "goes").revision());
        }
        UpdateFeed feed = site.follow(site.begun());
        List<Held> told = new ArrayList<>(feed.next(1000, _ -> false).updates());
        erase(left.remove(ROUNDS / 2));

        told.addAll(rest(feed));

        left.add(left.getLast() + 2); // The last erase of the rounds uncovers a version.
        assertThat(told.stream().filter(Held::isPut).map(Held::revision).toList())
                .isEqualTo(left);
    }

    private static List<Held> rest(UpdateFeed feed) {
        List<Held> told = new ArrayList<>();
        UpdateFeed.Batch batch;
        do {
            batch = feed.next(256, _ -> false);
            told.addAll(batch.updates());
        } while (batch.through() < batch.newest());
        return told;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void feedOfManyKeysWithErases_tellsWhatIsLeft(boolean limitsVersions) {
        int others = 1024;
        try (Store busy = open(limitsVersions ? new Retention.Versions(4 * ROUNDS) : Retention.all())) {
            UpdateFeed feed = SiteStore.begin(busy, "shop").follow(busy.revision());
            for (int i = 0; i < ROUNDS; i++) {
                for (String key : List.of(i < others ? "other " + i : "k", "other " + i % others)) {
                    var _ = busy.put(key, "stays");
                    long revision = busy.put(key, "goes").revision();
                    busy.commit(Transaction.of(new Operation.Erase(Key.of(key), revision)));
                }
            }

            assertThat(rest(feed).stream().filter(Held::isPut).map(Held::update).distinct())
                    .hasSize(2 * ROUNDS);
        }
    }

    @Test
    void versionsOfAKeyWithManyErases_changeNothingWhenTheyComeAgain() {
        for (int i = 0; i < ROUNDS; i++) {
            var _ = store.put("k", "stays");
            erase(store.put("k", "goes").revision());
        }
        long before = store.revision();

        try (UpdateScan scan = site.scan(KeyRange.only(KEY))) {
            Stream.generate(scan::next)
                    .takeWhile(Optional::isPresent)
                    .forEach(held -> merge(held.orElseThrow().update()));
        }

        assertThat(store.revision()).isEqualTo(before);
    }

    private void merge(Update update) {
        store.commit(Transaction.of(new Operation.Merge(update, NewValue.of(new byte[0]), 0))
                .by(SiteStore.authorOf(update, "oslo")));
    }

    @Test
    void scanOfManyDeletesThatErasesHaveUncovered_tellsEachOnce() {
        for (int i = 0; i < ROUNDS; i++) {
            var _ = store.put("k", "stays");
            store.delete(KEY);
            erase(store.put("k", "goes").revision());
        }
        store.trimTo(store.revision() / 2);

        try (UpdateScan scan = site.scan(KeyRange.only(KEY))) {
            assertThat(Stream.generate(scan::next)
                            .takeWhile(Optional::isPresent)
                            .filter(held -> held.orElseThrow().update().kind() == Update.Kind.DELETE)
                            .count())
                    .isEqualTo(ROUNDS);
        }
    }

    @Test
    void scanOfManyLosersAboveTheHorizon_tellsThemAll() {
        long early = store.put("other", "").revision();
        for (int ordinal = ROUNDS; ordinal > 0; ordinal--) {
            merge(new Update(KEY, Update.Kind.PUT, new Rank(ordinal, ordinal, "oslo", 1), "(oslo)"));
        }
        store.trimTo(early);

        try (UpdateScan scan = site.scan(KeyRange.only(KEY))) {
            assertThat(Stream.generate(scan::next)
                            .takeWhile(Optional::isPresent)
                            .count())
                    .isEqualTo(ROUNDS);
        }
    }
}

package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.engine.internal.site.UpdateFeed;
import dev.longboat.engine.internal.site.UpdateScan;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Counts the blocks that a site reads to tell a key. A past that is twice as long may take about
/// twice as many, and not four times.
@Tag("ci")
final class SendingCostTest {
    private static final int ROUNDS = 400;
    private static final Key KEY = Key.of("k");
    private static final Retention MANY = new Retention.Versions(10 * ROUNDS);

    @Test
    void feedOfManyTrims_readsBlocksInProportion() throws IOException {
        assertLinear(MANY, SendingCostTest::follow, (store, rounds) -> {
            for (int i = 0; i < rounds; i++) {
                var _ = store.put("k", "");
                store.commit(Transaction.of(new Operation.Trim(KeyRange.only(KEY), 1)));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void feedOfManyErasesBetweenVersions_readsBlocksInProportion(boolean limitsVersions) throws IOException {
        assertLinear(
                limitsVersions ? MANY : Retention.all(), SendingCostTest::follow, SendingCostTest::eraseEveryOther);
    }

    private static void eraseEveryOther(Store store, int rounds) {
        for (int i = 0; i < rounds; i++) {
            var _ = store.put("k", "stays");
            putAndErase(store);
        }
    }

    @Test
    void versionsBetweenManyErasesThatComeAgain_readBlocksInProportion() throws IOException {
        Consumer<SiteStore> mergingAgain = site -> scan(site).forEach(update -> merge(site.store(), update));
        assertLinear(Retention.all(), mergingAgain, SendingCostTest::eraseEveryOther);
    }

    @Test
    void scanOfManyDeletesThatErasesHaveUncovered_readsBlocksInProportion() throws IOException {
        assertLinear(Retention.all(), SendingCostTest::scan, (store, rounds) -> {
            for (int i = 0; i < rounds; i++) {
                var _ = store.put("k", "stays");
                store.delete(KEY);
                putAndErase(store);
            }
            store.trimTo(store.revision() / 2);
        });
    }

    @Test
    void scanOfManyLosersAboveTheHorizon_readsBlocksInProportion() throws IOException {
        assertLinear(Retention.all(), SendingCostTest::scan, (store, rounds) -> {
            long early = store.put("other", "").revision();
            IntStream.range(0, rounds).forEach(i -> merge(store, Update.Kind.PUT, rounds - i, Optional.empty()));
            store.trimTo(early);
        });
    }

    @Test
    void feedOfALinkThatIsOftenSaved_readsBlocksInProportion() throws IOException {
        assertLinear(
                MANY,
                SendingCostTest::follow,
                (store, rounds) -> IntStream.range(0, rounds)
                        .forEach(_ -> store.put(Key.of(Keyspace.SITES, "m/link/oslo"), new byte[1])));
    }

    private static void assertLinear(Retention retention, Consumer<SiteStore> telling, ObjIntConsumer<Store> past)
            throws IOException {
        long once = blocks(retention, telling, store -> past.accept(store, ROUNDS));
        long twice = blocks(retention, telling, store -> past.accept(store, 2 * ROUNDS));

        assertThat(twice).isLessThan(once * 5 / 2);
    }

    private static long blocks(Retention retention, Consumer<SiteStore> telling, Consumer<Store> past)
            throws IOException {
        try (Store store = open(retention)) {
            SiteStore site = SiteStore.begin(store, "ship");
            past.accept(store);
            store.flush();
            long before = blocksRead(store);
            telling.accept(site);
            return 1 + blocksRead(store) - before;
        }
    }

    private static Store open(Retention retention) {
        StoreOptions options =
                StoreOptions.builder().retention(retention).blockBytes(256).build();
        return Store.open(new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(1), false), options);
    }

    private static long blocksRead(Store store) {
        return store.statistics().blockHits() + store.statistics().blockMisses();
    }

    @Test
    void feedsOfOldRevisions_shareTheirMemory_ifTheyAreMany() {
        StorePorts ports = new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(1), false);
        try (Store store =
                Store.open(ports, StoreOptions.builder().memoryBytes(8 << 20).build())) {
            SiteStore site = SiteStore.begin(store, "bergen");
            IntStream.range(0, 400).forEach(i -> store.put("k".repeat(1000) + i, ""));

            int alone = foundAtOnce(site, 1);

            assertThat(foundAtOnce(site, 8)).isEqualTo(alone);
            assertThat(foundAtOnce(site, 80)).isBetween(1, alone / 9);
        }
    }

    private static int foundAtOnce(SiteStore site, int feeds) {
        UpdateFeed feed = site.follow(site.begun());
        feed.oneOf(feeds);
        return feed.next(Integer.MAX_VALUE, _ -> false).updates().size();
    }

    private static void follow(SiteStore site) {
        UpdateFeed feed = site.follow(site.begun());
        UpdateFeed.Batch batch;
        do {
            batch = feed.next(8, _ -> false);
        } while (batch.through() < batch.newest());
    }

    @Test
    void feedOfManyErasesAboveAVersion_readsBlocksInProportion() throws IOException {
        assertLinear(Retention.all(), SendingCostTest::follow, (store, rounds) -> {
            var _ = store.put("k", "");
            merge(store, Update.Kind.ERASE, rounds + 1, Optional.empty());
            IntStream.rangeClosed(2, rounds).forEach(i -> merge(store, Update.Kind.ERASE, i, Optional.empty()));
        });
    }

    private static void merge(Store store, Update.Kind kind, int ordinal, Optional<Operation.Grant> lease) {
        merge(store, new Update(KEY, kind, new Rank(ordinal, ordinal, "oslo", 1), "(oslo)", lease));
    }

    private static void merge(Store store, Update update) {
        store.commit(Transaction.of(new Operation.Merge(update, NewValue.of(new byte[0]), 0))
                .by(SiteStore.authorOf(update, "oslo")));
    }

    @Test
    void scanOfManyLosersBelowManyErases_readsBlocksInProportion() throws IOException {
        assertLinear(Retention.all(), SendingCostTest::scan, (store, rounds) -> {
            IntStream.range(0, rounds).forEach(_ -> store.put("k", "wins"));
            IntStream.rangeClosed(1, rounds).forEach(i -> merge(store, Update.Kind.PUT, i, Optional.empty()));
            eraseEveryOther(store, rounds);
            store.trimTo(2);
        });
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void mergeOfManyLosersBelowManyErases_readsBlocksInProportion(long horizon) throws IOException {
        AtomicInteger losers = new AtomicInteger();
        Consumer<SiteStore> merging = site -> IntStream.rangeClosed(1, losers.get())
                .forEach(i -> merge(site.store(), Update.Kind.PUT, i, Optional.empty()));
        assertLinear(Retention.all(), merging, (store, rounds) -> {
            losers.set(rounds);
            IntStream.range(0, rounds).forEach(_ -> store.put("k", "wins"));
            IntStream.range(0, rounds).forEach(_ -> putAndErase(store));
            var _ = store.put("k", "stays");
            if (horizon > 0) {
                store.trimTo(horizon);
            }
        });
    }

    private static void putAndErase(Store store) {
        store.commit(
                Transaction.of(new Operation.Erase(KEY, store.put("k", "goes").revision())));
    }

    private static List<Update> scan(SiteStore site) {
        try (UpdateScan scan = site.scan(KeyRange.all())) {
            return Stream.generate(scan::next)
                    .takeWhile(Optional::isPresent)
                    .map(held -> held.orElseThrow().update())
                    .toList();
        }
    }

    /// Each merge reads the key, and so would pass a row for each erase before it.
    @Test
    void newSiteThatGetsManyErasesAboveAVersion_findsItInFewSteps() throws IOException {
        try (Store old = open(Retention.all());
                Store young = open(Retention.all())) {
            SiteStore site = SiteStore.begin(old, "oslo");
            var _ = SiteStore.begin(young, "ship");
            var _ = old.put("k", "");
            IntStream.range(0, ROUNDS).forEach(_ -> putAndErase(old));

            scan(site).forEach(update -> merge(young, update));
            young.flush();
            long before = blocksRead(young);

            assertThat(young.get(KEY)).isPresent();
            assertThat(blocksRead(young) - before).isLessThan(10);
        }
    }

    @Test
    void scanOfManyLeasedVersionsBelowManyErases_readsBlocksInProportion() throws IOException {
        assertLinear(Retention.all(), SendingCostTest::scan, (store, rounds) -> {
            Optional<Operation.Grant> lease = Optional.of(new Operation.Grant(7, 60_000));
            IntStream.rangeClosed(1, rounds).forEach(i -> merge(store, Update.Kind.PUT, i, lease));
            IntStream.range(0, rounds / 2).forEach(_ -> putAndErase(store));
        });
    }
}

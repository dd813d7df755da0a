package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Lifetime;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.read.RewrittenVersion;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.Conflicts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.engine.internal.site.UpdateScan;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows E26 by examples. The simulation of the module `mesh` shows it at length.
final class LastWritesTest {
    private static final Key KEY = Key.of("k");
    private static final KeyRange ONLY = KeyRange.only(KEY);

    private final SimClock clock = new SimClock();
    private final List<Store> stores = new ArrayList<>();

    private SiteStore site(String name, boolean forgets) {
        StoreOptions options = StoreOptions.tiny().toBuilder()
                .retention(forgets ? new Retention.Versions(1) : Retention.all())
                .build();
        stores.add(Store.open(new StorePorts(new SimDisk(), clock, new SimRandomness(stores.size()), false), options));
        return SiteStore.begin(stores.getLast(), name);
    }

    @AfterEach
    void close() {
        stores.forEach(Store::close);
    }

    private void put(SiteStore site, String... values) {
        for (String value : values) {
            clock.advance(Duration.ofSeconds(1));
            site.store().put("k", value);
        }
    }

    private static List<Operation.Merge> updates(SiteStore site) {
        try (UpdateScan scan = site.scan(KeyRange.all())) {
            return Stream.generate(scan::next)
                    .takeWhile(Optional::isPresent)
                    .map(Optional::orElseThrow)
                    .map(it -> new Operation.Merge(
                            it.update(),
                            NewValue.of(it.value().map(Value::bytes).orElse(new byte[0])),
                            0))
                    .toList();
        }
    }

    private static void merge(List<Operation.Merge> updates, SiteStore to) {
        updates.forEach(it -> to.store().commit(Transaction.of(it).by(SiteStore.authorOf(it.update(), "other"))));
        var _ = to.tidy();
    }

    private static List<SiteStore> exchange(SiteStore first, SiteStore second) {
        merge(updates(first), second);
        merge(updates(second), first);
        return List.of(first, second);
    }

    private static List<String> rivals(SiteStore site) {
        List<String> values = new ArrayList<>();
        Conflicts.visit(
                site.store(),
                KeyRange.all(),
                conflict -> values.addAll(conflict.rivals().stream()
                        .map(it -> it.isDelete() ? "deleted" : it.value().text())
                        .toList()));
        return values;
    }

    @Test
    void loser_thatItsSiteHasDeletedAndPurged_doesNotComeBackWithTheNextPut() {
        SiteStore hub = site("hub", false);
        SiteStore shop = site("shop", false);
        put(shop, "loser");
        put(hub, "winner");
        put(shop, "later");
        shop.store().delete(KEY);
        merge(updates(shop), hub);
        shop.store().sweep(ONLY, new Sweep.Purge());
        // A feed sends only what is new. The delete would settle the loser if it came again.
        merge(
                updates(shop).stream()
                        .filter(it -> it.update().kind() == Update.Kind.TRIM)
                        .toList(),
                hub);

        put(hub, "new");

        assertThat(rivals(hub)).doesNotContain("loser");
    }

    @ParameterizedTest
    @CsvSource({"trim, 1", "trim, 20000", "before, 1", "purge, 1", "horizon, 1", "retention, 1", "retention, 20000"})
    void unseenWrite_outlivesAShorterHistory_untilItIsTrimmed(String way, int times) {
        for (boolean hubSendsFirst : List.of(true, false)) {
            SiteStore hub = site("hub", way.equals("retention"));
            SiteStore shop = site("shop", way.equals("retention"));
            String mine = "mine".repeat(times);
            put(hub, "v1");
            exchange(hub, shop);
            put(hub, "v2", "v3", "v4");
            switch (way) {
                case "trim" -> hub.store().sweep(ONLY, new Sweep.Keep(1));
                case "before" ->
                    hub.store().sweep(ONLY, new Sweep.Before(hub.store().revision()));
                case "purge" -> hub.store().sweep(ONLY, new Sweep.Purge());
                default -> hub.store().trimTo(hub.store().revision());
            }
            put(shop, "earlier", mine);

            for (SiteStore site : hubSendsFirst ? exchange(hub, shop) : exchange(shop, hub)) {
                assertThat(rivals(site)).containsExactly(way.equals("purge") ? "deleted" : "v4", mine);
            }

            List<Operation.Merge> stale = updates(shop);
            assertThat(hub.store().sweep(KeyRange.all(), new Sweep.Keep(1))).isOne();
            merge(stale, hub);
            for (SiteStore site : exchange(hub, shop)) {
                assertThat(rivals(site)).isEmpty();
            }
        }
    }

    @Test
    void conflicts_dependNeitherOnTheOrderOfArrivalNorOnTheRetention() {
        SiteStore hub = site("hub", false);
        SiteStore seen = site("seen", false);
        SiteStore unseen = site("unseen", false);
        put(seen, "settled");
        put(unseen, "first", "last");
        put(hub, "v1", "v2", "v3");
        merge(updates(seen), hub);
        List<Operation.Merge> all = new ArrayList<>(updates(hub));
        hub.store().sweep(ONLY, new Sweep.Keep(1));
        all.addAll(updates(hub));
        all.addAll(updates(unseen));

        for (int seed = 0; seed < 16; seed++) {
            SiteStore other = site("other", seed % 2 == 0);
            Collections.shuffle(all, new Random(seed));
            merge(all, other);
            assertThat(rivals(other)).as("seed %d", seed).containsExactly("v3", "last");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "delete", "revert", "purge", "erase"})
    void writeThatWasSeen_isNoConflict(String way) {
        SiteStore hub = site("hub", false);
        SiteStore shop = site("shop", true);
        put(hub, "v1");
        long first = hub.store().revision();
        exchange(hub, shop);
        put(shop, "seen");
        exchange(shop, hub);
        List<Operation.Merge> stale = updates(shop);
        switch (way) {
            case "put" -> put(hub, "v3");
            case "delete" -> hub.store().delete(KEY);
            case "revert" -> hub.store().revert(ONLY, first);
            case "purge" -> hub.store().sweep(ONLY, new Sweep.Purge());
            default ->
                hub.store()
                        .commit(Transaction.of(new Operation.Erase(
                                KEY,
                                hub.store().get(KEY).orElseThrow().version().revision())));
        }

        for (SiteStore site : exchange(hub, shop)) {
            merge(stale, site);
            assertThat(rivals(site)).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PUT", "TRIM"})
    void changeOfAnEarlierRelease_countsAsHavingSeenWhatItBeats(Update.Kind kind) {
        SiteStore shop = site("shop", true);
        put(shop, "secret");
        List<Operation.Merge> stale = updates(shop);

        merge(
                List.of(new Operation.Merge(
                        new Update(KEY, kind, new Rank(2, 1, "old", 7), "(old)"), NewValue.of(new byte[0]), 0)),
                shop);
        merge(stale, shop);

        assertThat(rivals(shop)).isEmpty();
    }

    @Test
    void lostWriteWithAReprise_isTheSameConflict_inAnyOrder() {
        SiteStore hub = site("hub", false);
        SiteStore shop = site("shop", false);
        put(shop, "unseen");
        put(hub, "1", "2", "3", "4");
        Operation.Merge original = updates(shop).getFirst();
        Operation.Merge winner = updates(hub).getLast();
        Rank rank = original.update().rank();
        Operation.Merge reprise = new Operation.Merge(
                new RewrittenVersion(rank, shop.store().get(KEY).map(KeyValue::value)).update(KEY, 3),
                original.value(),
                0);

        for (List<Operation.Merge> order : List.of(
                List.of(original, reprise, winner), List.of(winner, reprise, original), List.of(reprise, winner))) {
            SiteStore other = site("other", false);
            merge(order, other);
            assertThat(Conflicts.choose(other.store(), KEY, _ -> true).map(it -> it.rank()))
                    .contains(rank);
        }
    }

    @Test
    void manyLosingWrites_costOneVersion() {
        SiteStore hub = site("hub", false);
        SiteStore shop = site("shop", false);
        put(hub, "1", "2", "3", "4");
        hub.store().sweep(ONLY, new Sweep.Keep(1));
        put(shop, "a", "b", "c");

        exchange(shop, hub);

        try (Snapshot now = hub.store().snapshot()) {
            assertThat(now.history(new SiteKeys(KEY).register(SiteKeys.Register.KEPT_VALUE, "shop"), Long.MAX_VALUE, 9))
                    .hasSize(1);
        }
        assertThat(Conflicts.choose(hub.store(), KEY, rank -> rank.site().equals("shop") && rank.ordinal() == 4))
                .map(it -> it.value().text())
                .contains("c");
    }

    @Test
    void leasesOfARetiredSite_endByDeletes() {
        SiteStore hub = site("hub", false);
        SiteStore shop = site("shop", false);
        for (String key : List.of("k", "taken over")) {
            shop.store().commit(Transaction.of(Operation.put(key, "up").living(Lifetime.of(Duration.ofMinutes(1)))));
        }
        shop.store().put("lasting", "");
        exchange(shop, hub);
        hub.store().put("taken over", "");

        assertThat(SiteStore.newest(hub.store(), KEY).flatMap(Update::lease))
                .map(Operation.Grant::ttlMillis)
                .contains(60_000L);
        assertThat(SiteStore.endLeasesOf(hub.store(), "another", "")).isZero();
        assertThat(SiteStore.endLeasesOf(hub.store(), "shop", "")).isOne();
        assertThat(SiteStore.newest(hub.store(), KEY)).map(Update::kind).contains(Update.Kind.DELETE);
        assertThat(hub.store().statistics().keys()).isEqualTo(2);
    }
}

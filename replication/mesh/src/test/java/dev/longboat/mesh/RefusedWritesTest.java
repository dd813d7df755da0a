package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.Seeds;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A shop writes a key that it may only read.
final class RefusedWritesTest {
    private static final String FIG = "prices/fig";
    private static final KeyRange PRICES = KeyRange.prefix("prices/");

    @Test
    @Tag("ci")
    void whateverAShopDoes_theNextChangeOfTheHubShows_andWiderGrantsConverge() {
        Seeds.of(RefusedWritesTest.class).run(120, seed -> {
            try (Chain chain = new Chain(seed, 1, 60_000).confined().started()) {
                SimulatedSite shop = chain.shops.getFirst();
                Samples samples = chain.world.samples();
                for (int round = 0; round < 6; round++) {
                    if (samples.oneIn(2)) {
                        chain.broker.cut(shop);
                    }
                    meddle(shop.store(), samples);
                    chain.world.pass(2000);
                    if (Chain.value(chain.hub, FIG).isPresent() && samples.oneIn(3)) {
                        chain.hub.store().sweep(PRICES, samples.oneOf(new Sweep.Delete(), new Sweep.Purge()));
                    } else {
                        chain.hub.store().put(FIG, "hub " + round);
                    }
                    chain.settle();
                    assertThat(Chain.value(shop, FIG)).isEqualTo(Chain.value(chain.hub, FIG));
                }
                meddle(shop.store(), samples);
                chain.grant(shop, SiteGrants.of(List.of(), List.of(), List.of(PRICES)));
                chain.settle();
                assertThat(Chain.value(shop, FIG)).isEqualTo(Chain.value(chain.hub, FIG));
            }
        });
    }

    private static void meddle(Store store, Samples samples) {
        long before = store.revision();
        for (int i = samples.below(6); i >= 0; i--) {
            switch (samples.below(8)) {
                case 0 -> store.sweep(PRICES, new Sweep.Delete());
                case 1 -> store.sweep(PRICES, new Sweep.Purge());
                case 2 -> store.sweep(PRICES, new Sweep.Keep(1));
                case 3 ->
                    SiteClient.tryRevert(
                            store,
                            PRICES,
                            store.settings().retention().equals(Retention.all()) ? before : store.revision());
                default -> store.put(FIG, "shop " + store.revision());
            }
        }
    }

    @Test
    void refusedPuts_hideNoLaterValue_andAreLimited() {
        try (Chain chain = new Chain(0, 1, 60_000).confined().started()) {
            SimulatedSite shop = chain.shops.getFirst();
            chain.hub.store().put(FIG, "price1");
            chain.settle();
            IntStream.range(0, 100).forEach(i -> shop.store().put(FIG, "own" + (100 + i)));
            assertThatThrownBy(() -> shop.store().put(FIG, "")).hasMessageContaining("may only read");
            chain.hub.store().put(FIG, "price2");
            chain.settle();

            assertThat(Chain.value(shop, FIG)).contains("price2");
            assertThat(SiteViews.shown(shop.store(), Key.of(FIG))).contains("own199");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "delete", "trim", "purge", "replaced", "before the grants"})
    void purge_undoesRefusedWrites_andNeverReachesTheHub(String way) {
        try (Chain chain = new Chain(0, 1, 60_000).confined()) {
            SimulatedSite shop = chain.shops.getFirst();
            if (way.equals("before the grants")) {
                shop.alone(store -> Stream.of("5", "6", "7", "8").forEach(value -> store.put(FIG, value)));
            }
            chain.started().hub.store().put(FIG, "1");
            chain.settle();
            if (!way.equals("purge")) {
                shop.store().put(FIG, "9");
            }
            switch (way) {
                case "delete" -> shop.store().delete(Key.of(FIG));
                case "purge" -> shop.store().sweep(PRICES, new Sweep.Purge());
                case "trim" -> shop.store().sweep(PRICES, new Sweep.Keep(1));
                case "replaced" -> chain.hub.store().put(FIG, "1");
                default -> {}
            }
            chain.settle();
            assertThat(Chain.verdict(chain.hub)).contains(FIG);

            shop.store().commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of(FIG)))));
            chain.settle();
            assertThat(Chain.value(shop, FIG)).contains("1");
            assertThat(Chain.verdict(shop)).isEqualTo("In step with hub.");
            chain.hub.store().put(FIG, "2");
            chain.grant(shop, SiteGrants.of(List.of(), List.of(), List.of(PRICES)));
            chain.settle();
            assertThat(List.of(shop, chain.hub))
                    .allSatisfy(it -> assertThat(Chain.value(it, FIG)).contains("2"));
        }
    }
}

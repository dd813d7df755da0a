package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.testkit.SimRandomness;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows ME3 for a hub that confines its shops.
final class RestoredHubTest {
    private static final List<String> KEYS = List.of(
            "prices/fig", "prices/new", "prices/gone", "common/purged", "shop0/order", "shop1/order", "shop0/till");

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    @Tag("ci")
    void hub_namesTheShopsThatHoldItsLostWrites_andRecoversOnlyThese(long seed) {
        try (Chain chain = new Chain(seed, 2, 60_000).confined().started()) {
            SimulatedSite shop = chain.shops.getFirst();
            Stream.of("prices/fig", "prices/gone")
                    .forEach(key -> chain.hub.store().put(key, "1"));
            shop.store().put("common/purged", "secret");
            chain.settle();
            chain.hub.backUp();
            Stream.of("prices/fig", "prices/fig", "prices/new", "shop0/order", "shop1/order")
                    .forEach(key -> chain.hub.store().put(key, "lost"));
            chain.hub.store().delete(Key.of("prices/gone"));
            chain.hub.store().sweep(KeyRange.prefix("common/"), new Sweep.Purge());
            shop.store().put("shop0/till", "open");
            shop.store().put("prices/refused", "0");
            chain.settle();
            List<Optional<String>> before = values(chain.hub);

            chain.hub.restore();
            chain.started();
            assertThat(Chain.value(chain.hub, "shop0/till")).contains("open");
            assertThat(Chain.value(chain.hub, "prices/fig")).contains("1");
            recover(chain, "shop0");
            recover(chain, "shop1");

            assertThat(values(chain.hub)).isEqualTo(before);
            assertThat(SiteViews.shown(chain.hub.store(), Key.of("common/purged")))
                    .isEmpty();
            assertThat(Chain.value(chain.hub, "prices/refused")).isEmpty();
            assertThat(Chain.verdict(chain.hub)).startsWith("In step").endsWith("there: prices/refused.");
            chain.hub.store().put("prices/fig", "newest");
            chain.settle();
            assertThat(chain.shops)
                    .allSatisfy(it -> assertThat(Chain.value(it, "prices/fig")).contains("newest"));
        }
    }

    @Test
    void lostErase_isRecoveredFromOneShopForAll_andThatShopIsBelievedOnlyOnce() {
        try (Chain chain = new Chain(0, 2, 60_000).confined().started()) {
            for (int round = 0; round < 2; round++) {
                chain.hub.store().put("prices/fig", "right");
                long wrong = chain.hub.store().put("prices/fig", "wrong").revision();
                chain.settle();
                chain.hub.backUp();
                chain.hub.store().commit(Transaction.of(new Operation.Erase(Key.of("prices/fig"), wrong)));
                chain.settle();
                chain.hub.restore();
                chain.started();

                recover(chain, "shop0");
                assertThat(Chain.value(chain.hub, "prices/fig")).contains("right");
                assertThat(Chain.verdict(chain.hub)).isEqualTo("In step with shop0, shop1.");
            }
        }
    }

    /// Does what the verdict says. The request outlasts a crash.
    private static void recover(Chain chain, String shop) {
        assertThat(Chain.verdict(chain.hub)).contains("site recover " + shop).doesNotContain("In step");
        new Keyring(chain.hub.store(), "hub", new SimRandomness(1)).vouchFor(shop);
        if (shop.equals("shop1")) {
            chain.hub.cutPower();
        }
        chain.started();
    }

    private static List<Optional<String>> values(SimulatedSite site) {
        return KEYS.stream().map(key -> Chain.value(site, key)).toList();
    }
}

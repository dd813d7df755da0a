package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Sweep;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Store;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Shows ME6.
final class ConfinedShopTest {
    @Test
    @Tag("ci")
    void shops_throughOutagesAndTrims_loseNoLastWrite_andSeeNothingOfEachOther() {
        Seeds.of(ConfinedShopTest.class).run(80, ConfinedShopTest::live);
    }

    /// Simulates a hub with three shops that work offline, and write beyond their grants.
    static void live(long seed) {
        try (Chain chain = new Chain(seed, 3, 60_000).confined()) {
            chain.broker.sieve((envelope, receiver) -> {
                if (envelope.from().equals("hub")) {
                    String json = new String(MessageCodec.encode(envelope), StandardCharsets.UTF_8);
                    assertThat(json.replace(receiver.name(), "")).doesNotContainPattern("shop\\d/");
                }
                return true;
            });
            chain.started();
            for (int round = 0; round < 3; round++) {
                workOffline(chain, round);
            }
            trespass(chain);
        }
    }

    private static void trespass(Chain chain) {
        Store shop = chain.shops.getFirst().store();
        String key = chain.world.samples().oneOf("prices/fig", "unlisted");
        chain.hub.store().put(key, "of the hub");
        chain.world.pass(2000);
        shop.put(key, "of a shop");
        chain.world.pass(5000);
        assertThat(Chain.value(chain.hub, key)).contains("of the hub");
    }

    private static void workOffline(Chain chain, int round) {
        Samples samples = chain.world.samples();
        Map<List<String>, String> last = new HashMap<>();
        chain.shops.forEach(chain.broker::cut);
        for (int i = 0; i < 30; i++) {
            SimulatedSite shop = chain.world.anyOf(chain.shops);
            String key = samples.oneOf("common/k", shop.name() + "/k");
            String value = "v" + round + (1000 + i);
            switch (samples.below(6)) {
                case 0 ->
                    chain.hub.store().sweep(KeyRange.all(), samples.oneIn(4) ? new Sweep.Purge() : new Sweep.Keep(1));
                case 1, 2 -> {
                    shop.store().put(key, value.repeat(samples.oneOf(1, 1, 3000)));
                    last.put(List.of(key, shop.name()), value);
                }
                default -> chain.hub.store().put(key, value);
            }
            chain.world.pass(30);
        }
        SimulatedSite crashed = samples.oneOf(chain.hub, chain.shops.getFirst());
        crashed.store().trimTo(crashed.store().put("common/other", "").revision());
        crashed.cutPower();
        crashed.start();
        chain.settle();
        last.forEach((write, value) -> assertThat(SiteViews.shown(chain.hub.store(), Key.of(write.getFirst())))
                .as("%s", write)
                .contains(value));
        for (SimulatedSite shop : chain.shops) {
            assertThat(Chain.verdict(shop)).isEqualTo("In step with hub.");
            for (String key : List.of("common/k", shop.name() + "/k")) {
                assertThat(Chain.value(shop, key)).isEqualTo(Chain.value(chain.hub, key));
            }
        }
    }

    @Test
    void refusedUpdates_stayAtTheShop_showAtBoth_andBlockNothing() {
        try (Chain chain = new Chain(0, 2, 1000).confined().started()) {
            SimulatedSite shop = chain.shops.getFirst();
            chain.hub.store().put("prices/fig", "3");
            chain.hub.store().put("shop0/old", "kept");
            chain.settle();

            shop.store().put("prices/fig", "0");
            shop.store().put("shop1/till", "0");
            shop.store().sweep(KeyRange.prefix("shop0/"), new Sweep.Purge());
            shop.store().put("shop0/new", "later");
            chain.settle();
            chain.hub.cutPower();
            chain.started();

            assertThat(Chain.value(shop, "prices/fig")).contains("0");
            assertThat(Stream.of("prices/fig", "shop1/till", "shop0/old", "shop0/new")
                            .flatMap(key -> Chain.value(chain.hub, key).stream()))
                    .containsExactly("3", "kept", "later");
            assertThat(List.of(shop, chain.hub))
                    .allSatisfy(site ->
                            assertThat(Chain.verdict(site)).contains("refused", "prices/fig, shop1/till, shop0/old."));

            chain.hub.store().put("shop1/stock", "7");
            chain.grant(shop, SiteGrants.of(List.of(), List.of(), List.of(KeyRange.all())));
            chain.settle();

            assertThat(Chain.value(shop, "shop1/stock")).contains("7");
            assertThat(Chain.value(chain.hub, "shop0/old")).isEmpty();
            assertThat(Chain.verdict(shop)).isEqualTo("In step with hub.");
        }
    }

    @ParameterizedTest
    @CsvSource({"shop0, (shop0), true", "shop1, (shop1), false", "hub, (shop0), false", "shop0, ada (hub), false"})
    void updateInAnotherName_isRefused(String site, String author, boolean isAllowed) {
        SiteGrants everything = SiteGrants.of(List.of(), List.of(), List.of(KeyRange.all()));

        assertThat(everything.allow("shop0", new Update(Key.of("k"), Update.Kind.PUT, new Rank(1, 1, site, 1), author)))
                .isEqualTo(isAllowed);
    }

    @Test
    void trimOfAShopWithoutAdmin_settlesNothingAtTheHub() {
        try (Chain chain = new Chain(0, 2, 1000).confined().started()) {
            chain.broker.cut(chain.shops.getLast());
            chain.shops.getLast().store().put("common/k", "unseen");
            Stream.of("first.", "second").forEach(value -> chain.hub.store().put("common/k", value));
            chain.hub.store().sweep(KeyRange.all(), new Sweep.Keep(1));
            chain.settle();

            assertThat(chain.shops.getFirst().store().sweep(KeyRange.all(), new Sweep.Keep(1)))
                    .isOne();
            chain.settle();

            assertThat(SiteViews.shown(chain.hub.store(), Key.of("common/k"))).containsExactly("second", "unseen");
        }
    }

    @Test
    void refusedPurge_leavesTheLastWriteOfAnotherShopProtected() {
        try (Chain chain = new Chain(0, 3, 1000).confined().started()) {
            Store offline = chain.shops.get(2).store();
            chain.broker.cut(chain.shops.get(2));
            chain.shops.get(1).store().put("common/k", "unseen");
            chain.world.pass(2000);
            chain.shops.get(0).store().sweep(KeyRange.all(), new Sweep.Purge());
            chain.world.pass(2000);
            Stream.of("first.", "second").forEach(value -> offline.put("common/k", value));
            offline.sweep(KeyRange.all(), new Sweep.Keep(1));
            chain.settle();

            assertThat(SiteViews.shown(chain.hub.store(), Key.of("common/k"))).containsExactly("second", "unseen");
        }
    }
}

package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A shop cleans up keys that it no longer shares, and later shares them again.
final class UnsharedKeysTest {
    private static final Key KEY = Key.of("b/1");
    private static final KeyRange B = KeyRange.prefix("b/");

    @ParameterizedTest
    @CsvSource({
        "purge, share",
        "purge, offline",
        "purge, grants",
        "purge, hub",
        "delete, share",
        "delete, grants",
        "delete and purge, offline",
        "trim, share",
        "erase, share",
        "revert, offline"
    })
    void removal_staysLocal_andTheKeysComeBack(String removal, String cause) {
        try (Chain chain = new Chain(0, 1, 1000).started()) {
            SimulatedSite shop = chain.shops.getFirst();
            Stream.of("1", "2", "3").forEach(value -> chain.hub.store().put("b/1", value));
            shop.store().put("b/own", "mine");
            chain.settle();
            List<String> before = SiteViews.past(chain.hub.site().orElseThrow());

            share(chain, cause, "a/");
            remove(shop.store(), removal);
            share(chain, cause, "");
            chain.settle();

            assertThat(SiteViews.past(chain.hub.site().orElseThrow())).isEqualTo(before);
            assertThat(SiteViews.past(shop.site().orElseThrow())).isEqualTo(before);
            assertThat(Chain.value(shop, "b/1")).contains("3");
            assertThat(Chain.value(shop, "b/own")).contains("mine");

            shop.store().sweep(B, new Sweep.Purge());
            chain.settle();
            assertThat(Chain.value(chain.hub, "b/1")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"delete", "revert"})
    void putAfterALocalDelete_isNoConflictWithWhatWasDeleted(String removal) {
        try (Chain chain = new Chain(0, 1, 1000).started()) {
            SimulatedSite shop = chain.shops.getFirst();
            chain.hub.store().put("b/1", "before");
            chain.settle();
            share(chain, "share", "a/");

            remove(shop.store(), removal);
            shop.store().put("b/1", "afresh");
            share(chain, "share", "");
            chain.settle();

            assertThat(List.of(chain.hub, shop))
                    .allSatisfy(site ->
                            assertThat(SiteViews.shown(site.store(), KEY)).containsExactly("afresh"));
        }
    }

    @Test
    void deleteAtTheHub_isNotUndoneByTheStaleCopyOfAShop() {
        try (Chain chain = new Chain(0, 1, 1000).started()) {
            chain.hub.store().put("b/1", "1");
            chain.settle();
            share(chain, "share", "a/");
            chain.hub.store().delete(KEY);
            share(chain, "share", "");
            chain.settle();

            assertThat(List.of(chain.hub, chain.shops.getFirst()))
                    .allMatch(site -> SiteViews.shown(site.store(), KEY).isEmpty());
        }
    }

    private static void share(Chain chain, String way, String prefix) {
        SimulatedSite shop = chain.shops.getFirst();
        if (way.equals("offline")) {
            chain.broker.cut(shop);
        }
        if (way.equals("grants")) {
            chain.grant(shop, SiteGrants.of(List.of(), List.of(), List.of(KeyRange.prefix(prefix))));
        } else {
            SimulatedSite narrowing = way.equals("hub") ? chain.hub : shop;
            narrowing.cutPower();
            narrowing.share(new Share(List.of(prefix)));
            narrowing.start();
        }
        chain.world.pass(3000);
    }

    private static void remove(Store store, String way) {
        switch (way) {
            case "purge" -> store.sweep(B, new Sweep.Purge());
            case "delete" -> store.sweep(B, new Sweep.Delete());
            case "trim" -> store.sweep(B, new Sweep.Keep(1));
            case "erase" ->
                store.commit(Transaction.of(new Operation.Erase(
                        KEY, store.get(KEY).orElseThrow().version().revision())));
            case "revert" -> store.revert(B, 1);
            default -> Stream.of("delete", "purge").forEach(step -> remove(store, step));
        }
    }
}

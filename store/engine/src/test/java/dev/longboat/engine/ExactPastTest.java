package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.PointInTime;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Retention;
import dev.longboat.api.Revert;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An answer about the past is exact, or it is refused.
final class ExactPastTest {
    private static final Key PRICE = Key.of("shop/price");
    private static final KeyRange SHOP = KeyRange.prefix("shop/");

    private final SimDisk disk = new SimDisk();
    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);

    @Test
    void revertToAnInstant_keepsWhatWasAcknowledgedBeforeIt_inTheSameSecond() {
        try (Store store = open(disk, Retention.all())) {
            StoreMap<String, String> shop = store.map("shop/", Codec.TEXT, Codec.TEXT);
            pass(148);
            shop.put("a", "1");
            Instant between = now();
            assertThat(shop.asOf(between)).containsOnlyKeys("a");
            pass(1);
            shop.put("b", "2");

            assertThat(shop.asOf(between.minusMillis(1))).isEmpty();
            assertThat(shop.asOf(between).time()).contains(between);
            store.revert(SHOP, store.revisionAt(between));
            assertThat(shop).containsOnlyKeys("a");
        }
    }

    @Test
    void timeThatIsKnownOnlyCoarsely_isNamedByARead_andRefusedForARevert() {
        try (Store store = open(disk, new Retention.Versions(5))) {
            pass(100);
            Instant first = now();
            prices(store);
            pass(Duration.ofHours(2).toMillis());
            store.put("other", "x");
            Instant asked = first.plusMillis(15);

            assertThat(store.findRevision(asked)).isEqualTo(new PointInTime(2, 4, first));
            assertThat(store.map("shop/", Codec.TEXT, Codec.TEXT).asOf(asked).time())
                    .contains(first);
            assertThatThrownBy(() -> store.revisionAt(asked))
                    .isInstanceOf(RevisionException.class)
                    .hasMessageContaining("from 2 to 4");
            assertThat(store.revisionAt(first.minusMillis(1))).isEqualTo(1);
            assertThat(store.revisionAt(first.plusSeconds(1))).isEqualTo(4);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatNeedsATrimmedVersion_fails_andOtherKeysStayReadable(boolean isMerged) {
        try (Store store = open(disk, Retention.all())) {
            prices(store);
            store.put("shop/name", "Ada's"); // 5
            store.put(PRICE, new byte[1]); // 6
            store.sweep(KeyRange.only(PRICE), new Sweep.Keep(1));
            if (isMerged) {
                assertThat(store.space().vacuum()).isCompleted();
            }
        }
        try (Store store = open(disk, Retention.all())) {
            assertForgotten(() -> store.get(PRICE, View.at(2)));
            assertForgotten(() -> store.get(PRICE, View.NEWEST.ordinalMax(1)));
            assertForgotten(() -> keys(store, View.at(5)));
            assertForgotten(() -> keys(store, View.NEWEST.ordinalMax(1)));
            assertForgotten(() -> store.count(RangeQuery.of(SHOP).in(View.at(5))));
            assertForgotten(() -> store.revert(SHOP, 3));
            for (long revision : new long[] {2, 3, 4, 6}) {
                assertForgotten(() -> store.undo(revision));
            }
            assertForgotten(() -> revisions(store, WatchQuery.of(SHOP).from(4)));

            assertThat(store.revision()).isEqualTo(7);
            assertThat(store.get(PRICE, View.at(1))).isEmpty();
            assertThat(store.get(Key.of("shop/name"), View.at(5))).isPresent();
            assertThat(keys(store, View.at(6))).hasSize(2);
            assertThat(keys(store, View.at(5).skippingForgotten())).containsExactly("shop/name");
            assertThat(revisions(store, WatchQuery.of(SHOP).from(5))).containsExactly(5L, 6L);
            assertThat(revisions(store, WatchQuery.of(SHOP).from(2).skippingForgotten()))
                    .containsExactly(5L, 6L);
            assertThat(store.undo(5).keys()).isEqualTo(1);
            assertThat(store.revert(Revert.to(SHOP, 5).without(List.of(PRICE))).created())
                    .isEqualTo(1);
        }
    }

    @Test
    void deletedKey_isForgottenAfterATrim_butNeverExistedAfterAPurge() {
        try (Store store = open(disk, Retention.all())) {
            prices(store);
            store.put("shop/secret", "x");
            store.delete(PRICE);
            store.delete("shop/secret");
            store.sweep(KeyRange.only(PRICE), new Sweep.Before(store.revision()));
            store.sweep(KeyRange.only(Key.of("shop/secret")), new Sweep.Purge());

            assertForgotten(() -> store.get(PRICE, View.at(5)));
            assertThat(store.get(Key.of("shop/secret"), View.at(5))).isEmpty();
        }
    }

    @Test
    void purgeAndErase_rewriteThePast_alsoAfterATrim() {
        try (Store store = open(disk, Retention.all())) {
            prices(store);
            store.commit(Transaction.of(new Operation.Erase(PRICE, 3)));
            assertThat(store.get(PRICE, View.at(3)).orElseThrow().value().text())
                    .isEqualTo("10");
            assertThat(revisions(store, WatchQuery.of(SHOP).from(2))).containsExactly(2L, 4L);

            store.sweep(SHOP, new Sweep.Keep(1));
            store.sweep(SHOP, new Sweep.Purge());
            assertThat(keys(store, View.at(2))).isEmpty();
            assertThat(revisions(store, WatchQuery.of(SHOP).from(2))).containsExactly(7L);
        }
    }

    @Test
    void watchUnderNewest1_deliversWhatComesAfterItsBeginning_andRefusesTheForgottenPast() {
        try (Store store = open(disk, Retention.newest());
                Watch live = store.watch(WatchQuery.of(SHOP))) {
            prices(store);
            store.delete(PRICE);
            store.put(PRICE, new byte[1]);

            assertThat(live.next(Duration.ZERO).events())
                    .extracting(WatchEvent::revision)
                    .containsExactly(2L, 3L, 4L, 5L, 6L);
            assertForgotten(() -> revisions(store, WatchQuery.of(SHOP).from(2)));
            assertForgotten(() -> revisions(store, WatchQuery.of(SHOP).from(5)));
            assertForgotten(() -> store.revert(SHOP, 3));
            assertThat(revisions(store, WatchQuery.of(SHOP).from(6))).containsExactly(6L);
        }
        try (Store store = open(disk, Retention.newest())) {
            assertThat(store.space().vacuum()).isCompleted();
            assertForgotten(() -> revisions(store, WatchQuery.of(SHOP).from(2)));
        }
    }

    @Test
    void position_isRefusedByAnotherStore_andByACopyThatUsedItsRevisionsAgain() {
        try (Store store = open(disk, Retention.all())) {
            store.put("shop/name", "Ada's");
        }
        SimDisk copy = new SimDisk();
        disk.atRest()
                .files()
                .forEach(name -> copy.atRest().put(name, disk.atRest().bytes(name)));
        String shared;
        String own;
        try (Store store = open(disk, Retention.all());
                Watch watch = store.watch(WatchQuery.of(SHOP))) {
            shared = watch.position();
            prices(store);
            assertThat(watch.next(Duration.ZERO).events()).hasSize(3);
            own = watch.position();
            store.delete(PRICE);
        }
        try (Store store = open(disk, Retention.all())) {
            assertThat(revisions(store, WatchQuery.of(SHOP).after(own))).containsExactly(6L);
        }
        String ofCopy;
        try (Store store = open(copy, Retention.all())) {
            assertForgotten(() -> store.watch(WatchQuery.of(SHOP).after(own)));
            prices(store);
            try (Watch watch = store.watch(WatchQuery.of(SHOP))) {
                ofCopy = watch.position();
            }
            prices(store);
            assertForgotten(() -> store.watch(WatchQuery.of(SHOP).after(own)));
            assertThat(revisions(store, WatchQuery.of(SHOP).after(shared))).hasSize(6);
        }
        try (Store store = open(disk, Retention.all())) {
            assertForgotten(() -> store.watch(WatchQuery.of(SHOP).after(ofCopy)));
        }
        try (Store other =
                Store.open(new StorePorts(new SimDisk(), clock, new SimRandomness(8), false), StoreOptions.tiny())) {
            prices(other);
            assertThatThrownBy(() -> other.watch(WatchQuery.of(SHOP).after(shared)))
                    .hasMessageContaining("this is the store " + other.id());
        }
    }

    /// Writes three versions, ten milliseconds apart.
    private void prices(Store store) {
        for (String price : List.of("10", "20", "30")) {
            store.put(PRICE.text(), price);
            pass(10);
        }
    }

    private static List<String> keys(Store store, View view) {
        List<String> keys = new ArrayList<>();
        try (var cursor = store.range(RangeQuery.of(SHOP).in(view))) {
            cursor.forEachRemaining(pair -> keys.add(pair.key().text()));
        }
        return keys;
    }

    private static List<Long> revisions(Store store, WatchQuery query) {
        List<Long> revisions = new ArrayList<>();
        try (Watch watch = store.watch(query)) {
            while (watch.revision() < store.revision()) {
                watch.next(Duration.ZERO).events().forEach(event -> revisions.add(event.revision()));
            }
        }
        return revisions;
    }

    private static void assertForgotten(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RevisionException.class,
                        refusal -> assertThat(refusal.kind()).isEqualTo(RevisionException.Kind.FORGOTTEN));
    }

    private void pass(long millis) {
        clock.advance(Duration.ofMillis(millis));
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }

    private Store open(SimDisk on, Retention retention) {
        return Store.open(
                new StorePorts(on, clock, new SimRandomness(7), false),
                StoreOptions.tiny().toBuilder().retention(retention).build());
    }
}

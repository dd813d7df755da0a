package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Retention;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.Conflict;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.Conflicts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.engine.internal.site.UpdateFeed;
import dev.longboat.engine.internal.site.UpdateScan;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows E24 by examples. The simulation of the room `mesh` shows it at length.
final class SiteStoreTest {
    private static final Key KEY = Key.of("price");

    private final SimClock clock = new SimClock();
    private final List<Store> stores = new ArrayList<>();
    private final SiteStore bergen = site("bergen", StoreOptions.tiny());
    private final SiteStore oslo = site("oslo", StoreOptions.tiny());

    private SiteStore site(String name, StoreOptions options) {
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
            site.store().put(KEY.text(), value);
        }
    }

    private static void send(SiteStore from, SiteStore to) {
        try (UpdateScan scan = from.scan(KeyRange.all())) {
            for (Optional<Held> next = scan.next(); next.isPresent(); next = scan.next()) {
                Update update = next.get().update();
                NewValue value =
                        NewValue.of(next.get().value().map(Value::bytes).orElse(new byte[0]));
                to.store()
                        .commit(Transaction.of(new Operation.Merge(update, value, 0))
                                .by(SiteStore.authorOf(update, from.name())));
            }
        }
    }

    private List<Store> exchange() {
        send(bergen, oslo);
        send(oslo, bergen);
        return List.of(bergen.store(), oslo.store());
    }

    private static String valueIn(Store store, View view) {
        return store.get(KEY, view).map(pair -> pair.value().text()).orElse("none");
    }

    private static List<Conflict> conflicts(Store store) {
        List<Conflict> conflicts = new ArrayList<>();
        Conflicts.visit(store, KeyRange.all(), conflicts::add);
        return conflicts;
    }

    private static List<String> rivals(Store store) {
        return conflicts(store).stream()
                .flatMap(conflict -> conflict.rivals().stream())
                .map(rival -> rival.value().text() + " " + rival.author())
                .toList();
    }

    @Test
    void higherOrdinalWins_thenTheLaterStamp_andLosersAreKept() {
        put(bergen, "1", "2");
        put(oslo, "one");

        assertThat(exchange()).allSatisfy(store -> {
            assertThat(valueIn(store, View.NEWEST)).isEqualTo("2");
            assertThat(valueIn(store, View.NEWEST.ordinalMax(1))).isEqualTo("one");
            assertThat(rivals(store)).containsExactly("one (oslo)", "1 (bergen)");
        });
    }

    @Test
    void winnerThatAnEraseBringsBack_isNoLongerReplaced() {
        put(bergen, "1", "2");
        long second = bergen.store().revision();
        put(oslo, "one");
        send(oslo, bergen);
        assertThat(conflicts(bergen.store())).map(Conflict::isReplaced).containsExactly(true);

        bergen.store().commit(Transaction.of(new Operation.Erase(KEY, second)));
        var _ = bergen.tidy();

        assertThat(bergen.store().get(KEY).orElseThrow().version().author()).isEqualTo("version 1 again (oslo)");
        assertThat(conflicts(bergen.store())).map(Conflict::isReplaced).containsExactly(false);
    }

    @Test
    void authorWithTheNameOfAReprise_winsLikeAnyOther() {
        put(bergen, "1", "2");
        bergen.store().commit(Transaction.of(Operation.put(KEY.text(), "3")).by("version 1 again"));

        exchange();
        var _ = oslo.tidy();

        assertThat(valueIn(oslo.store(), View.NEWEST)).isEqualTo("3");
    }

    @Test
    void past_staysTheSitesOwn() {
        put(bergen, "1");
        put(oslo, "one");
        View then = View.at(bergen.store().revision());

        exchange();

        assertThat(valueIn(bergen.store(), View.NEWEST)).isEqualTo("one");
        assertThat(valueIn(bergen.store(), then)).isEqualTo("1");
    }

    @Test
    void purge_isNotUndoneByASiteThatStillHasTheVersions() {
        put(bergen, "1", "2");
        exchange();
        bergen.store().commit(Transaction.of(new Operation.Purge(KeyRange.only(KEY))));

        send(oslo, bergen);

        assertThat(exchange()).allSatisfy(store -> {
            assertThat(valueIn(store, View.NEWEST.ordinalMax(1))).isEqualTo("none");
            assertThat(store.put(KEY.text(), "3").ordinal()).isEqualTo(3);
        });
    }

    @Test
    void keyThatTwoSitesDelete_endsOnceForAWatch() {
        put(bergen, "1");
        exchange();
        WatchQuery query = WatchQuery.key(KEY.text()).from(bergen.store().revision() + 1);
        bergen.store().delete(KEY.text());
        clock.advance(Duration.ofSeconds(1));
        oslo.store().delete(KEY.text());

        exchange();

        try (StoreWatch watch = bergen.store().core().watch(query);
                PinnedBatch batch = watch.poll()) {
            assertThat(batch.events()).singleElement().isInstanceOf(WatchEvent.Deleted.class);
        }
    }

    @Test
    void historyOfManyVersions_arrivesInOrder() {
        put(bergen, IntStream.rangeClosed(1, 1100).mapToObj(Integer::toString).toArray(String[]::new));

        send(bergen, oslo);

        try (Snapshot now = oslo.store().snapshot()) {
            assertThat(now.history(KEY, Long.MAX_VALUE, 2000)).hasSize(1100);
        }
    }

    /// This takes minutes if each late version walks through the newer ones in the memtable.
    @Test
    @Tag("ci")
    void lateVersionsOfAHotKey_findTheirRivals() {
        SiteStore busy = site("busy", StoreOptions.defaults());
        IntStream.range(0, 20_000).forEach(_ -> put(busy, "often"));
        IntStream.range(0, 5000).forEach(_ -> put(oslo, "late"));

        send(oslo, busy);

        assertThat(rivals(busy.store())).hasSize(2 * 5000);
    }

    /// This takes minutes if each version walks through the newer ones to find the removals.
    @Test
    @Tag("ci")
    void feedOfAHotKeyWithAnErase_tellsTheOtherVersions() {
        SiteStore busy = site("busy", StoreOptions.defaults());
        UpdateFeed feed = busy.follow(busy.begun());
        IntStream.range(0, 30_000).forEach(_ -> put(busy, "often"));
        busy.store().commit(Transaction.of(new Operation.Erase(KEY, busy.store().revision() - 1)));

        List<Held> told = new ArrayList<>();
        UpdateFeed.Batch batch;
        do {
            batch = feed.next(256, _ -> false);
            told.addAll(batch.updates());
        } while (batch.through() < batch.newest());

        assertThat(told).filteredOn(Held::isPut).hasSize(30_000 - 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void versionThatManyErasesUncover_isToldAgainAfterTheLast(boolean erasesUpwards) {
        put(bergen, "long");
        UpdateFeed feed = bergen.follow(bergen.store().revision());
        List<Long> revisions = IntStream.range(0, 5)
                .mapToObj(_ -> bergen.store().put(KEY.text(), "short").revision())
                .toList();
        for (long revision : erasesUpwards ? revisions : revisions.reversed()) {
            bergen.store().commit(Transaction.of(new Operation.Erase(KEY, revision)));
        }

        List<Update.Kind> told = new ArrayList<>();
        UpdateFeed.Batch batch;
        do {
            batch = feed.next(3, _ -> false);
            batch.updates().forEach(held -> told.add(held.update().kind()));
        } while (batch.through() < batch.newest());

        assertThat(told).containsOnlyOnce(Update.Kind.PUT).endsWith(Update.Kind.ERASE, Update.Kind.PUT);
    }

    @Test
    @Tag("ci")
    void keysThatAreTrimmedAllTheTime_keepNoOtherFromItsReprise() {
        Store store = bergen.store();
        List<String> hot = IntStream.range(0, 100).mapToObj(i -> "h" + i).toList();
        hot.forEach(key -> oslo.store().put(key, "loser"));
        put(oslo, "loser");
        hot.forEach(key -> store.put(key, "winner"));
        put(bergen, "winner");
        long winner = store.revision();
        send(oslo, bergen);
        store.commit(Transaction.of(new Operation.Erase(KEY, winner)));

        for (int step = 0; step < 10; step++) {
            for (String key : hot) {
                store.put(key, "again");
                store.commit(Transaction.of(new Operation.Trim(KeyRange.only(Key.of(key)), 1)));
            }
            var _ = bergen.tidy();
        }

        assertThat(valueIn(store, View.NEWEST)).isEqualTo("loser");
    }

    @Test
    void everNewKeysThatArePurged_keepNoEarlierOneFromItsReprise() {
        SiteStore ship = site("ship", StoreOptions.defaults());
        Store store = ship.store();
        put(oslo, "loser");
        put(ship, "winner");
        long winner = store.revision();
        send(oslo, ship);

        for (int step = 0; step < 10; step++) {
            for (int i = 0; i < 70; i++) {
                Key key = Key.of("queue/" + (1000 + 70 * step + i));
                var _ = store.put(key, new byte[0]);
                long second = store.put(key, new byte[0]).revision();
                store.commit(Transaction.of(new Operation.Erase(key, second)));
                store.commit(Transaction.of(new Operation.Purge(KeyRange.only(key))));
            }
            var _ = ship.tidy();
            store.commit(Transaction.of(new Operation.Erase(KEY, winner)));
        }

        assertThat(valueIn(store, View.NEWEST)).isEqualTo("loser");
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"ERASE", "TRIM"})
    void conflictAfterManyLosersWereRemoved_isMerged(Update.Kind removal) {
        int losers = 30_000;
        SiteStore ship =
                site("ship", StoreOptions.builder().memtableRowsMax(10 * losers).build());
        merge(ship, Update.Kind.PUT, IntStream.of(losers + 1), "gone");
        merge(ship, Update.Kind.PUT, IntStream.rangeClosed(1, losers), "gone");
        IntStream removed = removal == Update.Kind.TRIM ? IntStream.of(losers + 1) : IntStream.rangeClosed(1, losers);
        merge(ship, removal, removed, "gone");
        var _ = ship.tidy();

        merge(ship, Update.Kind.PUT, IntStream.of(losers + 1), "later");
        merge(ship, Update.Kind.PUT, IntStream.of(losers + 1), "late");

        assertThat(rivals(ship.store())).hasSize(3);
    }

    @Tag("long")
    @Test
    void repriseOnTopOfVeryManyOthers_isWritten() {
        int reprises = TransactionBudget.ROWS_MAX / 4;
        SiteStore ship = site(
                "ship", StoreOptions.builder().memtableRowsMax(10 * reprises).build());
        IntStream.range(3, reprises)
                .mapToObj(ordinal -> new Rank(ordinal, 1, "gone", 1))
                .map(rank -> new Update(KEY, Update.Kind.PUT, rank, "version 1 again (gone)"))
                .forEach(again -> ship.store()
                        .commit(Transaction.of(new Operation.Merge(again, NewValue.of(new byte[0]), 0))
                                .by(SiteStore.authorOf(again, "gone"))));
        merge(ship, Update.Kind.PUT, IntStream.of(2), "gone");

        var _ = ship.tidy();

        assertThat(ship.store().get(KEY).orElseThrow().version().author()).isEqualTo("version 2 again (gone)");
    }

    private static void merge(SiteStore site, Update.Kind kind, IntStream ordinals, String origin) {
        ordinals.forEach(ordinal -> {
            Update update = new Update(KEY, kind, new Rank(ordinal, ordinal, origin, 1), "");
            site.store()
                    .commit(Transaction.of(new Operation.Merge(update, NewValue.of(new byte[0]), 0))
                            .by(SiteStore.authorOf(update, origin)));
        });
    }

    @Test
    void longestKey_canBeInConflict() throws IOException {
        StoreOptions roomy = StoreOptions.tiny().toBuilder()
                .segmentBytes(4 << 20)
                .frameBytesMax(1 << 20)
                .build();
        SiteStore ship = site("s".repeat(32), roomy);
        SiteStore shop = site("t".repeat(32), roomy);
        ship.store().put("k".repeat(Key.BYTES_MAX), "1");
        shop.store().put("k".repeat(Key.BYTES_MAX), "one");

        send(ship, shop);
        shop.store().flush();

        assertThat(rivals(shop.store())).hasSize(2);
    }

    @Test
    void site_keepsItsName() {
        assertThatThrownBy(() -> SiteStore.begin(bergen.store(), "oslo")).hasMessageContaining("site bergen");
    }

    @Test
    void revisionThatARestoreHasLost_staysLostAfterAnotherRestore(@TempDir Path folder) {
        long epoch;
        long lost;
        try (Store store = Store.open(folder.resolve("first"), StoreOptions.tiny())) {
            epoch = SiteStore.begin(store, "ship").epoch();
            var _ = store.backup(folder.resolve("early"));
            lost = store.put("a", "only at other sites").revision();
        }
        var _ = StoreRestore.restore(folder.resolve("early"), folder.resolve("second"));
        try (Store store = Store.open(folder.resolve("second"), StoreOptions.tiny())) {
            store.trimTo(SiteStore.begin(store, "ship").begun());
            var _ = store.backup(folder.resolve("late"));
        }
        var _ = StoreRestore.restore(folder.resolve("late"), folder.resolve("third"));

        try (Store store = Store.open(folder.resolve("third"), StoreOptions.tiny())) {
            SiteStore site = SiteStore.begin(store, "ship");
            assertThat(site.hasPassed(epoch, lost - 1)).isTrue();
            assertThat(site.hasPassed(epoch, lost)).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true", "false, true"})
    void loserOfAConflict_doesNotOutliveTheWinner(boolean hasPolicy, boolean erases) {
        Retention retention = hasPolicy ? new Retention.Versions(2) : Retention.all();
        SiteStore ship = site(
                "ship", StoreOptions.tiny().toBuilder().retention(retention).build());
        Store store = ship.store();
        put(oslo, "loser");
        put(ship, "winner");
        send(oslo, ship);
        put(ship, "second");
        long second = store.revision();
        put(ship, "third");
        if (!hasPolicy) {
            store.trimTo(second);
        }
        if (erases) {
            store.commit(Transaction.of(new Operation.Erase(KEY, second)));
        }
        send(ship, bergen);

        for (Store each : List.of(store, bergen.store())) {
            try (Snapshot first = each.snapshot(View.NEWEST.ordinalMax(1));
                    KeyCursor keys = first.range(KeyRange.all(), Order.ASCENDING)) {
                assertThat(keys.next()).as(() -> keys.current().value().text()).isFalse();
            }
        }
        if (!erases) {
            assertThatThrownBy(() -> valueIn(store, View.NEWEST.ordinalMax(1))).isInstanceOf(RevisionException.class);
        }
    }

    @Test
    void loserOfAConflict_winsWhenTheWinnerIsErasedBeyondTheHorizon() {
        bergen.store().trimTo(bergen.store().put("other", "").revision());
        put(oslo, "loser");
        put(bergen, "winner");
        long winner = bergen.store().revision();
        send(oslo, bergen);
        put(bergen, "second");

        bergen.store().commit(Transaction.of(new Operation.Erase(KEY, winner)));

        assertThat(valueIn(bergen.store(), View.NEWEST.ordinalMax(1))).isEqualTo("loser");
    }

    @ParameterizedTest
    @CsvSource({"key, false", "key, true", "range, false", "range, true", "sweep, false", "sweep, true"})
    void purge_takesALoserWhoseWinnerIsErased(String way, boolean isDeleted) {
        Store store = bergen.store();
        put(oslo, "loser");
        put(bergen, "winner");
        long winner = store.revision();
        send(oslo, bergen);
        if (isDeleted) {
            store.delete(KEY);
        }
        store.commit(Transaction.of(new Operation.Erase(KEY, winner)));

        switch (way) {
            case "key" -> store.commit(Transaction.of(new Operation.Purge(KeyRange.only(KEY))));
            case "range" -> store.commit(Transaction.of(new Operation.Purge(KeyRange.all())));
            default -> store.sweep(KeyRange.all(), new Sweep.Purge());
        }
        var _ = bergen.tidy();
        send(bergen, oslo);

        assertThat(valueIn(store, View.NEWEST)).isEqualTo("none");
        try (Snapshot now = oslo.store().snapshot()) {
            assertThat(now.history(KEY, Long.MAX_VALUE, 10)).isEmpty();
        }
    }

    @Test
    void olderCopyWithoutRoomForValues_deletesInANewEpoch() {
        SimDisk disk = new SimDisk();
        SimRandomness randomness = new SimRandomness(1);
        SimDisk copy;
        long epoch;
        long lost;
        try (Store store = Store.open(new StorePorts(disk, clock, randomness, false), StoreOptions.tiny())) {
            epoch = SiteStore.begin(store, "ship").epoch();
            store.put("a", "x".repeat(5000));
            copy = disk.crash(CrashChoice.dropAll());
            lost = store.put("b", "only at other sites").revision();
        }
        StorePorts ports = new StorePorts(copy, clock, randomness, false);
        try (Store full =
                Store.open(ports, StoreOptions.tiny().toBuilder().quotaBytes(1).build())) {
            var _ = catchThrowable(() -> SiteStore.begin(full, "ship")); // A server goes on if this fails.
            full.delete("a");
        }

        try (Store store = Store.open(ports, StoreOptions.tiny())) {
            assertThat(SiteStore.begin(store, "ship").hasPassed(epoch, lost)).isFalse();
        }
    }

    @Test
    void epochsThatBeginAtOnce_areAllKept() {
        try (Store store =
                Store.open(new StorePorts(new SimDisk(), clock, new SimRandomness(7), true), StoreOptions.defaults())) {
            List<CompletableFuture<SiteStore>> starts = IntStream.range(0, 20)
                    .mapToObj(_ -> CompletableFuture.supplyAsync(
                            () -> SiteStore.begin(store, "ship"), Thread.ofPlatform()::start))
                    .toList();
            List<SiteStore> all = starts.stream().map(CompletableFuture::join).toList();

            SiteStore last = SiteStore.begin(store, "ship");

            assertThat(all).allMatch(it -> last.hasPassed(it.epoch(), it.begun()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"keep", "sweep and keep", "before", "sweep before"})
    void trimAtTheSiteOfTheWinner_endsTheConflict(String way) {
        Store store = bergen.store();
        put(oslo, "loser");
        put(bergen, "winner");
        exchange();

        switch (way) {
            case "keep" -> store.commit(Transaction.of(new Operation.Trim(KeyRange.only(KEY), 1)));
            case "sweep and keep" -> store.sweep(KeyRange.all(), new Sweep.Keep(1));
            case "before" ->
                store.commit(Transaction.of(new Operation.TrimBefore(KeyRange.only(KEY), store.revision())));
            default -> store.sweep(KeyRange.all(), new Sweep.Before(store.revision()));
        }

        assertThat(exchange()).allSatisfy(each -> {
            assertThat(valueIn(each, View.NEWEST)).isEqualTo("winner");
            assertThat(rivals(each)).isEmpty();
        });
    }

    @Test
    void loserThatCameAfterTheHorizon_staysForgottenAfterAnErase() {
        Store store = bergen.store();
        put(oslo, "loser");
        put(bergen, "winner", "second");
        long second = store.revision();
        send(oslo, bergen);
        put(bergen, "third");
        store.trimTo(second);

        store.commit(Transaction.of(new Operation.Erase(KEY, second)));

        try (Snapshot first = store.snapshot(View.NEWEST.ordinalMax(1));
                KeyCursor keys = first.range(KeyRange.all(), Order.ASCENDING)) {
            assertThat(keys.next()).as(() -> keys.current().value().text()).isFalse();
        }
    }

    @Test
    void olderCopyThatIsWrittenToBeforeItsEpochBegins_isSeenToBeOlder() {
        SimDisk disk = new SimDisk();
        SimRandomness randomness = new SimRandomness(1);
        SimDisk copy;
        long epoch;
        long lost;
        try (Store store = Store.open(new StorePorts(disk, clock, randomness, false), StoreOptions.tiny())) {
            epoch = SiteStore.begin(store, "ship").epoch();
            store.put("a", "in the copy");
            copy = disk.crash(CrashChoice.dropAll());
            lost = store.put("b", "only at other sites").revision();
        }

        try (Store store = Store.open(new StorePorts(copy, clock, randomness, false), StoreOptions.tiny())) {
            store.delete("a"); // As when its lease ends while a server starts.
            SiteStore site = SiteStore.begin(store, "ship");

            assertThat(site.hasPassed(epoch, lost - 1)).isTrue();
            assertThat(site.hasPassed(epoch, lost)).isFalse();
        }
    }
}

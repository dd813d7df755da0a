package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.engine.internal.site.UpdateScan;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows by examples what erases, trims and purges do among sites.
final class RemovalTest {
    private static final StoreOptions ROOMY = StoreOptions.tiny().toBuilder()
            .memoryBytes(16 << 20)
            .segmentBytes(8 << 20)
            .frameBytesMax(2 << 20)
            .memtableRowsMax(10_000)
            .build();

    private static final StoreOptions KEEPS_NEWEST =
            ROOMY.toBuilder().retention(Retention.newest()).build();

    private static final Key A = Key.of("a");

    private final World world = new World(1);
    private final List<SimulatedSite> stations = new ArrayList<>();
    private final SimulatedBroker broker = new SimulatedBroker(world, stations);

    private SimulatedSite station(String name, StoreOptions options) {
        stations.add(new SimulatedSite(name, world, broker, new SimulatedSite.Habits(options, MessageLimits.USUAL)));
        return stations.getLast();
    }

    private void meet() {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
    }

    @AfterEach
    void stop() {
        stations.forEach(SimulatedSite::cutPower);
    }

    private static Store store(SimulatedSite station) {
        return station.site().orElseThrow().store();
    }

    private static void commit(SimulatedSite station, Operation... operations) {
        store(station).commit(Transaction.of(operations));
    }

    private static String text(SimulatedSite station, Key key) {
        return store(station).get(key).map(pair -> pair.value().text()).orElse("nothing");
    }

    private static void eraseNewest(SimulatedSite station) {
        commit(station, new Operation.Erase(A, revision(station, "a")));
    }

    private static long revision(SimulatedSite station, String key) {
        return store(station).get(key).orElseThrow().version().revision();
    }

    @ParameterizedTest
    @ValueSource(strings = {"purge", "erase", "purge of a conflict"})
    void removedValue_leavesTheFilesOfEverySite(String removal) {
        SimulatedSite bergen = station("bergen", ROOMY);
        SimulatedSite oslo = station("oslo", ROOMY);
        meet();
        store(bergen).put("a", "LEAKED123");
        if (removal.endsWith("conflict")) {
            store(oslo).put("a", "LEAKED123 too");
        }
        world.pass(3000);
        assertThat(stations).allMatch(it -> it.holds("LEAKED123"));

        commit(
                bergen,
                removal.equals("erase")
                        ? new Operation.Erase(A, revision(bergen, "a"))
                        : new Operation.Purge(KeyRange.only(A)));
        for (int second = 0; second < 15; second++) {
            world.pass(1000);
            stations.forEach(it -> store(it).core().parts().background().wake());
        }

        assertThat(stations).noneMatch(it -> it.holds("LEAKED123"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"purge", "purge of what is deleted", "trim", "erase"})
    void transactionWithARemoval_arrivesAsOne(String removal) {
        SimulatedSite bergen = station("bergen", ROOMY);
        SimulatedSite oslo = station("oslo", ROOMY);
        meet();
        store(bergen).put("a", "1");
        long second = store(bergen).put("a", "2").revision();
        if (removal.endsWith("deleted")) {
            store(bergen).delete("a");
        }
        bergen.cutPower(); // The removal then names another epoch than the puts.
        meet();

        commit(
                bergen,
                Operation.put("b", "debit"),
                switch (removal) {
                    case "trim" -> new Operation.Trim(KeyRange.only(A), 1);
                    case "erase" -> new Operation.Erase(A, second);
                    default -> new Operation.Purge(KeyRange.only(A));
                },
                Operation.put("c", "credit"));
        world.pass(3000);

        assertThat(revision(oslo, "b")).isEqualTo(revision(oslo, "c"));
    }

    @Test
    void transactionBehindOneThatIsTooLarge_arrivesAsOne() {
        SimulatedSite bergen = station("bergen", ROOMY);
        SimulatedSite oslo =
                station("oslo", ROOMY.toBuilder().frameBytesMax(32 << 10).build());
        meet();

        commit(
                bergen,
                IntStream.range(0, 60)
                        .mapToObj(i -> Operation.put("k".repeat(1000) + i, ""))
                        .toArray(Operation[]::new));
        commit(bergen, Operation.put("b", "debit"), Operation.put("c", "credit"));
        world.pass(3000);

        assertThat(revision(oslo, "b")).isEqualTo(revision(oslo, "c"));
    }

    @Test
    @Tag("ci")
    void deleteBehindTheHorizon_isNotUndoneByAnErase() {
        SimulatedSite bergen = station("bergen", StoreOptions.tiny());
        SimulatedSite oslo = station("oslo", StoreOptions.tiny());
        meet();
        store(bergen).put("a", "deleted");
        world.pass(1000);
        broker.cut(oslo);
        store(bergen).delete("a");
        store(bergen).trimTo(store(bergen).put("b", "").revision());
        store(bergen).put("a", "a mistake");
        IntStream.range(0, 500).forEach(i -> store(bergen).put("a" + i, ""));
        world.pass(1000);
        broker.mend();
        world.pass(10_000);

        eraseNewest(bergen);
        world.pass(10_000);

        assertThat(stations).extracting(it -> text(it, A)).containsOnly("nothing");
    }

    @Test
    void trimDownToAReprise_letsNoWorseOneWin() {
        SimulatedSite bergen = station("bergen", ROOMY);
        SimulatedSite oslo = station("oslo", ROOMY);
        meet();
        store(bergen).put("a", "1");
        merge(bergen, new Rank(6, 3, "gone", 1), "version 3 again (gone)", "better");
        world.pass(3000);

        commit(bergen, new Operation.Trim(KeyRange.only(A), 1));
        merge(oslo, new Rank(7, 2, "gone", 1), "version 2 again (gone)", "worse");
        world.pass(10_000);

        assertThat(stations).extracting(it -> text(it, A)).containsOnly("better");
    }

    /// Gives a site a put from one that is gone.
    private static void merge(SimulatedSite station, Rank rank, String author, String text) {
        Update update = new Update(A, Update.Kind.PUT, rank, author);
        NewValue value = NewValue.of(text.getBytes(StandardCharsets.UTF_8));
        store(station)
                .commit(Transaction.of(new Operation.Merge(update, value, 0)).by(SiteStore.authorOf(update, "gone")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repriseOfAKeyWithALease_endsWithTheLease(boolean endsDuringTheCut) {
        SimulatedSite bergen = station("bergen", ROOMY);
        SimulatedSite oslo = station("oslo", ROOMY);
        meet();
        broker.cut(oslo);
        for (int i = 0; i < 2; i++) {
            store(oslo).put("a", "erased");
            eraseNewest(oslo);
        }
        long lease = store(bergen).grant(Duration.ofMinutes(10)).id();
        commit(bergen, new Operation.Put(A, NewValue.of(new byte[1]), lease, 0));
        if (endsDuringTheCut) {
            store(bergen).revoke(lease);
        }
        broker.mend();
        world.pass(8000);

        if (!endsDuringTheCut) {
            store(bergen).revoke(lease);
        }
        world.pass(5000);

        assertThat(stations).extracting(it -> text(it, A)).containsOnly("nothing");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keyThatARestoredSiteGetsBack_endsWithItsLease(boolean isGrantInTheBackup) {
        SimulatedSite bergen = station("bergen", ROOMY);
        station("oslo", ROOMY);
        meet();
        bergen.backUp();
        long lease = store(bergen).grant(Duration.ofMinutes(10)).id();
        if (isGrantInTheBackup) {
            bergen.backUp();
        }
        NewValue value = NewValue.of(new byte[1]);
        commit(bergen, new Operation.Put(A, value, lease, 0), new Operation.Put(Key.of("b"), value, lease, 0));
        world.pass(3000);

        bergen.restore();
        meet();
        world.pass(5000);

        assertThat(store(bergen).get(A).orElseThrow().version().lease()).isEqualTo(lease);
        assertThat(store(bergen).renew(lease)).contains(Duration.ofMinutes(10));
        store(bergen).revoke(lease);
        world.pass(3000);
        assertThat(stations).extracting(it -> text(it, A)).containsOnly("nothing");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, Operation.Revoke.KEYS_MAX + 1})
    @Tag("ci")
    void keysAtTheLastRank_keepNoLeaseFromEnding(int count) {
        SimulatedSite bergen = station("bergen", ROOMY);
        bergen.start();
        long lease = store(bergen).grant(Duration.ofMinutes(10)).id();
        NewValue value = NewValue.of(new byte[0]);
        Key lock = Key.of("unshared/lock");
        commit(bergen, new Operation.Put(lock, value, lease));
        for (int i = 0; i < count; i++) {
            Key key = Key.of("shared/" + i);
            commit(bergen, new Operation.Put(key, value, lease));
            Update erase = new Update(key, Update.Kind.ERASE, new Rank(1, Rank.NUMBER_MAX, "ship", 1), "(ship)");
            store(bergen)
                    .commit(Transaction.of(new Operation.Merge(erase, value, 0)).by(SiteStore.authorOf(erase, "ship")));
        }

        store(bergen).revoke(lease);

        assertThat(store(bergen).get(lock)).isEmpty();
        assertThat(store(bergen).lease(lease)).isEmpty();
    }

    @Test
    void restoredSite_getsNoLeaseBackWhoseKeysHaveEnded() {
        SimulatedSite bergen = station("bergen", ROOMY.toBuilder().leasesMax(3).build());
        station("oslo", ROOMY);
        meet();
        bergen.backUp();
        long lease = 0;
        for (int i = 0; i < 5; i++) {
            if (lease != 0) {
                store(bergen).revoke(lease);
            }
            lease = store(bergen).grant(Duration.ofMinutes(10)).id();
            commit(bergen, new Operation.Put(A, NewValue.of(new byte[1]), lease, 0));
            world.pass(500);
        }

        bergen.restore();
        meet();
        world.pass(5000);

        assertThat(store(bergen).get(A).orElseThrow().version().lease()).isEqualTo(lease);
    }

    @ParameterizedTest
    @ValueSource(ints = {5000, 600_000})
    @Tag("ci")
    void rottenValue_holdsUpNoOther(int length) {
        SimulatedSite bergen = station("bergen", StoreOptions.tiny());
        SimulatedSite oslo = station("oslo", StoreOptions.tiny());
        meet();
        broker.cut(oslo);
        store(bergen).put("a", "x".repeat(length) + "rotten" + "x".repeat(100));
        store(bergen).put("b", "y".repeat(length));
        IntStream.range(0, 100).forEach(i -> store(bergen).put("c" + i, "z".repeat(3000)));
        bergen.cutPower(); // The cache would still have the sound value.
        bergen.start();
        bergen.rot("rotten");

        broker.mend();
        world.pass(20_000);

        assertThat(text(oslo, A)).isEqualTo("nothing");
        assertThat(text(oslo, Key.of("b"))).isEqualTo("y".repeat(length));
    }

    @Test
    void eraseOfAllThatOneSiteKeeps_endsTheKeyEverywhere() {
        SimulatedSite bergen = station("bergen", ROOMY);
        station("ship", KEEPS_NEWEST);
        meet();
        store(bergen).put("a", "good");
        store(bergen).put("a", "a mistake");
        world.pass(3000);
        eraseNewest(bergen);
        world.pass(5000);

        assertThat(stations).extracting(it -> text(it, A)).containsOnly("nothing");
    }

    private static List<Held> held(SimulatedSite station) {
        List<Held> all = new ArrayList<>();
        try (UpdateScan scan = station.site().orElseThrow().scan(KeyRange.only(A))) {
            for (Optional<Held> next = scan.next(); next.isPresent(); next = scan.next()) {
                all.add(next.get());
            }
        }
        return all;
    }

    @Test
    void purgeOfAKeyThatARepriseHasDeleted_leavesNoValue() {
        SimulatedSite bergen = station("bergen", ROOMY);
        SimulatedSite oslo = station("oslo", ROOMY);
        SimulatedSite ship = station("ship", ROOMY);
        meet();
        broker.cut(oslo);
        for (int i = 0; i < 2; i++) {
            store(oslo).put("a", "erased");
            eraseNewest(oslo);
        }
        store(bergen).put("a", "secret");
        world.pass(1000);
        broker.mend();
        broker.cut(ship);
        store(ship).delete("a");
        world.pass(8000);
        broker.mend();
        world.pass(8000);

        commit(bergen, new Operation.Purge(KeyRange.only(A)));
        world.pass(8000);
        assertThat(stations)
                .flatExtracting(RemovalTest::held)
                .noneMatch(it -> it.value().isPresent());

        merge(oslo, new Rank(9, 2, "gone", 1), "version 1 again (gone)", "purged");
        world.pass(8000);
        assertThat(stations).extracting(it -> text(it, A)).containsOnly("nothing");
    }

    @Test
    void secondReprise_endsWithTheLeaseOfItsForgottenOriginal() {
        SimulatedSite bergen = station("bergen", KEEPS_NEWEST);
        station("oslo", ROOMY);
        meet();
        long lease = store(bergen).grant(Duration.ofMinutes(10)).id();
        commit(bergen, new Operation.Put(A, NewValue.of(new byte[] {'1'}), lease, 0));
        Rank original = held(bergen).getFirst().update().rank();
        for (int ordinal : List.of(3, 5)) {
            Rank rank = new Rank(ordinal, original.stampMs(), original.site(), original.epoch());
            merge(bergen, rank, "version 1 again (bergen)", "1");
        }
        world.pass(3000);

        store(bergen).revoke(lease);
        world.pass(5000);

        assertThat(stations).extracting(it -> text(it, A)).containsOnly("nothing");
    }

    @Test
    void eraseOfARepriseBehindTheHorizon_endsTheKeyAndLeavesTheOriginalElsewhere() {
        SimulatedSite bergen = station("bergen", ROOMY);
        SimulatedSite oslo = station("oslo", ROOMY);
        meet();
        store(oslo).put("a", "beaten");
        merge(bergen, new Rank(1, bergen.wallMillis() + 60_000, "gone", 1), "(gone)", "winner");
        world.pass(3000);
        broker.cut(oslo);
        eraseNewest(bergen);
        world.pass(3000);
        KeyValue reprise = store(bergen).get(A).orElseThrow();
        assertThat(reprise.version().author()).isEqualTo("version 1 again (oslo)");
        store(bergen).trimTo(store(bergen).put("b", "").revision());

        Ledger ledger = new Ledger(world);
        new SiteClient(world, ledger, false).erase(bergen.site().orElseThrow(), reprise);
        broker.mend();
        world.pass(10_000);

        assertThat(stations).extracting(it -> text(it, A)).containsOnly("nothing");
        List<Ledger.Written> kept = SiteViews.kept(oslo.site().orElseThrow(), A);
        assertThat(kept)
                .filteredOn(it -> it.value().isPresent())
                .extracting(Ledger.Written::ordinal)
                .containsExactly(1L);
        ledger.check(A, kept, false);
    }

    /// Begins the key with a stamp that is ahead, so that each later one is the last plus 1.
    private void beginAhead(SimulatedSite station) {
        merge(station, new Rank(1, station.wallMillis() + 60_000, "gone", 1), "(gone)", "1");
        world.pass(1000);
    }

    @Test
    void deleteInPlaceOfAnErasedVersion_sparesWhatHasBeatenThatVersion() {
        SimulatedSite bergen = station("bergen", KEEPS_NEWEST);
        SimulatedSite oslo = station("oslo", ROOMY);
        meet();
        beginAhead(oslo);
        broker.cut(oslo);
        store(bergen).put("a", "a mistake");
        eraseNewest(bergen);
        store(oslo).put("a", "good");

        broker.mend();
        world.pass(10_000);

        assertThat(stations).extracting(it -> text(it, A)).containsOnly("good");
    }

    @Test
    void repriseOfADeleteInPlaceOfAnErasedVersion_isNotTakenForTheNextPut() {
        SimulatedSite bergen = station("bergen", ROOMY);
        SimulatedSite oslo = station("oslo", ROOMY);
        SimulatedSite ship = station("ship", KEEPS_NEWEST);
        meet();
        beginAhead(bergen);
        broker.cut(oslo);
        store(bergen).put("a", "2");
        world.pass(1000);
        broker.mend();
        broker.cut(bergen);
        store(bergen).put("a", "3");
        merge(oslo, new Rank(2, oslo.wallMillis() + 120_000, "gone", 1), "(gone)", "a mistake");
        eraseNewest(ship);
        world.pass(5000);
        ship.retire();
        eraseNewest(oslo);
        world.pass(3000);

        broker.mend();
        world.pass(20_000);

        assertThat(List.of(bergen, oslo)).extracting(it -> text(it, A)).containsOnly("3");
    }

    @Test
    void rottenValueThatNeedsAReprise_holdsUpNoOther() {
        SimulatedSite bergen = station("bergen", StoreOptions.tiny());
        SimulatedSite oslo = station("oslo", StoreOptions.tiny());
        meet();
        broker.cut(oslo);
        store(bergen).put("a", "x".repeat(5000) + "rotten");
        store(bergen).put("b", "good");
        List<String> keys = List.of("a", "a", "b", "b");
        keys.forEach(key -> store(oslo).put(key, "a mistake"));
        broker.mend();
        world.pass(5000);
        broker.cut(oslo);
        IntStream.range(0, 100).forEach(i -> store(oslo).put("c" + i, "z".repeat(3000)));
        oslo.rot("rotten");

        keys.forEach(key -> commit(oslo, new Operation.Erase(Key.of(key), revision(oslo, key))));
        world.pass(5000);

        assertThat(text(oslo, Key.of("b"))).isEqualTo("good");
    }

    @Test
    void repriseOfADeleteThatAnEraseHasCovered_isNotTakenForAnOriginal() {
        SimulatedSite bergen = station("bergen", ROOMY);
        SimulatedSite oslo = station("oslo", ROOMY);
        meet();
        long first = store(bergen).put("a", "1").revision();
        world.pass(1000);
        broker.cut(oslo);
        store(bergen).put("a", "2");
        eraseNewest(bergen);
        store(oslo).delete("a");
        broker.mend();
        world.pass(10_000);

        List<Update> sent = new ArrayList<>();
        broker.sieve((envelope, _) -> {
            if (envelope.message() instanceof Message.Push push) {
                push.batch().parts().forEach(part -> sent.add(part.update()));
            }
            return true;
        });
        commit(bergen, new Operation.Erase(A, first));
        world.pass(3000);

        assertThat(sent)
                .filteredOn(it -> it.kind() == Update.Kind.DELETE && it.rank().ordinal() > 1)
                .extracting(Update::author)
                .containsOnly("version 1 again (oslo)");
    }

    @Test
    void horizonAtASiteWhoseClockWasAhead_failsNoMergeOfTables() {
        SimulatedSite bergen = station("bergen", StoreOptions.tiny());
        meet();
        store(bergen).put("a", "ahead");
        bergen.cutPower();
        bergen.jumpWall(-3_600_000);
        meet();

        try (LoggedBugs _ = new LoggedBugs()) {
            for (int i = 0; i < 100; i++) {
                store(bergen).trimTo(store(bergen).put("b", "").revision());
            }
        }

        assertThat(text(bergen, A)).isEqualTo("ahead");
    }

    @Test
    void deleteThatARepriseHasCovered_isNotTakenForAReprise() {
        SimulatedSite bergen = station("bergen", ROOMY);
        SimulatedSite ship = station("ship", KEEPS_NEWEST);
        meet();
        store(bergen).put("a", "1");
        world.pass(1000);
        broker.cut(ship);
        store(ship).put("a", "2");
        store(ship).put("a", "3");
        store(ship).delete("a");
        world.pass(1000);

        // A third site has written the second version once more.
        Rank reprise = new Rank(6, bergen.wallMillis(), "gone", 1);
        stations.forEach(it -> merge(it, reprise, "version 2 again (gone)", "deleted"));
        broker.mend();
        world.pass(15_000);

        assertThat(stations).extracting(it -> text(it, A)).containsOnly("nothing");
    }

    @Test
    void restoredSite_getsNoEndedLeaseBackFromBehindAReprise() {
        SimulatedSite bergen = station("bergen", ROOMY);
        SimulatedSite oslo = station("oslo", ROOMY);
        meet();
        bergen.backUp();
        long ended = store(bergen).grant(Duration.ofMinutes(10)).id();
        commit(bergen, new Operation.Put(A, NewValue.of(new byte[1]), ended, 0));
        world.pass(500);
        store(bergen).revoke(ended);
        long living = store(bergen).grant(Duration.ofMinutes(10)).id();
        commit(bergen, new Operation.Put(A, NewValue.of(new byte[] {'2'}), living, 0));
        world.pass(500);
        Rank original = held(bergen).getLast().update().rank();
        merge(oslo, new Rank(5, original.stampMs(), "bergen", original.epoch()), "version 2 again (bergen)", "2");

        bergen.restore();
        meet();
        world.pass(5000);

        assertThat(store(bergen).get(A).orElseThrow().version().lease()).isEqualTo(living);
        assertThat(store(bergen).renew(ended)).isEmpty();
    }
}

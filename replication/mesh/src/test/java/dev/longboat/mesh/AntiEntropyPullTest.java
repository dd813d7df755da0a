package dev.longboat.mesh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.site.SiteStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Shows by examples what the [Simulation] does not meet: other shares, and the usual sizes.
final class AntiEntropyPullTest {
    private static final StoreOptions ROOMY = StoreOptions.tiny().toBuilder()
            .memoryBytes(16 << 20)
            .segmentBytes(8 << 20)
            .frameBytesMax(2 << 20)
            .memtableRowsMax(10_000)
            .build();

    private final World world = new World(1);
    private final List<SimulatedSite> stations = new ArrayList<>();
    private final SimulatedBroker broker = new SimulatedBroker(world, stations);
    private final SimulatedSite bergen = station("bergen");
    private final SimulatedSite oslo = station("oslo");

    private SimulatedSite station(String name) {
        stations.add(new SimulatedSite(name, world, broker, new SimulatedSite.Habits(ROOMY, MessageLimits.USUAL)));
        return stations.getLast();
    }

    private static Store store(SimulatedSite station) {
        return station.site().orElseThrow().store();
    }

    @AfterEach
    void stop() {
        stations.forEach(SimulatedSite::cutPower);
    }

    /// Lets Oslo miss what Bergen does.
    private void missed(Runnable deed) {
        broker.deafen(oslo);
        deed.run();
        world.pass(200);
        broker.mend();
    }

    @Test
    void shareThatGrowsDuringAPull_bringsTheOlderKeysToo() {
        bergen.share(new Share(List.of("b")));
        stations.forEach(SimulatedSite::start);
        store(bergen).put("a", "not shared yet");
        world.pass(3000);
        missed(() -> store(bergen).put("b", "missed"));
        broker.deafen(bergen);
        world.pass(2000);

        bergen.cutPower();
        bergen.share(Share.ALL);
        broker.mend();
        bergen.start();
        world.pass(10_000);

        assertThat(oslo.peers()).extracting(PeerStatus::state).containsExactly(PeerStatus.State.IN_STEP);
        assertThat(store(oslo).get("a")).isPresent();
    }

    /// A repeated request opens a new cursor, whose first page ends elsewhere because of a purge.
    @Test
    void lenderThatRestartsDuringAPull_skipsNoUpdate() {
        List<String> keys = IntStream.range(0, 50).mapToObj(i -> "k" + i).toList();
        String value = "v".repeat(MessageLimits.USUAL.pageBytesMin() / 10);
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        List<Envelope> requests = new ArrayList<>();
        broker.sieve((envelope, receiver) -> {
            if (receiver.equals(bergen) && envelope.message() instanceof Message.PullRequest request) {
                requests.add(envelope);
                if (requests.size() == 2) {
                    assertThat(request.page()).isEqualTo(1);
                    store(bergen).commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("purged")))));
                    bergen.cutPower();
                    bergen.start();
                    bergen.take(requests.getFirst());
                }
            }
            return true;
        });

        missed(() -> {
            store(bergen).put("purged", value.repeat(5));
            keys.forEach(key -> store(bergen).put(key, value));
        });
        world.pass(10_000);

        assertThat(requests).hasSizeGreaterThan(2);
        assertThat(keys).allMatch(key -> text(oslo, key).equals(value));
    }

    /// Oslo must read both writes between two of its heartbeats, so two times are tried.
    @ParameterizedTest
    @CsvSource({"3000", "3500"})
    void writeThatARestoredSiteHasLost_isNotLeftOutUnderItsNewWatermark(int startMillis) {
        stations.forEach(SimulatedSite::start);
        world.pass(startMillis);
        bergen.backUp();
        store(bergen).put("a", "lost");
        world.pass(250);
        long lost = store(oslo).get("a").orElseThrow().version().revision();
        List<Watermark> vouching = new ArrayList<>();
        broker.sieve((envelope, _) -> {
            if (envelope.message() instanceof Message.Push push && push.after() < lost) {
                Optional.ofNullable(push.batch().omitted().get("bergen")).ifPresent(vouching::add);
            }
            return true;
        });

        bergen.restore();
        bergen.start();
        for (int i = 0; i < 10; i++) {
            store(bergen).put("b", "new");
            world.pass(100);
        }
        world.pass(5000);

        assertThat(vouching)
                .extracting(Watermark::epoch)
                .doesNotContain(bergen.site().orElseThrow().epoch());
        assertThat(text(bergen, "a")).isEqualTo("lost");
    }

    @Test
    void siteThatDoesNotHearThisOne_isNamedInTheVerdict() {
        stations.forEach(SimulatedSite::start);
        broker.deafen(oslo);

        world.pass(6000);

        SiteStatus status =
                new SiteStatus(true, Optional.empty(), Optional.empty(), Optional.empty(), bergen.peers(), List.of());
        assertThat(status.verdict()).startsWith("Out of reach: oslo. oslo does not take this site's messages");
    }

    @Test
    void reprise_givesWayToWhatBeatsItsOriginal() {
        stations.forEach(SimulatedSite::start);
        store(bergen).put("a", "1");
        world.pass(5000);
        broker.deafen(oslo);
        for (int i = 0; i < 3; i++) {
            long revision = store(bergen).put("a", "erased").revision();
            store(bergen).commit(Transaction.of(new Operation.Erase(Key.of("a"), revision)));
        }
        store(oslo).put("a", "first");
        world.pass(2000);

        store(oslo).put("a", "second");
        broker.mend();
        world.pass(10_000);

        assertThat(stations).extracting(it -> text(it, "a")).containsOnly("second");
    }

    @Test
    void reprise_pushesOutNoBetterVersionWhereOnlyTheNewestIsKept() {
        SimulatedSite ship = forgetfulShip();
        stations.forEach(SimulatedSite::start);
        store(bergen).put("a", "1");
        world.pass(5000);
        broker.deafen(ship);
        for (int i = 0; i < 3; i++) {
            long revision = store(bergen).put("a", "erased").revision();
            store(bergen).commit(Transaction.of(new Operation.Erase(Key.of("a"), revision)));
        }
        store(ship).put("a", "first");
        world.pass(3000);

        broker.cut(ship);
        store(ship).put("a", "second");
        world.pass(5000);
        broker.mend();
        world.pass(1);
        broker.deafen(bergen);
        broker.deafen(oslo);
        world.pass(1500);
        broker.mend();
        world.pass(10_000);

        assertThat(stations).extracting(it -> text(it, "a")).containsOnly("second");
    }

    @Test
    void keyThatWasPurgedBeforeItsStoreWasASite_keepsTheLastWriteOfAnother() {
        bergen.alone(store -> {
            IntStream.range(0, 5).forEach(_ -> store.put("a", "old"));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("a")))));
        });
        stations.forEach(SimulatedSite::start);
        world.pass(5000);

        broker.deafen(oslo);
        store(oslo).put("a", "first");
        world.pass(2000);
        store(oslo).put("a", "second");
        broker.mend();
        world.pass(10_000);

        assertThat(stations).extracting(it -> text(it, "a")).containsOnly("second");
    }

    @ParameterizedTest
    @CsvSource({"1", "2"})
    void eraseThatUncoversWhatOneSiteNeverGot_leavesTheSitesEqual(int eraser) {
        SimulatedSite ship = station("ship");
        stations.forEach(SimulatedSite::start);
        store(bergen).put("a", "1");
        world.pass(5000);
        broker.cut(ship);
        store(bergen).put("a", "2");
        store(bergen).put("a", "3");
        world.pass(3000);
        store(bergen).trimTo(store(bergen).put("b", "").revision());
        broker.mend();
        broker.cut(oslo);
        world.pass(8000);
        broker.mend();
        world.pass(8000);
        bergen.retire();

        Store store = store(stations.get(eraser));
        long newest = store.get("a").orElseThrow().version().revision();
        store.commit(Transaction.of(new Operation.Erase(Key.of("a"), newest)));
        world.pass(10_000);

        assertThat(List.of(oslo, ship)).extracting(it -> text(it, "a")).containsOnly("2");
    }

    @Test
    void lenderThatEndsDuringAPull_leavesTheOthersEqual() {
        SimulatedSite ship = station("ship");
        stations.forEach(SimulatedSite::start);
        store(bergen).put("a", "1");
        world.pass(5000);
        broker.cut(ship);
        store(bergen).put("a", "2");
        world.pass(3000);
        broker.cut(oslo);
        IntStream.range(0, 20).forEach(i -> store(bergen).put("b" + i, "v".repeat(10_000)));
        store(bergen).commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("a")))));
        world.pass(4000);

        broker.mend();
        broker.cut(oslo);
        while (store(ship).get("b0").isEmpty()) {
            world.pass(1);
        }
        bergen.retire();
        broker.forget();
        broker.mend();
        world.pass(30_000);

        assertThat(List.of(oslo, ship)).extracting(it -> text(it, "a")).containsOnly("2");
    }

    @Test
    void siteThatEndsBetweenTwoLettersOfNews_leavesTheOthersEqual() {
        SimulatedSite ship = station("ship");
        stations.forEach(SimulatedSite::start);
        store(bergen).put("a", "1");
        world.pass(5000);
        missed(() -> store(bergen).put("missed", ""));
        broker.sieve((envelope, receiver) -> {
            if (!(envelope.message() instanceof Message.PullRequest)) {
                // Oslo gets one more page from Bergen, and the ship one more push.
                boolean isDone = receiver.equals(ship)
                        ? store(ship).get("b0").isPresent()
                        : text(oslo, "a").equals("2");
                return !isDone || !envelope.from().equals("bergen");
            }
            if (receiver.equals(bergen) && store(bergen).get("b0").isEmpty()) {
                store(bergen).put("a", "2");
                world.after(0, () -> {
                    IntStream.range(0, 40).forEach(i -> store(bergen).put("b" + i, "v".repeat(10_000)));
                    store(bergen).commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("a")))));
                });
            }
            return receiver.equals(bergen);
        });
        world.pass(5000);

        bergen.retire();
        broker.sieve((_, _) -> true);
        world.pass(15_000);

        assertThat(List.of(oslo, ship)).extracting(it -> text(it, "a")).containsOnly("2");
    }

    @Test
    void trimDownToARepriseThatASiteHasForgotten_deletesNothing() {
        forgetfulShip();
        stations.forEach(SimulatedSite::start);
        store(bergen).put("a", "1");
        world.pass(5000);
        broker.deafen(oslo);
        for (int i = 0; i < 3; i++) {
            long revision = store(bergen).put("a", "erased").revision();
            store(bergen).commit(Transaction.of(new Operation.Erase(Key.of("a"), revision)));
        }
        world.pass(1000);
        store(oslo).put("a", "first");
        world.pass(3000);
        broker.deafen(bergen);
        store(oslo).put("a", "second");
        world.pass(3000);

        store(bergen).commit(Transaction.of(new Operation.Trim(KeyRange.only(Key.of("a")), 1)));
        broker.mend();
        world.pass(10_000);

        assertThat(stations).allSatisfy(it -> assertThat(store(it).get("a")).isPresent());
        assertThat(stations).extracting(it -> text(it, "a")).containsOnly("second");
    }

    @Test
    void reprise_pushesOutNoBetterReprise() {
        SimulatedSite ship = forgetfulShip();
        stations.forEach(SimulatedSite::start);
        world.pass(3000);

        mergeReprise(ship, 3, 6, "second");
        mergeReprise(ship, 2, 7, "first");
        world.pass(10_000);

        assertThat(stations).extracting(it -> text(it, "a")).containsOnly("second");
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void repriseOfWhatHasBeenRemoved_doesNotStay(boolean purges) {
        SimulatedSite ship = forgetfulShip();
        stations.forEach(SimulatedSite::start);
        store(bergen).put("a", "1");
        long revision = store(bergen).put("a", "2").revision();
        KeyRange key = KeyRange.only(Key.of("a"));
        store(bergen).commit(Transaction.of(purges ? new Operation.Purge(key) : new Operation.Trim(key, 1)));
        store(bergen).commit(Transaction.of(new Operation.Erase(Key.of("a"), revision)));
        world.pass(3000);

        mergeReprise(ship, 1, 7, "removed");
        world.pass(10_000);

        assertThat(stations).allSatisfy(it -> assertThat(store(it).get("a")).isEmpty());
    }

    private SimulatedSite forgetfulShip() {
        StoreOptions forgetful = ROOMY.toBuilder().retention(Retention.newest()).build();
        stations.add(
                new SimulatedSite("ship", world, broker, new SimulatedSite.Habits(forgetful, MessageLimits.USUAL)));
        return stations.getLast();
    }

    /// Gives a site a reprise from one that is gone.
    private static void mergeReprise(SimulatedSite station, long original, long ordinal, String text) {
        Rank rank = new Rank(ordinal, original, "gone", 1);
        Update reprise = new Update(Key.of("a"), Update.Kind.PUT, rank, "version " + original + " again (gone)");
        store(station)
                .commit(Transaction.of(new Operation.Merge(reprise, NewValue.of(text.getBytes(UTF_8)), 0))
                        .by(SiteStore.authorOf(reprise, "gone")));
    }

    private static String text(SimulatedSite station, String key) {
        return store(station).get(key).orElseThrow().value().text();
    }

    @ParameterizedTest
    @CsvSource({"9007199254740991, 1", "1, 9007199254740991", "9007199254740991, 9007199254740991"})
    void keyAtTheLastRank_stopsNoOtherKey(long ordinal, long stampMs) {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        Update last = new Update(Key.of("a"), Update.Kind.PUT, new Rank(ordinal, stampMs, "ship", 1), "(ship)");
        store(bergen)
                .commit(Transaction.of(new Operation.Merge(last, NewValue.of(new byte[0]), 0))
                        .by(SiteStore.authorOf(last, "ship")));

        Throwable refusal = catchThrowable(() -> store(bergen).put("a", "one more"));
        var _ = catchThrowable(() -> store(bergen).delete("a"));
        store(bergen).put("b", "innocent");
        world.pass(5000);

        assertThat(store(oslo).get("b")).isPresent();
        assertThat(refusal).isInstanceOf(InvalidRequestException.class);
    }

    @ParameterizedTest
    @CsvSource({"2, 20000", "2, 500000", "25, 20000", "1000, 490"})
    void transactionThatIsPulled_arrivesAsOne(int keys, int valueBytes) {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);

        missed(() -> store(bergen)
                .commit(Transaction.of(IntStream.range(0, keys)
                        .mapToObj(i -> Operation.put("k" + i, "v".repeat(i == 0 ? 1 : valueBytes)))
                        .toArray(Operation[]::new))));
        world.pass(5000);

        assertThat(IntStream.range(0, keys)
                        .mapToObj(i -> store(oslo).get("k" + i).orElseThrow())
                        .map(pair -> pair.version().revision())
                        .distinct())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void oldWantThatAStrangerRepeats_endsNoLoan(boolean isOfAnEarlierStart) {
        List<Envelope> requests = new ArrayList<>();
        broker.sieve((envelope, receiver) -> {
            if (envelope.message() instanceof Message.PullRequest && receiver.equals(bergen)) {
                requests.add(envelope);
            }
            return true;
        });
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        if (isOfAnEarlierStart) {
            oslo.cutPower();
            oslo.start();
            world.pass(3000);
        }
        Envelope old = requests.getFirst();
        long oldPull = ((Message.PullRequest) old.message()).pull();
        broker.sieve((envelope, _) -> {
            if (envelope.message() instanceof Message.PullPage page && page.pull() != oldPull) {
                bergen.take(old);
            }
            return true;
        });

        store(bergen).put("a", "x".repeat(600_000));
        world.pass(20_000);

        assertThat(store(oslo).get("a")).isPresent();
    }

    @Test
    void lineThatLosesAllLongPages_getsShorterOnes() {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        broker.sieve((envelope, _) -> !(envelope.message() instanceof Message.PullPage page)
                || page.batch().size() < 100_000);

        store(bergen).put("a", "x".repeat(600_000));
        world.pass(30_000);

        assertThat(store(oslo).get("a")).isPresent();
    }

    @Test
    void lineThatLosesLongPagesNoMore_getsLongOnesAgain() {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        broker.sieve((envelope, _) -> !(envelope.message() instanceof Message.PullPage page) || page.page() == 0);
        store(bergen).put("a", "x".repeat(1_000_000));
        world.pass(15_000);

        List<Message.PullPage> pages = new ArrayList<>();
        broker.sieve((envelope, _) -> !(envelope.message() instanceof Message.PullPage page) || pages.add(page));
        world.pass(15_000);

        assertThat(store(oslo).get("a")).isPresent();
        assertThat(pages).as("the shortest pages would be over 60").hasSizeLessThan(30);
    }

    @Test
    void lineThatLosesAllLongPages_bringsAValueThatOutlastsATrialOfThem() {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        broker.sieve((envelope, _) -> !(envelope.message() instanceof Message.PullPage page)
                || page.batch().size() < 30_000);

        store(bergen).put("a", "x".repeat(600_000));
        world.pass(60_000);

        assertThat(store(oslo).get("a")).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"200, 1000", "2, 100000"})
    void lineThatLosesAllLongPages_bringsALongTransactionAsOne(int keys, int valueBytes) {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        broker.sieve((envelope, _) -> !(envelope.message() instanceof Message.PullPage page)
                || page.batch().size() < 100_000);

        missed(() -> store(bergen)
                .commit(Transaction.of(IntStream.range(0, keys)
                        .mapToObj(i -> Operation.put("k" + i, "x".repeat(valueBytes)))
                        .toArray(Operation[]::new))));
        store(bergen).put("later", "");
        world.pass(60_000);

        assertThat(store(oslo).get("later")).isPresent();
        assertThat(store(oslo).get("k0").orElseThrow().version().revision())
                .isEqualTo(store(oslo)
                        .get("k" + (keys - 1))
                        .orElseThrow()
                        .version()
                        .revision());
    }

    @ParameterizedTest
    @CsvSource({"3000000000, 1, first", "9007199254740991, 1, far", "2, 9007199254740991, far"})
    void revertOfAKeyWithAHighRank_losesNothingAndStopsNoOtherKey(long ordinal, long stampMs, String shown) {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        long before = store(bergen).put("a", "first").revision();
        Update last = new Update(Key.of("a"), Update.Kind.PUT, new Rank(ordinal, stampMs, "ship", 1), "(ship)");
        store(bergen)
                .commit(Transaction.of(new Operation.Merge(last, NewValue.of("far".getBytes(UTF_8)), 0))
                        .by(SiteStore.authorOf(last, "ship")));

        var _ = store(bergen).revert(KeyRange.all(), before);
        store(bergen).put("b", "innocent");
        world.pass(5000);

        assertThat(store(oslo).get("b")).isPresent();
        assertThat(store(oslo).get("a").map(pair -> pair.value().text())).contains(shown);
    }
}

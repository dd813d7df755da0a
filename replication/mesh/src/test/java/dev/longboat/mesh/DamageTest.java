package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.site.Conflicts;
import dev.longboat.engine.internal.site.SiteStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows that a damaged block of a table holds up no updates but those of its own keys.
@Tag("ci")
final class DamageTest {
    private static final int KEYS = 1000;
    private static final StoreOptions OPTIONS =
            StoreOptions.builder().memtableRowsMax(KEYS * 3 / 4).build();

    private final World world = new World(1);
    private final List<SimulatedSite> stations = new ArrayList<>();
    private final SimulatedBroker broker = new SimulatedBroker(world, stations);
    private final SimulatedSite bergen = station("bergen");
    private final SimulatedSite oslo = station("oslo");

    private SimulatedSite station(String name) {
        stations.add(new SimulatedSite(name, world, broker, new SimulatedSite.Habits(OPTIONS, MessageLimits.USUAL)));
        return stations.getLast();
    }

    private static Store store(SimulatedSite station) {
        return station.site().orElseThrow().store();
    }

    @AfterEach
    void stop() {
        stations.forEach(SimulatedSite::cutPower);
    }

    private static String key(int number) {
        return "k" + (KEYS + number);
    }

    /// @param isLong whether the value in the middle is too long for a table
    private void fill(boolean isLong) {
        String rotten = (isLong ? "x".repeat(5000) : "") + "rotten";
        IntStream.range(0, KEYS).forEach(i -> store(bergen).put(key(i), i == KEYS / 2 ? rotten : "sound"));
    }

    /// Gives Bergen a table with a damaged block.
    private void fillAndRot() {
        fill(false);
        bergen.cutPower();
        bergen.rot("rotten");
        bergen.start();
    }

    private boolean isReadable(String key) {
        try {
            return store(bergen).get(key).isPresent();
        } catch (CorruptionException _) {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keysOutsideTheBlock_areSent(boolean haveMet) {
        bergen.start();
        if (haveMet) {
            oslo.start();
            world.pass(3000);
        }
        fillAndRot();
        store(bergen).put("later", "");

        oslo.start();
        world.pass(10_000);

        assertThat(store(oslo).get("later")).isPresent();
        assertThat(store(oslo).get(key(KEYS / 2))).isEmpty();
        assertThat(IntStream.range(0, KEYS).filter(i -> isReadable(key(i))))
                .hasSizeGreaterThan(KEYS / 2)
                .allMatch(i -> store(oslo).get(key(i)).isPresent());
        assertThat(bergen.site().orElseThrow().damage().orElseThrow()).contains("tables/00000001.tbl is damaged");
    }

    @Test
    void keysOutsideTheBlock_areTaken() {
        bergen.start();
        fillAndRot();
        oslo.start();
        store(oslo).put(key(KEYS / 2), "first");
        store(oslo).put(key(KEYS / 2), "second");
        store(oslo).put("later", "");

        world.pass(10_000);

        assertThat(store(bergen).get("later")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void updateThatItsOriginPassesBy_comesFromAThirdSite(boolean isLong) {
        SimulatedSite ship = station("ship");
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        broker.cut(ship);
        fill(isLong);
        world.pass(3000);
        bergen.cutPower();
        bergen.rot("rotten");
        bergen.start();

        broker.mend();
        broker.sieve((envelope, receiver) -> !(envelope.from().equals("oslo") && receiver.equals(ship)));
        world.pass(10_000);
        assertThat(store(ship).get(key(KEYS / 2))).isEmpty();
        broker.sieve((_, _) -> true);
        world.pass(10_000);

        assertThat(store(ship).get(key(KEYS / 2))).isPresent();
    }

    /// Damage ends when a search has mended it, or when another node of a cluster leads.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void updatesThatWerePassedBy_comeWhenTheDamageHasEnded(boolean isSent) {
        bergen.start();
        oslo.start();
        world.pass(3000);
        broker.cut(oslo);
        fillAndRot();
        if (!isSent) {
            store(oslo).put(key(KEYS / 2), "first");
            store(oslo).put(key(KEYS / 2), "second");
        }
        broker.mend();
        world.pass(10_000);

        bergen.cutPower();
        bergen.rot("sotten"); // The same bit once more.
        bergen.start();
        world.pass(isSent ? 11 * 60_000 : 10_000);

        assertThat(stations)
                .extracting(it ->
                        store(it).get(key(KEYS / 2)).map(pair -> pair.value().text()))
                .containsOnly(Optional.of(isSent ? "rotten" : "second"));
    }

    @Test
    void keyOfTheBlockThatIsToBeTidied_holdsUpNoOther() {
        bergen.start();
        for (String key : List.of(key(KEYS / 2) + "a", "a later key")) {
            long winner = store(bergen).put(key, "a mistake").revision();
            Update loser = new Update(Key.of(key), Update.Kind.PUT, new Rank(1, 1, "gone", 1), "(gone)");
            store(bergen)
                    .commit(Transaction.of(new Operation.Merge(loser, NewValue.of(new byte[1]), 0))
                            .by(SiteStore.authorOf(loser, "gone")));
            store(bergen).commit(Transaction.of(new Operation.Erase(Key.of(key), winner)));
        }

        fillAndRot();
        world.pass(3000);

        assertThat(store(bergen).get("a later key")).isPresent();
    }

    @Test
    void damagedLosersThatAreToBePurged_holdUpNoOtherKey() {
        bergen.start();
        merge("a", Update.Kind.PUT, KEYS, "winner");
        IntStream.range(1, KEYS).forEach(i -> merge("a", Update.Kind.PUT, i, i == KEYS / 4 ? "rotten" : "sound"));
        merge("a", Update.Kind.TRIM, KEYS, "");
        long winner = store(bergen).put("later", "a mistake").revision();
        merge("later", Update.Kind.PUT, 1, "good");
        store(bergen).commit(Transaction.of(new Operation.Erase(Key.of("later"), winner)));

        bergen.cutPower();
        bergen.rot("rotten");
        bergen.start();
        world.pass(3000);

        assertThat(store(bergen).get("later")).isPresent();
    }

    @Test
    void damagedNotesOfKeysToBeTidied_holdUpNoOtherKey() {
        bergen.start();
        List<String> keys = IntStream.range(0, 100)
                .mapToObj(i -> key(i) + (i == 50 ? "rotten" : "sounds") + "x".repeat(200))
                .toList();
        for (String key : keys) {
            long winner = store(bergen).put(key, "a mistake").revision();
            merge(key, Update.Kind.PUT, 1, "good");
            store(bergen).commit(Transaction.of(new Operation.Erase(Key.of(key), winner)));
        }
        IntStream.range(0, KEYS).forEach(i -> store(bergen).put(key(i), "sound"));

        bergen.cutPower();
        bergen.rot("rotten", String::lastIndexOf); // The notes are the last rows of a table.
        bergen.start();
        world.pass(3000);

        assertThat(store(bergen).get(keys.getFirst())).isPresent();
        assertThat(store(bergen).get(keys.getLast())).isPresent();
        assertThat(bergen.site().orElseThrow().damage()).isPresent();
    }

    @Test
    void winnerThatCouldNotBeReadForAWhile_becomesTheNewest() {
        bergen.start();
        oslo.start();
        String good = "x".repeat(5000) + "rotten";
        store(oslo).put("a", good);
        world.pass(1);
        long mistake = store(bergen).put("a", "a mistake").revision();
        world.pass(3000);
        IntStream.range(0, KEYS).forEach(i -> store(bergen).put(key(i), "sound"));
        bergen.cutPower();
        bergen.start();

        bergen.rot("rotten");
        broker.cut(oslo);
        store(bergen).commit(Transaction.of(new Operation.Erase(Key.of("a"), mistake)));
        world.pass(3000);
        assertThat(store(bergen).get("a")).isEmpty();
        bergen.rot("sotten"); // The same bit once more.
        broker.mend();
        world.pass(11 * 60_000);

        assertThat(stations)
                .extracting(it -> store(it).get("a").map(pair -> pair.value().size()))
                .containsOnly(Optional.of((long) good.length()));
    }

    private void merge(String key, Update.Kind kind, int ordinal, String text) {
        Update update = new Update(Key.of(key), kind, new Rank(ordinal, ordinal, "gone", 1), "(gone)");
        NewValue value = NewValue.of(text.getBytes(StandardCharsets.UTF_8));
        store(bergen)
                .commit(Transaction.of(new Operation.Merge(update, value, 0)).by(SiteStore.authorOf(update, "gone")));
    }

    /// The name of its author tells which site has written a version.
    @Test
    void versionWhoseAuthorIsLost_doesNotPassForOneOfTheDamagedSite() {
        bergen.start();
        oslo.start();
        for (int i = 0; i < KEYS / 4; i++) {
            String author = i == KEYS / 8 ? "rotten" : "user " + i;
            store(oslo).commit(Transaction.of(Operation.put("a" + i, "secret")).by(author));
        }
        world.pass(3000);
        IntStream.range(0, KEYS).forEach(i -> store(bergen).put(key(i), "sound"));
        bergen.cutPower();
        bergen.rot("rotten");
        bergen.start();
        Key erased = Key.of("a" + KEYS / 8);
        long revision = store(oslo).get(erased).orElseThrow().version().revision();
        store(oslo).commit(Transaction.of(new Operation.Erase(erased, revision)));
        store(oslo).put("later", "");

        SimulatedSite ship = station("ship");
        ship.start();
        world.pass(20_000);

        assertThat(store(oslo).get(erased)).isEmpty();
        assertThat(store(ship).get(erased)).isEmpty();
        assertThat(Conflicts.count(store(ship), 1)).isZero();
        assertThat(store(ship).get(key(KEYS - 1))).isPresent();
        assertThat(store(bergen).get("later")).isPresent();
        assertThat(bergen.site().orElseThrow().damage()).isPresent();
    }

    @Test
    void conflict_isListed_althoughTheAuthorOfALaterVersionIsLost() {
        bergen.start();
        store(bergen).put("a", "winner");
        merge("a", Update.Kind.PUT, 1, "loser");
        IntStream.range(0, KEYS).forEach(i -> store(bergen).put(key(i), "sound"));
        for (int i = 0; i < KEYS / 4; i++) {
            boolean isLost = i == KEYS / 8;
            store(bergen)
                    .commit(Transaction.of(Operation.put(isLost ? "a" : "b" + i, "later"))
                            .by(isLost ? "rotten" : "user " + i));
        }
        IntStream.range(0, KEYS).forEach(i -> store(bergen).put(key(i), "sound"));
        bergen.cutPower();
        bergen.rot("rotten");
        bergen.start();

        assertThat(store(bergen).get("a")).isPresent();
        assertThat(Conflicts.count(store(bergen), 2)).isOne();
    }

    @Test
    void soundSiteThatLacksUpdates_saysSo() {
        bergen.start();
        fillAndRot();
        oslo.start();
        world.pass(10_000);

        SiteStatus status =
                new SiteStatus(true, Optional.empty(), Optional.empty(), Optional.empty(), oslo.peers(), List.of());

        assertThat(status.verdict()).contains("Some updates of bergen are left out");
    }
}

package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows by examples what a site knows of others across their starts and their removal.
final class PeerStateTest {
    /// A comparison of a few keys takes several pulls with these.
    private static final MessageLimits LIMITS = new MessageLimits(8000, 4000, 8000, 4, 1);

    private final World world = new World(1);
    private final List<SimulatedSite> stations = new ArrayList<>();
    private final SimulatedBroker broker = new SimulatedBroker(world, stations);
    private final SimulatedSite bergen = station("bergen");
    private final SimulatedSite oslo = station("oslo");

    private SimulatedSite station(String name) {
        stations.add(new SimulatedSite(name, world, broker, new SimulatedSite.Habits(StoreOptions.tiny(), LIMITS)));
        return stations.getLast();
    }

    private static Store store(SimulatedSite station) {
        return station.site().orElseThrow().store();
    }

    private void meet() {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
    }

    @AfterEach
    void stop() {
        stations.forEach(SimulatedSite::cutPower);
    }

    @Test
    @Tag("ci")
    void newsFromBeforeAStartOfTheLender_hidesNoLaterUpdateFromAThirdSite() {
        SimulatedSite ship = station("ship");
        IntStream.range(0, 6).forEach(i -> oslo.alone(store -> store.put("k" + i, "")));
        // Oslo compares the first range with Bergen, and waits for the second one.
        broker.sieve((envelope, _) -> !(envelope.from().equals("oslo") && asksForLaterKeys(envelope, "bergen")));
        meet();
        world.pass(10_000);
        store(bergen).put("y", "before the start");
        world.pass(3000);

        // Only Oslo hears of the start, and Bergen ends as soon as they have compared.
        broker.sieve((envelope, receiver) -> !envelope.from().equals("bergen")
                || (receiver.equals(oslo) && store(oslo).get("z").isEmpty()));
        bergen.cutPower();
        bergen.start();
        store(bergen).put("z", "after the start");
        world.pass(30_000);

        assertThat(store(oslo).get("z")).isPresent();
        assertThat(store(ship).get("z")).isPresent();
    }

    @Test
    void newsOfManySites_isHeldBackWithinOneLimit_atTheCostOfThoseWithTheMost() {
        bergen.start();
        PeerStates peerStates = new PeerStates(bergen.site().orElseThrow(), Share.ALL, () -> {});
        Envelope brief = push("ship", 1, new byte[1]);
        peerStates.hold(peerStates.of(brief), brief);
        byte[] value = new byte[100_000];

        for (int shop = 0; shop < 64; shop++) {
            for (int after = 1; after <= 40; after++) {
                Envelope push = push("shop" + shop, after, value);
                peerStates.hold(peerStates.of(push), push);
            }
        }

        assertThat(takeAll(peerStates.of(brief))).isPositive();
        assertThat(peerStates.all().stream().mapToLong(PeerStateTest::takeAll).sum())
                .isBetween(15L << 20, 16L << 20);
    }

    private static Envelope push(String from, long after, byte[] value) {
        Update put = new Update(Key.of("k"), Update.Kind.PUT, new Rank(after, 1, from, 1), "");
        List<UpdatePart> parts = List.of(new UpdatePart(put, after + 1, value, 0, value.length));
        Message.UpdateBatch batch = new Message.UpdateBatch(parts, after + 1, Map.of(), false);
        Message push = new Message.Push(after, batch, Map.of(), List.of(), Map.of(), Map.of());
        return Envelopes.of(from, Optional.empty(), new Watermark(1, after + 1), after, 0, Share.ALL, push);
    }

    /// Returns how many bytes of pushes a peer state has held.
    private static long takeAll(PeerState peerState) {
        long bytes = 0;
        for (int revision = 1; revision <= 40; revision++) {
            peerState.advance(new Watermark(1, revision), 0);
            bytes += peerState
                    .takePush(_ -> true)
                    .map(it -> PeerState.batch(it).size())
                    .orElse(0L);
        }
        return bytes;
    }

    private static boolean asksForLaterKeys(Envelope envelope, String responder) {
        return envelope.to().orElse("").equals(responder)
                && envelope.message() instanceof Message.PullRequest request
                && request.query() instanceof Message.Compare(List<RangeDigest> digests)
                && digests.getFirst().keys().first().length > 0;
    }

    @Tag("long")
    @Test
    void lenderThatWritesFasterThanItsPagesCome_keepsNoOtherWaiting() {
        SimulatedSite ship = station("ship");
        String value = "x".repeat(3000);
        meet();
        broker.sieve((envelope, receiver) -> {
            if (envelope.message() instanceof Message.PullRequest && receiver.equals(bergen)) {
                IntStream.range(0, 4).forEach(i -> store(bergen).put("b" + i, value));
            }
            // Only Oslo hears the others, and it must pull all their updates.
            return envelope.from().equals("oslo") || (receiver.equals(oslo) && !isPushOfUpdates(envelope));
        });
        IntStream.range(0, 300).forEach(i -> store(bergen).put("b" + i, value));
        while (store(oslo).get("b0").isEmpty()) {
            world.pass(1);
        }

        store(ship).put("s", "");
        for (int seconds = 0; seconds < 15 && store(oslo).get("s").isEmpty(); seconds++) {
            world.pass(1000);
        }

        assertThat(store(oslo).get("s")).isPresent();
    }

    /// A responder is silent while it sums up a key with millions of versions, or while a page
    /// creeps along its line.
    @ParameterizedTest
    @ValueSource(ints = {5000, 20_000})
    @Tag("ci")
    void twoLendersThatAreSilentBeforeEachPage_bothGetThrough(int silentMillis) {
        SimulatedSite ship = station("ship");
        bergen.alone(store -> store.put("b", ""));
        oslo.alone(store -> store.put("o", ""));
        Map<String, Long> busyUntil = new HashMap<>();
        broker.sieve((envelope, receiver) -> {
            long left = busyUntil.getOrDefault(envelope.from(), 0L) - world.millis();
            if (envelope.from().equals("ship") && envelope.message() instanceof Message.PullRequest) {
                busyUntil.put(receiver.name(), world.millis() + silentMillis);
            } else if (receiver.equals(ship) && left > 0 && envelope.message() instanceof Message.PullPage) {
                world.after(left, () -> ship.take(envelope));
            }
            return !receiver.equals(ship) || left <= 0;
        });

        meet();
        world.pass(20L * silentMillis);

        assertThat(store(ship).get("b")).isPresent();
        assertThat(store(ship).get("o")).isPresent();
    }

    @Test
    @Tag("ci")
    void longValueOnALineThatIsOftenCut_arrives() {
        SimulatedSite ship = station("ship");
        meet();
        broker.cut(ship);
        store(bergen).put("a", "x".repeat(200_000));
        world.pass(5000);
        AtomicInteger pages = new AtomicInteger();
        AtomicReference<String> responder = new AtomicReference<>("");
        AtomicReference<String> late = new AtomicReference<>("");
        broker.sieve((envelope, receiver) -> {
            if (receiver.equals(ship)
                    && envelope.message() instanceof Message.PullPage
                    && pages.incrementAndGet() % 10 == 0) {
                responder.set(envelope.from());
                broker.cut(ship);
            }
            return !(receiver.equals(ship) && envelope.from().equals(late.get()));
        });

        for (int round = 0; round < 12; round++) {
            broker.mend();
            late.set(responder.get());
            world.pass(1500); // The ship hears the other site first.
            late.set("");
            world.pass(8000);
        }

        assertThat(store(ship).get("a")).isPresent();
    }

    /// The ship keeps fewer versions, so its digests never tell what it has got already.
    @Test
    @Tag("ci")
    void comparisonOnALineThatIsOftenCut_goesOnWhereItWas() {
        StoreOptions forgetful =
                StoreOptions.tiny().toBuilder().retention(Retention.newest()).build();
        SimulatedSite ship = new SimulatedSite(
                "ship",
                world,
                broker,
                new SimulatedSite.Habits(forgetful, new MessageLimits(8000, 4000, 8000, 256, 64)));
        bergen.alone(store -> IntStream.range(0, 80).forEach(i -> store.put("k" + (10 + i / 2), "x".repeat(2000))));
        stations.remove(oslo);
        stations.add(ship);
        AtomicInteger pages = new AtomicInteger();
        broker.sieve((envelope, receiver) -> {
            if (receiver.equals(ship)
                    && envelope.message() instanceof Message.PullPage
                    && pages.incrementAndGet() % 8 == 0) {
                broker.cut(ship);
            }
            return true;
        });

        meet();
        for (int round = 0; round < 12; round++) {
            world.pass(PullCursor.IDLE_MILLIS_MAX + 10_000);
            broker.mend();
        }

        assertThat(store(ship).statistics().keys()).isEqualTo(40);
        assertThat(ship.peers().getFirst().behind()).hasValue(0);
    }

    private static boolean isPushOfUpdates(Envelope envelope) {
        return envelope.message() instanceof Message.Push push
                && !push.batch().parts().isEmpty();
    }

    @Test
    @Tag("ci")
    void siteThatIsRemovedWhileItsUpdatesCome_isForgotten() {
        meet();
        store(bergen).put("a", "last words");
        store(oslo).delete(PeerStates.keyOf("bergen"));
        world.pass(200);
        oslo.forgetRemoved();

        assertThat(oslo.peers()).isEmpty();
    }

    /// The thread `mesh` of a leader may be busy while another node leads for a moment.
    @Test
    void leaderThatHasMissedAnotherEpoch_passesOnWhatCameInIt() {
        try (Wire wire = new Wire()) {
            Wire.Speaker origin = wire.start("bergen", wire.open(StoreOptions.tiny()));
            Wire.Speaker busy = wire.start("oslo", wire.open(StoreOptions.tiny()));
            Wire.Speaker ship = wire.start("ship", wire.open(StoreOptions.tiny()));
            wire.pass(5);

            wire.detach(ship);
            var _ = wire.start("oslo", busy.store());
            origin.store().put("a", "last words");
            wire.pass(3);
            assertThat(busy.store().get("a")).isPresent();

            wire.detach(origin);
            wire.attach(busy);
            wire.attach(ship);
            wire.pass(60);

            assertThat(ship.store().get("a")).isPresent();
        }
    }

    @Test
    void restoredSiteWhoseWritesHaveNotCome_isNotInStep() {
        meet();
        bergen.backUp();
        IntStream.range(0, 50).forEach(i -> store(bergen).put("a", "lost " + i));
        world.pass(3000);

        broker.sieve(
                (envelope, receiver) -> !(receiver.equals(oslo) && envelope.message() instanceof Message.PullPage));
        bergen.restore();
        bergen.start();
        store(bergen).put("b", "new");
        world.pass(10_000);

        assertThat(store(oslo).get("b")).isEmpty();
        assertThat(oslo.peers().getFirst().state()).isEqualTo(PeerStatus.State.CATCHING_UP);
    }
}

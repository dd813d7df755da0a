package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.site.SiteStore;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows what a site on a slow network costs the others, and what they cost it.
final class SlowNetworkTest {
    private static final int BYTES_PER_MILLI = 20;
    private static final int VALUES = 250;
    private static final int VALUE_BYTES = 10_000;
    private static final int SIGNATURE_BYTES = 200;

    /// How long the slow network takes for all values.
    private static final int BACKLOG_MILLIS = VALUES * VALUE_BYTES / BYTES_PER_MILLI;

    private final World world = new World(1);
    private final List<SimulatedSite> stations = new ArrayList<>();
    private final SimulatedBroker broker = new SimulatedBroker(world, stations);
    private final SimulatedSite bergen = station("bergen");
    private final SimulatedSite oslo = station("oslo");
    private final SimulatedSite ship = station("ship");

    /// When the slow network has carried all that waits for it.
    private long freeMillis;

    /// How many bytes of pages it has been given.
    private long carriedBytes;

    private SimulatedSite station(String name) {
        StoreOptions options = StoreOptions.tiny().toBuilder()
                .memoryBytes(16 << 20)
                .segmentBytes(8 << 20)
                .frameBytesMax(2 << 20)
                .memtableRowsMax(10_000)
                .build();
        stations.add(new SimulatedSite(name, world, broker, new SimulatedSite.Habits(options, MessageLimits.USUAL)));
        return stations.getLast();
    }

    private static Store store(SimulatedSite station) {
        return station.site().orElseThrow().store();
    }

    @AfterEach
    void stop() {
        stations.forEach(SimulatedSite::cutPower);
    }

    /// Cuts the ship off while a site writes much. Afterwards some messages are slow.
    private void comeBack(SimulatedSite writer, int awayMillis, BiPredicate<Envelope, SimulatedSite> isSlow) {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        broker.cut(ship);
        IntStream.range(0, VALUES).forEach(i -> store(writer).put("k" + i, "x".repeat(VALUE_BYTES)));
        world.pass(awayMillis);
        IdentityHashMap<Envelope, Long> dueMillis = new IdentityHashMap<>();
        broker.sieve((envelope, receiver) -> {
            if (!isSlow.test(envelope, receiver)) {
                return true;
            }
            world.after(
                    dueMillis.computeIfAbsent(envelope, this::carry) - world.millis(), () -> receiver.take(envelope));
            return false;
        });
        broker.mend();
    }

    private long carry(Envelope envelope) {
        long bytes = envelope.message() instanceof Message.PullPage page
                ? page.batch().size()
                : 0;
        carriedBytes += bytes;
        freeMillis = Math.max(freeMillis, world.millis()) + bytes / BYTES_PER_MILLI;
        return freeMillis;
    }

    private static boolean hasAll(SimulatedSite station) {
        return has(station, "k" + (VALUES - 1));
    }

    private static boolean has(SimulatedSite station, String key) {
        return store(station).get(key).isPresent();
    }

    @Test
    @Tag("ci")
    void backlogOfASlowSite_keepsNoOtherTwoApart() {
        comeBack(ship, 120_000, (envelope, _) -> envelope.from().equals("ship"));

        for (int round = 0; round < 10; round++) {
            world.pass(8000);
            store(bergen).put("price " + round, "");
            world.pass(2000);
            assertThat(store(oslo).get("price " + round)).isPresent();
        }

        assertThat(hasAll(oslo)).isFalse();
        world.pass(2 * BACKLOG_MILLIS);
        assertThat(stations).allMatch(SlowNetworkTest::hasAll);
        assertThat(carriedBytes).isLessThan(2 * VALUES * VALUE_BYTES * 11 / 10);
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 120_000})
    @Tag("ci")
    void backlogForASlowSite_doesNotKeepComingFromTwoAtOnce(int awayMillis) {
        comeBack(bergen, awayMillis, (_, receiver) -> receiver.equals(ship));

        world.pass(BACKLOG_MILLIS * 3 / 2);

        assertThat(hasAll(ship)).isTrue();
    }

    /// Every message for the ship takes its time here, so heartbeats queue behind the pages.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void siteOnTwoThousandBytesASecond_catchesUpWithoutAskingAgainAndAgain(boolean hasThirdSite) {
        (hasThirdSite ? stations : List.of(bergen, ship)).forEach(SimulatedSite::start);
        world.pass(3000);
        broker.cut(ship);
        IntStream.range(VALUES - 20, VALUES).forEach(i -> store(bergen).put("k" + i, "x".repeat(VALUE_BYTES)));
        world.pass(5000);
        broker.sieve((envelope, receiver) -> {
            if (receiver.equals(ship)) {
                int bytes = MessageCodec.encode(envelope).length + SIGNATURE_BYTES;
                carriedBytes += envelope.message() instanceof Message.PullPage ? bytes : 0;
                freeMillis = Math.max(freeMillis, world.millis()) + bytes / 2;
                world.after(freeMillis - world.millis(), () -> ship.take(envelope));
            }
            return !receiver.equals(ship);
        });
        broker.mend();

        for (int seconds = 0; seconds < 400 && !hasAll(ship); seconds++) {
            world.pass(1000);
            assertThat(ship.stall()).isEmpty();
        }

        assertThat(hasAll(ship)).isTrue();
        assertThat(carriedBytes).isLessThan(20 * VALUE_BYTES * 3 / 2);
    }

    /// Requests queue behind the pages that go the other way, while heartbeats come in time.
    @ParameterizedTest
    @CsvSource({"60000, 40000, 2", "200000, 200000, 2", "60000, 40000, 3"})
    void siteOnTwoThousandBytesASecond_sendsAndCatchesUpAtOnce(int upBytes, int downBytes, int sites) {
        (sites == 3 ? stations : List.of(bergen, ship)).forEach(SimulatedSite::start);
        world.pass(3000);
        broker.cut(ship);
        store(ship).put("up", "x".repeat(upBytes));
        store(bergen).put("down", "x".repeat(downBytes));
        world.pass(5000);
        SlowLink up = new SlowLink();
        SlowLink down = new SlowLink();
        broker.sieve((envelope, receiver) -> {
            boolean isSlow = receiver.equals(ship) || envelope.from().equals("ship");
            if (isSlow) {
                (receiver.equals(ship) ? down : up).carry(envelope, receiver);
            }
            return !isSlow;
        });
        broker.mend();

        for (int seconds = 0; seconds < 600 && !(has(ship, "down") && has(bergen, "up")); seconds++) {
            world.pass(1000);
        }

        assertThat(store(ship).get("down")).isPresent();
        assertThat(store(bergen).get("up")).isPresent();
        assertThat(up.pageBytes).isLessThan((sites - 1) * (upBytes + 20_000L));
        assertThat(down.pageBytes).isLessThan((sites - 1) * (downBytes + 20_000L));
    }

    /// One direction of a network that carries 2,000 bytes a second, and loses nothing.
    private final class SlowLink {
        private final IdentityHashMap<Envelope, Long> dueMillis = new IdentityHashMap<>();
        private long idleMillis;
        private long pageBytes;

        void carry(Envelope envelope, SimulatedSite receiver) {
            world.after(
                    dueMillis.computeIfAbsent(envelope, this::enqueue) - world.millis(), () -> receiver.take(envelope));
        }

        private long enqueue(Envelope envelope) {
            if (envelope.message() instanceof Message.PullPage page) {
                pageBytes += page.batch().size();
            }
            int bytes = MessageCodec.encode(envelope).length + SIGNATURE_BYTES;
            idleMillis = Math.max(idleMillis, world.millis()) + bytes / 2;
            return idleMillis;
        }
    }

    @Test
    void siteThatHearsTheOthersAndGetsNoPage_saysThatItMakesNoProgress() {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        broker.sieve(
                (envelope, receiver) -> !(receiver.equals(ship) && envelope.message() instanceof Message.PullPage));
        store(bergen).put("k" + (VALUES - 1), "x".repeat(3 * MessageLimits.USUAL.pushBytes()));

        world.pass(PeerState.STALL_MILLIS + 5000);
        assertThat(ship.stall().orElseThrow()).contains("with bergen", "has made no progress");
        assertThat(bergen.stall()).isEmpty();

        broker.sieve((_, _) -> true);
        world.pass(10_000);
        assertThat(hasAll(ship)).isTrue();
        assertThat(ship.stall()).isEmpty();
    }

    @Test
    void siteThatMakesNoProgress_saysSoBetweenLateHeartbeatsToo() {
        List.of(bergen, ship).forEach(SimulatedSite::start);
        world.pass(3000);
        broker.sieve((envelope, _) -> !(envelope.message() instanceof Message.PullPage));
        store(bergen).put("long", "x".repeat(3 * MessageLimits.USUAL.pushBytes()));
        world.pass(PeerState.STALL_MILLIS);

        broker.deafen(ship);
        world.pass(10_000);

        assertThat(ship.stall()).isPresent();
    }

    /// Oslo's news leaves out what it has from Bergen, and so waits for the end of each round.
    @Tag("long")
    @Test
    void gatheredNewsThatTakesItsTime_isNotPulledFromAThirdSite() {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        IdentityHashMap<Envelope, Long> dueMillis = new IdentityHashMap<>();
        broker.sieve((envelope, receiver) -> {
            if (envelope.message() instanceof Message.PullPage page) {
                carriedBytes += page.batch().size();
            }
            if (!envelope.from().equals("bergen") || !(envelope.message() instanceof Message.Push)) {
                return true;
            }
            long due = dueMillis.computeIfAbsent(envelope, this::carryPushes);
            world.after(due - world.millis(), () -> receiver.take(envelope));
            return false;
        });

        for (int i = 0; i < 2 * VALUES; i++) {
            store(bergen).put("k" + i, "x".repeat(VALUE_BYTES));
            store(oslo).put("price", "");
            world.pass(5);
        }
        world.pass(2000);

        assertThat(stations).allMatch(SlowNetworkTest::hasAll);
        assertThat(carriedBytes).isZero();
    }

    /// This line is a little faster than Bergen writes.
    private long carryPushes(Envelope push) {
        freeMillis =
                Math.max(freeMillis, world.millis()) + PeerState.batch(push).size() / (VALUE_BYTES / 4);
        return freeMillis;
    }

    @Test
    void gatheredNews_isAwaited_whenAnotherLetterHasNamedItsRevision() {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        store(bergen).put("long", "x".repeat(MessageLimits.USUAL.pushBytes() / 2));
        world.pass(UpdatePublisher.TICK_MILLIS);
        store(bergen).put("k" + (VALUES - 1), "");
        SiteStore site = bergen.site().orElseThrow();
        Watermark at = new Watermark(site.epoch(), site.store().revision());
        Message late = new Message.PullPage(0, 0, 0, Message.UpdateBatch.EMPTY, Message.Outcome.GIVEN_UP);
        broker.sieve((envelope, _) -> {
            assertThat(envelope.message()).isInstanceOf(Message.Push.class);
            return true;
        });

        oslo.take(Envelopes.of("bergen", Optional.of("oslo"), at, 1, 0, Share.ALL, late));
        world.pass(1000);

        assertThat(stations).allMatch(SlowNetworkTest::hasAll);
    }

    @Test
    void newsWithAGap_isPulledWithoutWaitingForARound() {
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        List<Message> heard = new ArrayList<>();
        broker.sieve((envelope, _) -> heard.add(envelope.message()));
        store(bergen).put("long", "x".repeat(3 * MessageLimits.USUAL.pushBytes()));

        world.pass(UpdatePublisher.GATHER_MILLIS_MAX + UpdatePublisher.TICK_MILLIS);

        assertThat(heard).anyMatch(Message.PullRequest.class::isInstance);
    }
}

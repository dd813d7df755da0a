package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Resumes a site from a snapshot with its memory (ME3), in examples and among the other faults of
/// the [Simulation]. `make sim TEST=sites-snapshot COUNT=10000` runs that at length.
final class ResumedSiteTest {
    private static final String DISOWNED = "epochs that are disowned";

    /// Both have had the same life so far. The first stands still, and is the snapshot.
    private final Fleet frozen = new Fleet();

    private final Fleet fleet = new Fleet();

    /// Two sites that have met.
    private static final class Fleet {
        final World world = new World(1);
        final List<SimulatedSite> stations = new ArrayList<>();
        final SimulatedBroker broker = new SimulatedBroker(world, stations);

        Fleet() {
            add("bergen");
            add("oslo");
            world.pass(5000);
        }

        void add(String name) {
            stations.add(new SimulatedSite(
                    name, world, broker, new SimulatedSite.Habits(StoreOptions.tiny(), MessageLimits.USUAL)));
            stations.getLast().start();
        }

        void crashBergenWithoutALine() {
            broker.cut(stations.getFirst());
            stations.getFirst().cutPower();
            stations.getFirst().start();
        }

        /// Has a site take Bergen's messages through a [MessageVerifier], which the simulation does
        /// not have.
        void guard(SimulatedSite station) {
            MessageSigner bergen = new MessageSigner("bergen", new byte[MessageSigner.SECRET_BYTES]);
            MessageVerifier verifier =
                    new MessageVerifier(new MessageSigner(station.name(), new byte[MessageSigner.SECRET_BYTES]).own());
            verifier.trust(List.of(bergen.own()), false);
            broker.sieve((envelope, receiver) -> !receiver.equals(station)
                    || verifier.admit(bergen.sign(MessageCodec.encode(envelope)), world.millis())
                            .isPresent());
        }
    }

    private static Store store(SimulatedSite station) {
        return station.site().orElseThrow().store();
    }

    private static void write(SimulatedSite station, String prefix, int count) {
        IntStream.range(0, count).forEach(i -> store(station).put(prefix + i, ""));
    }

    /// Sets Bergen back to the snapshot, without a line.
    private SimulatedSite resumeBergen() {
        SimulatedSite bergen = frozen.stations.getFirst();
        fleet.stations.set(0, bergen).retire();
        fleet.broker.cut(bergen);
        bergen.resumeIn(fleet.world, fleet.broker);
        return bergen;
    }

    private void assertHealedWith(String... keys) {
        fleet.broker.mend();
        fleet.world.pass(10_000);
        for (SimulatedSite station : fleet.stations) {
            assertThat(keys).allMatch(key -> store(station).get(key).isPresent(), "is at " + station.name());
        }
    }

    @AfterEach
    void stop() {
        frozen.stations.forEach(SimulatedSite::cutPower);
        fleet.stations.forEach(SimulatedSite::cutPower);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void siteThatHasWrittenMoreThanItLost_getsItBack_evenIfAllLoseTheirPowerFirst(boolean powerFails) {
        write(fleet.stations.getFirst(), "lost", 5);
        fleet.world.pass(5000);

        write(resumeBergen(), "new", 50);
        fleet.world.pass(60_000);
        if (powerFails) {
            fleet.stations.forEach(SimulatedSite::cutPower);
            fleet.stations.forEach(SimulatedSite::start);
        }

        assertHealedWith("lost0", "lost4", "new0", "new49");
    }

    @Test
    void lifeThatWasTooShortForTheRally_showsInTheMark() {
        fleet.broker.deafen(fleet.stations.getFirst());
        write(fleet.stations.getFirst(), "lost", 20);
        fleet.world.pass(200);

        write(resumeBergen(), "new", 1);

        assertHealedWith("lost0", "lost19", "new0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void siteThatHadCrashedAndMetNobody_seesAMarkThatItHasNotLent(boolean otherRestarts) {
        frozen.crashBergenWithoutALine();
        fleet.crashBergenWithoutALine();
        fleet.broker.mend();
        write(fleet.stations.getFirst(), "lost", 5);
        fleet.world.pass(5000);

        write(resumeBergen(), "new", 50);
        if (otherRestarts) {
            fleet.stations.getLast().cutPower();
            fleet.stations.getLast().start();
        }

        assertHealedWith("lost0", "lost4", "new0", "new49");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("ci")
    void siteWhoseLostLifeHadAStart_isNotIgnoredForTheNumbersOfItsLetters(boolean hadMet) {
        if (hadMet) {
            frozen.crashBergenWithoutALine();
            fleet.crashBergenWithoutALine();
            fleet.broker.mend();
        } else {
            fleet.stations.removeLast().retire();
            fleet.add("ship");
        }
        fleet.guard(fleet.stations.getLast());
        write(fleet.stations.getFirst(), "lost", 1);
        fleet.world.pass(300_000);
        fleet.stations.getFirst().cutPower();
        fleet.stations.getFirst().start();
        fleet.world.pass(5000);

        SimulatedSite bergen = resumeBergen();
        assertHealedWith("lost0");
        write(bergen, "new", 1);

        assertHealedWith("new0");
    }

    @Test
    void emptySiteThatAnotherRemembersAndDoesNotHear_disownsOnlyOnce() {
        fleet.broker.deafen(fleet.stations.getLast());
        fleet.stations.getFirst().restore();
        fleet.stations.getFirst().start();

        fleet.world.pass(60_000);

        assertThat(fleet.world.story().tally()).containsEntry(DISOWNED, 1L);
    }

    @Test
    void emptySiteThatARestartedOneRemembers_disownsNothing() {
        SimulatedSite oslo = fleet.stations.getLast();
        fleet.broker.cut(oslo);
        fleet.stations.getFirst().restore();
        fleet.stations.getFirst().start();
        write(fleet.stations.getFirst(), "new", 1);
        fleet.world.pass(10_000);

        fleet.broker.mend();
        oslo.cutPower();
        oslo.start();

        assertHealedWith("new0");
        assertThat(fleet.world.story().tally()).doesNotContainKey(DISOWNED);
    }

    @Test
    @Tag("ci")
    void cutLinesAndPowerCuts_areNoSetBack() {
        for (int round = 0; round < 100; round++) {
            SimulatedSite victim = fleet.world.anyOf(fleet.stations);
            write(victim, "k", 3);
            if (round % 2 == 0) {
                fleet.broker.cut(victim);
            }
            fleet.world.pass(fleet.world.samples().below(8000));
            if (round % 3 == 0) {
                victim.cutPower();
                victim.start();
            }
            fleet.broker.mend();
            fleet.world.pass(fleet.world.samples().below(3000));
        }

        assertThat(fleet.world.story().tally()).doesNotContainKey(DISOWNED);
    }

    @Test
    void oldNewsThatAStrangerRepeatsInEachEpoch_misleadsAtMostOnce() {
        SimulatedSite bergen = fleet.stations.getFirst();
        List<Envelope> recorded = new ArrayList<>();
        fleet.broker.sieve((envelope, receiver) -> !receiver.equals(bergen) || recorded.add(envelope));
        fleet.world.pass(30_000);

        bergen.cutPower();
        bergen.start();
        long epoch = 0;
        for (int millis = 0; millis < 20_000; millis++) {
            if (epoch != bergen.site().orElseThrow().epoch()) {
                epoch = bergen.site().orElseThrow().epoch();
                bergen.take(recorded.getFirst());
            }
            fleet.world.pass(1);
        }

        assertThat(fleet.world.story().tally().getOrDefault(DISOWNED, 0L)).isLessThan(2);
    }

    @Test
    @Tag("ci")
    void siteThatIsResumed_amongOtherFaults_becomesEqualToTheOthers() {
        Seeds.of(ResumedSiteTest.class).runOnThreads(60, Simulation::runWithSnapshot);
    }
}

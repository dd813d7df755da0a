package dev.longboat.mesh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.PurgeMark;
import dev.longboat.engine.internal.site.SiteStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What other sites learn of the deadline of a put, and of whether a removal asks for a vacuum.
final class EndsAtSitesTest {
    private static final Key CODE = Key.of("code");
    private static final String SECRET = "LEAKED123";

    private final World world = new World(1);
    private final List<SimulatedSite> sites = new ArrayList<>();
    private final SimulatedBroker broker = new SimulatedBroker(world, sites);
    private final SimulatedSite bergen = site("bergen");
    private final SimulatedSite oslo = site("oslo");

    private SimulatedSite site(String name) {
        sites.add(new SimulatedSite(
                name, world, broker, new SimulatedSite.Habits(StoreOptions.tiny(), MessageLimits.USUAL)));
        return sites.getLast();
    }

    @BeforeEach
    void meet() {
        sites.forEach(SimulatedSite::start);
        pass(3);
    }

    @AfterEach
    void stop() {
        sites.forEach(SimulatedSite::cutPower);
    }

    /// The stores have no threads, so this does their work.
    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            world.pass(1000);
            sites.forEach(it -> it.site().map(SiteStore::store).ifPresent(store -> {
                var _ = store.core().parts().lessor().step();
                store.core().parts().background().wake();
            }));
        }
    }

    private void putFor(Duration ttl) {
        bergen.store().commit(Transaction.of(new Operation.Put(CODE, NewValue.of(new byte[1]), 7, ttl.toMillis())));
    }

    private Optional<Instant> endAtOslo(long revision) {
        return SiteStore.endElsewhere(oslo.store(), CODE, revision);
    }

    private long revisionAtOslo() {
        return oslo.store().get(CODE).orElseThrow().version().revision();
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 90})
    void putThatARestoredSiteGetsBack_endsAtItsDeadline(int secondsAway) {
        bergen.backUp();
        putFor(Duration.ofSeconds(60));
        pass(3);
        bergen.restore();
        pass(secondsAway);

        bergen.start();
        pass(10);
        assertThat(bergen.store().get(CODE).isPresent()).isEqualTo(secondsAway == 20);
        pass(Math.max(0, 50 - secondsAway));

        assertThat(sites).allMatch(site -> site.store().get(CODE).isEmpty());
    }

    @Test
    void otherSite_knowsTheDeadlineOfAPut_alsoIfItHearsOfItLater() {
        oslo.cutPower();
        Instant deadline = Instant.ofEpochMilli(bergen.wallMillis()).plusSeconds(60);
        putFor(Duration.ofSeconds(60));
        pass(20);
        meet();
        pass(5);
        long revision = revisionAtOslo();

        assertThat(endAtOslo(revision)).contains(deadline);

        bergen.store().put(CODE, new byte[2]);
        pass(3);
        assertThat(endAtOslo(revisionAtOslo())).isEmpty();
        assertThat(endAtOslo(revision).orElseThrow()).isBefore(Instant.ofEpochMilli(oslo.wallMillis()));
    }

    @Test
    void grantedLease_hasAtMostItsWholeTimeLeft_atOtherSites() {
        long lease = bergen.store().grant(Duration.ofSeconds(60)).id();
        bergen.store().commit(Transaction.of(new Operation.Put(CODE, NewValue.of(new byte[1]), lease, 0)));
        pass(10);

        assertThat(endAtOslo(revisionAtOslo())).contains(Instant.ofEpochMilli(oslo.wallMillis() + 60_000));
    }

    /// Oslo hears only of the last removal if it is away meanwhile.
    @ParameterizedTest
    @CsvSource({
        "purge, false, true",
        "erase, false, true",
        "trim, false, false",
        "classic-delete, false, false",
        "classic-erase, false, false",
        "classic-erase trim, true, false",
        "purge classic-delete, true, true",
        "erase trim, true, true",
        "erase classic-delete, true, true"
    })
    void onlyAPurgeOrAnErase_startsAVacuumAtOtherSites(String removals, boolean isAway, boolean isVacuumed) {
        long revision = putSecret();
        if (isAway) {
            oslo.cutPower();
        }

        for (String removal : removals.split(" ", -1)) {
            bergen.store().put(CODE, new byte[1]);
            Transaction removing = Transaction.of(
                    switch (removal) {
                        case "trim" -> new Operation.Trim(KeyRange.only(CODE), 1);
                        case "erase", "classic-erase" -> new Operation.Erase(CODE, revision);
                        default -> new Operation.Purge(KeyRange.only(CODE));
                    });
            bergen.store().commit(removal.startsWith("classic") ? PurgeMark.omittedFrom(removing, CODE) : removing);
            pass(3);
        }
        oslo.start();
        pass(30);

        assertThat(SiteViews.past(oslo.site().orElseThrow()))
                .isEqualTo(SiteViews.past(bergen.site().orElseThrow()));
        assertThat(oslo.holds(SECRET)).isEqualTo(!isVacuumed);
    }

    @Test
    void classicDeleteOfAKeyInConflict_startsNoVacuum() {
        oslo.store().put(CODE, SECRET.repeat(100).getBytes(UTF_8));
        bergen.store().put(CODE, new byte[1]);
        bergen.store().put(CODE, new byte[2]);
        pass(5);

        oslo.store().commit(PurgeMark.omittedFrom(Transaction.of(new Operation.Purge(KeyRange.only(CODE))), CODE));
        pass(30);

        assertThat(sites).allMatch(site -> site.store().get(CODE).isEmpty() && site.holds(SECRET));
    }

    @Test
    void purgeOfAnEarlierRelease_whichHasNoTag_startsAVacuum() {
        var _ = putSecret();
        Update purge = new Update(
                CODE, Update.Kind.TRIM, new Rank(1, oslo.wallMillis(), "tromso", Rank.NUMBER_MAX), "(tromso)");

        oslo.store()
                .commit(Transaction.of(new Operation.Merge(purge, NewValue.of(new byte[0]), 0))
                        .by(SiteStore.authorOf(purge, "tromso")));
        pass(30);

        assertThat(oslo.holds(SECRET)).isFalse();
    }

    private long putSecret() {
        long revision =
                bergen.store().put(CODE, SECRET.repeat(100).getBytes(UTF_8)).revision();
        pass(3);
        assertThat(oslo.holds(SECRET)).isTrue();
        return revision;
    }
}

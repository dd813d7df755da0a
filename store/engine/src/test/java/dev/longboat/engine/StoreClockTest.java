package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A store is started once with a clock that is ahead, and then with the right one.
final class StoreClockTest implements Clock {
    private static final Duration YEARS = Duration.ofDays(3650);

    private final SimDisk disk = new SimDisk();
    private final SimClock real = new SimClock();
    private Duration error = Duration.ZERO;

    @Override
    public long wallMillis() {
        return real.wallMillis() + error.toMillis();
    }

    @Override
    public long monotonicNanos() {
        return real.monotonicNanos();
    }

    private Store open() {
        return Store.open(new StorePorts(disk, this, new SimRandomness(1), false), StoreOptions.tiny());
    }

    /// Lets ten seconds pass, and returns the time in their middle.
    private Instant pass() {
        real.advance(Duration.ofSeconds(10));
        return Instant.ofEpochMilli(real.wallMillis() - 5000);
    }

    /// @return a time at which the revision was 2
    private Instant spoil(Duration ahead) {
        Instant good;
        try (Store store = open()) {
            store.put("old", "1");
            good = pass();
            store.put("old", "2");
        }
        error = ahead;
        try (Store store = open()) {
            store.put("spoilt", "1");
            store.commit(
                    Transaction.of(new Operation.Grant(7, Duration.ofHours(9).toMillis())));
        }
        error = Duration.ZERO;
        return good;
    }

    private static void assertRefused(Store store, Instant time) {
        assertThatThrownBy(() -> store.revisionAt(time))
                .isInstanceOf(RevisionException.class)
                .hasMessageContaining("wrong clock");
    }

    @ParameterizedTest
    @ValueSource(longs = {300, 315_360_000})
    void correction_givesNewCommitsTheRightTime_andTimesTheirRevisions(long aheadSeconds) {
        Instant good = spoil(Duration.ofSeconds(aheadSeconds));
        Map<Instant, Long> revisions = new TreeMap<>(Map.of(good, 2L));
        Instant unknown;
        try (Store store = open()) {
            long stamp = store.put("spoilt", "2").stampMs();
            unknown = pass();
            assertRefused(store, unknown);
            assertThat(store.revisionAt(good)).isEqualTo(2);

            assertThat(StoreClock.of(store).correct()).hasSeconds(aheadSeconds - 10);

            assertThat(StoreClock.of(store).correct()).isZero();
            assertThat(store.put("new", "").stampMs()).isEqualTo(real.wallMillis());
            assertThat(store.put("spoilt", "3").stampMs()).isEqualTo(stamp + 1);
            assertThat(store.lease(7)).isPresent();
            store.commit(Transaction.of(new Operation.Revoke(7)));
            for (int i = 0; i < 60; i++) { // The real time passes the wrong one, and tables are merged.
                revisions.put(pass(), store.revision());
                revisions.forEach(
                        (time, revision) -> assertThat(store.revisionAt(time)).isEqualTo(revision));
                store.put("new", "");
            }
        }
        try (Store store = open()) {
            assertThat(StoreClock.of(store).ahead()).isZero();
            assertRefused(store, unknown);
            revisions.forEach(
                    (time, revision) -> assertThat(store.revisionAt(time)).isEqualTo(revision));
        }
    }

    @Test
    void timeThatStoodStill_staysRefusedWhenTheClockHasCaughtUp() {
        spoil(Duration.ofMinutes(2));
        try (Store store = open()) {
            store.put("new", "");
            Instant unknown = pass();
            real.advance(Duration.ofHours(1));

            assertRefused(store, unknown);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "write", "correct late"})
    void wrongStampsThatRealTimeHasPassed_stayRefusedAfterARestart(String meanwhile) throws IOException {
        Instant good = spoil(Duration.ofMinutes(2));
        Instant unknown;
        try (Store store = open()) {
            if (!meanwhile.equals("nothing")) {
                store.put("good", "");
            }
            unknown = pass();
        }
        real.advance(Duration.ofSeconds(150));
        Instant later = pass();
        try (Store store = open()) {
            if (meanwhile.equals("correct late")) {
                assertThat(StoreClock.of(store).correct()).isZero();
            }
            long revision = store.revision();
            for (int i = 0; i < 12; i++) { // Tables are merged.
                assertRefused(store, unknown);
                assertThat(store.revisionAt(good)).isEqualTo(2);
                assertThat(store.revisionAt(later)).isEqualTo(revision);
                store.put("new", "");
                store.flush();
            }
        }
    }

    @Test
    void clockThatIsSetRightWhileTheStoreRuns_isRememberedAfterARestart() throws IOException {
        error = Duration.ofHours(1);
        Instant unknown;
        try (Store store = open()) {
            store.put("spoilt", "");
            error = Duration.ZERO;
            work(store, 8);
            unknown = pass();
        }
        real.advance(Duration.ofHours(2));
        try (Store store = open()) {
            assertRefused(store, unknown);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, true", "3650, false"})
    void clockThatWasBehindAtAStart_costsNoGoodTimes(int days, boolean isSetMeanwhile) throws IOException {
        Instant good = spoil(Duration.ZERO);
        error = Duration.ofDays(-days);
        try (Store store = open()) {
            error = isSetMeanwhile ? Duration.ZERO : error;
            work(store, 2);
        }
        error = Duration.ZERO;
        try (Store store = open()) {
            assertThat(store.revisionAt(good)).isEqualTo(2);
        }
    }

    @Test
    void clockThatIsYearsAheadAtAStart_endsNoHistory() throws IOException {
        spoil(Duration.ZERO);
        error = YEARS;
        try (Store store = open()) {
            store.configure(store.settings().withRetention(new Retention.Age(Duration.ofHours(1))));
            work(store, 12);
            assertThat(store.oldestRevision()).isOne();
            real.advance(Duration.ofHours(1));
            work(store, 1);
            assertThat(store.oldestRevision()).isGreaterThan(1);
        }
    }

    /// Writes every ten seconds, and lets the background work.
    private void work(Store store, int times) throws IOException {
        for (int i = 0; i < times; i++) {
            pass();
            store.put("busy", "");
            store.flush();
        }
    }

    @Test
    void retentionByAge_countsFromTheCorrection() throws IOException {
        spoil(YEARS);
        real.advance(Duration.ofDays(2));
        long young;
        try (Store store = open()) {
            young = store.put("k", "young").revision();
            store.put("k", "younger");
            var _ = StoreClock.of(store).correct();
        }
        try (Store store = open()) {
            store.configure(store.settings().withRetention(new Retention.Age(Duration.ofHours(1))));
            for (int minutes = 10; minutes <= 90; minutes += 10) {
                real.advance(Duration.ofMinutes(10));
                store.put("other", "");
                store.flush();
                assertThat(minutes >= 60 || store.oldestRevision() <= young).isTrue();
            }
            assertThat(store.oldestRevision()).isGreaterThan(young);
        }
    }
}

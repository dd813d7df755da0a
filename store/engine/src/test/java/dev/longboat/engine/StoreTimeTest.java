package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.PointInTime;
import dev.longboat.api.Retention;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.TimeIndex;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.table.RowCursor;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.Seeds;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests reads of the past by time, and retention by age. The millisecond of each commit is
/// still known after flushes, merges, restarts
/// and trims.
final class StoreTimeTest {
    private final SimDisk disk = new SimDisk();
    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);

    @Test
    void revisionAt_isTheLastCommitUpToThatMillisecond() {
        tellRevisions();
    }

    void tellRevisions() {
        Seeds.of(StoreTimeTest.class).run(3, seed -> {
            Samples samples = new Samples(seed);
            SimDisk own = new SimDisk();
            SimClock time = new SimClock(ModelledStore.EPOCH_MILLIS);
            TreeMap<Long, Long> revisionByTime = new TreeMap<>();
            Store store = open(own, time, Retention.all());
            for (int step = 0; step < 300; step++) {
                time.advance(Duration.ofMillis(samples.below(samples.oneIn(10) ? 1500 : 30)));
                store.put(Key.of("key" + samples.below(20)), samples.bytes(samples.below(200)));
                revisionByTime.put(time.wallMillis(), store.revision());
                if (samples.oneIn(60)) {
                    store.close();
                    store = open(own, time, Retention.all());
                }
                int past = (int) (time.wallMillis() - ModelledStore.EPOCH_MILLIS);
                long asked = time.wallMillis() + 20 - samples.below(samples.oneIn(2) ? past + 50 : 300);
                var before = revisionByTime.floorEntry(asked);
                assertThat(store.revisionAt(Instant.ofEpochMilli(asked)))
                        .isEqualTo(before == null ? 1 : before.getValue());
            }
            store.close();
        });
    }

    @Test
    void age_forgetsWhatCouldNotBeSeenForSoLong() {
        forgetByAge();
    }

    void forgetByAge() {
        try (Store store = open(disk, clock, new Retention.Age(Duration.ofSeconds(30)))) {
            Key key = Key.of("key");
            for (int second = 0; second < 100; second++) {
                clock.advance(Duration.ofSeconds(1));
                for (int i = 0; i < 10; i++) {
                    store.put(key, new byte[2000]);
                }
            }
            long newest = store.revision();
            assertThat(store.oldestRevision()).isBetween(newest - 360, newest - 290);
            assertThat(store.get(key, View.at(store.oldestRevision()))).isPresent();
            assertThatThrownBy(() -> store.get(key, View.at(store.oldestRevision() - 1)))
                    .isInstanceOf(RevisionException.class);
            assertThat(disk.atRest().size()).isLessThan(5L << 20);
        }
    }

    /// This happens when a machine is resumed, or when its battery is empty (E20).
    @Test
    void clockThatIsWrongForSeconds_hasNothingForgotten_andSpoilsNoStamp() {
        try (Store store = open(disk, clock, new Retention.Age(Duration.ofDays(30)))) {
            write(store, 100);
            clock.stepWall(Duration.ofDays(3650));
            for (int second = 0; second < 3; second++) {
                clock.advance(Duration.ofSeconds(1));
                write(store, 50);
            }
            clock.stepWall(Duration.ofDays(-3650));
            write(store, 50);
            assertThat(store.oldestRevision()).isEqualTo(1);
            assertThat(newestStamp(store)).isBetween(clock.wallMillis(), clock.wallMillis() + 1000);
        }
    }

    /// A board without a battery starts in 1970 and gets the right time later (E20).
    @Test
    void clockThatJumpsAndHolds_isBelievedAfterAMinute() {
        SimClock board = new SimClock(10_000);
        try (Store store = open(disk, board, Retention.all())) {
            write(store, 1);
            board.setWallMillis(ModelledStore.EPOCH_MILLIS);
            board.advance(Duration.ofSeconds(5));
            write(store, 1);
            assertThat(newestStamp(store)).isBetween(15_000L, 16_000L);
            board.advance(Duration.ofMinutes(1));
            write(store, 1);
            assertThat(newestStamp(store)).isEqualTo(board.wallMillis());
        }
    }

    /// The age of what was written since the opening is measured by the time that has really passed
    /// (E20).
    @Test
    @Tag("ci")
    void clockThatStaysWrong_hasNothingForgottenBeforeItsAge() {
        try (Store store = open(disk, clock, new Retention.Age(Duration.ofHours(1)))) {
            write(store, 100);
            clock.stepWall(Duration.ofDays(3650));
            for (int minute = 0; minute < 59; minute++) {
                clock.advance(Duration.ofMinutes(1));
                write(store, 50);
            }
            assertThat(store.oldestRevision()).isEqualTo(1);
            clock.advance(Duration.ofMinutes(2));
            write(store, 50);
            assertThat(store.oldestRevision()).isBetween(50L, 250L);
        }
    }

    /// Only the wall clock knows how long a store was closed. It is believed once it has been
    /// steady for a minute.
    @Test
    void storeThatWasClosedForLong_forgetsOnceTheClockHasHeldForADay() {
        Retention retention = new Retention.Age(Duration.ofDays(30));
        try (Store store = open(disk, clock, retention)) {
            write(store, 100);
        }
        clock.stepWall(Duration.ofDays(31));
        try (Store store = open(disk, clock, retention)) {
            write(store, 50);
            assertThat(store.oldestRevision()).isEqualTo(1);
            clock.advance(Duration.ofDays(1));
            write(store, 50);
            assertThat(store.oldestRevision()).isEqualTo(101);
        }
    }

    /// Changes from that time have stamps that are too late, but they do not make older changes
    /// look older (E20).
    @Test
    void clockThatWasWrongWhenAStoreWasOpened_hasNothingForgottenByTheNextOpening() {
        Retention retention = new Retention.Age(Duration.ofDays(30));
        try (Store store = open(disk, clock, retention)) {
            write(store, 100);
        }
        clock.stepWall(Duration.ofDays(3650));
        try (Store store = open(disk, clock, retention)) {
            write(store, 50);
        }
        clock.stepWall(Duration.ofDays(-3650));
        try (Store store = open(disk, clock, retention)) {
            for (int minute = 0; minute < 3; minute++) {
                write(store, 50);
                assertThat(store.oldestRevision()).isEqualTo(1);
                clock.advance(Duration.ofSeconds(61));
            }
        }
    }

    /// A store that gives up old versions also gives up the times at which they were written (E8).
    @Test
    @Tag("ci")
    void indexOfTimes_ofAStoreThatKeepsNewestVersions_growsWithItsAgeByTheHour() throws IOException {
        TreeMap<Long, Long> revisionBySecond = new TreeMap<>();
        Samples samples = new Samples(3);
        try (Store store = open(disk, clock, Retention.newest())) {
            for (int write = 0; write < 1500; write++) {
                clock.advance(write % 500 == 0 ? Duration.ofDays(40) : Duration.ofSeconds(7));
                store.put(Key.of("key" + write % 20), samples.bytes(40));
                revisionBySecond.put(clock.wallMillis() / 1000, store.revision());
                long asked = clock.wallMillis() - samples.below(3_000_000) * (long) samples.below(3000);
                long known = TimeIndex.known(asked, clock.wallMillis());
                assertThat(known).isBetween(asked - 3_600_000, asked);
                var before = revisionBySecond.floorEntry(asked / 1000);
                PointInTime found = store.findRevision(Instant.ofEpochMilli(asked));
                assertThat(before == null ? 1 : before.getValue()).isBetween(found.revision(), found.revisionMax());
                assertThat(found.time().toEpochMilli()).isBetween(known, Math.max(-1, asked));
            }
            assertThat(timesKept(store)).isBetween(500, 700);
        }
    }

    /// A merge leaves out times before the horizon, but the horizon may lie within a second (E8).
    @Test
    void secondInWhichTheHorizonLies_isKnownBeforeAndAfterAMerge() {
        try (Store store = open(disk, clock, Retention.all())) {
            Instant second = Instant.ofEpochMilli(clock.wallMillis());
            write(store, 1);
            clock.advance(Duration.ofMillis(5));
            write(store, 9);
            clock.advance(Duration.ofSeconds(5));
            write(store, 1);
            store.trimTo(5);
            assertThatThrownBy(() -> store.revisionAt(second)).isInstanceOf(RevisionException.class);
            write(store, 100);
            assertThat(store.statistics().compactions()).isPositive();
            assertThatThrownBy(() -> store.revisionAt(second)).isInstanceOf(RevisionException.class);
            assertThat(store.revisionAt(second.plusMillis(5))).isEqualTo(11);
        }
    }

    @Test
    void timeBeforeTheHorizon_isRefused_butNotOneAtWhichTheHorizonWasTheNewest() {
        try (Store store = open(disk, clock, Retention.all())) {
            Instant begun = Instant.ofEpochMilli(clock.wallMillis());
            for (int i = 0; i < 3; i++) {
                write(store, 1);
                clock.advance(Duration.ofSeconds(10));
            }
            store.trimTo(3);

            assertThatThrownBy(() -> store.revisionAt(begun.plusSeconds(5)))
                    .isInstanceOfSatisfying(RevisionException.class, refusal -> {
                        assertThat(refusal.reason()).isEqualTo(RevisionException.Reason.TRIMMED);
                        assertThat(refusal.limit()).isEqualTo(3);
                    });
            assertThat(store.revisionAt(begun.plusSeconds(15))).isEqualTo(3);
        }
    }

    private static int timesKept(Store store) throws IOException {
        int times = 0;
        TableSet set = store.parts.state().hold();
        try (RowCursor rows = set.cursor()) {
            for (rows.seekFirst(); rows.valid(); rows.next()) {
                times += TimeIndex.isKey(rows.key()) ? 1 : 0;
            }
        } finally {
            set.release();
        }
        return times;
    }

    private static void write(Store store, int times) {
        for (int i = 0; i < times; i++) {
            store.put(Key.of("key"), new byte[i]);
        }
    }

    private static long newestStamp(Store store) {
        return store.get(Key.of("key")).orElseThrow().version().stampMs();
    }

    private static Store open(SimDisk on, SimClock time, Retention retention) {
        return Store.open(
                new StorePorts(on, time, new SimRandomness(7), false),
                StoreOptions.tiny().toBuilder().retention(retention).build());
    }
}

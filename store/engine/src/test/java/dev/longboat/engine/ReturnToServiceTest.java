package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Ballast;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// When a small disk is full of values, it is enough to remove some of them: the store frees their
/// space and accepts new values by itself. This also holds when a segment is at least as large as
/// the disk, when the memtable would otherwise never be flushed, and when most of each segment is
/// live.
final class ReturnToServiceTest {
    private static final int VALUE_BYTES = 3000;
    private static final int BALLAST_BYTES = 128 << 10;
    private static final int CALLS_MAX = 12;

    private final SimDisk disk = new SimDisk();
    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);

    /// The sizes of segments and memtables in a store.
    enum Layout {
        SMALL_SEGMENTS(64 << 10, 12),
        SMALL_SEGMENTS_AND_ONE_MEMTABLE(64 << 10, 100_000),
        LARGE_SEGMENTS(128 << 10, 12),
        LARGE_SEGMENTS_AND_ONE_MEMTABLE(128 << 10, 100_000),
        ONE_SEGMENT(8 << 20, 12),
        ONE_SEGMENT_AND_ONE_MEMTABLE(8 << 20, 100_000);

        private final int segmentBytes;
        private final int rows;

        Layout(int segmentBytes, int rows) {
            this.segmentBytes = segmentBytes;
            this.rows = rows;
        }

        StoreOptions options(Retention retention) {
            return StoreWorkload.OPTIONS.toBuilder()
                    .segmentBytes(segmentBytes)
                    .frameBytesMax(32 << 10)
                    .extentBytes(16 << 10)
                    .memtableRowsMax(rows)
                    .replayBytesMax(1L << 30)
                    .ballastBytes(BALLAST_BYTES)
                    .retention(retention)
                    .build();
        }

        /// Whether the test removes a key. It removes so many that the rest of a segment can be
        /// moved within the space of the ballast.
        boolean goes(int i) {
            return segmentBytes > BALLAST_BYTES ? i % 32 != 0 : segmentBytes == BALLAST_BYTES ? i % 4 != 0 : i % 2 == 0;
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("ci")
    void keysThatAreDeleted_makeRoom_whereTheNewestVersionsAreKept(Layout layout) {
        disk.capacityBytes(1 << 20);
        try (Store store = open(layout.options(Retention.newest()))) {
            int keys = fillWithKeys(store);
            takeAway(layout, keys, i -> callUntilTaken(store, () -> store.delete(key(i))));
            assertReturns(store);
            assertRest(store, keys, i -> !layout.goes(i));
        }
        disk.requireAllClosed();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("ci")
    void purgedKeys_makeRoom(Layout layout) {
        disk.capacityBytes(1 << 20);
        try (Store store = open(layout.options(Retention.all()))) {
            int keys = fillWithKeys(store);
            takeAway(layout, keys, i -> store.commit(Transaction.of(new Operation.Purge(KeyRange.only(key(i))))));
            assertReturns(store);
            assertRest(store, keys, i -> !layout.goes(i));
        }
    }

    @ParameterizedTest
    @EnumSource
    void trimmedHistory_makesRoom(Layout layout) {
        disk.capacityBytes(1 << 20);
        try (Store store = open(layout.options(Retention.all()))) {
            overwrite(store);
            store.commit(Transaction.of(new Operation.Trim(KeyRange.all(), 1)));
            assertReturns(store);
            assertRest(store, 10, _ -> true);
        }
    }

    @ParameterizedTest
    @EnumSource
    void historyUpToARevision_makesRoom(Layout layout) {
        disk.capacityBytes(1 << 20);
        try (Store store = open(layout.options(Retention.all()))) {
            overwrite(store);
            store.trimTo(store.revision());
            assertReturns(store);
            assertRest(store, 10, _ -> true);
        }
    }

    /// This writes ten times as much as the disk can hold.
    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void overwrittenValues_makeRoomAgainAndAgain_alsoAfterARestart(Layout layout) {
        disk.capacityBytes(1 << 20);
        for (int run = 0; run < 2; run++) {
            try (Store store = open(layout.options(Retention.newest()))) {
                for (int i = 0; i < 1800; i++) {
                    int number = i % 10;
                    callUntilTaken(store, () -> store.put(key(number), value(number)));
                }
                assertRest(store, 10, _ -> true);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("ci")
    void quota_isMetAgain_whenKeysAreDeleted(Layout layout) {
        StoreOptions options = layout.options(Retention.newest()).toBuilder()
                .quotaBytes(600_000)
                .build();
        try (Store store = open(options)) {
            int keys = fillWithKeys(store);
            assertThat(store.statistics().space().alarm()).isEqualTo(SpaceStatistics.Alarm.OVER_QUOTA);
            takeAway(layout, keys, i -> callUntilTaken(store, () -> store.delete(key(i))));
            assertReturns(store);
            assertRest(store, keys, i -> !layout.goes(i));
        }
    }

    /// The store's own threads do all the work, and no call is made while they do it.
    @Tag("long")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = ".*SEGMENTS.*")
    void threads_giveRoomBack_whileNobodyCalls(Layout layout) throws Exception {
        disk.capacityBytes(8 << 20);
        StorePorts ports = new StorePorts(disk, Clock.system(), new SimRandomness(7), true);
        StoreOptions large = layout.options(Retention.newest()).toBuilder()
                .segmentBytes(8 * layout.segmentBytes)
                .frameBytesMax(256 << 10)
                .extentBytes(128 << 10)
                .tableBytesMax(32 << 10)
                .ballastBytes(8 * BALLAST_BYTES)
                .build();
        try (Store store = Store.open(ports, large)) {
            int keys = fillWithKeys(store);
            takeAway(layout, keys, i -> deleteOnceThereIsRoom(store, key(i)));
            for (int tries = 0; !disk.atRest().files().contains(Ballast.NAME); tries++) {
                assertThat(tries).describedAs("%s", store.statistics()).isLessThan(5_000);
                Thread.sleep(2); // the ballast on the disk is the condition
            }
            // The ballast has its name a moment before the guard knows.
            for (int tries = 0; store.statistics().space().alarm() != SpaceStatistics.Alarm.NONE; tries++) {
                assertThat(tries).isLessThan(5_000);
                Thread.sleep(2); // the alarm is the condition
            }
            store.put(Key.of("new"), new byte[VALUE_BYTES]);
            assertThat(store.failure()).isNotDone();
        }
        disk.requireAllClosed();
    }

    /// Deletes a key, and tries again when deletes come faster than space is freed.
    private static void deleteOnceThereIsRoom(Store store, Key key) {
        for (int tries = 0; tries < 5_000; tries++) {
            try {
                assertThat(store.delete(key)).isTrue();
                return;
            } catch (ResourceExhaustedException _) {
                LockSupport.parkNanos(2_000_000);
            }
        }
        throw new AssertionError("never any room for a delete: " + store.statistics());
    }

    private Store open(StoreOptions options) {
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options);
    }

    /// @return how many keys were accepted before one was refused
    private static int fillWithKeys(Store store) {
        for (int i = 0; i < 5000; i++) {
            int number = i;
            ResourceExhaustedException refusal =
                    catchThrowableOfType(ResourceExhaustedException.class, () -> store.put(key(number), value(number)));
            if (refusal != null) {
                assertThat(i).isGreaterThan(100);
                return i;
            }
        }
        throw new AssertionError("the disk is never full");
    }

    private static void takeAway(Layout layout, int keys, IntConsumer way) {
        IntStream.range(0, keys).filter(layout::goes).forEach(way);
    }

    private static void overwrite(Store store) {
        List<ResourceExhaustedException> refusals = new ArrayList<>();
        for (int i = 0; refusals.isEmpty() && i < 1000; i++) {
            int number = i % 10;
            ResourceExhaustedException refusal =
                    catchThrowableOfType(ResourceExhaustedException.class, () -> store.put(key(number), value(number)));
            if (refusal != null) {
                refusals.add(refusal);
            }
        }
        assertThat(refusals).hasSize(1);
    }

    private void assertReturns(Store store) {
        callUntilTaken(store, () -> store.put(Key.of("new"), new byte[VALUE_BYTES]));
        assertThat(store.statistics().space().alarm()).isEqualTo(SpaceStatistics.Alarm.NONE);
        assertThat(store.failure()).isNotDone();
    }

    /// Repeats a call until it is accepted, while nothing but time passes in between.
    private void callUntilTaken(Store store, Runnable call) {
        ResourceExhaustedException refusal = null;
        for (int calls = 0; calls < CALLS_MAX; calls++) {
            refusal = catchThrowableOfType(ResourceExhaustedException.class, call::run);
            if (refusal == null) {
                return;
            }
            clock.advance(Duration.ofSeconds(10));
        }
        throw new AssertionError(store.statistics().toString(), refusal);
    }

    private static void assertRest(Store store, int keys, IntPredicate lives) {
        for (int i = 0; i < keys; i++) {
            if (lives.test(i)) {
                assertThat(store.get(key(i)).orElseThrow().value().bytes()).isEqualTo(value(i));
            } else {
                assertThat(store.get(key(i))).isEmpty();
            }
        }
    }

    private static Key key(int i) {
        return Key.of("key" + i);
    }

    private static byte[] value(int i) {
        byte[] value = new byte[VALUE_BYTES];
        Arrays.fill(value, (byte) i);
        return value;
    }
}

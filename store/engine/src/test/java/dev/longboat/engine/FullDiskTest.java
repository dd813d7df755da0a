package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.api.Condition;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Ballast;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.CallListener;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a full disk. New values are refused, and everything else goes on in the room that the
/// ballast held: reads, deletes, purges, trims, flushes, merges, edits of the manifest, and a
/// restart. When there is room again, the ballast is made anew and new values are accepted, without
/// any command.
final class FullDiskTest {
    private static final int BALLAST_BYTES = 512 << 10;
    private static final StoreOptions OPTIONS = StoreWorkload.OPTIONS.toBuilder()
            .ballastBytes(BALLAST_BYTES)
            .memtableRowsMax(12)
            .build();
    private static final long CAPACITY = 1 << 20;
    private static final int KEYS = 40;

    private final SimDisk disk = new SimDisk();

    @Test
    void fullDisk_refusesNewValues_namingTheNumbers_andTakesThemWhenThereIsRoom() {
        disk.capacityBytes(CAPACITY);
        try (Store store = open()) {
            ResourceExhaustedException refusal = fill(store);
            assertThat(refusal.reason()).isEqualTo(ResourceExhaustedException.Reason.DISK_FULL);
            long needed = BALLAST_BYTES * 3 / 2;
            assertThat(refusal)
                    .hasMessageContaining(
                            "until " + Math.ceilDiv(needed - refusal.actual(), 1024) + " KiB more are free");
            assertThat(store.statistics().space().alarm()).isEqualTo(SpaceStatistics.Alarm.DISK_FULL);
            assertThat(store.statistics().space().ballastBytes()).isZero();
            assertThat(disk.atRest().files()).doesNotContain(Ballast.NAME);

            disk.capacityBytes(CAPACITY + BALLAST_BYTES / 4);
            assertThatThrownBy(() -> put(store, 0)).isInstanceOf(ResourceExhaustedException.class);
            disk.capacityBytes(CAPACITY + BALLAST_BYTES);
            put(store, 0);
            SpaceStatistics space = store.statistics().space();
            assertThat(space.alarm()).isEqualTo(SpaceStatistics.Alarm.NONE);
            assertThat(space.ballastBytes()).isEqualTo(BALLAST_BYTES);
            assertThat(disk.atRest().bytes(Ballast.NAME)).hasSize(BALLAST_BYTES);
        }
    }

    @Test
    void uploadUnderWay_isToldOfAFullDisk_withoutSendingAPiece() {
        disk.capacityBytes(CAPACITY);
        try (Store store = open();
                Upload upload = store.upload()) {
            assertThat(upload.refusal()).isEmpty();

            fill(store);

            assertThat(upload.refusal())
                    .get()
                    .isInstanceOfSatisfying(
                            ResourceExhaustedException.class,
                            it -> assertThat(it.reason()).isEqualTo(ResourceExhaustedException.Reason.DISK_FULL));
        }
    }

    @Test
    void fullDisk_letsEverythingElseGoOn() {
        disk.capacityBytes(CAPACITY);
        try (Store store = open()) {
            fill(store);
            List<String> tables = tables();
            long revision = store.revision();
            for (int i = 0; i < KEYS; i++) {
                Key key = key(i);
                byte[] value = store.get(key).orElseThrow().value().bytes();
                assertThat(value).hasSize(3000);
                switch (i % 4) {
                    case 0 -> assertThat(store.delete(key)).isTrue();
                    case 1 -> commit(store, new Operation.Purge(KeyRange.only(key)));
                    case 2 -> commit(store, new Operation.Trim(KeyRange.only(key), 1));
                    default -> commit(store, new Operation.Erase(key, oldest(store, key)));
                }
                assertThatThrownBy(() -> put(store, 1)).isInstanceOf(ResourceExhaustedException.class);
                assertThatThrownBy(() -> store.upload()
                                .append(ByteBuffer.allocate(OPTIONS.extentBytes()))
                                .join())
                        .hasCauseInstanceOf(ResourceExhaustedException.class);
                assertThat(store.get(key).isPresent()).isEqualTo(i % 4 > 1);
            }
            assertThat(store.revision()).isEqualTo(revision + KEYS);
            assertThat(tables())
                    .describedAs("tables, flushed and merged while the disk was full")
                    .isNotEqualTo(tables);
            assertThat(store.failure()).isNotDone();
        }
    }

    /// The first expiry also stores the name of its author.
    @Test
    void fullDisk_letsAKeyExpire() {
        disk.capacityBytes(CAPACITY);
        SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
        try (Store store = Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), OPTIONS)) {
            store.put("session", "", Duration.ofSeconds(1));
            fill(store);
            clock.advance(Duration.ofSeconds(2));
            store.core().parts().lessor().step();

            KeyEvent end = store.history(HistoryQuery.of("session")).events().getFirst();
            assertThat(end instanceof KeyEvent.Deleted deleted && deleted.isExpiry())
                    .isTrue();
        }
    }

    /// The rows of removals and deletes would fill the room that a flush and a merge need to free
    /// space.
    @Test
    void removalsAndDeletes_stopWhileThereIsNoRoomForAMerge() {
        disk.capacityBytes(CAPACITY);
        try (Store store = open()) {
            fill(store);
            Transaction purge = Transaction.of(new Operation.Purge(KeyRange.only(key(1))));
            long free = store.statistics().space().freeBytes();
            disk.capacityBytes(CAPACITY - free + BALLAST_BYTES / 8);
            assertThatThrownBy(() -> store.commit(purge)).hasMessageContaining("try again a moment later");
            assertThatThrownBy(() -> store.delete(key(2))).hasMessageContaining("try again a moment later");
            assertThat(store.get(key(1))).isPresent();

            disk.capacityBytes(CAPACITY);
            assertThat(store.commit(purge).changed()).isTrue();
            assertThat(store.delete(key(2))).isTrue();
        }
    }

    /// A revert is judged like a transaction. One that puts nothing needs as little room as deletes
    /// do.
    @Test
    void fullDisk_letsARevertThrough_thatOnlyDeletes() {
        disk.capacityBytes(CAPACITY);
        try (Store store = open()) {
            long before = store.revision();
            fill(store);
            long changed = store.revision();
            store.delete(key(1));
            assertThatThrownBy(() -> store.revert(KeyRange.all(), changed))
                    .isInstanceOf(ResourceExhaustedException.class);

            assertThat(store.revert(KeyRange.all(), before).deleted()).isEqualTo(KEYS - 1);
            assertThat(store.statistics().keys()).isZero();
        }
    }

    /// A transaction is judged by what it does, not by what it might have done.
    @Test
    void fullDisk_letsATransactionThrough_whoseChosenSideBringsNoValue() {
        disk.capacityBytes(CAPACITY);
        try (Store store = open()) {
            fill(store);
            Transaction deletesOrPuts = new Transaction(
                    List.of(Condition.on(key(1)).exists()),
                    List.of(new Operation.Delete(KeyRange.only(key(1)))),
                    List.of(new Operation.Put(key(1), NewValue.of(new byte[10]))));
            assertThat(store.commit(deletesOrPuts).changed()).isTrue();
            assertThatThrownBy(() -> store.commit(deletesOrPuts)).isInstanceOf(ResourceExhaustedException.class);
        }
    }

    @Test
    void restartOnAFullDisk_givesTheBallastUp_andGoesOnRefusing() {
        disk.capacityBytes(CAPACITY);
        try (Store store = open()) {
            for (int i = 0; i < KEYS; i++) {
                put(store, i);
            }
        }
        disk.capacityBytes(0);
        long free = disk.atRest().bytes(Ballast.NAME).length;
        disk.capacityBytes(used(disk));
        assertThat(free).isEqualTo(BALLAST_BYTES);
        try (Store store = open()) {
            assertThat(disk.atRest().files()).doesNotContain(Ballast.NAME);
            assertThatThrownBy(() -> put(store, 1)).isInstanceOf(ResourceExhaustedException.class);
            for (int i = 0; i < KEYS; i++) {
                assertThat(store.delete(key(i))).isTrue();
            }
        }
        try (Store store = open()) {
            assertThat(store.statistics().keys()).isZero();
            assertThatThrownBy(() -> put(store, 1)).isInstanceOf(ResourceExhaustedException.class);
            disk.capacityBytes(4 * CAPACITY);
            put(store, 1);
        }
        disk.requireAllClosed();
    }

    /// The ballast may be impossible to make, for example on a disk that takes no file of this
    /// size. No promise of the store depends on it.
    @Test
    void ballastThatCannotBeMade_failsNothing_andIsTriedAgainLater() {
        SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
        disk.plan(Fault.nth(CallKind.WRITE, 1, FaultEffect.inputOutput())
                .under(Ballast.NAME)
                .forGood());
        try (Store store = Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), OPTIONS)) {
            for (int i = 0; i < KEYS; i++) {
                put(store, i);
            }
            SpaceStatistics space = store.statistics().space();
            assertThat(space.alarm()).isEqualTo(SpaceStatistics.Alarm.NONE);
            assertThat(space.ballastBytes()).isZero();
            assertThat(disk.atRest().files()).noneMatch(name -> name.startsWith(Ballast.NAME));
            disk.clearFaults();
            put(store, 1);
            assertThat(disk.atRest().files()).doesNotContain(Ballast.NAME);
            clock.advance(Duration.ofMinutes(1));
            put(store, 2);
            assertThat(store.statistics().space().ballastBytes()).isEqualTo(BALLAST_BYTES);
            assertThat(store.failure()).isNotDone();
        }
    }

    @Test
    void withoutBallast_fullDiskRefusesWhatDoesNotFit_andNothingElse() {
        disk.capacityBytes(CAPACITY);
        try (Store store = open(OPTIONS.toBuilder().ballastBytes(0).build())) {
            ResourceExhaustedException refusal = fill(store);
            assertThat(refusal).hasMessageContaining("disk is full");
            assertThat(store.get(key(0))).isPresent();
            disk.capacityBytes(2 * CAPACITY);
            put(store, 0);
        }
    }

    /// No file can grow from a certain call on, with or without a ballast. Later, files can grow
    /// again.
    @Test
    @Tag("ci")
    void diskThatTakesNothingMore_fromAnyCallOn_losesNothing_andServiceReturns() throws IOException {
        int stride = Effort.of(7, 1);
        int refused = 0;
        for (CallKind kind : List.of(CallKind.WRITE, CallKind.CREATE, CallKind.SYNC_DIRECTORY)) {
            for (long nth = 1; nth < 130; nth += stride * (kind == CallKind.WRITE ? 2L : 7L)) {
                SimDisk full = new SimDisk();
                StorePromises promises = new StorePromises();
                StoreWorkload workload = new StoreWorkload(full, promises, nth);
                workload.run(3);
                full.plan(Fault.nth(kind, nth, new FaultEffect.Delay(() -> full.capacityBytes(0))));
                workload.run(40);
                refused += workload.exhausted();
                assertThat(workload.failed()).describedAs("stores that failed").isZero();
                full.clearFaults();
                full.capacityBytes(4 << 20);
                int before = workload.exhausted();
                workload.passTime();
                workload.run(20);
                assertThat(workload.exhausted()).isEqualTo(before);
                workload.close();
                String state = kind + " " + nth;
                new StoreCrashes(promises, StoreBug.NONE::disk, nth, Integer.MAX_VALUE)
                        .recover(full.crash(CrashChoice.dropAll()), () -> state);
            }
        }
        assertThat(refused).isGreaterThan(Effort.of(10, 150));
    }

    /// Cuts the power at every call while the ballast is made, given up and made again. There is
    /// more room after each cut, because the proof writes to the store that it has recovered.
    @ParameterizedTest
    @ValueSource(longs = {2, 3, 4})
    @Tag("ci")
    void powerCutOnAFullDisk_losesNothingAcknowledged(long seed) throws IOException {
        int capacity = 100_000;
        SimDisk full = new SimDisk();
        full.capacityBytes(capacity);
        StorePromises promises = new StorePromises();
        StoreCrashes crashes = new StoreCrashes(promises, StoreBug.NONE::disk, seed, Integer.MAX_VALUE);
        List<Boolean> held = new ArrayList<>();
        int[] states = new int[1];
        int stride = Effort.of(7, 1);
        CallListener cuts = CallListener.everyNth(stride, point -> {
            List<CrashChoice> choices = point.disk().pendingUnits() == 0
                    ? List.of(CrashChoice.dropAll())
                    : List.of(CrashChoice.dropAll(), CrashChoice.keepAll(), CrashChoice.random(states[0]));
            for (CrashChoice choice : choices) {
                SimDisk left = point.disk().crash(choice);
                left.capacityBytes(states[0] % 2 == 0 ? 2 << 20 : used(left) + 120_000);
                states[0]++;
                crashes.recover(left, () -> point + ", " + choice);
            }
        });
        full.onEveryCall(point -> {
            boolean now = full.atRest().files().contains(Ballast.NAME);
            if (held.isEmpty() || held.getLast() != now) {
                held.add(now);
            }
            cuts.reached(point);
        });
        StoreWorkload workload = new StoreWorkload(full, promises, seed);
        for (int steps = 0; workload.exhausted() == 0; steps++) {
            assertThat(steps).describedAs("steps until a call is refused").isLessThan(400);
            workload.run(1);
        }
        workload.run(15);
        full.capacityBytes(1 << 20);
        workload.passTime();
        workload.run(10);
        workload.close();
        full.rethrowListenerFailure();
        assertThat(held).describedAs("whether the ballast was there").containsSubsequence(false, true, false, true);
        assertThat(states[0]).isGreaterThan(400 / stride);
    }

    @Test
    void threadsOnAFullDisk_areRefused_andServedAgain() throws Exception {
        disk.capacityBytes(CAPACITY);
        StorePorts ports = new StorePorts(disk, dev.longboat.disk.Clock.system(), new SimRandomness(7), true);
        try (Store store = Store.open(ports, OPTIONS)) {
            // A merge that runs meanwhile holds the values twice, so the disk may be full early.
            fill(store, 1);
            for (int i = 0; i < KEYS; i++) {
                assertThat(store.delete(key(i))).isTrue();
            }
            disk.capacityBytes(8 * CAPACITY);
            for (int tries = 0; store.statistics().space().alarm() != SpaceStatistics.Alarm.NONE; tries++) {
                assertThat(tries).isLessThan(10_000);
                Thread.sleep(1); // The loop waits for the end of the alarm.
            }
            put(store, 1);
            assertThat(store.failure()).isNotDone();
        }
        disk.requireAllClosed();
    }

    private List<String> tables() {
        return disk.atRest().files().stream()
                .filter(name -> name.startsWith("tables/"))
                .toList();
    }

    private static long used(SimDisk disk) {
        return disk.atRest().files().stream()
                .mapToLong(name -> disk.atRest().bytes(name).length)
                .sum();
    }

    private Store open() {
        return open(OPTIONS);
    }

    private Store open(StoreOptions options) {
        return Store.open(
                new StorePorts(disk, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(7), false), options);
    }

    private static ResourceExhaustedException fill(Store store) {
        return fill(store, 2);
    }

    /// Puts values until there is no more room, and returns the refusal.
    ///
    /// @param versionsMin how many versions of each key must fit
    private static ResourceExhaustedException fill(Store store, int versionsMin) {
        for (int i = 0; i < 1000; i++) {
            int number = i % KEYS;
            ResourceExhaustedException refusal =
                    catchThrowableOfType(ResourceExhaustedException.class, () -> put(store, number));
            if (refusal != null) {
                assertThat(i).isGreaterThan(versionsMin * KEYS);
                return refusal;
            }
        }
        throw new AssertionError("the disk is never full");
    }

    private static Key key(int i) {
        return Key.of("key" + i);
    }

    private static void put(Store store, int i) {
        store.put(key(i), new byte[3000]);
    }

    private static void commit(Store store, Operation operation) {
        assertThat(store.commit(Transaction.of(operation)).changed()).isTrue();
    }

    private static long oldest(Store store, Key key) {
        try (Snapshot snapshot = store.snapshot()) {
            return snapshot.get(key).orElseThrow().version().createRevision();
        }
    }
}

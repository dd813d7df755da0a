package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.shared.PurgeMark;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.space.LiveBytes;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.Seeds;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A store gives its space back. What is overwritten, purged or trimmed leaves the disk, and
/// everything that can be seen stays (E9). The sizes are those of all files on a simulated disk.
@Tag("ci")
final class StoreSpaceTest {
    private static final int KEYS = 400;
    private static final int OVERWRITES = Effort.of(5, 20);

    /// Makes segments, tables and memtables so small that a few keys need many of them.
    private static final StoreOptions OPTIONS = StoreOptions.builder()
            .memoryBytes(8L << 20)
            .segmentBytes(256 << 10)
            .frameBytesMax(64 << 10)
            .zeroAheadBytes(0)
            .ballastBytes(0)
            .inlineValueBytesMax(64)
            .extentBytes(32 << 10)
            .memtableRowsMax(40)
            .replayBytesMax(128 << 10)
            .mergeFanIn(3)
            .tableBytesMax(8 << 10)
            .retention(Retention.newest())
            .build();

    @Test
    void overwriting_keepsTheDirectoryNearWhatLives() {
        Seeds.of(StoreSpaceTest.class).run(2, seed -> {
            Samples samples = new Samples(seed);
            SimDisk disk = new SimDisk();
            double worst = 0;
            try (Store store = open(disk, OPTIONS)) {
                long live = 0;
                for (int i = 0; i < KEYS; i++) {
                    store.put(key(i), samples.bytes(6000));
                    live += 6000 + key(i).size();
                }
                for (int i = 0; i < OVERWRITES * KEYS; i++) {
                    store.put(key(samples.below(KEYS)), samples.bytes(6000));
                    if (i > KEYS && i % 50 == 0) {
                        worst = Math.max(worst, (double) bytes(disk) / live);
                    }
                }
            }
            System.out.printf("seed %d: at most %.2f times what lives%n", seed, worst);
            assertThat(worst).isLessThan(2.0);
        });
    }

    @Test
    void purgedAndTrimmed_leavesTheDisk() {
        Seeds.of(StoreSpaceTest.class).run(2, seed -> {
            Samples samples = new Samples(seed);
            SimDisk disk = new SimDisk();
            StoreOptions keepAll =
                    OPTIONS.toBuilder().retention(Retention.all()).build();
            try (Store store = open(disk, keepAll)) {
                for (int i = 0; i < 4 * KEYS; i++) {
                    store.put(key(i % KEYS), samples.bytes(5000));
                }
                long whole = bytes(disk);
                store.trimTo(store.revision());
                settle(store);
                long trimmed = bytes(disk);
                assertThat(trimmed).isLessThan(whole / 2);
                for (int i = 0; i < KEYS; i++) {
                    assertThat(store.get(key(i))).isPresent();
                }
                store.commit(Transaction.of(new Operation.Purge(KeyRange.all())));
                settle(store);
                assertThat(bytes(disk)).isLessThan(whole / 5);
                assertThat(store.put(key(3), new byte[1]).ordinal()).isEqualTo(5);
            }
            try (Store store = open(disk, keepAll)) {
                assertThat(store.snapshot().count(KeyRange.prefix("key".getBytes(StandardCharsets.UTF_8))))
                        .isEqualTo(1);
                assertThat(store.put(key(4), new byte[1]).ordinal()).isEqualTo(5);
            }
        });
    }

    /// The purge is the last write, so no flush would come for it. The thread that merges must
    /// notice it by itself.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void purge_freesItsRoom_beforeAPutMustBeRefused(boolean byQuota) throws IOException {
        SimDisk disk = new SimDisk();
        StoreOptions.Builder options = OPTIONS.toBuilder().ballastBytes(1 << 20);
        long whole;
        try (Store store = open(disk, options.build())) {
            for (int i = 0; i < 30; i++) {
                store.put(key(i), new byte[400_000]);
            }
            whole = store.statistics().space().usedBytes();
        }
        options.quotaBytes(byQuota ? whole + whole / 25 : 0);
        leaveFree(disk, byQuota ? whole : 1 << 20);

        try (Store store = openWithThreads(disk, options.build())) {
            store.commit(Transaction.of(new Operation.Purge(KeyRange.all())));

            assertThat(store.statistics().space().alarm()).isEqualTo(SpaceStatistics.Alarm.NONE);
            await().until(() -> store.statistics().space().usedBytes() < whole / 4);
        }
    }

    /// A new segment has a zeroed part, and a replica would keep the old one for its backlog.
    @Test
    void tinyPurgeWithoutAVacuum_onANearlyFullDisk_beginsNoSegment() throws IOException {
        SimDisk disk = new SimDisk();
        StoreOptions options = OPTIONS.toBuilder().ballastBytes(256 << 10).build();
        disk.capacityBytes(600 << 10);
        try (Store store = openWithThreads(disk, options)) {
            store.put("key", "value");
            List<String> segments = disk.list("journal");

            store.commit(PurgeMark.omittedFrom(Transaction.of(new Operation.Purge(KeyRange.all())), Key.of("key")));
            await().until(() -> store.statistics().tables() > 0);

            assertThat(store.statistics().space().alarm()).isEqualTo(SpaceStatistics.Alarm.NONE);
            assertThat(disk.list("journal")).isEqualTo(segments);
        }
    }

    /// The flush was due anyway. A merge of all rows would fit, but a backup would keep its inputs.
    @Test
    void tinyPurge_inATightStoreOfSmallValues_rewritesNothing() throws IOException {
        SimDisk disk = new SimDisk();
        StoreOptions options = OPTIONS.toBuilder()
                .memtableRowsMax(100)
                .mergeFanIn(64)
                .ballastBytes(1 << 20)
                .build();
        try (Store store = open(disk, options)) {
            for (int i = 0; i < 500; i++) {
                store.put(key(i), new byte[60]);
            }
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(key(0)))));
            List<String> tables = disk.list("tables");
            for (int i = 500; i < 650; i++) {
                leaveFree(disk, 300 << 10);
                store.put(key(i), new byte[60]);
            }

            assertThat(disk.list("tables")).containsAll(tables).hasSizeGreaterThan(tables.size());
        }
    }

    /// The purge leaves one segment sparse. Moving its values would exceed the quota.
    @Test
    void movesOfValues_doNotTakeAStoreOverItsQuota() {
        SimDisk disk = new SimDisk();
        StoreOptions.Builder options = OPTIONS.toBuilder().segmentBytes(1 << 20);
        long whole = fill(disk, options.build(), 250, 100_000, i -> i < 6);
        options.quotaBytes(whole + (250 << 10)).memtableRowsMax(1).mergeFanIn(2);

        try (Store store = open(disk, options.build())) {
            store.commit(Transaction.of(new Operation.Purge(KeyRange.prefix("gone/"))));
            for (int i = 0; i < 4; i++) {
                store.put("key", "value");
            }

            assertThat(store.statistics().space().alarm()).isEqualTo(SpaceStatistics.Alarm.NONE);
        }
    }

    /// The upload stands for whatever takes room for a while, such as the old files of a reader.
    @Test
    void storeThatHasExceededItsQuotaForAWhile_takesPutsAgain_whenItIsBackBelow() {
        SimDisk disk = new SimDisk();
        long whole;
        try (Store store = open(disk, OPTIONS)) {
            for (int i = 0; i < 100; i++) {
                store.put(key(i), new byte[200_000]);
            }
            whole = store.statistics().space().usedBytes();
        }
        StoreOptions options =
                OPTIONS.toBuilder().quotaBytes(whole + whole / 100).build();

        try (Store store = openWithThreads(disk, options)) {
            try (Upload upload = store.upload()) {
                while (upload.refusal().isEmpty()) {
                    var _ = upload.append(ByteBuffer.allocate(32 << 10))
                            .exceptionally(_ -> null)
                            .join();
                }
            }

            await().until(() -> store.statistics().space().alarm() == SpaceStatistics.Alarm.NONE);
            store.put("key", "value");
        }
    }

    @Test
    void segmentThatIsBeingSealed_countsOnce() {
        SimDisk disk = new SimDisk();
        StoreOptions options = OPTIONS.toBuilder()
                .replayBytesMax(1 << 30)
                .memtableRowsMax(1 << 20)
                .build();
        try (Store store = openWithThreads(disk, options)) {
            CompletableFuture<Void> writing = CompletableFuture.runAsync(
                    () -> IntStream.range(0, 1000).forEach(i -> store.put(key(i), new byte[30_000])));
            LiveBytes live = new LiveBytes(store.parts.manifest(), store.parts.journal());
            long most = 0;
            long surplus = 0;
            while (!writing.isDone()) {
                most = Math.max(most, live.getAsLong());
                surplus = Math.max(surplus, most - live.getAsLong());
            }

            assertThat(writing).isCompleted();
            assertThat(surplus).isLessThan(options.segmentBytes() / 2);
        }
    }

    @Test
    void valuesThatAReaderWouldKeep_areNotMoved_whileSpaceIsTight() {
        SimDisk disk = new SimDisk();
        StoreOptions.Builder options = OPTIONS.toBuilder().segmentBytes(1 << 20);
        long whole = fill(disk, options.build(), 250, 100_000, i -> i < 6);
        options.quotaBytes(whole + whole / 25).memtableRowsMax(1).mergeFanIn(2);

        try (Store store = open(disk, options.build());
                Snapshot _ = store.snapshot()) {
            store.commit(Transaction.of(new Operation.Purge(KeyRange.prefix("gone/"))));
            for (int i = 0; i < 4; i++) {
                store.put("key", "value");
            }

            assertThat(store.statistics().space().usedBytes()).isLessThan(whole + 200_000);
        }
    }

    /// Each segment keeps a value that lives, so only moves give its room back.
    @Test
    void segmentsThatAreNewerThanAReader_areCollected_whileSpaceIsTight() throws IOException {
        SimDisk disk = new SimDisk();
        try (Store store = open(disk, OPTIONS.toBuilder().ballastBytes(8 << 20).build())) {
            for (int i = 0; i < 50; i++) {
                store.put(Key.of("old/" + i), new byte[10]);
            }
            leaveFree(disk, 10 << 20);

            try (Snapshot _ = store.snapshot()) {
                for (int i = 0; i < 600; i++) {
                    store.put(key(i % 8 == 0 ? i : 1), new byte[20_000]);
                    assertThat(store.statistics().space().freeBytes()).isGreaterThan(3 << 20);
                }
            }
        }
    }

    /// Some reader always has old tables that refer to the sparse segments.
    @Test
    void readersThatTakeTurns_doNotStarveTheMoves_whileSpaceIsTight() throws IOException {
        SimDisk disk = new SimDisk();
        Deque<Snapshot> readers = new ArrayDeque<>();
        try (Store store = open(disk, OPTIONS.toBuilder().ballastBytes(8 << 20).build())) {
            leaveFree(disk, 10 << 20);
            for (int i = 0; i < 600; i++) {
                store.put(key(i % 8 == 0 ? i : 1), new byte[20_000]);
                readers.addLast(store.snapshot());
                if (readers.size() > 30) {
                    readers.removeFirst().close();
                }
                assertThat(store.statistics().space().freeBytes()).isGreaterThan(3 << 20);
            }
            readers.forEach(Snapshot::close);
        }
    }

    /// Each of these moves is small, but together they would take half of the room.
    @Test
    void manySmallMoves_outOfSegmentsThatAReaderKeeps_takeLittleRoom() {
        SimDisk disk = new SimDisk();
        StoreOptions.Builder options = OPTIONS.toBuilder().segmentBytes(1 << 20);
        long whole = fill(disk, options.build(), 600, 50_000, i -> i < 300 && i % 20 != 0);
        options.quotaBytes(whole + whole / 25).memtableRowsMax(1).mergeFanIn(2);

        try (Store store = open(disk, options.build());
                Snapshot _ = store.snapshot()) {
            store.sweep(KeyRange.prefix("gone/"), new Sweep.Purge());
            for (int i = 0; i < 4; i++) {
                store.put("key", "value");
            }

            assertThat(store.statistics().space().usedBytes()).isLessThan(whole + 400_000);
        }
    }

    /// Merges move values in frames. These values have pieces that are longer than a frame now.
    @Test
    void largeValues_stayWhereTheyAre_whenFramesHaveBecomeShorter() {
        SimDisk disk = new SimDisk();
        Samples samples = new Samples(7);
        byte[] value = samples.bytes(100_000);
        try (Store store = open(disk, OPTIONS)) {
            for (int i = 0; i < 8; i++) {
                store.put(Key.of("stays" + i), value);
                store.put(Key.of("goes"), samples.bytes(200_000));
            }
        }
        StoreOptions shorter =
                OPTIONS.toBuilder().frameBytesMax(16 << 10).extentBytes(8 << 10).build();
        try (Store store = open(disk, shorter)) {
            for (int i = 0; i < 10 * KEYS; i++) {
                store.put(key(i % 40), samples.bytes(2000));
            }
            for (int i = 0; i < 8; i++) {
                assertThat(store.get(Key.of("stays" + i)).orElseThrow().value().bytes())
                        .isEqualTo(value);
            }
        }
    }

    /// Makes a store with keys below `gone/` and `kept/`, and returns how many bytes it takes.
    private static long fill(SimDisk disk, StoreOptions options, int count, int valueBytes, IntPredicate goes) {
        try (Store store = open(disk, options)) {
            for (int i = 0; i < count; i++) {
                store.put(Key.of((goes.test(i) ? "gone/" : "kept/") + i), new byte[valueBytes]);
            }
            return store.statistics().space().usedBytes();
        }
    }

    /// Writes so much that all background work that is due gets done.
    private static void settle(Store store) {
        for (int i = 0; i < 3 * OPTIONS.memtableRowsMax(); i++) {
            store.put(Key.of("settled"), new byte[4000]);
        }
    }

    private static Key key(int number) {
        return Key.of(String.format("key%06d", number));
    }

    private static Store open(SimDisk disk, StoreOptions options) {
        return Store.open(
                new StorePorts(disk, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(7), false), options);
    }

    private static Store openWithThreads(SimDisk disk, StoreOptions options) {
        return Store.open(new StorePorts(disk, Clock.system(), new SimRandomness(7), true), options);
    }

    private static void leaveFree(SimDisk disk, long bytes) throws IOException {
        disk.capacityBytes(1 << 30);
        disk.capacityBytes((1 << 30) - disk.usableBytes() + bytes);
    }

    private static long bytes(SimDisk disk) {
        return disk.atRest().size();
    }
}

package dev.longboat.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.StoreStatistics;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.Table;
import dev.longboat.testkit.CallListener;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.CrashMoment;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Merges move the tables of a sorted load in the manifest, and write their rows only once.
final class TrivialMovesTest {
    private static final int BATCH = 250;
    private static final int BATCHES = 64;
    private static final StoreOptions OPTIONS = StoreOptions.builder()
            .memoryBytes(32L << 20)
            .memtableRowsMax(BATCH)
            .mergeFanIn(2)
            .tableBytesMax(256 << 10)
            .ballastBytes(0)
            .zeroAheadBytes(0)
            .build();

    private final SimDisk disk = new SimDisk();
    private final Map<String, String> model = new TreeMap<>();

    @Test
    void sortedLoad_isMergedFarLessThanAScatteredOne() {
        long scattered;
        try (Store store = open(new SimDisk())) {
            IntStream.range(0, BATCHES).forEach(batch -> put(store, batch, BATCHES, "old"));
            scattered = store.statistics().compactionWrittenBytes();
        }
        try (Store store = open(disk)) {
            IntStream.range(0, BATCHES).forEach(batch -> put(store, batch * BATCH, 1, "old"));

            StoreStatistics sorted = store.statistics();
            assertThat(sorted.compactionWrittenBytes()).isLessThan(scattered * 2 / 3);
            assertThat(contents(store)).isEqualTo(model);
        }
    }

    @Test
    void sortedLoadInLargeFlushes_isWrittenOnce_andSurvivesACrashDuringAFlush() {
        StoreOptions options = OPTIONS.toBuilder()
                .memtableRowsMax(6 * BATCH)
                .tableBytesMax(2 << 20)
                .build();
        List<SimDisk> cuts = new ArrayList<>();
        try (Store store = open(disk, options)) {
            IntStream.range(0, 6).forEach(batch -> put(store, batch * BATCH, 1, "old"));
            Map<String, String> first = new TreeMap<>(model);
            try (Snapshot early = store.snapshot()) {
                disk.onEveryCall(CallListener.everyNth(3, _ -> cuts.add(disk.crash(CrashChoice.keepAll()))));
                put(store, 6 * BATCH, 1, "old");
                disk.onEveryCall(_ -> {});
                IntStream.range(7, 31).forEach(batch -> put(store, batch * BATCH, 1, "old"));
                assertThat(early.count(KeyRange.all())).isEqualTo(first.size());
                assertThat(early.get(Key.of("key/000007"))).isPresent();
            }
            assertThat(store.statistics().compactions()).isPositive();
            assertThat(store.statistics().compactionWrittenBytes()).isLessThan(100_000);
            assertThat(contents(store)).isEqualTo(model);
            for (SimDisk cut : cuts) {
                try (Store again = open(cut, options)) {
                    assertThat(contents(again).entrySet().containsAll(first.entrySet()))
                            .isTrue();
                }
            }
        }
    }

    @Test
    void runsOfASortedLoad_areJoinedWithoutTheOlderOnes() {
        StoreOptions options = OPTIONS.toBuilder()
                .memtableRowsMax(6 * BATCH)
                .tableBytesMax(2 << 20)
                .mergeFanIn(5)
                .build();
        try (Store store = open(disk, options.toBuilder().mergeFanIn(10).build())) {
            IntStream.range(0, 12).forEach(batch -> put(store, batch, 12, "scattered"));
            IntStream.range(12, 37).forEach(batch -> put(store, batch * BATCH, 1, "sorted"));
            assertThat(store.statistics().compactions()).isZero();
        }
        try (Store store = open(disk, options)) {
            IntStream.range(37, 43).forEach(batch -> put(store, batch * BATCH, 1, "sorted"));
            assertThat(store.statistics().compactions()).isPositive();
            assertThat(store.statistics().compactionWrittenBytes()).isLessThan(100_000);
            assertThat(contents(store)).isEqualTo(model);
        }
    }

    @Test
    void movedTables_keepTheirPlaceAmongNewerAndOlderRows_acrossPowerCuts() {
        List<SimDisk> cuts = new ArrayList<>();
        List<Map<String, String>> expected = new ArrayList<>();
        try (Store store = open(disk)) {
            for (int batch = 0; batch < BATCHES; batch++) {
                put(store, batch * BATCH, 1, "old");
                if (batch % 16 == 15) {
                    put(store, batch * BATCH / 2, 3, "new" + batch);
                }
                if (batch % 7 == 0) {
                    cuts.add(disk.crash(CrashChoice.dropAll()));
                    expected.add(new TreeMap<>(model));
                }
            }
            assertThat(contents(store)).isEqualTo(model);
            model.forEach((key, value) -> assertThat(
                            store.get(Key.of(key)).orElseThrow().value().text())
                    .isEqualTo(value));
        }
        for (int i = 0; i < cuts.size(); i++) {
            try (Store store = open(cuts.get(i))) {
                assertThat(contents(store)).isEqualTo(expected.get(i));
            }
        }
    }

    /// The tables above a damaged one must be cut at its keys. A move would not do that, and the
    /// same merge would be picked for ever.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    @Tag("ci")
    void damagedTableAtTheBottom_letsTheMergesComeToRest(int which) {
        StoreOptions options =
                OPTIONS.toBuilder().memtableRowsMax(500).mergeFanIn(4).build();
        Random random = new Random(1);
        String rotten;
        try (Store store = open(disk, options)) {
            insert(store, random, 40);
            List<ManifestState.TableEntry> tables =
                    store.parts.manifest().state().tables();
            List<ManifestState.TableEntry> large = tables.stream()
                    .filter(table -> table.run() == tables.getLast().run() && table.fileBytes() > 100_000)
                    .toList();
            rotten = Table.nameOf(large.get(2 * which % large.size()).id());
        }
        disk.atRest().flipBit(rotten, 8L * 50_000);
        try (Store store = open(disk, options)) {
            // Merges run inside a commit here, so only a power cut would end an endless one.
            disk.crashAtCall(disk.calls() + 60_000, CrashMoment.BEFORE);
            insert(store, random, 80);

            assertThat(store.statistics().compactions()).isBetween(10L, 1000L);
        }
    }

    private static void insert(Store store, Random random, int batches) {
        for (int batch = 0; batch < batches; batch++) {
            Operation[] puts = new Operation[500];
            Arrays.setAll(puts, _ -> Operation.put("%016x".formatted(random.nextLong()), "v".repeat(100)));
            try {
                var _ = store.commit(Transaction.of(puts));
            } catch (CorruptionException _) {
                // A false positive of a filter has met the damaged block.
            }
        }
    }

    private void put(Store store, int first, int step, String mark) {
        Operation[] puts = new Operation[BATCH];
        for (int i = 0; i < BATCH; i++) {
            String key = "key/%06d".formatted(first + i * step);
            String value = (key + mark).repeat(8);
            puts[i] = new Operation.Put(Key.of(key), NewValue.of(value.getBytes(UTF_8)));
            model.put(key, value);
        }
        var _ = store.commit(Transaction.of(puts));
    }

    private static Map<String, String> contents(Store store) {
        Map<String, String> found = new TreeMap<>();
        try (RangeCursor pairs = store.prefix("")) {
            pairs.forEachRemaining(
                    pair -> found.put(pair.key().text(), pair.value().text()));
        }
        return found;
    }

    private static Store open(SimDisk on) {
        return open(on, OPTIONS);
    }

    private static Store open(SimDisk on, StoreOptions options) {
        return Store.open(
                new StorePorts(on, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(7), false), options);
    }
}

package dev.longboat.engine;

import static dev.longboat.engine.SmallDisk.INLINE;
import static dev.longboat.engine.SmallDisk.KEYS_AT_ONCE;
import static dev.longboat.engine.SmallDisk.OPTIONS;
import static dev.longboat.engine.SmallDisk.longPut;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a full disk gets room back even if the tables are many times as large as the ballast,
/// so that only a few of them can be merged at a time.
final class DiskFullOfTablesTest {
    private static final int VALUES = 100;

    /// The proportions of a server: the ballast holds two segments, or eight tables.
    private static final StoreOptions ROOMY = INLINE.toBuilder()
            .retention(new Retention.Versions(1))
            .extentBytes(32 << 10)
            .frameBytesMax(256 << 10)
            .ballastBytes(1 << 20)
            .build();

    private final SmallDisk small = new SmallDisk();

    /// The values sort before all other keys, among them, or behind them.
    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"!", "8-", "z"})
    void purgedValues_giveTheirRoomBack(String prefix) {
        try (Store store = small.open(OPTIONS, 8 << 20)) {
            int keys = fill(store, prefix);
            store.commit(Transaction.of(new Operation.Purge(KeyRange.prefix(prefix))));
            assertThat(store.statistics().keys()).isEqualTo(keys);
            assertThat(small.takesAPutSoon(store)).isTrue();
        }
    }

    @Tag("long")
    @Test
    void deletedValues_giveTheirRoomBack_whenTheHorizonHasPassedThem() {
        try (Store store = small.open(OPTIONS, 8 << 20)) {
            fill(store, "8-");
            store.commit(Transaction.of(new Operation.Delete(KeyRange.prefix("8-"))));
            store.trimTo(store.revision());
            assertThat(small.takesAPutSoon(store)).isTrue();
        }
    }

    /// Each table has a few values of each segment, and each merge that moves them wastes blocks.
    @Tag("long")
    @Test
    void valuesThatAreSpreadOverAllTables_areMovedOnlyIfThereIsRoomForAllMerges() {
        try (Store store = small.open(ROOMY, 16 << 20)) {
            List<Key> keys = fillWithNewKeys(store, 2);
            assertThat(purgeUntilAPutIsTaken(store, keys)).isTrue();
        }
    }

    /// Housekeeping cannot win this room back, because the store has no garbage.
    @Test
    @Tag("ci")
    void purges_areTaken_althoughAQuarterOfTheBallastIsGone() throws IOException {
        try (Store store = small.open(ROOMY, 6 << 20)) {
            List<Key> keys = fillWithNewKeys(store, Integer.MAX_VALUE);
            small.disk.capacityBytes((6 << 20) - small.disk.usableBytes() + ROOMY.ballastBytes() / 4 * 3);
            assertThat(purgeUntilAPutIsTaken(store, keys)).isTrue();
        }
    }

    /// Fills the disk with random keys, and returns them in their order.
    ///
    /// @param longEvery one in so many values is too long for a table
    private List<Key> fillWithNewKeys(Store store, int longEvery) {
        List<Key> keys = new ArrayList<>();
        Supplier<Operation> put = () -> {
            keys.add(small.randomKey());
            return new Operation.Put(keys.getLast(), NewValue.of(new byte[keys.size() % longEvery == 0 ? 600 : 500]));
        };
        small.repeatUntilFull(
                store, () -> Transaction.of(Stream.generate(put).limit(8).toArray(Operation[]::new)));
        return keys.stream().sorted().toList();
    }

    /// Gives up when five purges in a row are refused.
    private boolean purgeUntilAPutIsTaken(Store store, List<Key> keys) {
        int purged = 0;
        for (int refusals = 0; refusals < 5 && !small.takesAPutSoon(store); ) {
            try {
                store.commit(Transaction.of(keys.subList(purged, purged + 20).stream()
                        .map(key -> new Operation.Purge(KeyRange.only(key)))
                        .toArray(Operation[]::new)));
                purged += 20;
                refusals = 0;
            } catch (ResourceExhaustedException _) {
                refusals++;
            }
        }
        return purged > 0 && small.takesAPutSoon(store);
    }

    /// The copies that the merge has made take the room that its next try needs.
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    @Tag("ci")
    void valuesThatAFailedMergeHasMoved_giveTheirRoomBack(int failingWrite) {
        try (Store store = small.open(INLINE, 4 << 20)) {
            small.repeatUntilFull(store, () -> longPut((store.revision() % 2 == 1 ? "z" : "b") + store.revision()));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.prefix("z"))));
            small.disk.plan(Fault.nth(CallKind.WRITE, failingWrite, new FaultEffect.NoSpace())
                    .under("tables")
                    .forGood());
            IntStream.range(0, 6).forEach(_ -> store.statistics()); // Turns for the housekeeping.

            small.disk.clearFaults();
            small.clock.advance(Duration.ofMinutes(1));

            assertThat(small.takesAPutSoon(store)).isTrue();
        }
    }

    /// With these sizes it is a flush that finds the disk full the second time, so the memtable is
    /// empty then, while the journal still has its entries.
    @ParameterizedTest
    @ValueSource(ints = {2112 << 10, 2496 << 10})
    @Tag("ci")
    void diskThatIsFullAgain_takesAPurgeAgain(int capacityBytes) {
        Key[] keys = IntStream.range(0, 20).mapToObj(i -> Key.of("hot" + i)).toArray(Key[]::new);
        try (Store store = small.open(INLINE, capacityBytes)) {
            for (int round = 0; round < 2; round++) {
                small.repeatUntilFull(store, () -> small.overwrite(keys));
                store.commit(Transaction.of(new Operation.Purge(KeyRange.prefix("hot"))));
                assertThat(small.takesAPutSoon(store)).isTrue();
            }
        }
    }

    /// A larger table could not be merged in the room that the ballast leaves.
    @Test
    void longKeys_areFlushed_whenTheyFillATable() {
        StoreOptions options = StoreOptions.builder()
                .memoryBytes(64 << 20)
                .tableBytesMax(2 << 20)
                .ballastBytes(0)
                .build();
        try (Store store = small.open(options, 64 << 20)) {
            IntStream.range(0, 50).forEach(i -> store.put(i + "k".repeat(50_000), "v"));
            assertThat(store.statistics().tables()).isEqualTo(1);
        }
    }

    /// Puts long values under a prefix, and then random keys until the disk is full. Returns the
    /// number of those keys.
    private int fill(Store store, String prefix) {
        IntStream.range(0, VALUES).forEach(i -> store.put(Key.of(prefix + i), new byte[10_000]));
        int keys = 0;
        while (small.takesAPutSoon(store)) {
            keys += KEYS_AT_ONCE;
        }
        return keys;
    }
}

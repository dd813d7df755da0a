package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.table.Table;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a full disk gets room back even if the tables are many times as large as the ballast,
/// so that only a few of them can be merged at a time.
final class DiskFullOfTablesTest {
    private static final StoreOptions OPTIONS = StoreOptions.tiny().toBuilder()
            .retention(Retention.all())
            .memtableRowsMax(300)
            .replayBytesMax(128 << 10)
            .mergeFanIn(4)
            .tableBytesMax(128 << 10)
            .ballastBytes(512 << 10)
            .build();
    private static final StoreOptions INLINE = OPTIONS.toBuilder()
            .inlineValueBytesMax(512)
            .memtableRowsMax(100_000)
            .blockBytes(4096)
            .segmentBytes(512 << 10)
            .build();
    private static final int VALUES = 100;
    private static final Key HOT = Key.of("hot");
    private static final int KEY_BYTES = 400;
    private static final int KEYS_AT_ONCE = 50;

    /// How a user gets rid of a history.
    enum Farewell {
        PURGE,
        TRIM,
        HORIZON
    }

    private final SimDisk disk = new SimDisk();
    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
    private final Random random = new Random(1);

    /// The values sort before all other keys, among them, or behind them.
    @ParameterizedTest
    @ValueSource(strings = {"!", "8-", "z"})
    void purgedValues_giveTheirRoomBack(String prefix) {
        try (Store store = open()) {
            int keys = fill(store, prefix);
            store.commit(Transaction.of(new Operation.Purge(KeyRange.prefix(prefix))));
            assertThat(store.statistics().keys()).isEqualTo(keys);
            assertThat(takesAPutSoon(store)).isTrue();
        }
    }

    @Test
    void deletedValues_giveTheirRoomBack_whenTheHorizonHasPassedThem() {
        try (Store store = open()) {
            fill(store, "8-");
            store.commit(Transaction.of(new Operation.Delete(KeyRange.prefix("8-"))));
            store.trimTo(store.revision());
            assertThat(takesAPutSoon(store)).isTrue();
        }
    }

    /// A table never ends within a key, so the tables of this one are larger than the ballast.
    @ParameterizedTest
    @EnumSource
    void longHistoryOfOneKey_givesItsRoomBack(Farewell farewell) {
        try (Store store = open(INLINE, 4 << 20)) {
            store.put("other", "1");
            store.put("other", "2");
            long last = repeatUntilFull(store, () -> overwrite(HOT));
            switch (farewell) {
                case PURGE -> store.commit(Transaction.of(new Operation.Purge(KeyRange.only(HOT))));
                case TRIM -> store.commit(Transaction.of(new Operation.Trim(KeyRange.only(HOT), 2)));
                case HORIZON -> store.trimTo(last - 1);
            }
            assertThat(takesAPutSoon(store)).isTrue();
            assertThat(store.get(HOT, View.at(last - 1)).isPresent()).isEqualTo(farewell != Farewell.PURGE);
            assertThat(store.get("other").orElseThrow().value().text()).isEqualTo("2");
        }
    }

    @Test
    void purgedHistory_givesItsRoomBack_althoughALaterVersionWasErased() {
        try (Store store = open(INLINE, 4 << 20)) {
            repeatUntilFull(store, () -> overwrite(HOT));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(HOT))));
            assertThat(takesAPutSoon(store)).isTrue();
            store.commit(Transaction.of(
                    new Operation.Erase(HOT, store.put(HOT, new byte[1]).revision())));
            long erased = store.revision();
            long full = repeatUntilFull(store, () -> Transaction.of(randomPut()));
            assertThat((full - erased) * KEY_BYTES).as("bytes of new keys").isGreaterThan(2 << 20);
        }
    }

    @Test
    void historyOfALongKey_givesItsRoomBack_althoughShortKeysHaveMostRows() {
        Key longKey = Key.of("hot" + "x".repeat(4000));
        AtomicInteger count = new AtomicInteger();
        try (Store store = open(INLINE, 4 << 20)) {
            repeatUntilFull(
                    store,
                    () -> count.incrementAndGet() % 9 == 0
                            ? overwrite(longKey)
                            : Transaction.of(Operation.put("a" + count, "1")));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(longKey))));
            long purged = store.revision();
            long full = repeatUntilFull(store, () -> Transaction.of(randomPut()));
            assertThat((full - purged) * KEY_BYTES).as("bytes of new keys").isGreaterThan(1 << 20);
        }
    }

    /// The erases stay until the purge has sunk, but they share the bytes of their key.
    @Test
    void historyOfALongKey_givesItsRoomBack_althoughManyVersionsWereErased() {
        Key longKey = Key.of("hot" + "x".repeat(4100));
        try (Store store = open(INLINE, 4 << 20)) {
            for (int version = 1; version <= 1000; version++) {
                store.commit(overwrite(longKey));
                if (version % 5 == 0) {
                    store.commit(Transaction.of(new Operation.Erase(longKey, store.revision())));
                }
            }
            repeatUntilFull(store, () -> overwrite(longKey));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(longKey))));
            repeatUntilFull(store, () -> longPut("new" + store.revision()));
            assertThat(store.parts.manifest().state().tableBytes()).isLessThan(500_000);
        }
    }

    @Test
    void deletesInAFullStore_doNotHaveOversizedTablesMeasuredAgain() throws IOException {
        try (Store store = open(INLINE, 64 << 20)) {
            IntStream.range(0, 4000).forEach(_ -> store.commit(overwrite(HOT)));
            IntStream.range(0, 1000).forEach(i -> store.commit(overwrite(Key.of("z" + i))));
        }
        try (Store store = open(INLINE.toBuilder().quotaBytes(1 << 20).build(), 64 << 20)) {
            store.flush();
            long largest = store.parts.manifest().state().tables().stream()
                    .max(Comparator.comparingLong(table -> table.fileBytes()))
                    .orElseThrow()
                    .id();
            AtomicInteger reads = new AtomicInteger();
            disk.plan(Fault.nth(CallKind.READ, 1, new FaultEffect.Delay(reads::incrementAndGet))
                    .under(Table.nameOf(largest))
                    .forGood());

            store.delete(Key.of("z999"));
            store.flush();

            assertThat(reads).hasValue(0);
        }
    }

    /// What stays of the trimmed key nearly fits into the room, and its table comes first.
    @ParameterizedTest
    @ValueSource(ints = {39, 42, 45})
    void purgedHistory_givesItsRoomBack_althoughAnotherIsALittleTooLongToMerge(int kept) throws IOException {
        Key longKey = Key.of("a".repeat(30_000));
        try (Store store = fullStoreWith(new History(HOT, 4000), new History(longKey, 126))) {
            store.commit(Transaction.of(
                    new Operation.Trim(KeyRange.only(longKey), kept), new Operation.Purge(KeyRange.only(HOT))));
            assertThat(takesAPutSoon(store)).isTrue();
        }
    }

    /// The fifth write of a table after the purge belongs to the merge of the history.
    @Test
    void purgedHistory_givesItsRoomBack_althoughItsMergeHasMetAFullDisk() throws IOException {
        try (Store store = fullStoreWith(new History(HOT, 4000))) {
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(HOT))));
            disk.plan(Fault.nth(CallKind.WRITE, 5, new FaultEffect.NoSpace())
                    .under("tables")
                    .forGood());
            assertThat(takesAPutSoon(store)).as("before the pause").isFalse();

            disk.clearFaults();
            clock.advance(Duration.ofMinutes(1));

            assertThat(takesAPutSoon(store)).as("after the pause").isTrue();
        }
    }

    private record History(Key key, int versions) {}

    /// Opens a store on a full disk that has one oversized table for each history.
    private Store fullStoreWith(History... histories) throws IOException {
        StoreOptions options = INLINE.toBuilder().frameBytesMax(256 << 10).build();
        StoreOptions largeTables = options.toBuilder()
                .replayBytesMax(32 << 20)
                .tableBytesMax(32 << 20)
                .memoryBytes(256 << 20)
                .build();
        try (Store store = open(largeTables, 64 << 20)) {
            for (History history : histories) {
                IntStream.range(0, history.versions()).forEach(_ -> store.commit(overwrite(history.key())));
                store.flush();
            }
        }
        Store store = open(options, disk.atRest().size() + (200 << 10));
        repeatUntilFull(store, () -> longPut("new" + store.revision()));
        return store;
    }

    /// The copies that the merge has made take the room that its next try needs.
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void valuesThatAFailedMergeHasMoved_giveTheirRoomBack(int failingWrite) {
        try (Store store = open(INLINE, 4 << 20)) {
            repeatUntilFull(store, () -> longPut((store.revision() % 2 == 1 ? "z" : "b") + store.revision()));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.prefix("z"))));
            disk.plan(Fault.nth(CallKind.WRITE, failingWrite, new FaultEffect.NoSpace())
                    .under("tables")
                    .forGood());
            IntStream.range(0, 6).forEach(_ -> store.statistics());

            disk.clearFaults();
            clock.advance(Duration.ofMinutes(1));

            assertThat(takesAPutSoon(store)).isTrue();
        }
    }

    private static Transaction longPut(String key) {
        return Transaction.of(new Operation.Put(Key.of(key), NewValue.of(new byte[20_000])));
    }

    /// With these sizes it is a flush that finds the disk full the second time, so the memtable is
    /// empty then, while the journal still has its entries.
    @ParameterizedTest
    @ValueSource(ints = {2112 << 10, 2496 << 10})
    void diskThatIsFullAgain_takesAPurgeAgain(int capacityBytes) {
        Key[] keys = IntStream.range(0, 20).mapToObj(i -> Key.of("hot" + i)).toArray(Key[]::new);
        try (Store store = open(INLINE, capacityBytes)) {
            for (int round = 0; round < 2; round++) {
                repeatUntilFull(store, () -> overwrite(keys));
                store.commit(Transaction.of(new Operation.Purge(KeyRange.prefix("hot"))));
                assertThat(takesAPutSoon(store)).isTrue();
            }
        }
    }

    private Transaction overwrite(Key... keys) {
        return Transaction.of(Stream.of(keys).map(this::putOfRandomValue).toArray(Operation[]::new));
    }

    private Operation putOfRandomValue(Key key) {
        byte[] value = new byte[500];
        random.nextBytes(value);
        return new Operation.Put(key, NewValue.of(value));
    }

    /// Returns the revision of the last transaction that was taken.
    private long repeatUntilFull(Store store, Supplier<Transaction> transactions) {
        for (int refusals = 0; refusals < 5; ) {
            try {
                store.commit(transactions.get());
                refusals = 0;
            } catch (ResourceExhaustedException _) {
                refusals++;
                clock.advance(Duration.ofSeconds(11)); // The ballast is retried after 10 s.
            }
        }
        return store.revision();
    }

    /// A larger table could not be merged in the room that the ballast leaves.
    @Test
    void longKeys_areFlushed_whenTheyFillATable() {
        StoreOptions options = StoreOptions.builder()
                .memoryBytes(64 << 20)
                .tableBytesMax(2 << 20)
                .ballastBytes(0)
                .build();
        try (Store store = open(options, 64 << 20)) {
            IntStream.range(0, 50).forEach(i -> store.put(i + "k".repeat(50_000), "v"));
            assertThat(store.statistics().tables()).isEqualTo(1);
        }
    }

    private Store open() {
        return open(OPTIONS, 8 << 20);
    }

    private Store open(StoreOptions options, long capacityBytes) {
        disk.capacityBytes(capacityBytes);
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options);
    }

    /// Puts long values under a prefix, and then random keys until the disk is full. Returns the
    /// number of those keys.
    private int fill(Store store, String prefix) {
        IntStream.range(0, VALUES).forEach(i -> store.put(Key.of(prefix + i), new byte[10_000]));
        int keys = 0;
        while (takesAPutSoon(store)) {
            keys += KEYS_AT_ONCE;
        }
        return keys;
    }

    /// Each refusal gives the housekeeping a turn.
    private boolean takesAPutSoon(Store store) {
        return IntStream.range(0, 5).anyMatch(_ -> takesAPut(store));
    }

    private boolean takesAPut(Store store) {
        try {
            store.commit(Transaction.of(
                    Stream.generate(this::randomPut).limit(KEYS_AT_ONCE).toArray(Operation[]::new)));
            return true;
        } catch (ResourceExhaustedException _) {
            return false;
        }
    }

    private Operation randomPut() {
        byte[] name = new byte[KEY_BYTES / 2];
        random.nextBytes(name);
        return Operation.put(HexFormat.of().formatHex(name), "v");
    }
}

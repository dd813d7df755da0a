package dev.longboat.engine;

import static dev.longboat.engine.SmallDisk.INLINE;
import static dev.longboat.engine.SmallDisk.KEY_BYTES;
import static dev.longboat.engine.SmallDisk.longPut;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.engine.internal.shared.PurgeMark;
import dev.longboat.table.Table;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a full disk gets back the room of a long history. A table never ends within a key, so
/// the tables of such a history are larger than the ballast.
final class LongHistoriesTest {
    private static final Key HOT = Key.of("hot");

    /// How a user gets rid of a history.
    enum Farewell {
        PURGE,
        TRIM,
        HORIZON
    }

    private final SmallDisk small = new SmallDisk();

    @ParameterizedTest
    @EnumSource
    @Tag("ci")
    void longHistoryOfOneKey_givesItsRoomBack(Farewell farewell) {
        try (Store store = small.open(INLINE, 4 << 20)) {
            store.put("other", "1");
            store.put("other", "2");
            long last = small.repeatUntilFull(store, () -> small.overwrite(HOT));
            switch (farewell) {
                case PURGE -> store.commit(Transaction.of(new Operation.Purge(KeyRange.only(HOT))));
                case TRIM -> store.commit(Transaction.of(new Operation.Trim(KeyRange.only(HOT), 2)));
                case HORIZON -> store.trimTo(last - 1);
            }
            assertThat(small.takesAPutSoon(store)).isTrue();
            assertThat(store.get(HOT, View.at(last - 1)).isPresent()).isEqualTo(farewell != Farewell.PURGE);
            assertThat(store.get("other").orElseThrow().value().text()).isEqualTo("2");
        }
    }

    @Test
    @Tag("ci")
    void deletedHistory_givesItsRoomBack_whereOnlyTheNewestVersionsAreKept() {
        StoreOptions options =
                INLINE.toBuilder().retention(new Retention.Versions(100_000)).build();
        try (Store store = small.open(options, 4 << 20)) {
            small.repeatUntilFull(store, () -> small.overwrite(HOT));
            store.delete(HOT);
            assertThat(small.takesAPutSoon(store)).isTrue();
            assertThat(store.get(HOT)).isEmpty();
        }
    }

    @Test
    void deletedHistory_givesItsRoomBack_althoughItsKeyWasPutAgain() {
        StoreOptions options =
                INLINE.toBuilder().retention(new Retention.Versions(100_000)).build();
        try (Store store = small.open(options, 4 << 20)) {
            while (store.statistics().tableBytes() < 1 << 20) {
                store.commit(small.overwrite(HOT));
            }
            store.delete(HOT);
            store.commit(small.overwrite(HOT));

            small.repeatUntilFull(store, () -> longPut("new" + store.revision()));

            assertThat(store.statistics().tableBytes()).isLessThan(500_000);
            assertThat(store.get(HOT)).isPresent();
        }
    }

    /// The tables of the history refer to every segment. So no move can free one, and each only
    /// takes the room that a purge needs.
    @Test
    void historyAmongLongValues_canBePurged() {
        AtomicInteger count = new AtomicInteger();
        StoreOptions options = INLINE.toBuilder()
                .extentBytes(64 << 10)
                .frameBytesMax(128 << 10)
                .build();
        try (Store store = small.open(options, 4 << 20)) {
            small.repeatUntilFull(
                    store,
                    () -> count.incrementAndGet() % 21 == 0
                            ? longPut((char) ('a' + count.get() / 21 % 26) + "/" + count, 21_000)
                            : small.overwrite(HOT));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(HOT))));
            assertThat(small.takesAPutSoon(store)).isTrue();
        }
    }

    @Test
    @Tag("ci")
    void purgedHistory_givesItsRoomBack_althoughALaterVersionWasErased() {
        try (Store store = small.open(INLINE, 4 << 20)) {
            small.repeatUntilFull(store, () -> small.overwrite(HOT));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(HOT))));
            assertThat(small.takesAPutSoon(store)).isTrue();
            store.commit(Transaction.of(
                    new Operation.Erase(HOT, store.put(HOT, new byte[1]).revision())));
            long erased = store.revision();
            long full = small.repeatUntilFull(store, () -> Transaction.of(small.randomPut()));
            assertThat((full - erased) * KEY_BYTES).as("bytes of new keys").isGreaterThan(2 << 20);
        }
    }

    @Tag("long")
    @Test
    void historyOfALongKey_givesItsRoomBack_althoughShortKeysHaveMostRows() {
        Key longKey = Key.of("hot" + "x".repeat(4000));
        AtomicInteger count = new AtomicInteger();
        try (Store store = small.open(INLINE, 4 << 20)) {
            small.repeatUntilFull(
                    store,
                    () -> count.incrementAndGet() % 9 == 0
                            ? small.overwrite(longKey)
                            : Transaction.of(Operation.put("a" + count, "1")));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(longKey))));
            long purged = store.revision();
            long full = small.repeatUntilFull(store, () -> Transaction.of(small.randomPut()));
            assertThat((full - purged) * KEY_BYTES).as("bytes of new keys").isGreaterThan(1 << 20);
        }
    }

    /// The erases stay until the purge has sunk, but they share the bytes of their key.
    @Tag("long")
    @Test
    void historyOfALongKey_givesItsRoomBack_althoughManyVersionsWereErased() {
        Key longKey = Key.of("hot" + "x".repeat(4100));
        try (Store store = small.open(INLINE, 4 << 20)) {
            for (int version = 1; version <= 1000; version++) {
                store.commit(small.overwrite(longKey));
                if (version % 5 == 0) {
                    store.commit(Transaction.of(new Operation.Erase(longKey, store.revision())));
                }
            }
            small.repeatUntilFull(store, () -> small.overwrite(longKey));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(longKey))));
            small.repeatUntilFull(store, () -> longPut("new" + store.revision()));
            assertThat(store.parts.manifest().state().tableBytes()).isLessThan(500_000);
        }
    }

    @Test
    void deletesInAFullStore_doNotHaveOversizedTablesMeasuredAgain() throws IOException {
        try (Store store = small.open(INLINE, 64 << 20)) {
            IntStream.range(0, 4000).forEach(_ -> store.commit(small.overwrite(HOT)));
            IntStream.range(0, 1000).forEach(i -> store.commit(small.overwrite(Key.of("z" + i))));
        }
        try (Store store = small.open(INLINE.toBuilder().quotaBytes(1 << 20).build(), 64 << 20)) {
            store.flush();
            AtomicInteger reads = countReads(largestTable(store));

            store.delete(Key.of("z999"));
            store.flush();

            assertThat(reads).hasValue(0);
        }
    }

    /// What stays of the trimmed key nearly fits into the room, and its table comes first.
    @ParameterizedTest
    @ValueSource(ints = {39, 42, 45})
    @Tag("ci")
    void purgedHistory_givesItsRoomBack_althoughAnotherIsALittleTooLongToMerge(int kept) throws IOException {
        Key longKey = Key.of("a".repeat(30_000));
        try (Store store = fullStoreWith(new History(HOT, 4000), new History(longKey, 126))) {
            store.commit(Transaction.of(
                    new Operation.Trim(KeyRange.only(longKey), kept), new Operation.Purge(KeyRange.only(HOT))));
            assertThat(small.takesAPutSoon(store)).isTrue();
        }
    }

    /// The fifth write of a table after the purge belongs to the merge of the history, because no
    /// vacuum follows this purge.
    @Test
    void purgedHistory_givesItsRoomBack_althoughItsMergeHasMetAFullDisk() throws IOException {
        try (Store store = fullStoreWith(new History(HOT, 4000))) {
            store.commit(PurgeMark.omittedFrom(Transaction.of(new Operation.Purge(KeyRange.only(HOT))), HOT));
            small.disk.plan(Fault.nth(CallKind.WRITE, 5, new FaultEffect.NoSpace())
                    .under("tables")
                    .forGood());
            assertThat(small.takesAPutSoon(store)).isFalse();
            small.disk.clearFaults();

            store.trimTo(2); // Under a retention by age, the horizon moves every second.
            assertThat(small.takesAPutSoon(store)).as("during the pause").isFalse();

            small.clock.advance(Duration.ofMinutes(1));
            assertThat(small.takesAPutSoon(store)).as("after the pause").isTrue();
        }
    }

    @Test
    void damageInALongHistory_isShown() throws IOException {
        try (Store store = fullStoreWith(new History(HOT, 4000))) {
            small.disk.atRest().flipBit(largestTable(store), 8L << 20);
            small.disk.dropCaches();
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(HOT))));

            assertThat(small.takesAPutSoon(store)).isFalse();
            assertThat(store.statistics().damagedFiles()).isOne();
        }
    }

    private static String largestTable(Store store) {
        return Table.nameOf(store.parts.manifest().state().tables().stream()
                .max(Comparator.comparingLong(table -> table.fileBytes()))
                .orElseThrow()
                .id());
    }

    private AtomicInteger countReads(String file) {
        AtomicInteger reads = new AtomicInteger();
        small.disk.plan(Fault.nth(CallKind.READ, 1, new FaultEffect.Delay(reads::incrementAndGet))
                .under(file)
                .forGood());
        return reads;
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
        try (Store store = small.open(largeTables, 64 << 20)) {
            for (History history : histories) {
                IntStream.range(0, history.versions()).forEach(_ -> store.commit(small.overwrite(history.key())));
                store.flush();
            }
        }
        Store store = small.open(options, small.disk.atRest().size() + (200 << 10));
        small.repeatUntilFull(store, () -> longPut("new" + store.revision()));
        return store;
    }
}

package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Condition;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.api.WatchQuery;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.Image;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Change;
import dev.longboat.rows.Stored;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A caller's mistake is reported to that caller, and the store and its other users go on (E16).
final class OwnMistakesTest {
    private static final Key KEY = Key.of("key");
    private static final Key OTHER = Key.of("other");

    private final SimDisk disk = new SimDisk();

    private Store open() {
        return Store.open(
                new StorePorts(disk, new SimClock(1000), new SimRandomness(7), false),
                StoreOptions.tiny().toBuilder().collectBelowPercent(0).build());
    }

    @Test
    void purseThatThrows_doesNotMakeACommitLookFailed() {
        Caller caller = Caller.accounted(new BrokenPurse());
        Transaction withLongKey = Transaction.of(Operation.put("k".repeat(300), ""));
        try (Store store = open()) {
            assertThat(store.core().commitAsync(withLongKey, caller)).isCompleted();
        }
    }

    private static final class BrokenPurse implements Caller.Purse {
        @Override
        public boolean tryTake(long bytes) {
            return true;
        }

        @Override
        public void give(long bytes) {
            throw refusal();
        }

        @Override
        public RuntimeException refusal() {
            return new IllegalStateException("the purse has a hole");
        }
    }

    @Test
    void valueOfTheCallersOwnMaking_isRefusedAsAMistake_andNotAsDamage() {
        record Forged(long size, int heapBytes) implements NewValue {}
        try (Store store = open()) {
            assertThatThrownBy(() -> store.commit(Transaction.of(new Operation.Put(KEY, new Forged(1, 1)))))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("NewValue.of");
        }
    }

    @Test
    void signalThatThrows_failsNoWriter_andSilencesNoOtherWatch() {
        List<String> signalled = new ArrayList<>();
        try (Store store = open();
                StoreWatch _ = quiet(store, () -> {
                    throw new IllegalStateException("the executor was shut down");
                });
                StoreWatch _ = quiet(store, () -> {
                    throw new AssertionError("or worse");
                });
                StoreWatch sound = quiet(store, () -> signalled.add("told"))) {
            store.put(KEY, new byte[1]);
            store.put(OTHER, new byte[1]);

            assertThat(signalled).hasSize(1);
            assertThat(sound.poll().events()).hasSize(2);
            assertThat(store.failure()).isNotDone();
        }
    }

    private static StoreWatch quiet(Store store, Runnable signal) {
        StoreWatch watch = store.core().watch(WatchQuery.of(KeyRange.all()), signal);
        watch.poll().close();
        return watch;
    }

    @Test
    @SuppressWarnings("NullAway") // The nulls are passed on purpose.
    void nothingAtAll_isRefusedWhereItIsSaid() {
        KeyRange all = KeyRange.all();
        for (Runnable mistake : List.<Runnable>of(
                () -> new Operation.Put(null, NewValue.of(new byte[0])),
                () -> new Operation.Put(KEY, null),
                () -> new Operation.Put(KEY, NewValue.of(null)),
                () -> new Operation.Delete(null),
                () -> new Operation.Purge(null),
                () -> new Operation.Erase(null, 2),
                () -> new Operation.Trim(null, 1),
                () -> new Operation.TrimBefore(null, 1),
                () -> new Operation.Get(null),
                () -> new Operation.Range(null, 1),
                () -> new Operation.Range(all, null, 1),
                () -> new Operation.Count(null),
                () -> new Operation.Nested(null),
                () -> Condition.on(KEY).value(Condition.Is.EQUAL, (byte[]) null),
                () -> new Condition.Content(all, null, new byte[0]),
                () -> new Condition.Numeric(all, null, Condition.Is.EQUAL, 1),
                () -> Transaction.of((Operation) null))) {
            assertThatNullPointerException().isThrownBy(mistake::run);
        }
    }

    /// The map of a value in pieces is damaged. A put that asks for this previous value is refused
    /// and changes nothing. A put that does not ask for it succeeds.
    @Test
    void previousValueThatCannotBeKept_leavesThePutUndone() {
        Pointer map;
        try (Store store = open()) {
            store.put(KEY, new byte[20_000]);
            for (int i = 0; i < 200; i++) {
                store.put(Key.of("k" + i), new byte[1000]);
            }
            map = mapOf(store, KEY, store.revision());
        }
        disk.atRest().flipBit("journal/%08d.seg".formatted(map.segment()), 8L * (map.offset() + 3));
        try (Store store = open()) {
            long revision = store.revision();
            Transaction put = Transaction.of(new Operation.Put(KEY, NewValue.of(new byte[1])));

            assertThatThrownBy(() -> store.commit(put.keepingPrevious())).isInstanceOf(CorruptionException.class);
            store.put(OTHER, new byte[1]);

            assertThat(store.revision()).isEqualTo(revision + 1);
            assertThat(store.get(KEY).orElseThrow().value().size()).isEqualTo(20_000);
            assertThat(store.commit(put).changed()).isTrue();
        }
    }

    /// Returns where the map of a value in pieces is that a key had at a revision.
    static Pointer mapOf(Store store, Key key, long revision) {
        TableSet set = store.parts.state().hold();
        try {
            Change.Put put = (Change.Put) set.find(key.stored(), revision).orElseThrow();
            return ((Stored.Scattered) put.value()).map();
        } catch (java.io.IOException e) {
            throw new AssertionError(e);
        } finally {
            store.parts.state().release(set);
        }
    }

    /// A source of a backup closes its image, and so does the statement that has opened both.
    @Test
    @Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void imageThatIsClosedTwice_takesTheTablesFromNobody() {
        try (Store store = open()) {
            store.put(KEY, new byte[1]);
            try (Image image = store.core().image();
                    BackupSource source = new BackupSource(image, List.of())) {
                assertThat(source.next()).isPresent();
            }

            assertThat(store.get(KEY)).isPresent();
        }
    }

    @Test
    @SuppressWarnings("NullAway") // The nulls are passed on purpose.
    @Tag("ci")
    void readThatIsRefusedForANull_keepsNoFiles() {
        SoftAssertions.assertSoftly(softly -> {
            Map.<String, BiConsumer<Store, Snapshot>>of(
                            "keys", (_, now) -> now.keys(null, Order.ASCENDING),
                            "events", (_, now) -> now.events(null, 0),
                            "prefix", (store, _) -> store.prefix(null),
                            "heldKeys", (store, _) -> store.core().heldKeys(store.grant(Duration.ofDays(1)), null, 1))
                    .forEach((name, mistake) ->
                            softly.assertThat(keepsFiles(mistake)).as(name).isFalse());
        });
    }

    private boolean keepsFiles(BiConsumer<Store, Snapshot> mistake) {
        TableSet files;
        try (Store store = open();
                Snapshot now = store.snapshot()) {
            assertThatNullPointerException().isThrownBy(() -> mistake.accept(store, now));
            files = store.parts.state().hold();
            store.parts.state().release(files);
        }
        return files.tryHold();
    }
}

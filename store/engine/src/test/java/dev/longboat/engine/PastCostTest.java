package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Tally;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.api.internal.EventSample;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import dev.longboat.testkit.Transcript;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Deleted keys, and versions newer than a page of history, cost nothing to reads that do not ask
/// for them. The tests count how often tables with small blocks are read.
final class PastCostTest {
    private static final int JOBS = 3000;
    private static final KeyRange QUEUE = KeyRange.prefix("job/".getBytes(StandardCharsets.UTF_8));

    private final SimDisk disk = new SimDisk();
    private final Transcript transcript = Transcript.ofEverything();

    private Store open() {
        return open(1024);
    }

    private Store open(int blockBytes) {
        StoreOptions options = SmallStore.OPTIONS.toBuilder()
                .blockBytes(blockBytes)
                .memtableRowsMax(500)
                .build();
        return Store.open(
                new StorePorts(disk, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(7), false), options);
    }

    private static Key job(int number) {
        return Key.of("job/%06d".formatted(number));
    }

    /// @return how often tables were read since the last call
    private long reads() {
        return transcript.take().stream()
                .filter(line -> line.startsWith("read tables/"))
                .count();
    }

    @Test
    void firstOfAQueue_isFoundWithoutReadingTheJobsThatAreDone() {
        try (Store store = open()) {
            for (int i = 0; i < JOBS; i++) {
                store.put(job(i), new byte[3]);
                store.delete(job(i));
            }
            store.put(job(JOBS), new byte[3]);
        }
        disk.record(transcript);
        try (Store store = open();
                Snapshot now = store.snapshot()) {
            reads();
            assertThat(keys(now)).containsExactly(job(JOBS));
            assertThat(reads()).isLessThan(JOBS / 20);
        }
    }

    /// A purged key that had been deleted has two rows, until a trim forgets the delete.
    @Test
    @Tag("ci")
    void jobsThatWerePurged_costNoMoreThanThoseThatAreDone() {
        try (Store store = open(256)) {
            for (int i = 0; i < JOBS; i++) {
                store.put(job(i), new byte[3]);
                store.delete(job(i));
                store.commit(Transaction.of(new Operation.Purge(KeyRange.only(job(i)))));
            }
            store.put(job(JOBS), new byte[3]);
        }
        disk.record(transcript);
        try (Store store = open(256);
                Snapshot now = store.snapshot()) {
            reads();
            assertThat(keys(now)).containsExactly(job(JOBS));
            assertThat(reads()).isLessThan(JOBS / 10);
        }
    }

    /// Whether a change is told depends on all erases of its key that came later.
    @Test
    @Tag("ci")
    void watchOfAKeyWithManyErases_goesInSteps() {
        StorePorts ports = new StorePorts(disk, new SimClock(), new SimRandomness(7), false);
        try (Store store = Store.open(ports, StoreOptions.defaults())) {
            long last = store.put(job(1), new byte[3]).revision();
            for (int i = 0; i < 400; i++) {
                long previous = last;
                last = store.put(job(1), new byte[3]).revision();
                store.commit(Transaction.of(new Operation.Erase(job(1), previous)));
            }
            List<WatchEvent> events = new ArrayList<>();
            int steps = 0;
            try (StoreWatch watch = store.core().watch(WatchQuery.of(QUEUE).from(2))) {
                for (long told = 1; told < store.revision(); ) {
                    try (PinnedBatch batch = watch.poll()) {
                        assertThat(batch.revision() - told).isLessThan(400);
                        events.addAll(batch.events());
                        told = batch.revision();
                        steps++;
                    }
                }
            }
            assertThat(steps).isLessThan(40);
            assertThat(events).extracting(WatchEvent::revision).hasSize(400).doesNotHaveDuplicates();
            assertThat(events.getLast().revision()).isEqualTo(last);
        }
    }

    /// Whether a row of a sample is an event depends on all erases of its key that came later.
    @Test
    @Tag("ci")
    void sampleOfAKeyWithManyErases_readsThemOnlyOnce() {
        List<Long> kept = new ArrayList<>();
        try (Store store = open()) {
            List<Long> written = new ArrayList<>();
            for (int i = 0; i < JOBS; i++) {
                written.add(store.put(job(1), new byte[3]).revision());
            }
            for (int i = 0; i < JOBS; i += 2) {
                store.commit(Transaction.of(new Operation.Erase(job(1), written.get(i))));
                kept.add(written.get(i + 1));
            }
        }
        disk.record(transcript);
        try (Store store = open();
                Snapshot now = store.snapshot()) {
            reads();
            assertThat(now.history(job(1), Long.MAX_VALUE, JOBS)).hasSameSizeAs(kept);
            long wholeHistory = reads();

            EventSample sample = now.sample(QUEUE, 0, JOBS).orElseThrow();

            assertThat(reads()).isLessThan(3 * wholeHistory);
            assertThat(sample.events())
                    .extracting(KeyEvent::revision)
                    .hasSizeGreaterThan(100)
                    .isSubsetOf(kept);
        }
    }

    @Test
    void doneJobs_areStillThereForViewsOfThePast_andWhenPutAgain() {
        try (Store store = open()) {
            List<Long> written = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                written.add(store.put(job(i), new byte[3]).revision());
                store.delete(job(i));
            }
            store.put(job(77), new byte[3]);
            try (Snapshot now = store.snapshot()) {
                assertThat(keys(now)).containsExactly(job(77));
            }
            for (int i = 0; i < 200; i++) {
                try (Snapshot then = store.snapshot(View.at(written.get(i)))) {
                    assertThat(keys(then)).containsExactly(job(i));
                }
            }
        }
    }

    @Test
    void whatHasChangedLately_isFoundWithoutReadingTheRest() {
        long before;
        try (Store store = open()) {
            for (int i = 0; i < JOBS; i++) {
                store.put(job(i), new byte[3]);
            }
            before = store.revision();
            store.put(job(7), new byte[3]);
        }
        disk.record(transcript);
        try (Store store = open();
                Snapshot now = store.snapshot()) {
            reads();
            try (EventCursor events = now.events(QUEUE, before)) {
                assertThat(events.next()).isTrue();
                assertThat(events.current().key()).isEqualTo(job(7));
                assertThat(events.next()).isFalse();
            }
            assertThat(now.lastChange(QUEUE)).hasValue(before + 1);
            assertThat(reads()).isLessThan(JOBS / 20);
        }
    }

    /// One of the first keys was purged later, in rows that an early read has no interest in.
    @Test
    void earlyPast_isReadWithoutTheKeysThatCameLater() {
        long early;
        try (Store store = open(256)) {
            for (int i : new int[] {7, 9, JOBS}) {
                store.put(job(i), new byte[3]);
            }
            early = store.revision();
            for (int i = 0; i < JOBS; i++) {
                store.put(job(i), new byte[3]);
            }
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(job(9)))));
        }
        disk.record(transcript);
        try (Store store = open(256);
                Snapshot then = store.snapshot(View.at(early))) {
            reads();
            assertThat(keys(then)).containsExactly(job(7), job(JOBS));
            assertThat(then.tally(QUEUE, Long.MAX_VALUE)).isEqualTo(new Tally(2, 6, true));
            assertThat(then.lastChange(QUEUE)).hasValue(early);
            assertThat(reads()).isLessThan(JOBS / 20);
        }
    }

    /// @param erased how many versions have been erased one by one
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void lastPageOfHistory_isReadWithoutTheVersionsBeforeIt(int erased) {
        Key key = Key.of("key");
        try (Store store = open()) {
            for (int i = 0; i < JOBS; i++) {
                store.put(key, new byte[3]);
            }
            for (int i = 1; i <= erased; i++) {
                store.commit(Transaction.of(new Operation.Erase(key, JOBS / 2 + i)));
            }
        }
        disk.record(transcript);
        try (Store store = open();
                Snapshot now = store.snapshot()) {
            reads();
            assertThat(now.history(key, 10, 100)).hasSize(8);
            assertThat(reads()).isLessThan(JOBS / 20);
            assertThat(now.history(key, Long.MAX_VALUE, JOBS)).hasSize(JOBS - erased);
        }
    }

    private static List<Key> keys(Snapshot snapshot) {
        List<Key> keys = new ArrayList<>();
        try (KeyCursor cursor = snapshot.keys(QUEUE, Order.ASCENDING)) {
            while (cursor.next()) {
                keys.add(cursor.current().key());
            }
        }
        return keys;
    }
}

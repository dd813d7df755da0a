package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Seeds;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Watches report every change that can be seen, once, in order, and in whole revisions (E12). This
/// is tested by single examples, and by random histories with trims, purges, restarts and kills, in
/// which fast and slow watches are compared with [StoreModel]. The store has so little memory that
/// slow watches must read the past.
final class StoreWatchTest {
    private static final int HISTORIES = 5;
    private static final int STEPS = 120;
    private static final Key A = Key.of("a");
    private static final Key B = Key.of("b");
    private static final KeyRange ALL = KeyRange.all();

    /// With this little memory the feed remembers some hundred revisions.
    private static final StoreOptions OPTIONS = StoreOptions.tiny().withMemoryBytes(1 << 20);

    private final SimDisk disk = new SimDisk();

    private Store open() {
        return Store.open(new StorePorts(disk, new SimClock(1000), new SimRandomness(1), false), OPTIONS);
    }

    private static byte[] value(String text) {
        return text.getBytes(java.nio.charset.StandardCharsets.UTF_8);
    }

    /// Returns everything that a watch can report now, in short form.
    private static List<String> told(StoreWatch watch) {
        List<String> told = new ArrayList<>();
        boolean more = true;
        while (more) {
            try (PinnedBatch batch = watch.poll()) {
                batch.events().forEach(event -> told.add(brief(event)));
                more = batch.more();
            }
        }
        return told;
    }

    private static String brief(WatchEvent event) {
        String before = event.previous()
                .map(was -> " was " + new String(was.value().bytes(), java.nio.charset.StandardCharsets.UTF_8))
                .orElse("");
        return switch (event) {
            case WatchEvent.Put put ->
                put.revision() + " " + put.key() + "="
                        + new String(put.now().value().bytes(), java.nio.charset.StandardCharsets.UTF_8) + before;
            case WatchEvent.Deleted end -> end.revision() + " " + end.key() + " ended" + before;
        };
    }

    private Store openForLargeRevisions() {
        return Store.open(
                new StorePorts(disk, new SimClock(1000), new SimRandomness(1), false),
                StoreOptions.defaults().withMemoryBytes(16 << 20));
    }

    /// Writes long keys in one revision, in another order than their own.
    private static void putMany(Store store, int count, String value) {
        store.commit(Transaction.of(IntStream.range(0, count)
                .mapToObj(i -> Operation.put("k".repeat(200) + i * 7919 % count, value))
                .toArray(Operation[]::new)));
    }

    /// Returns what a watch reports in parts of about a hundred events, up to a revision.
    private static List<String> toldInParts(StoreWatch watch, long through, Runnable afterEach) {
        List<String> told = new ArrayList<>();
        for (long revision = 0; revision < through; afterEach.run()) {
            try (PinnedBatch batch = watch.pollPart(100 * PinnedBatch.EVENT_BYTES)) {
                assertThat(batch.events()).hasSizeLessThanOrEqualTo(101);
                batch.events().forEach(event -> told.add(brief(event)));
                revision = batch.revision();
            }
        }
        return told;
    }

    /// The keys of the large revisions fit neither into the feed nor into one pass.
    @Test
    void revisionsInParts_areTheSameAsWholeOnes() {
        try (Store store = openForLargeRevisions()) {
            for (int count : List.of(3, 4000, 1, 2000, 250)) {
                putMany(store, count, "v" + count);
            }
            WatchQuery query = WatchQuery.of(ALL).from(2).withPrevious();
            try (StoreWatch whole = store.core().watch(query);
                    StoreWatch parts = store.core().watch(query)) {
                assertThat(toldInParts(parts, store.revision(), () -> {}))
                        .hasSize(6254)
                        .isEqualTo(told(whole));
            }
        }
    }

    @Test
    void revisionThatWasBegun_isToldToItsEnd_whenTheFeedAndTheHorizonPassIt() {
        try (Store store = openForLargeRevisions();
                StoreWatch whole = store.core().watch(WatchQuery.of(ALL));
                StoreWatch parts = store.core().watch(WatchQuery.of(ALL))) {
            putMany(store, 250, "old");
            List<String> expected = told(whole);
            List<String> told = toldInParts(parts, 2, () -> {
                putMany(store, 2000, "new");
                store.trimTo(store.revision());
            });
            assertThat(told).hasSize(250).isEqualTo(expected);
            assertThatThrownBy(() -> parts.pollPart(1)).isInstanceOf(RevisionException.class);
        }
    }

    /// Each further pass reads all rows again.
    @Test
    void manyWatchesOfThePast_leaveAnotherCallerHalfOfTheMemory() {
        try (Store store = openForLargeRevisions()) {
            for (int i = 0; i < 3000; i++) {
                store.put("k".repeat(200) + i, "v");
            }
            Caller greedy = new Caller();
            List<StoreWatch> many = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                many.add(store.core().watch(WatchQuery.of(ALL).from(2)));
                many.getLast().belongsTo(greedy);
                many.getLast().pollPart(1).close();
            }
            try (StoreWatch other = store.core().watch(WatchQuery.of(ALL).from(2));
                    PinnedBatch batch = other.poll()) {
                assertThat(batch.events()).hasSizeGreaterThan(400);
            }
            many.forEach(StoreWatch::close);
        }
    }

    @Test
    void watchWhoseKeysAreQuiet_isNotInThePast_howeverMuchOthersWrite() {
        try (Store store = openForLargeRevisions();
                StoreWatch quiet = store.core().watch(WatchQuery.of(KeyRange.prefix("quiet")));
                StoreWatch behind = store.core().watch(WatchQuery.of(ALL))) {
            quiet.poll().close();
            for (int i = 0; i < 3000; i++) {
                store.put("k".repeat(200) + i, "v");
            }
            store.put("quiet", "at last");

            assertThat(behind.isInThePast()).isTrue();
            assertThat(quiet.isInThePast()).isFalse();
        }
    }

    @Test
    void watch_fromNow_tellsWhatComes() {
        try (Store store = open()) {
            store.put(A, value("old"));
            try (StoreWatch watch =
                    store.core().watch(WatchQuery.of(KeyRange.only(A)).withPrevious())) {
                assertThat(told(watch)).isEmpty();
                store.put(A, value("1"));
                store.put(B, value("2"));
                store.delete(A);
                assertThat(told(watch)).containsExactly("3 a=1 was old", "5 a ended was 1");
            }
        }
    }

    @Test
    void watch_fromThePast_tellsWhatCanBeSeen() {
        try (Store store = open()) {
            store.put(A, value("1"));
            store.put(A, value("2"));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(A))));
            store.put(A, value("3"));
            try (StoreWatch watch = store.core().watch(WatchQuery.of(ALL).from(2))) {
                assertThat(told(watch)).containsExactly("4 a ended", "5 a=3");
            }
        }
    }

    @Test
    void erasedVersion_bringsTheOneBeforeBack() {
        try (Store store = open();
                StoreWatch watch = store.core().watch(WatchQuery.of(ALL))) {
            store.put(A, value("1"));
            store.put(A, value("2"));
            assertThat(told(watch)).containsExactly("2 a=1", "3 a=2");
            store.commit(Transaction.of(new Operation.Erase(A, 3)));
            assertThat(told(watch)).containsExactly("4 a=1");
        }
    }

    @Test
    void trimmedVersion_endsAWatch_unlessThatSkipsIt() {
        try (Store store = open();
                StoreWatch strict = store.core().watch(WatchQuery.of(ALL));
                StoreWatch watch = store.core().watch(WatchQuery.of(ALL).skippingForgotten())) {
            store.put(A, value("1"));
            store.put(A, value("2"));
            store.commit(Transaction.of(new Operation.Trim(ALL, 1)));
            assertThat(told(watch)).containsExactly("3 a=2");
            assertThatThrownBy(strict::poll).isInstanceOf(RevisionException.class);
        }
    }

    @Test
    void transaction_isToldWhole() {
        try (Store store = open();
                StoreWatch watch = store.core().watch(WatchQuery.of(ALL))) {
            List<Operation> puts = IntStream.range(0, 250)
                    .<Operation>mapToObj(i -> new Operation.Put(Key.of("k" + i), NewValue.of(new byte[1])))
                    .toList();
            for (int i = 0; i < 6; i++) {
                store.commit(new Transaction(List.of(), puts, List.of(), false, ""));
            }
            for (long told = 1; told < 7; ) {
                try (PinnedBatch batch = watch.poll()) {
                    assertThat(batch.events()).hasSize((int) (batch.revision() - told) * puts.size());
                    told = batch.revision();
                }
            }
        }
    }

    @Test
    void horizon_overtakesWhoIsSlow_andNotWhoMissedNothing() {
        try (Store store = open();
                StoreWatch slow = store.core().watch(WatchQuery.of(KeyRange.only(A)));
                StoreWatch quiet = store.core().watch(WatchQuery.of(KeyRange.only(B)))) {
            assertThat(told(quiet)).isEmpty();
            for (int i = 0; i < 5; i++) {
                store.put(A, value("" + i));
            }
            store.trimTo(4);
            assertThatThrownBy(slow::poll).isInstanceOfSatisfying(RevisionException.class, e -> {
                assertThat(e.asked()).isEqualTo(2);
                assertThat(e.limit()).isEqualTo(4);
            });
            assertThat(told(quiet)).isEmpty();
            assertThatThrownBy(() -> store.watch(WatchQuery.of(ALL).from(3))).isInstanceOf(RevisionException.class);
            try (StoreWatch anew = store.core().watch(WatchQuery.of(ALL).from(4))) {
                assertThat(told(anew)).containsExactly("4 a=2", "5 a=3", "6 a=4");
            }
        }
    }

    @Test
    void removal_isToldHoweverFarMergesHaveCome() throws IOException {
        removalIsTold();
    }

    void removalIsTold() throws IOException {
        try (Store store = open()) {
            store.put(A, value("1"));
            store.put(A, value("2"));
            store.put(A, value("3"));
            store.commit(Transaction.of(new Operation.Erase(A, 4)));
            store.put(B, value("1"));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(B))));
            store.put(A, value("4"));
            store.put(B, value("2"));
            for (int i = 0; i < 200; i++) {
                store.put(Key.of("other" + i), value("x"));
                store.flush();
            }
            try (StoreWatch a =
                            store.core().watch(WatchQuery.of(KeyRange.only(A)).from(2));
                    StoreWatch b =
                            store.core().watch(WatchQuery.of(KeyRange.only(B)).from(2))) {
                assertThat(told(a)).containsExactly("2 a=1", "3 a=2", "5 a=2", "8 a=4");
                assertThat(told(b)).containsExactly("7 b ended", "9 b=2");
            }
        }
    }

    @Test
    void interestedOnlyInEnds_isToldOfThem() {
        try (Store store = open();
                StoreWatch ends = store.core().watch(WatchQuery.of(ALL).withoutPuts());
                StoreWatch puts = store.core().watch(WatchQuery.of(ALL).withoutDeletes())) {
            store.put(A, value("1"));
            store.delete(A);
            assertThat(told(ends)).containsExactly("3 a ended");
            assertThat(told(puts)).containsExactly("2 a=1");
        }
    }

    @Test
    void idleWatch_saysHowFarTheStoreHasCome() {
        try (Store store = open();
                StoreWatch watch = store.core().watch(WatchQuery.of(KeyRange.only(A)))) {
            store.put(B, value("1"));
            try (PinnedBatch batch = watch.poll(Duration.ofMillis(1))) {
                assertThat(batch.events()).isEmpty();
                assertThat(batch.revision()).isEqualTo(2);
            }
        }
    }

    @Test
    void closedStore_endsTheWait() throws InterruptedException {
        Store store =
                Store.open(new StorePorts(new SimDisk(), new SimClock(1000), new SimRandomness(1), true), OPTIONS);
        AtomicReference<Throwable> met = new AtomicReference<>();
        StoreWatch watch = store.core().watch(WatchQuery.of(ALL));
        Thread waiting = new Thread(() -> {
            try {
                while (true) {
                    watch.poll(Duration.ofDays(1)).close();
                }
            } catch (StoreClosedException e) {
                met.set(e);
            }
        });
        waiting.start();
        store.close();
        waiting.join();
        assertThat(met.get()).hasMessageContaining("closed");
    }

    @Test
    void slowWatch_readsThePastInBoundedPasses() {
        try (Store store = open();
                StoreWatch watch = store.core().watch(WatchQuery.of(ALL))) {
            for (int i = 0; i < 3000; i++) {
                store.put(Key.of("key" + i % 700), value("" + i));
            }
            int next = 0;
            for (String event : told(watch)) {
                assertThat(event).isEqualTo((next + 2) + " key" + next % 700 + "=" + next);
                next++;
            }
            assertThat(next).isEqualTo(3000);
        }
    }

    @Test
    void whatIsTold_survivesAnyPowerCut() {
        cutPowerWhenTold();
    }

    void cutPowerWhenTold() {
        try (Store store = open()) {
            AtomicInteger cuts = new AtomicInteger();
            AtomicReference<StoreWatch> watch = new AtomicReference<>();
            watch.set(store.core().watch(WatchQuery.of(ALL), () -> {
                try (PinnedBatch batch = watch.get().poll()) {
                    cuts.addAndGet(checkSurvives(batch));
                }
            }));
            told(watch.get());
            for (int i = 0; i < 60; i++) {
                store.put(Key.of("key" + i % 7), new byte[i * 50]);
            }
            assertThat(cuts.get()).isEqualTo(60);
            watch.get().close();
        }
    }

    /// Checks that a store which lost its power now would report the same events.
    ///
    /// @return the number of events
    private int checkSurvives(PinnedBatch batch) {
        try (Store left = Store.open(
                        new StorePorts(
                                disk.crash(CrashChoice.dropAll()), new SimClock(2000), new SimRandomness(1), false),
                        OPTIONS);
                StoreWatch again = left.core().watch(WatchQuery.of(ALL).from(batch.revision()))) {
            assertThat(left.revision()).isGreaterThanOrEqualTo(batch.revision());
            try (PinnedBatch same = again.poll()) {
                assertThat(same.events().stream().map(Told::event).toList())
                        .containsExactlyElementsOf(
                                batch.events().stream().map(Told::event).toList());
            }
        }
        return batch.events().size();
    }

    @Test
    @Tag("ci")
    void randomHistory_isToldLikeTheModel() {
        AtomicReference<ModelledWatches.Tally> all = new AtomicReference<>(new ModelledWatches.Tally(0, 0, 0, 0));
        Seeds.of(StoreWatchTest.class).run(HISTORIES, seed -> {
            ModelledWatches.Tally tally = run(seed, options(seed));
            all.accumulateAndGet(tally, ModelledWatches.Tally::plus);
        });
        ModelledWatches.Tally tally = all.get();
        System.out.printf(
                "watches: %,d events in %,d batches, %,d overtaken by the horizon, %,d resumed after a restart%n",
                tally.events(), tally.batches(), tally.overtaken(), tally.resumed());
        assertThat(tally.events()).isPositive();
    }

    static StoreOptions options(long seed) {
        return switch (Math.floorMod(seed, 5)) {
            case 0 -> OPTIONS.toBuilder().memtableRowsMax(3).build();
            case 1 -> OPTIONS.toBuilder().mergeFanIn(6).tableBytesMax(4096).build();
            case 2 -> OPTIONS.toBuilder().retention(new Retention.Versions(2)).build();
            default -> OPTIONS;
        };
    }

    static ModelledWatches.Tally run(long seed, StoreOptions options) {
        try (ModelledStore store = new ModelledStore(seed, options, 12, 100, false)) {
            for (int step = 0; step < STEPS; step++) {
                try {
                    store.watchedStep();
                } catch (RuntimeException | AssertionError e) {
                    throw new AssertionError("step " + step + " of " + options + ": " + e, e);
                }
            }
            store.watches().drain();
            return store.watches().tally();
        }
    }
}

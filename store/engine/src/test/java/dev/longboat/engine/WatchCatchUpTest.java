package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreStatistics;
import dev.longboat.api.Transaction;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.lsm.ChangedKeys;
import dev.longboat.engine.internal.lsm.CountedRows;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.Watcher;
import dev.longboat.engine.internal.read.Backlog;
import dev.longboat.engine.internal.read.CatchUp;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.rows.RowSource;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A watch that begins far back does the same work for each event, however long the past is.
final class WatchCatchUpTest {
    private static final String SCRATCH = "tables/scratch";
    private static final int KEYS_EACH = 20;
    private static final int CHANGES = 3000;
    private static final int PASS_BYTES = 64 << 10;
    private static final int CHUNK_ROWS = 150;

    /// With this little memory a pass of a watch holds fewer than 200 changes.
    private static final int MEMORY_BYTES = 1 << 20;

    private static final WatchQuery EVERYTHING = WatchQuery.of(KeyRange.all()).from(1);

    /// A store, and what has happened to it. Confined to one thread.
    private static final class History implements AutoCloseable {
        final SimDisk disk = new SimDisk();
        final List<String> changes = new ArrayList<>();
        final Store store;

        History(long memoryBytes) {
            store = Store.open(
                    new StorePorts(disk, new SimClock(1000), new SimRandomness(1), false),
                    StoreOptions.builder()
                            .memoryBytes(memoryBytes)
                            .ballastBytes(0)
                            .zeroAheadBytes(16 << 10)
                            .build());
        }

        /// Writes keys in an order that has nothing to do with their own.
        History write(int count, int keys, int keysEach) {
            for (int first = changes.size(), end = first + count; first < end; first += keysEach) {
                List<String> names = IntStream.range(first, first + keysEach)
                        .mapToObj(i -> "k" + i * 7919L % keys)
                        .toList();
                long revision = store.commit(Transaction.of(names.stream()
                                .map(name -> Operation.put(name, "v"))
                                .toArray(Operation[]::new)))
                        .revision();
                names.forEach(name -> changes.add(revision + " " + name));
            }
            return this;
        }

        /// Reads a watch to its end, which must report exactly the changes.
        void follow(Function<StoreWatch, PinnedBatch> poll) {
            List<String> reported = new ArrayList<>();
            try (StoreWatch watch = store.core().watch(EVERYTHING)) {
                for (boolean more = true; more; ) {
                    try (PinnedBatch batch = poll.apply(watch)) {
                        for (WatchEvent event : batch.events()) {
                            assertThat(((WatchEvent.Put) event).now().value().text())
                                    .isEqualTo("v");
                            reported.add(event.revision() + " " + event.key());
                        }
                        more = batch.more();
                    }
                }
                assertThat(hasScratchFile()).as("a temporary file is left").isFalse();
            }
            assertThat(reported).isEqualTo(changes);
        }

        /// Finds all changes in small passes, as a watch does. Returns the rows that this reads for
        /// each change, with every write to the disk counted as a chunk full of rows.
        double rowsForEachChange() throws IOException {
            store.parts.settle();
            long writes = disk.calls();
            AtomicLong rows = new AtomicLong();
            long found = 0;
            Watcher watcher = new Watcher(KeyRange.all(), 1, () -> {});
            try (ReadState read = store.parts.reads().beginApplied();
                    Backlog backlog = new Backlog(watcher, store.parts.space())) {
                RowSource counted = new CountedRows(read.set(), _ -> rows.incrementAndGet());
                for (long next = 1; next <= read.revision(); ) {
                    CatchUp pass = new CatchUp(watcher, next, read.revision(), PASS_BYTES);
                    while (!pass.isDone()) {
                        var _ = backlog.step(pass, counted, 1000);
                    }
                    for (ChangedKeys each : pass.next(Integer.MAX_VALUE)) {
                        found += each.storedKeys().size();
                    }
                    next = pass.through() + 1;
                    backlog.told(pass.through());
                }
            }
            assertThat(found).isEqualTo(changes.size());
            return (double) (rows.get() + (disk.calls() - writes) * CHUNK_ROWS) / found;
        }

        boolean hasScratchFile() {
            return disk.openFiles().stream().anyMatch(name -> name.contains(SCRATCH));
        }

        @Override
        public void close() {
            store.close();
            disk.requireAllClosed();
        }
    }

    private static double rowsForEachChange(int changes, int keys) throws IOException {
        try (History history = new History(256 << 20).write(changes, keys, KEYS_EACH)) {
            return history.rowsForEachChange();
        }
    }

    /// If each pass read all rows, a past that is 15 times as long would take 15 times as many.
    /// One that is 100 times as long has its buckets divided once more, in these small passes.
    @ParameterizedTest
    @ValueSource(ints = {100, Integer.MAX_VALUE})
    @Tag("ci")
    void longerPast_takesAboutAsManyRowsForEachChange(int keys) throws IOException {
        double few = rowsForEachChange(CHANGES, keys);

        assertThat(rowsForEachChange(Effort.of(15, 100) * CHANGES, keys))
                .isLessThan(Effort.of(2, 3) * Math.min(few, 4));
    }

    /// A lookup for each event would be a random read of the disk in a large store.
    @Test
    void sortedChanges_areReportedWithoutLookups() throws IOException {
        try (History history = new History(MEMORY_BYTES).write(2 * CHANGES, Integer.MAX_VALUE, KEYS_EACH)) {
            history.store.parts.settle();
            long before = blocksAskedFor(history.store);

            history.follow(StoreWatch::poll);

            assertThat(blocksAskedFor(history.store) - before).isLessThan(history.changes.size() / 2);
        }
    }

    private static long blocksAskedFor(Store store) {
        StoreStatistics statistics = store.statistics();
        return statistics.blockHits() + statistics.blockMisses();
    }

    /// The purge comes before the watch, or after each of the polls that sort.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 6})
    @Tag("ci")
    void purgedKey_isReportedOnlyAsItsEnd(int pollsBefore) {
        try (History history = new History(MEMORY_BYTES).write(CHANGES, CHANGES, KEYS_EACH)) {
            Key purged = Key.of(history.changes.get(CHANGES / 2).split(" ", -1)[1]);
            List<WatchEvent> events = new ArrayList<>();
            try (StoreWatch watch = history.store.core().watch(EVERYTHING)) {
                boolean more = true;
                for (int polls = 0; more; polls++) {
                    if (polls == pollsBefore) {
                        history.store.commit(Transaction.of(new Operation.Purge(KeyRange.only(purged))));
                    }
                    try (PinnedBatch batch = watch.poll()) {
                        events.addAll(batch.events());
                        more = batch.more();
                    }
                }
            }
            assertThat(events)
                    .hasSize(CHANGES)
                    .filteredOn(event -> event.key().equals(purged))
                    .singleElement()
                    .isInstanceOf(WatchEvent.Deleted.class);
        }
    }

    @Test
    void revisionsOfAllSizes_areReportedWholeAndInParts() {
        try (History history = new History(MEMORY_BYTES)) {
            history.write(300, 5000, 1).write(2000, 5000, 1000).write(1000, 5000, KEYS_EACH);

            history.follow(StoreWatch::poll);
            history.follow(watch -> watch.pollPart(50 * PinnedBatch.EVENT_BYTES));
        }
    }

    @Test
    void temporaryFileThatFails_losesNoEvent() {
        try (History history = new History(MEMORY_BYTES).write(CHANGES, CHANGES, KEYS_EACH)) {
            for (Fault fault : List.of(
                    Fault.nth(CallKind.CREATE, 1, new FaultEffect.TooManyOpenFiles()),
                    Fault.nth(CallKind.WRITE, 3, new FaultEffect.NoSpace()),
                    Fault.nth(CallKind.WRITE, 8, new FaultEffect.LostWrite()),
                    Fault.nth(CallKind.READ, 2, FaultEffect.inputOutput()),
                    Fault.nth(CallKind.READ, 10, new FaultEffect.FlippedBit(200)))) {
                history.disk.plan(fault.under(SCRATCH));
                history.follow(StoreWatch::poll);
                history.disk.clearFaults();
            }
        }
    }

    @Test
    void watchThatIsClosedHalfway_givesBackItsFile() {
        try (History history = new History(MEMORY_BYTES).write(CHANGES, CHANGES, KEYS_EACH)) {
            try (StoreWatch watch = history.store.core().watch(EVERYTHING)) {
                IntStream.range(0, 5).forEach(_ -> watch.poll().close());
                assertThat(history.hasScratchFile()).isTrue();
            }
            assertThat(history.hasScratchFile()).isFalse();
        }
    }
}

package dev.longboat.bench.growth;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.bench.load.Dataset;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Tables;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.rig.Scratch;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/// Jobs whose cost should not depend on the size of the store, in embedded stores with default
/// options. Change `i` writes the value of pair `i`, so every answer is checked (B1). Confined to
/// one thread.
final class GrowthJobs {
    /// How many keys a list returns.
    static final int KEYS_LISTED = 100;

    private static final int CHANGES_RESUMED = 5_000;
    private static final int TRANSACTION_CHANGES = 50;
    private static final int TRANSACTIONS_IN_FLIGHT = 64;
    private static final int VALUE_BYTES = 200;

    /// How often a short job is done. The median counts.
    private static final int TRIALS = 5;

    private static final long HEAP_SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long LONG_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Path directory;
    private final long changes;
    private final Dataset pairs;
    private final List<Row> figures = new ArrayList<>();

    /// @param directory an empty directory for the stores
    /// @param changes   a multiple of [#KEYS_LISTED]
    GrowthJobs(Path directory, long changes) {
        this.directory = directory;
        this.changes = changes;
        this.pairs = new Dataset("jobs/", changes, Dataset.KEY_BYTES_MIN, VALUE_BYTES);
    }

    /// Does all jobs, and returns their figures as rows of `Sheet.GROWTH`.
    ///
    /// @param puts how many puts the lone writer makes
    /// @param wait how long a store stays open after a trim
    /// @throws IllegalStateException when an answer is wrong
    List<Row> run(int puts, Duration wait) throws IOException, InterruptedException {
        Path distinct = directory.resolve("distinct");
        long last = fill(distinct, i -> i);
        catchUp(distinct, last);
        long resumed = Math.min(CHANGES_RESUMED, changes);
        afterOpening(
                "a watch that resumes " + Tables.count(CHANGES_RESUMED) + " changes back",
                distinct,
                store -> follow(store, last - resumed / TRANSACTION_CHANGES + 1, last, changes - resumed, _ -> {}));
        writeAlone(distinct, puts);
        listSurvivors(distinct, wait);

        Path shared = directory.resolve("shared");
        var _ = fill(shared, i -> i % KEYS_LISTED);
        List<Written> newest = sorted(
                LongStream.range(changes - KEYS_LISTED, changes).mapToObj(i -> new Written(key(i % KEYS_LISTED), i)));
        afterOpening("a list of 100 keys that share all changes", shared, store -> list(store, newest));
        return figures;
    }

    // ---- Jobs ----

    /// Follows all changes. The clock stands still while the heap is collected and measured.
    private void catchUp(Path place, long last) {
        long heapBefore = liveHeapBytes();
        try (Store store = open(place)) {
            HeapSampler heap = new HeapSampler();
            long startNanos = System.nanoTime();
            long startCpuNanos = cpuNanos();
            follow(store, 1, last, 0, heap::sample);
            String job = "a watch from revision 1";
            enter(job, "us an event", (System.nanoTime() - startNanos - heap.spentNanos) / 1e3 / changes);
            enter(job, "CPU us an event", (cpuNanos() - startCpuNanos) / 1e3 / changes);
            enter(job, "peak live heap in MiB", Math.max(0, heap.bytesMax - heapBefore) / (double) (1 << 20));
        }
    }

    /// Puts new keys outside the prefix of the other jobs, one after the other.
    private void writeAlone(Path place, int puts) {
        Dataset added = new Dataset("lone/", puts, Dataset.KEY_BYTES_MIN, VALUE_BYTES);
        Histogram waits = new Histogram(3);
        try (Store store = open(place)) {
            for (int i = 0; i < puts; i++) {
                Key key = Key.of(added.key(i));
                byte[] value = added.value(i).bytes();
                long startNanos = System.nanoTime();
                store.put(key, value);
                waits.recordValue(System.nanoTime() - startNanos);
            }
            for (int i = 0; i < puts; i++) {
                check(store.get(added.key(i)).orElseThrow(), Key.of(added.key(i)), added, i);
            }
        }
        String job = "a lone writer of " + Tables.count(puts) + " puts";
        enter(job, "median in ms", waits.getValueAtPercentile(50) / 1e6);
        enter(job, "p99.9 in ms", waits.getValueAtPercentile(99.9) / 1e6);
        enter(job, "longest in ms", waits.getMaxValue() / 1e6);
        enter(job, "puts over 1 ms", (double) waits.getCountBetweenValues(LONG_WAIT_NANOS, waits.getMaxValue()));
    }

    /// Deletes all but a few keys, trims, and lists the rest: in a store with default settings, and
    /// in a copy of it that drops deleted keys. Removes both stores.
    private void listSurvivors(Path keeping, Duration wait) throws IOException, InterruptedException {
        long step = changes / KEYS_LISTED;
        Path dropping = directory.resolve("dropping");
        List<Written> left =
                sorted(LongStream.range(0, KEYS_LISTED).mapToObj(i -> new Written(key(i * step), i * step)));
        Set<Key> kept = left.stream().map(Written::key).collect(Collectors.toSet());
        try (Store store = open(keeping)) {
            // Deletes in the order of the keys need no random reads.
            try (RangeCursor all = store.prefix(pairs.prefix())) {
                commit(
                        store,
                        Stream.generate(all::next)
                                .limit(changes)
                                .map(KeyValue::key)
                                .filter(key -> !kept.contains(key))
                                .map(key -> new Operation.Delete(KeyRange.only(key))));
            }
            var _ = store.checkpoint(dropping);
            store.trimTo(store.revision());
            Thread.sleep(wait);
        }
        try (Store store = open(dropping)) {
            store.configureTrimming(store.trimSettings().withDropsDeletedKeys(true));
            store.trimTo(store.revision());
            Thread.sleep(wait);
        }
        afterOpening("a list of 100 keys left after deletes and a trim", keeping, store -> list(store, left));
        afterOpening("the same with deleted keys dropped", dropping, store -> list(store, left));
        Scratch.remove(keeping);
        Scratch.remove(dropping);
    }

    /// Measures a short job several times, each time in a store that has just been opened.
    private void afterOpening(String job, Path place, Consumer<Store> work) {
        for (int i = 0; i < TRIALS; i++) {
            try (Store store = open(place)) {
                long startNanos = System.nanoTime();
                long startCpuNanos = cpuNanos();
                work.accept(store);
                long cpuNanos = cpuNanos() - startCpuNanos;
                enter(job, "ms", (System.nanoTime() - startNanos) / 1e6);
                enter(job, "CPU ms", cpuNanos / 1e6);
            }
        }
    }

    private void enter(String job, String figure, double amount) {
        figures.add(Row.EMPTY.with("job", job).with("figure", figure).with("amount", amount));
    }

    // ---- Reads, and their checks ----

    /// The change with this number, and the key that it wrote.
    private record Written(Key key, long number) {}

    private static List<Written> sorted(Stream<Written> some) {
        return some.sorted(Comparator.comparing(change -> change.key().text())).toList();
    }

    /// Reads a watch from one revision through another. It must report the changes from number
    /// `first` on, all of them and in order.
    private void follow(Store store, long from, long through, long first, Consumer<PinnedBatch> afterBatch) {
        long next = first;
        try (StoreWatch watch =
                store.core().watch(WatchQuery.prefix(pairs.prefix()).from(from))) {
            for (long reached = 0; reached < through; ) {
                try (PinnedBatch batch = watch.poll()) {
                    for (WatchEvent event : batch.events()) {
                        require(event instanceof WatchEvent.Put, "a watch reports a delete");
                        check(((WatchEvent.Put) event).now(), key(next), pairs, next);
                        next++;
                    }
                    afterBatch.accept(batch);
                    reached = batch.revision();
                }
            }
        }
        require(next == changes, "a watch has missed changes");
    }

    private void list(Store store, List<Written> expected) {
        try (RangeCursor found = store.prefix(pairs.prefix())) {
            for (Written change : expected) {
                require(found.hasNext(), "a list ends too early");
                check(found.next(), change.key(), pairs, change.number());
            }
            require(!found.hasNext(), "a list has too many keys");
        }
    }

    private static void check(KeyValue found, Key key, Dataset dataset, long number) {
        if (!found.key().equals(key)
                || !dataset.looksLikeValue(number, Value.wrap(found.value().bytes()))) {
            throw new IllegalStateException("expected value " + number + " of " + key + ", but got " + found);
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }

    // ---- Stores ----

    private static Store open(Path place) {
        return Store.open(place, StoreOptions.defaults());
    }

    private Key key(long number) {
        return Key.of(pairs.key(number));
    }

    /// Makes a store with all changes, and returns its revision.
    ///
    /// @param keyOf returns the number of the key that a change writes
    private long fill(Path place, LongUnaryOperator keyOf) {
        try (Store store = open(place)) {
            commit(
                    store,
                    LongStream.range(0, changes)
                            .mapToObj(i -> new Operation.Put(
                                    key(keyOf.applyAsLong(i)),
                                    NewValue.of(pairs.value(i).bytes()))));
            return store.revision();
        }
    }

    /// Commits operations in their order, with many transactions sharing a sync.
    private static void commit(Store store, Stream<Operation> operations) {
        Deque<CompletableFuture<Commit>> inFlight = new ArrayDeque<>();
        for (Iterator<Operation> rest = operations.iterator(); rest.hasNext(); ) {
            List<Operation> some = new ArrayList<>();
            while (some.size() < TRANSACTION_CHANGES && rest.hasNext()) {
                some.add(rest.next());
            }
            inFlight.add(store.commitAsync(Transaction.of(some.toArray(Operation[]::new))));
            if (inFlight.size() == TRANSACTIONS_IN_FLIGHT) {
                inFlight.remove().join();
            }
        }
        inFlight.forEach(CompletableFuture::join);
    }

    // ---- Meters ----

    /// Returns the processor time of this thread, on which watches and lists do their work.
    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static long liveHeapBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /// Finds the largest live heap of a watch: at its first events, and at regular times. Confined
    /// to one thread.
    private static final class HeapSampler {
        long bytesMax;
        long spentNanos;
        private boolean sawEvents;
        private long lastNanos = System.nanoTime();

        void sample(PinnedBatch batch) {
            long nowNanos = System.nanoTime();
            boolean isFirst = !sawEvents && !batch.events().isEmpty();
            if (isFirst || nowNanos - lastNanos >= HEAP_SAMPLE_NANOS) {
                sawEvents |= isFirst;
                bytesMax = Math.max(bytesMax, liveHeapBytes());
                lastNanos = System.nanoTime();
                spentNanos += lastNanos - nowNanos;
            }
        }
    }
}

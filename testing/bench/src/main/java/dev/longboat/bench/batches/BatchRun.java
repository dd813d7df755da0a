package dev.longboat.bench.batches;

import dev.longboat.bench.load.ResidentMemory;
import dev.longboat.bench.load.Usage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

/// The program that does the jobs on one library, and prints a line of figures after each job.
/// Confined to the main thread, which shares each job out among its threads.
public final class BatchRun {
    /// How a line of figures begins. It consists of words such as `seconds=1.5`, which name the
    /// columns of the results.
    static final String FIGURES = "job=";

    private static final int PAIRS_PER_GET = 10;
    private static final int PAIRS_PER_SEEK = 50;
    private static final int PAIRS_AFTER_SEEK = 10;
    private static final int READS_PER_SHARE = 100;
    private static final int LOADED = 1;
    private static final int OVERWRITTEN = 2;
    private static final int DELETED = 0;

    private final BatchStore store;
    private final SortedPairs pairs;
    private final int threads;
    private final int batchSize;
    private final Histogram batchNanos = new SynchronizedHistogram(3);

    BatchRun(BatchStore store, SortedPairs pairs, int threads, int batchSize) {
        this.store = store;
        this.pairs = pairs;
        this.threads = threads;
        this.batchSize = batchSize;
    }

    public static void main(String[] words) throws Exception {
        if (words.length != 9) {
            throw new IllegalArgumentException(
                    "the arguments are: LIBRARY DIRECTORY PAIRS KEY_BYTES VALUE_BYTES SEED THREADS BATCH_SIZE LAST_JOB");
        }
        SortedPairs pairs = new SortedPairs(
                Long.parseLong(words[2]),
                Integer.parseInt(words[3]),
                Integer.parseInt(words[4]),
                Long.parseLong(words[5]));
        try (BatchStore store = BatchStore.open(words[0], Files.createDirectory(Path.of(words[1])))) {
            new BatchRun(store, pairs, Integer.parseInt(words[6]), Integer.parseInt(words[7]))
                    .run(BatchJob.until(words[8]), System.out::println);
        }
    }

    /// Does the jobs without a pause, and then checks what the last job has written.
    void run(List<BatchJob> jobs, Consumer<String> lines) throws Exception {
        long pid = ProcessHandle.current().pid();
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            for (BatchJob job : jobs) {
                batchNanos.reset();
                ResidentMemory.forgetPeak(pid);
                Usage before = Usage.of(pid);
                long start = System.nanoTime();
                perform(job, pool);
                long nanos = System.nanoTime() - start;
                Usage used = Usage.of(pid).since(before);
                lines.accept(String.format(
                        Locale.ROOT,
                        "%s%s seconds=%.4f server_cpu_s=%.2f peak_rss_bytes=%d written_bytes=%d p99_ms=%.3f",
                        FIGURES,
                        job,
                        nanos / 1e9,
                        used.cpuSeconds(),
                        ResidentMemory.of(pid).peakBytes(),
                        used.writtenBytes(),
                        batchNanos.getValueAtPercentile(99) / 1e6));
            }
        }
        if (jobs.getLast() == BatchJob.LOAD_SORTED) {
            scan(
                    pairs.key(pairs.sortedHead(0)),
                    pairs.count(),
                    new Expected(0, pairs.count(), pairs::sortedHead, LOADED));
        }
    }

    private void perform(BatchJob job, ExecutorService pool) throws Exception {
        long all = pairs.count();
        long half = all / 2;
        Work work = switch (job) {
            case LOAD -> writes(all, i -> pairs.head(pairs.shuffled(i, all, 10)), LOADED);
            case GET -> new Work(all / PAIRS_PER_GET, READS_PER_SHARE, this::get);
            case GET_MISSING -> new Work(all / PAIRS_PER_GET, READS_PER_SHARE, this::getMissing);
            case SCAN -> scans(all, pairs::head, LOADED);
            case SEEK -> new Work(Math.ceilDiv(all, PAIRS_PER_SEEK), READS_PER_SHARE, this::seek);
            case OVERWRITE -> writes(half, i -> pairs.head(pairs.kept(pairs.shuffled(i, half, 11))), OVERWRITTEN);
            case DELETE -> writes(half, i -> pairs.head(pairs.kept(pairs.shuffled(i, half, 12)) ^ 1), DELETED);
            case SCAN_REST -> scans(half, i -> pairs.head(pairs.kept(i)), OVERWRITTEN);
            case LOAD_SORTED -> writes(all, pairs::sortedHead, LOADED);
        };
        AtomicLong next = new AtomicLong();
        Callable<Boolean> taking = () -> work.takeShares(next);
        for (Future<Boolean> worker : pool.invokeAll(Collections.nCopies(threads, taking))) {
            var _ = worker.get();
        }
    }

    private interface Share {
        void perform(long from, long to) throws Exception;
    }

    /// The steps of a job, of which a thread takes a share at a time. Immutable.
    private record Work(long steps, long stepsPerShare, Share share) {
        boolean takeShares(AtomicLong next) throws Exception {
            for (long from = next.getAndAdd(stepsPerShare); from < steps; from = next.getAndAdd(stepsPerShare)) {
                share.perform(from, Math.min(steps, from + stepsPerShare));
            }
            return true;
        }
    }

    private Work writes(long count, LongUnaryOperator heads, int version) {
        return new Work(count, batchSize, (from, to) -> {
            byte[][] keys = new byte[(int) (to - from)][];
            byte[][] values = new byte[keys.length][];
            for (int i = 0; i < keys.length; i++) {
                long head = heads.applyAsLong(from + i);
                keys[i] = pairs.key(head);
                if (version != DELETED) {
                    values[i] = pairs.value(head, version);
                }
            }
            long start = System.nanoTime();
            if (version == DELETED) {
                store.delete(keys);
            } else {
                store.put(keys, values);
            }
            batchNanos.recordValue(System.nanoTime() - start);
        });
    }

    private void get(long from, long to) throws Exception {
        for (long i = from; i < to; i++) {
            long head = pairs.head(pairs.choose(i, pairs.count(), 13));
            byte[] value = store.get(pairs.key(head));
            if (value == null || !pairs.isValue(value, head, LOADED)) {
                throw wrong("a get misses the value of", head);
            }
        }
    }

    private void getMissing(long from, long to) throws Exception {
        for (long i = from; i < to; i++) {
            long head = pairs.missingHead(pairs.choose(i, pairs.count(), 14));
            if (store.get(pairs.key(head)) != null) {
                throw wrong("a get finds a value, although nobody wrote", head);
            }
        }
    }

    private void seek(long from, long to) throws Exception {
        for (long i = from; i < to; i++) {
            long first = pairs.choose(i, pairs.count() - PAIRS_AFTER_SEEK + 1, 15);
            Expected ten = new Expected(first, first + PAIRS_AFTER_SEEK, pairs::head, LOADED);
            scan(pairs.key(pairs.head(first)), PAIRS_AFTER_SEEK, ten);
        }
    }

    /// Gives each thread one range. The outer ranges are open, so that no surplus key goes unseen.
    private Work scans(long count, LongUnaryOperator heads, int version) {
        return new Work(count, Math.ceilDiv(count, threads), (from, to) -> {
            byte[] first = from == 0 ? new byte[0] : pairs.key(heads.applyAsLong(from - 1) + 1);
            scan(first, to == count ? 0 : to - from, new Expected(from, to, heads, version));
        });
    }

    private void scan(byte[] from, long limit, Expected expected) throws Exception {
        store.scan(from, limit, expected);
        if (expected.next != expected.end) {
            throw wrong("a scan ends before", expected.heads.applyAsLong(expected.next));
        }
    }

    /// Checks that a scan has exactly the pairs of a range of numbers. Confined to one thread.
    private final class Expected implements BiConsumer<byte[], byte[]> {
        private final long end;
        private final LongUnaryOperator heads;
        private final int version;
        private long next;

        Expected(long first, long end, LongUnaryOperator heads, int version) {
            this.next = first;
            this.end = end;
            this.heads = heads;
            this.version = version;
        }

        @Override
        public void accept(byte[] key, byte[] value) {
            long head = heads.applyAsLong(next);
            if (next++ == end || !pairs.isKey(key, head) || !pairs.isValue(value, head, version)) {
                throw wrong("a scan has a wrong pair in place of", head);
            }
        }
    }

    private static IllegalStateException wrong(String what, long head) {
        return new IllegalStateException(String.format(Locale.ROOT, "%s the key that begins with %016x", what, head));
    }
}

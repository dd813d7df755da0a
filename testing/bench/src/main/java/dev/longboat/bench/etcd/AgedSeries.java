package dev.longboat.bench.etcd;

import dev.longboat.bench.results.Row;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// The calls of one [AgedJob] at one server, while another client writes. Every second put of that
/// writer rewrites a live key of the job's prefix, so that the job never reads a range at rest.
/// Confined to one thread. Lifetime: the writer runs until this is closed.
final class AgedSeries implements AutoCloseable {
    private static final long WRITER_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final AgedKeys OTHER_KEYS = new AgedKeys("/writer", 1000, 400);

    private final AgedJob job;
    private final AgedKeys keys;
    private final EtcdClient client;
    private final EtcdClient writerClient;
    private final CompletableFuture<Long> writerNanosMax;
    private final CallTimes first = new CallTimes();
    private final CallTimes later = new CallTimes();
    private long nextCall;
    private volatile boolean isClosed;

    /// Starts the writer, and makes the job's first call.
    AgedSeries(int port, AgedJob job, AgedKeys keys) {
        this.job = job;
        this.keys = keys;
        client = new EtcdClient(port);
        nextCall = client.revision();
        writerClient = new EtcdClient(port);
        // A new process takes long for its first write, whatever the job does.
        writerClient.put(OTHER_KEYS.key(0), OTHER_KEYS.value(0));
        writerNanosMax =
                CompletableFuture.supplyAsync(this::write, Thread.ofPlatform().daemon()::start);
        first.add(client.nanosOf(job, () -> job.run(client, keys, nextCall++)));
    }

    void call() {
        later.add(client.nanosOf(job, () -> job.run(client, keys, nextCall++)));
    }

    private long write() {
        long nanosMax = 0;
        for (int put = 0; put == 0 || !isClosed; put++) {
            AgedKeys target = put % 2 == 1 && keys.liveCount() > 0 ? keys : OTHER_KEYS;
            int number = put / 2 % target.liveCount();
            long start = System.nanoTime();
            writerClient.put(target.key(number), target.value(number));
            nanosMax = Math.max(nanosMax, System.nanoTime() - start);
            LockSupport.parkNanos(WRITER_PAUSE_NANOS);
        }
        return nanosMax;
    }

    /// Stops the writer, and returns what was measured as cells of `Sheet.AGED`.
    Row finish() {
        isClosed = true;
        return Row.EMPTY
                .with("writer_max_ms", writerNanosMax.join() / 1e6)
                .with("first_ms", first.millis(100))
                .with("p50_ms", later.millis(50))
                .with("p95_ms", later.millis(95));
    }

    @Override
    public void close() {
        isClosed = true;
        client.close();
        writerClient.close();
    }
}

package dev.longboat.bench.etcd;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// The calls of one [AgedJob] at one server, while another client writes. Every second put of that
/// writer rewrites a live key of the job's prefix, so that the job never reads a range at rest.
/// Confined to one thread. Lifetime: the writer runs until this is closed.
final class AgedSeries implements AutoCloseable {
    private static final long WRITER_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final AgedKeys OTHER_KEYS = new AgedKeys("/writer", 1000, 400);

    private final AgedJob job;
    private final AgedKeys keys;
    private final EtcdKvClient client;
    private final EtcdKvClient writerClient;
    private final CompletableFuture<Void> writer;
    private final Times times = new Times(new CallTimes(), new CallTimes(), new CallTimes());
    private long nextCall;
    private volatile boolean isClosed;

    /// @param first  the job's first call
    /// @param later  all its other calls
    /// @param writer the puts of the other client
    record Times(CallTimes first, CallTimes later, CallTimes writer) {
        List<String> refusals() {
            return Stream.of(first, later, writer)
                    .flatMap(calls -> calls.refusals().stream())
                    .toList();
        }
    }

    AgedSeries(int port, AgedJob job, AgedKeys keys) {
        this.job = job;
        this.keys = keys;
        client = new EtcdKvClient(port);
        nextCall = client.revision();
        writerClient = new EtcdKvClient(port);
        // A new process takes long for its first write, whatever the job does.
        writerClient.put(OTHER_KEYS.key(0), OTHER_KEYS.value(0));
        writer = CompletableFuture.runAsync(
                this::write, Thread.ofPlatform().daemon().name("aged-writer")::start);
    }

    /// Does the job once, and returns false if a response was wrong.
    boolean call() {
        AtomicBoolean isRight = new AtomicBoolean(true);
        CallTimes calls = times.first().count() == 0 ? times.first() : times.later();
        calls.measure(client, () -> isRight.set(job.run(client, keys, nextCall++)));
        return isRight.get();
    }

    private void write() {
        for (int put = 0; put == 0 || !isClosed; put++) {
            AgedKeys target = put % 2 == 1 && keys.liveCount() > 0 ? keys : OTHER_KEYS;
            int number = put / 2 % target.liveCount();
            times.writer().measure(writerClient, () -> writerClient.put(target.key(number), target.value(number)));
            LockSupport.parkNanos(WRITER_PAUSE_NANOS);
        }
    }

    /// Stops the writer, and returns what was measured.
    Times finish() {
        isClosed = true;
        writer.join();
        return times;
    }

    @Override
    public void close() {
        isClosed = true;
        client.close();
        writerClient.close();
    }
}

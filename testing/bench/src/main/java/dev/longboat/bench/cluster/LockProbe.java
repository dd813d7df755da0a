package dev.longboat.bench.cluster;

import dev.longboat.bench.etcd.CallTimes;
import dev.longboat.bench.etcd.EtcdKvClient;
import dev.longboat.bench.etcd.QuietJob;
import dev.longboat.bench.results.Row;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Takes and releases a lock and lists 500 keys, at most ten times a second, through the etcd API
/// of one node. A round that is refused is repeated, and its time goes on. Confined to one thread
/// at a time.
final class LockProbe {
    private static final long EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long ROUND_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    private long rounds;
    private long refused;

    /// Works for a time, and returns the figures as cells of a row.
    Row run(int port, double seconds) {
        CallTimes times = new CallTimes();
        refused = 0;
        try (EtcdKvClient client = new EtcdKvClient(port)) {
            long endNanos = System.nanoTime() + (long) (seconds * 1e9);
            do {
                long startNanos = System.nanoTime();
                times.add(round(client));
                LockSupport.parkNanos(startNanos + EVERY_NANOS - System.nanoTime());
            } while (System.nanoTime() - endNanos < 0);
        }
        return Row.EMPTY
                .with("p50_ms", times.millis(50))
                .with("max_ms", times.millis(100))
                .with("refused", refused);
    }

    /// Does one round, and returns its nanoseconds without those of checking the responses.
    long round(EtcdKvClient client) {
        long startNanos = System.nanoTime();
        rounds++;
        for (boolean mayBeLocked = false; ; ) {
            long lostNanos = System.nanoTime() - startNanos;
            long nanosBefore = client.callNanosTotal();
            try {
                if (QuietJob.LOCK.run(client, rounds) && QuietJob.AGED_LIST.run(client, rounds)) {
                    return lostNanos + client.callNanosTotal() - nanosBefore;
                }
                if (!mayBeLocked) {
                    throw new IllegalStateException("a lock or a list got a wrong response");
                }
                mayBeLocked = false; // That attempt has deleted the key that a refused one left.
            } catch (StatusRuntimeException e) {
                if (lostNanos > ROUND_NANOS_MAX) {
                    throw e;
                }
                refused++;
                mayBeLocked = true;
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }
}

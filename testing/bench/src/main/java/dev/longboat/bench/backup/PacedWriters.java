package dev.longboat.bench.backup;

import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/// Clients that together try to put 1,000 values of 100 bytes a second. Safe for concurrent use.
/// Lifetime: writes until closed.
final class PacedWriters implements AutoCloseable {
    static final String PREFIX = "paced/";

    private static final int WRITERS = 16;
    private static final long PAUSE_NANOS = WRITERS * 1_000_000L;

    private final Map<String, Put> acknowledged = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isClosed;

    /// When a put was sent and acknowledged, by `System.nanoTime`.
    record Put(long sentNanos, long acknowledgedNanos) {}

    PacedWriters(LongboatClient client) {
        long began = System.nanoTime();
        for (int writer = 0; writer < WRITERS; writer++) {
            long first = began + writer * PAUSE_NANOS / WRITERS;
            threads.add(Thread.ofPlatform().daemon().start(() -> write(client, first)));
        }
    }

    private void write(LongboatClient client, long firstNanos) {
        for (long due = firstNanos; !isClosed; due += PAUSE_NANOS) {
            LockSupport.parkNanos(due - System.nanoTime());
            long sent = System.nanoTime();
            try {
                client.put(PREFIX + due, "known-text".repeat(10));
                acknowledged.put(PREFIX + due, new Put(sent, System.nanoTime()));
            } catch (LongboatException _) {
                // It is not acknowledged, so it does not count.
            }
        }
    }

    /// Returns the puts that have been acknowledged so far, by their keys.
    Map<String, Put> acknowledged() {
        return new HashMap<>(acknowledged);
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}

package dev.longboat.engine.internal.lsm;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;

/// Starts the store-reader threads, which read ahead. They load what the proposer will look up, and
/// what the first reads need once the store is open. Immutable; holds no state.
public final class ReaderDriver {
    /// The number of threads. A device answers several small reads at once nearly as fast as one.
    private static final int COUNT = 4;

    /// The most hints that may wait. Further ones are dropped, and so are those that come while the
    /// store is closing.
    private static final int WAITING_MAX = 1024;

    private ReaderDriver() {}

    public static ExecutorService start() {
        ThreadFactory factory =
                Thread.ofPlatform().name("store-reader-", 1).daemon().factory();
        return new ThreadPoolExecutor(
                COUNT, COUNT, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), factory, new DiscardPolicy());
    }
}

package dev.longboat.calls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/// Runs work that can take seconds, one piece after the other. So it never takes more than one
/// thread of the [ReaderPool] from the short reads of everybody. Safe for concurrent use.
public final class OneByOne implements Executor {
    /// One connection gets a fifth of these, and all threads of a Java client share one.
    private static final int WAITING_MAX = 2000;

    private final ReaderPool readers;

    @GuardedBy("this")
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean isRunning;

    private OneByOne(ReaderPool readers) {
        this.readers = readers;
    }

    /// Returns a pool for long work. Its connections take turns too.
    public static ReaderPool pool(ReaderPool readers) {
        return new ReaderPool(new OneByOne(readers), WAITING_MAX);
    }

    @Override
    public void execute(Runnable work) {
        synchronized (this) {
            waiting.add(work);
            if (isRunning) {
                return;
            }
            isRunning = true;
        }
        readers.executeLong(this::runNext);
    }

    private void runNext() {
        try {
            next().run();
        } finally {
            if (hasMore()) {
                readers.executeLong(this::runNext);
            }
        }
    }

    private synchronized Runnable next() {
        return waiting.remove();
    }

    private synchronized boolean hasMore() {
        isRunning = !waiting.isEmpty();
        return isRunning;
    }
}

package dev.longboat.engine.internal.base;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Work that another thread may do while the caller does something else. If no thread has begun it
/// by the time it is closed, it is never done. So the caller does not depend on the executor, which
/// may be busy or drop the work. Confined to the caller's thread.
public final class SideJob implements AutoCloseable {
    /// The work that nobody has begun or taken back yet.
    private final AtomicReference<@Nullable Work> waiting;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Runnable heartbeat;
    private volatile @Nullable Throwable failure;

    /// Whatever it writes, the caller sees after the close.
    public interface Work {
        void run() throws IOException;
    }

    private SideJob(Work work, Runnable heartbeat) {
        this.waiting = new AtomicReference<>(work);
        this.heartbeat = heartbeat;
    }

    /// Offers work to other threads.
    ///
    /// @param heartbeat is run every millisecond while the close waits
    public static SideJob offer(Executor helpers, Work work, Runnable heartbeat) {
        SideJob job = new SideJob(work, heartbeat);
        helpers.execute(job::run);
        return job;
    }

    private void run() {
        Work work = waiting.getAndSet(null);
        try {
            if (work != null) {
                work.run();
            }
        } catch (IOException | RuntimeException | Error e) { // The caller throws it.
            failure = e;
        } finally {
            ended.countDown();
        }
    }

    /// Takes the work back, or waits for its end and throws what it has thrown. An interrupt does
    /// not end the wait. To be called once.
    @Override
    public void close() throws IOException {
        if (waiting.getAndSet(null) != null) {
            return;
        }
        try {
            while (!ended.await(1, TimeUnit.MILLISECONDS)) {
                heartbeat.run();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            Threads.await(ended);
        }
        switch (failure) {
            case null -> {}
            case IOException e -> throw e;
            case RuntimeException e -> throw e;
            case Throwable e -> throw (Error) e;
        }
    }
}

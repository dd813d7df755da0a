package dev.longboat.web;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.RefusedException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The turns of one connection on a few threads that all connections share. It has one of them at a
/// time, so no visitor takes them all. Safe for concurrent use.
public final class Turns {
    /// What an answer may take of the memory while it is made. It is counted for the connection
    /// even if there is no room, because few answers are made at a time, and somebody must be able
    /// to look at a server that has too much to do.
    public static final int ANSWER_BYTES_MAX = 4 << 20;

    private final Executor threads;
    private final ConnectionBudget budget;

    @GuardedBy("this")
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean isBusy;

    /// @param threads a few threads with a queue that refuses nothing
    /// @param budget that of the connection
    public Turns(Executor threads, ConnectionBudget budget) {
        this.threads = threads;
        this.budget = budget;
    }

    /// Does some work when its turn has come, and returns the result. If the calling thread is
    /// interrupted meanwhile, so is the work, and it ends as soon as it looks. The next turn begins
    /// only then, and only then does this throw, so the caller may close what the work has used.
    ///
    /// Work must not take turns itself, because it would wait for its own end.
    public <T> T take(Supplier<T> work) throws InterruptedException {
        return take(0, () -> false, work);
    }

    /// Like [#take(Supplier)], for work that keeps memory when it has ended.
    ///
    /// @param mustEnd is asked now and then, and ends the wait like an interrupt
    /// @throws RefusedException when the turn has come and the connection has less room than this
    public <T> T take(long roomBytesMin, BooleanSupplier mustEnd, Supplier<T> work) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(() -> counted(roomBytesMin, work));
        Semaphore idle = new Semaphore(1);
        add(() -> {
            if (idle.tryAcquire()) {
                task.run();
                idle.release();
            }
        });
        try {
            return await(task, mustEnd);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } finally {
            task.cancel(true); // Does nothing once the work has ended.
            idle.acquireUninterruptibly();
        }
    }

    private static <T> T await(FutureTask<T> task, BooleanSupplier mustEnd)
            throws InterruptedException, ExecutionException {
        while (true) {
            try {
                return task.get(1, TimeUnit.SECONDS);
            } catch (TimeoutException _) {
                if (mustEnd.getAsBoolean()) {
                    throw new InterruptedException("the wait for a turn was given up");
                }
            }
        }
    }

    private <T> T counted(long roomBytesMin, Supplier<T> work) {
        if (budget.room() < roomBytesMin) {
            throw new RefusedException(budget.refusal());
        }
        budget.take(ANSWER_BYTES_MAX);
        try {
            return work.get();
        } finally {
            budget.give(ANSWER_BYTES_MAX);
        }
    }

    private synchronized void add(Runnable work) {
        waiting.add(work);
        if (!isBusy) {
            next();
        }
    }

    /// Begins what has waited longest. It stands behind the work of other connections then.
    private synchronized void next() {
        Runnable work = waiting.poll();
        isBusy = work != null;
        if (work != null) {
            threads.execute(() -> run(work));
        }
    }

    private void run(Runnable work) {
        work.run();
        try {
            next();
        } catch (RejectedExecutionException _) {
            // The server is stopping, and whoever waits has been interrupted.
        }
    }
}

package dev.longboat.engine.internal.commit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.base.WriteBudget;
import dev.longboat.journal.Position;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Runs a [Committer] on the store-journal thread. Callers only add to a queue. What collects there
/// while one batch is synced becomes the next batch.
///
/// While that thread has nothing to do, a caller who would only wait for it takes its place for one
/// step. This spares a lone writer two switches between threads. So whatever is confined to the
/// store-journal thread belongs to the holder of the `turn`.
///
/// Safe for concurrent use.
public final class WriterDriver implements Writer {
    /// How long the thread waits without work before it writes a mark that covers the last batch.
    private static final long IDLE_MILLIS = 50;

    private final Committer committer;
    private final StoreHealth health;
    private final WriteBudget writeBudget;
    private final Thread thread;

    /// Held by the thread that may use the committer and [#waiting]. The store-journal thread lends
    /// it only while it is idle, and keeps it when it ends.
    private final ReentrantLock turn = new ReentrantLock();

    private final CommitQueue waiting;

    /// Callers' proposals that have not been taken yet.
    @GuardedBy("this")
    private Deque<Proposal> came = new ArrayDeque<>();

    /// The store's own proposals that have not been taken yet.
    @GuardedBy("this")
    private Deque<Proposal> ownCame = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean closing;

    /// Whether callers are refused. Set only under the lock.
    private volatile boolean isDraining;

    private final CompletableFuture<Boolean> drained = new CompletableFuture<>();

    /// Whether the thread waits for work, and none has come. Set only under the lock.
    private volatile boolean isIdle;

    /// Whether a caller has written a batch since the thread last looked.
    private volatile boolean hasCallerWritten;

    public WriterDriver(Committer committer, StoreHealth health, WriteBudget writeBudget, Clock clock) {
        this.committer = committer;
        this.health = health;
        this.writeBudget = writeBudget;
        this.waiting = new CommitQueue(clock);
        this.thread = new Thread(this::run, "store-journal");
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    @Override
    public void propose(Proposal proposal) {
        StoreException refusal = offer(proposal, false);
        if (refusal != null) {
            writeBudget.release(proposal.bytes());
            proposal.fail(refusal);
        }
    }

    @Override
    public void proposeOrCarryOut(Proposal proposal) {
        if (!tryBorrowTurn()) {
            propose(proposal);
            return;
        }
        try {
            Position before = committer.durable();
            waiting.stall(false);
            waiting.add(proposal);
            step();
            if (!committer.durable().equals(before)) {
                hasCallerWritten = true;
            }
        } catch (Throwable e) { // As on the store-journal thread: the store cannot go on.
            health.fail(e);
            proposal.fail(Failures.ofWrite(e));
        } finally {
            if (!waiting.isEmpty() || health.hasFailed()) {
                wake();
            }
            turn.unlock();
        }
    }

    /// Takes the turn if nobody else has anything to commit. A virtual thread would keep its
    /// carrier while the disk works, and an interrupt would have the journal's file opened again.
    private boolean tryBorrowTurn() {
        Thread caller = Thread.currentThread();
        if (!isIdle() || caller.isVirtual() || caller.isInterrupted() || !turn.tryLock()) {
            return false;
        }
        if (!isIdle || isDraining || health.hasFailed() || committer.stallsCallers()) {
            turn.unlock();
            return false;
        }
        return true;
    }

    private synchronized void wake() {
        isIdle = false;
        notifyAll();
    }

    @Override
    public void proposeOwn(Proposal proposal) {
        StoreException refusal = offer(proposal, true);
        if (refusal != null) {
            proposal.fail(refusal);
        }
    }

    private synchronized @Nullable StoreException offer(Proposal proposal, boolean own) {
        if (closing || (isDraining && !own)) {
            return new StoreClosedException("the store is closed");
        }
        if (health.hasFailed()) {
            return health.asException().orElseThrow();
        }
        if (came.isEmpty() && ownCame.isEmpty()) {
            wake();
        }
        (own ? ownCame : came).addLast(proposal);
        return null;
    }

    @Override
    public boolean isIdle() {
        return isIdle && !turn.isLocked();
    }

    @Override
    public void checkMayWait() {
        if (turn.isHeldByCurrentThread()) {
            throw new IllegalStateException("this call would wait for the thread on which it was made, the one that"
                    + " commits: use a call that does not wait, or let callbacks block (StoreOptions.callbacksBlock)");
        }
    }

    private void run() {
        turn.lock();
        try {
            while (take()) {
                step();
            }
            committer.end();
        } catch (Throwable e) { // The outermost catch of the thread: the store cannot go on without it.
            health.fail(e);
        }
        if (health.hasFailed()) {
            takeWhatCame();
            writeBudget.release(waiting.bytes());
            waiting.fail(health.asException().orElseThrow());
        }
        drained.complete(true);
        health.everybodyTold();
    }

    private void step() {
        long before = waiting.bytes();
        try {
            committer.step(waiting);
        } finally {
            writeBudget.release(before - waiting.bytes());
        }
    }

    /// Takes all new proposals. Waits for some if there is nothing else to do.
    ///
    /// @return false when the thread should end
    private boolean take() throws InterruptedException {
        while (!health.hasFailed()) {
            boolean ending = awaitWork();
            boolean isLast = ending || isDraining;
            takeWhatCame();
            waiting.stall(!isLast && committer.stallsCallers());
            if (waiting.isEmpty()) {
                if (ending) {
                    return false;
                } else if (isLast) {
                    drained.complete(true);
                }
                committer.idle();
            } else if (ending || waiting.millisToRest() == 0) {
                return !health.hasFailed();
            }
        }
        return false;
    }

    /// Waits a while unless there is work, and lends the turn meanwhile if nothing waits for one.
    ///
    /// @return whether the store is being closed
    @SuppressWarnings("WaitNotInLoop") // the loop is in take
    private boolean awaitWork() throws InterruptedException {
        long pause = waiting.isEmpty() ? IDLE_MILLIS : waiting.millisToRest();
        try {
            synchronized (this) {
                if (pause > 0 && came.isEmpty() && ownCame.isEmpty() && !closing) {
                    isIdle = waiting.isEmpty();
                    if (isIdle) {
                        turn.unlock();
                    }
                    wait(pause);
                    // A lone writer keeps the turn. A mark between two of its steps would cost a
                    // sync.
                    while (isIdle && (hasCallerWritten || turn.isLocked())) {
                        hasCallerWritten = false;
                        wait(IDLE_MILLIS / 2);
                    }
                }
                return closing;
            }
        } finally {
            isIdle = false;
            if (!turn.isHeldByCurrentThread()) {
                turn.lock(); // Outside the monitor, so that others can propose meanwhile.
            }
        }
    }

    private void takeWhatCame() {
        Deque<Proposal> callers;
        Deque<Proposal> own;
        synchronized (this) {
            if (came.isEmpty() && ownCame.isEmpty()) {
                return;
            }
            callers = came;
            own = ownCame;
            came = new ArrayDeque<>();
            ownCame = new ArrayDeque<>();
        }
        callers.forEach(waiting::add);
        own.forEach(waiting::addOwn);
    }

    @Override
    public void drain() {
        synchronized (this) {
            isDraining = true;
            wake();
        }
        drained.join();
    }

    @Override
    public void close() {
        synchronized (this) {
            closing = true;
            wake();
        }
        Threads.join(thread);
    }
}

package dev.longboat.calls;

import dev.longboat.proto.v1.ErrorReason;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/// Runs work that may wait for the disk. Connections take turns, so one that asks for much holds up
/// mostly itself. New work is refused when its connection has too much waiting already, but the
/// next step of work that has begun is always accepted. Safe for concurrent use.
public final class ReaderPool {
    /// What may always wait for a connection, however much others have waiting.
    private static final int OWN_SLOTS = 8;

    /// A connection must leave free at least this many times the places that it takes.
    private static final int FREE_SHARES = 4;

    /// Stands for the one connection to which all work of [#executeLong] belongs.
    private static final Object LONG_WORK = new Object();

    private final Executor threads;
    private final int waitingMax;
    private final ReaderTurns turns;

    /// @param threads a few threads with a queue that refuses nothing
    /// @param waitingMax how much of all connections may wait for a thread, besides the few places
    ///     that each of them has of its own
    public ReaderPool(Executor threads, int waitingMax) {
        this(threads, waitingMax, SpareReaders.NONE);
    }

    /// Makes a pool in which long turns do not hold up other connections.
    public ReaderPool(Executor threads, int waitingMax, SpareReaders spares) {
        this.threads = threads;
        this.waitingMax = waitingMax;
        this.turns = new ReaderTurns(spares);
    }

    /// Returns whether new work of a connection would be accepted.
    public boolean hasRoom(ConnectionBudget budget) {
        int own = turns.waiting(budget);
        return own < OWN_SLOTS || own < (waitingMax - turns.waiting()) / FREE_SHARES;
    }

    /// Runs new work of a connection and returns true, unless too much of it is waiting already.
    public boolean tryExecute(ConnectionBudget budget, Runnable work) {
        if (!hasRoom(budget)) {
            budget.refused();
            return false;
        }
        execute(budget, work);
        return true;
    }

    /// Runs a new read, which must answer the request. The request fails if the read throws, or if
    /// too much is waiting already. What has waited is left out if the caller has given up, and
    /// uses the rights that they have by then.
    ///
    /// At a node of a cluster, the read first passes a barrier, for which it needs no thread. It
    /// then waits for no other node, however often it looks at the store.
    public void read(Responder responder, Runnable read) {
        Reading.when(responder.store().barrier(), responder, _ -> readConfirmed(responder, read));
    }

    /// Like [#read], for a request that has passed a barrier already.
    public void readConfirmed(Responder responder, Runnable read) {
        begin(responder, () -> Reading.locally(responder.store(), read));
    }

    /// Like [#read], but passes no barrier. It is for the start of a request that would keep an
    /// event loop busy.
    public void begin(Responder responder, Runnable start) {
        if (!tryExecute(responder.connectionBudget(), () -> run(responder, start, Failures::ofRead))) {
            responder.fail(refusal());
        }
    }

    /// Like [#read], for a write. If it fails, the caller is also told whether it may have been
    /// applied. The write may wait for the leader, but takes no thread while there is none.
    public void write(Responder responder, Runnable write) {
        var _ = responder.store().barrier().whenComplete((_, thrown) -> {
            if (thrown != null) {
                responder.fail(Failures.ofWrite(thrown));
            } else if (!tryExecute(responder.connectionBudget(), () -> run(responder, write, Failures::ofWrite))) {
                responder.fail(refusal().notApplied());
            }
        });
    }

    /// Returns what runs the steps of a write that needs several of them. Each is a [#write].
    public Executor steps(Responder responder) {
        return step -> write(responder, step);
    }

    /// Returns what runs the steps of new work that has no request of its own.
    ///
    /// @throws RefusedException when too much of the connection is waiting already
    public Executor steps(ConnectionBudget budget) {
        if (!hasRoom(budget)) {
            budget.refused();
            throw new RefusedException(refusal());
        }
        return furtherSteps(budget);
    }

    /// Returns what runs the further steps of work that was accepted before.
    public Executor furtherSteps(ConnectionBudget budget) {
        return step -> execute(budget, step);
    }

    private static void run(Responder responder, Runnable work, Function<Throwable, Failure> failures) {
        SlowCalls.taken(responder);
        try {
            responder.work(work);
        } catch (CancellationException e) { // Nobody waits for this answer.
            responder.fail(Failure.of(ErrorReason.OVERLOADED, String.valueOf(e.getMessage()))
                    .notApplied());
        } catch (RuntimeException e) {
            responder.fail(failures.apply(e));
        }
    }

    /// Runs the next step of work that was accepted before. If the threads have ended with the
    /// server, such a step only gives something back, so it runs on the calling thread.
    public void execute(ConnectionBudget budget, Runnable work) {
        turns.add(budget, work);
        askForAThread();
    }

    /// Like [#execute], for a step that will probably take milliseconds. While other work waits,
    /// these get at most half of the threads.
    public void executeLengthy(ConnectionBudget budget, Runnable work) {
        turns.addLengthy(budget, work);
        askForAThread();
    }

    /// Runs work of a connection that never has more than one piece of work here.
    public void executeAlone(Runnable work) {
        turns.add(new Object(), work);
        askForAThread();
    }

    /// Runs a piece of work of a [OneByOne]. All of them together count as one connection, so a
    /// caller who asks for several kinds of long work holds only one spare thread by them.
    void executeLong(Runnable work) {
        turns.add(LONG_WORK, work);
        askForAThread();
    }

    private void askForAThread() {
        try {
            threads.execute(this::runNext);
        } catch (RejectedExecutionException _) {
            runNext();
        }
    }

    private void runNext() {
        turns.begin().ifPresent(turn -> {
            try {
                turn.run();
            } finally {
                for (int freed = turns.end(turn); freed > 0; freed--) {
                    askForAThread();
                }
            }
        });
    }

    /// Returns the failure that a caller gets when too much is waiting.
    public Failure refusal() {
        return Failure.overloaded("reads waiting for this connection", waitingMax / (FREE_SHARES + 1));
    }
}

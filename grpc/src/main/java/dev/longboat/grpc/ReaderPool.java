package dev.longboat.grpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.proto.v1.ErrorReason;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/// Runs work that may wait for the disk. Connections take turns, so one that asks for much holds up
/// mostly itself. New work is refused when its connection has too much waiting already, but the
/// next step of work that has begun is always accepted. Safe for concurrent use.
public final class ReaderPool {
    /// What may always wait for a connection, however much others have waiting.
    private static final int OWN_PLACES = 8;

    /// A connection must leave free at least this many times the places that it takes.
    private static final int FREE_SHARES = 4;

    private final Executor threads;
    private final int waitingMax;

    /// The work that waits, by connection. The connection whose turn is next stands first.
    @GuardedBy("this")
    private final LinkedHashMap<Account, Queue<Runnable>> waiting = new LinkedHashMap<>();

    @GuardedBy("this")
    private int waitingCount;

    /// @param threads a few threads with a queue that refuses nothing
    /// @param waitingMax how much of all connections may wait for a thread, besides the few places
    ///     that each of them has of its own
    public ReaderPool(Executor threads, int waitingMax) {
        this.threads = threads;
        this.waitingMax = waitingMax;
    }

    /// Returns whether new work of a connection would be accepted.
    synchronized boolean hasRoom(Account account) {
        Queue<Runnable> own = waiting.get(account);
        return own == null || own.size() < Math.max(OWN_PLACES, (waitingMax - waitingCount) / FREE_SHARES);
    }

    /// Runs new work of a connection and returns true, unless too much of it is waiting already.
    public boolean tryExecute(Account account, Runnable work) {
        if (!hasRoom(account)) {
            account.refused();
            return false;
        }
        execute(account, work);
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
        Runnable local = () -> Reading.locally(responder.store(), read);
        if (!tryExecute(responder.account(), () -> run(responder, local, Failures::ofRead))) {
            responder.fail(refusal());
        }
    }

    /// Like [#read], for a write. If it fails, the caller is also told whether it may have been
    /// applied. The write may wait for the leader, but takes no thread while there is none.
    public void write(Responder responder, Runnable write) {
        var _ = responder.store().barrier().whenComplete((_, thrown) -> {
            if (thrown != null) {
                responder.fail(Failures.ofWrite(thrown));
            } else if (!tryExecute(responder.account(), () -> run(responder, write, Failures::ofWrite))) {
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
    public Executor steps(Account account) {
        if (!hasRoom(account)) {
            account.refused();
            throw new RefusedException(refusal());
        }
        return step -> execute(account, step);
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
    public void execute(Account account, Runnable work) {
        synchronized (this) {
            waiting.computeIfAbsent(account, _ -> new ArrayDeque<>()).add(work);
            waitingCount++;
        }
        try {
            threads.execute(() -> next().run());
        } catch (RejectedExecutionException _) {
            next().run();
        }
    }

    /// Takes the first work of the connection whose turn it is. The connection then stands last.
    private synchronized Runnable next() {
        Map.Entry<Account, Queue<Runnable>> turn = waiting.pollFirstEntry();
        Runnable work = turn.getValue().remove();
        if (!turn.getValue().isEmpty()) {
            waiting.putLast(turn.getKey(), turn.getValue());
        }
        waitingCount--;
        return work;
    }

    /// Returns the failure that a caller gets when too much is waiting.
    public Failure refusal() {
        return Failure.overloaded("reads waiting for this connection", waitingMax / (FREE_SHARES + 1));
    }
}

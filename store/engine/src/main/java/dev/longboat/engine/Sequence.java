package dev.longboat.engine;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.Commit;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.base.WriteBudget;
import dev.longboat.engine.internal.commit.Intake;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.optimistic.Transactor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Does what one caller asks for in the order of the calls, without making the caller wait.
///
/// Commits of one sequence take effect in the order of the calls, and still share syncs with each
/// other and with all other commits. A commit with a large value begins when the value has been
/// uploaded. Until then the rest of this sequence waits, but no other caller does. A look sees all
/// commits before it and none after it.
///
/// ```java
/// Sequence sequence = store.sequence();
/// sequence.commit(Transaction.of(new Operation.Put(key, film)));
/// var found = sequence.look(() -> store.tryGet(key, View.NEWEST)); // The film.
/// sequence.commit(Transaction.of(new Operation.Delete(KeyRange.only(key))));
/// ```
///
/// A sequence costs a few objects and need not be closed. Safe for concurrent use: calls from
/// several threads are put in one order.
public final class Sequence {
    /// The room that a waiting look takes.
    private static final int LOOK_BYTES = 512;

    private final Intake intake;
    private final Transactor transactor;
    private final Caller caller = new Caller();

    /// The steps that have not begun yet, in order.
    @GuardedBy("this")
    private final Deque<Step> waiting = new ArrayDeque<>();

    /// The number of commits that have begun and are not answered yet.
    @GuardedBy("this")
    private int underWay;

    /// Whether a thread is beginning steps. That thread then begins all steps that may begin.
    @GuardedBy("this")
    private boolean beginning;

    Sequence(Intake intake, Transactor transactor) {
        this.transactor = transactor;
        this.intake = intake;
    }

    private sealed interface Step {
        /// A transaction, which may begin when it is ready.
        record Write(CompletableFuture<Intake.Ready> ready, CompletableFuture<Commit> done) implements Step {}

        /// A function that looks at the store. It may begin when no commit is under way.
        record Look(Runnable look) implements Step {}
    }

    /// Commits a transaction after everything else that this sequence was asked for before. The
    /// future completes like that of [Store#commitAsync]. If the commit fails, later steps go on.
    public CompletableFuture<Commit> commit(Transaction transaction) {
        transactor.refuseInTransaction("a step of a sequence");
        return commit(intake.prepare(transaction, caller));
    }

    /// Like [#commit(Transaction)], but for a transaction that may become ready later.
    CompletableFuture<Commit> commit(CompletableFuture<Intake.Ready> ready) {
        CompletableFuture<Commit> done = new CompletableFuture<>();
        boolean isReady = ready.isDone(); // Must come before add(): it may become ready just after add() looked.
        add(new Step.Write(ready, done));
        if (!isReady) {
            var _ = ready.whenComplete((_, _) -> advance());
        }
        return intake.given(done);
    }

    /// Looks at the store after all earlier commits of this sequence have ended, and before any
    /// later one begins.
    ///
    /// @param look must be quick and must not wait for a commit. To read from disk, take a snapshot
    ///     here and read from it afterwards. The function runs on the calling thread if there is
    ///     nothing to wait for, and otherwise on a thread of the store
    /// @return completes with the function's result or exception
    public <T> CompletableFuture<T> look(Supplier<T> look) {
        transactor.refuseInTransaction("a step of a sequence");
        WriteBudget writeBudget = intake.writeBudget();
        if (!writeBudget.tryTake(LOOK_BYTES)) {
            return CompletableFuture.failedFuture(writeBudget.refusal());
        }
        CompletableFuture<T> seen = new CompletableFuture<>();
        add(new Step.Look(() -> {
            writeBudget.release(LOOK_BYTES);
            try {
                seen.complete(look.get());
            } catch (Throwable e) { // It comes from the caller's own code, so the caller gets it.
                seen.completeExceptionally(e);
            }
        }));
        return intake.given(seen);
    }

    private void add(Step step) {
        synchronized (this) {
            waiting.add(step);
        }
        advance();
    }

    /// Begins all steps that may begin now.
    private void advance() {
        for (Step next = next(); next != null; next = next()) {
            switch (next) {
                case Step.Write write -> begin(write);
                case Step.Look(Runnable look) -> look.run();
            }
            synchronized (this) {
                beginning = false;
            }
        }
    }

    /// Takes the next step if it may begin now and no other thread is beginning one.
    private synchronized @Nullable Step next() {
        Step first = waiting.peek();
        if (first == null || beginning) {
            return null;
        }
        boolean may = switch (first) {
            case Step.Write write -> write.ready().isDone();
            case Step.Look _ -> underWay == 0;
        };
        if (!may) {
            return null;
        }
        beginning = true;
        underWay += first instanceof Step.Write ? 1 : 0;
        return waiting.remove();
    }

    private void begin(Step.Write write) {
        if (write.ready().isCompletedExceptionally()) {
            ended(write, null, write.ready().exceptionNow());
        } else {
            var _ = intake.propose(write.ready().resultNow(), caller)
                    .whenComplete((commit, thrown) -> ended(write, commit, thrown));
        }
    }

    private void ended(Step.Write write, @Nullable Commit commit, @Nullable Throwable thrown) {
        if (mayGoOn()) {
            intake.callers().execute(this::advance);
        }
        if (thrown != null) {
            write.done().completeExceptionally(thrown);
        } else {
            write.done().complete(commit);
        }
    }

    /// Counts a commit that has ended.
    ///
    /// @return whether the next step may have been waiting for it
    private synchronized boolean mayGoOn() {
        underWay--;
        return underWay == 0 && !waiting.isEmpty();
    }
}

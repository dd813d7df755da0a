package dev.longboat.optimistic;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the transactions of one store or client, each until it commits. Safe for concurrent use.
///
/// Among themselves they take turns in a [ClaimQueue], as soon as their keys are known. After a
/// conflict at the store they back off. The pause is a multiple of the time that the attempt took,
/// so it fits a local disk and a distant cluster alike.
///
/// @param <P> as in [Backend]
public final class Transactor<P> {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long PAUSE_NANOS_MIN = Duration.ofMillis(1).toNanos();

    /// The first pause is up to this many times an attempt. Each later stage has four times that.
    private static final long PAUSE_FACTOR = 8;

    /// The bound of the first pause, which doubles with each stage.
    private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    private static final int STAGES = 3;

    private final Pacing pacing;
    private final ClaimQueue queue = new ClaimQueue();

    final Misuse misuse = new Misuse();

    /// The names of the locks that this store or client holds, by their leases.
    final Map<Long, String> lockLeases = new ConcurrentHashMap<>();

    /// The function that each thread is running.
    @SuppressWarnings("ThreadLocalUsage") // Each store has its own, and it is empty between transactions.
    private final ThreadLocal<@Nullable Running<P>> running = new ThreadLocal<>();

    /// The call in which each thread lets changes share their commits, and how many there are.
    @SuppressWarnings("ThreadLocalUsage") // As above.
    private final ThreadLocal<@Nullable SharedCommits<P>> shared = new ThreadLocal<>();

    private final AtomicInteger sharingCalls = new AtomicInteger();

    /// @param outer the transaction from whose function this one was begun
    private record Running<P>(Attempt<P> attempt, @Nullable Running<P> outer) {}

    public Transactor() {
        this(new PacingDriver());
    }

    public Transactor(Pacing pacing) {
        this.pacing = pacing;
    }

    /// What a function has returned, and the revision of its changes, or 0 if there are none.
    public record Result<T>(T value, long revision) {}

    /// Runs a function until its writes are committed. Any exception of the function or of the
    /// commit ends the transaction.
    public <T> Result<T> run(Backend<P> backend, Function<Attempt<P>, T> function) {
        beforeUse();
        return run(
                backend,
                function,
                attempt -> backend.commit(attempt.reads(), attempt.writes().values()));
    }

    /// @param committing is called in place of [Backend#commit]
    <T> Result<T> run(
            Backend<P> backend, Function<Attempt<P>, T> function, Function<Attempt<P>, Optional<Long>> committing) {
        return new Run<>(backend, function, committing).untilCommitted();
    }

    /// Must be called before the calling thread reads or writes the store. If the thread is in the
    /// callback of a call that changes many keys, this commits that call's changes so far (OC12).
    public void beforeUse() {
        SharedCommits<P> commits = shared();
        if (commits != null) {
            Running<P> innermost = running.get();
            if (innermost == null || !innermost.attempt().isReading()) {
                commits.beforeUse();
            }
        }
    }

    /// Returns the changes of the calling thread that wait for a commit, if it has such a call.
    @Nullable
    SharedCommits<P> shared() {
        return sharingCalls.get() == 0 ? null : shared.get();
    }

    /// Runs a call whose changes share their commits.
    void sharing(SharedCommits<P> commits, Runnable call) {
        beforeUse();
        SharedCommits<P> outer = shared.get();
        shared.set(commits);
        sharingCalls.incrementAndGet();
        try {
            call.run();
        } finally {
            sharingCalls.decrementAndGet();
            shared.set(outer);
        }
    }

    /// Runs a block that is no part of what the calling thread is running.
    void outside(Runnable block) {
        Running<P> transaction = running.get();
        SharedCommits<P> commits = shared.get();
        running.remove();
        shared.remove();
        try {
            block.run();
        } finally {
            running.set(transaction);
            shared.set(commits);
        }
    }

    long nanos() {
        return pacing.nanos();
    }

    /// Returns the attempt whose function the calling thread is running.
    @Nullable
    Attempt<P> current() {
        Running<P> innermost = running.get();
        if (innermost != null && innermost.outer() != null) {
            throw new IllegalStateException(
                    "a transact inside another transaction commits by itself, so a map or a lock"
                            + " cannot be part of both: use atomically for the inner one");
        }
        return innermost == null ? null : innermost.attempt();
    }

    /// Whether the calling thread is running the function of a transaction.
    public boolean isRunning() {
        return running.get() != null;
    }

    /// Must be called before the calling thread sends a change of keys to the store.
    ///
    /// @throws IllegalStateException if that would bypass its transaction, and the store is strict
    public void beforeWrite() {
        beforeUse();
        if (isRunning()) {
            misuse.report(
                    "writes outside the running transaction: such a write is repeated if the function runs again,"
                            + " and stays if it throws. Write through a map, a queue or the tx of transact, or move the"
                            + " call out of the function",
                    IllegalStateException::new);
        }
    }

    /// Is told of each write that the calling thread sends to the store (OC4).
    ///
    /// @param keys what it has changed; asked only after a conflict
    public void noteWrite(Supplier<Stream<Span>> keys) {
        for (Running<P> each = running.get(); each != null; each = each.outer()) {
            each.attempt().note(new StrayWrite(keys, new Throwable("the write outside the transaction")));
        }
    }

    /// One transaction with all its attempts. Confined to its thread.
    private final class Run<T> {
        private final Backend<P> backend;
        private final Function<Attempt<P>, T> function;
        private final Function<Attempt<P>, Optional<Long>> committing;
        private final long beganNanos = pacing.nanos();
        private final OwnConflicts ownConflicts = new OwnConflicts();
        private ClaimQueue.@Nullable Claim claim;

        private long queuedNanos;
        private long attemptBeganNanos;
        private int conflicts;

        Run(Backend<P> backend, Function<Attempt<P>, T> function, Function<Attempt<P>, Optional<Long>> committing) {
            this.committing = committing;
            this.backend = backend;
            this.function = function;
        }

        Result<T> untilCommitted() {
            try {
                Optional<Result<T>> result = Optional.empty();
                while (result.isEmpty()) {
                    result = attempt();
                }
                return result.get();
            } finally {
                leaveQueue();
            }
        }

        /// Runs the function once. Without a result, it returns when it is time for the next run.
        private Optional<Result<T>> attempt() {
            attemptBeganNanos = elapsedNanos();
            Attempt<P> attempt = new Attempt<>(backend, this::claimFirstKey);
            try {
                Optional<Result<T>> result = apply(attempt);
                if (result.isPresent()) {
                    if (attempt.writes().isEmpty()) {
                        return result;
                    }
                    checkSize(attempt.reads());
                    attempt.writes().values().forEach(this::refuseOnALock);
                    if (awaitTurn(attempt.footprint())) {
                        noteOwnConflict(attempt);
                        return Optional.empty();
                    }
                    Optional<Long> revision = committing.apply(attempt);
                    if (revision.isPresent()) {
                        queue.noteCommit();
                        attempt.committed();
                        return Optional.of(new Result<>(result.get().value(), revision.get()));
                    }
                }
            } finally {
                backend.release();
            }
            if (!noteOwnConflict(attempt)) {
                backOff();
                awaitTurn(attempt.footprint());
            }
            return Optional.empty();
        }

        /// Returns whether the function has caused its conflict, so that no waiting would help. It
        /// then gives up its turn, or its next write might wait for those who wait for it.
        private boolean noteOwnConflict(Attempt<P> attempt) {
            boolean isOwn = ownConflicts.note(attempt.reads(), attempt.strayWrites());
            if (isOwn) {
                countConflict();
                leaveQueue();
            }
            return isOwn;
        }

        /// Returns what the function returns, or nothing if it has lost its revision.
        private Optional<Result<T>> apply(Attempt<P> attempt) {
            Running<P> outer = running.get();
            running.set(new Running<>(attempt, outer));
            try {
                T value = function.apply(attempt);
                return attempt.isStale() ? Optional.empty() : Optional.of(new Result<>(value, 0));
            } catch (Exception e) { // Other languages throw checked ones too.
                if (attempt.isStale()) {
                    return Optional.empty();
                }
                throw e;
            } finally {
                running.set(outer);
                attempt.end();
            }
        }

        private void checkSize(ReadSet reads) {
            if (reads.isTooLarge()) {
                throw backend.failure(
                        Backend.Reason.TOO_LARGE,
                        "a transaction that writes may read at most " + ReadSet.CHECKS_MAX
                                + " keys and ranges: give its ranges a limit, and do the work in several");
            }
        }

        /// An update keeps the lease of its key, so the release of the lock would delete it.
        private void refuseOnALock(Write write) {
            String lock = write instanceof Write.Put put ? lockLeases.get(put.lease()) : null;
            if (lock != null) {
                throw new IllegalStateException("the key " + lock
                        + " is a lock, and cannot hold data too; nothing was written. Name the lock otherwise, such as lock/"
                        + lock);
            }
        }

        private void claimFirstKey(byte[] key) {
            if (claim == null) {
                awaitTurn(Footprint.of(key));
            }
        }

        /// Returns whether what was read before the wait is likely to have changed.
        private boolean awaitTurn(Footprint footprint) {
            long beforeNanos = pacing.nanos();
            if (claim == null) {
                claim = queue.add(footprint);
            }
            try {
                return claim.awaitTurn(footprint);
            } catch (InterruptedException e) {
                throw interrupted();
            } finally {
                queuedNanos += pacing.nanos() - beforeNanos;
            }
        }

        private void leaveQueue() {
            if (claim != null) {
                claim.release();
                claim = null;
            }
        }

        private void countConflict() {
            conflicts++;
            if (elapsedNanos() >= TIMEOUT.toNanos()) {
                throw backend.failure(
                        Backend.Reason.CONFLICT,
                        "the transaction is not committed, because what it read kept changing for "
                                + TIMEOUT.toSeconds() + " s (conflicts: " + conflicts
                                + "): read fewer keys, and write only through the function's argument");
            }
        }

        private void backOff() {
            countConflict();
            if (conflicts > STAGES && conflicts % 2 == 0) {
                return; // Against a rival who never pauses, the best moment is just after its commit.
            }
            leaveQueue();
            int stage = Math.min(conflicts, STAGES) - 1;
            long nanos = (elapsedNanos() - attemptBeganNanos) * (PAUSE_FACTOR << (2 * stage));
            try {
                pacing.pause(Math.clamp(nanos, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX << stage));
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }

        /// The time of the transaction so far, without its waits in the queue.
        private long elapsedNanos() {
            return pacing.nanos() - beganNanos - queuedNanos;
        }

        private RuntimeException interrupted() {
            Thread.currentThread().interrupt();
            return backend.failure(
                    Backend.Reason.INTERRUPTED, "interrupted while waiting; the transaction has written nothing");
        }
    }
}

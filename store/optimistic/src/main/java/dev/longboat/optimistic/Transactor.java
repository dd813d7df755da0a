package dev.longboat.optimistic;

import dev.longboat.concurrent.Transacted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the transactions of one store or client, each until it commits. Safe for concurrent use.
///
/// Among themselves they take turns in a [ClaimQueue], as soon as their keys are known. After a
/// conflict at the store they back off. The pause is a multiple of the time that the attempt took,
/// so it fits a local disk and a distant cluster alike.
public final class Transactor {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long PAUSE_NANOS_MIN = Duration.ofMillis(1).toNanos();

    /// The first pause is up to this many times an attempt. Each later stage has four times that.
    private static final long PAUSE_FACTOR = 8;

    /// The bound of the first pause, which doubles with each stage.
    private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    private static final int STAGES = 3;

    private final Pacing pacing;
    private final ClaimQueue queue = new ClaimQueue();

    private final OpenChanges changes = new OpenChanges();

    final Overlaps overlaps = new Overlaps();

    /// How many more increments are functions, because the store has lately been unable to add.
    final AtomicInteger plainIncrements = new AtomicInteger();

    /// The attempt whose function each thread is running.
    @SuppressWarnings("ThreadLocalUsage") // Each store has its own, and it is empty between transactions.
    private final ThreadLocal<@Nullable Attempt> running = new ThreadLocal<>();

    /// The call in which each thread lets changes share their commits, and how many there are.
    @SuppressWarnings("ThreadLocalUsage") // As above.
    private final ThreadLocal<@Nullable SharedCommits> shared = new ThreadLocal<>();

    private final AtomicInteger sharingCalls = new AtomicInteger();

    /// Spares a program without transactions the look at its thread.
    private volatile boolean hasRun;

    public Transactor() {
        this(new PacingDriver());
    }

    public Transactor(Pacing pacing) {
        this.pacing = pacing;
    }

    public OpenChanges changes() {
        return changes;
    }

    /// Runs a function until its writes are committed. Any exception of the function or of the
    /// commit ends the transaction.
    ///
    /// @param isInterruptible as for [StorePort#commit(dev.longboat.api.Transaction, boolean)]
    <T> Transacted<T> run(StorePort port, boolean isInterruptible, Function<Attempt, T> function) {
        beforeUse();
        return run(
                port,
                function,
                attempt -> port.commit(
                        attempt.reads(),
                        attempt.spansRevision(),
                        attempt.writes().values(),
                        isInterruptible));
    }

    /// @param committing returns the revision, 0 if nothing has changed, or nothing for a conflict
    <T> Transacted<T> run(StorePort port, Function<Attempt, T> function, Function<Attempt, Optional<Long>> committing) {
        if (!hasRun) {
            hasRun = true;
        }
        return new Run<>(port, function, committing).untilCommitted();
    }

    /// Makes a change of one key that depends on no earlier read. It needs no attempt, but takes
    /// turns with the transactions that read the key, or a busy counter would let none commit.
    ///
    /// @param hasChanged tells from the result whether the key was written
    <T> T direct(StorePort port, byte[] key, Supplier<T> change, Predicate<T> hasChanged) {
        beforeUse();
        ClaimQueue.Claim claim = queue.claim();
        try {
            claim.awaitTurn(Footprint.writing(key));
            T result = change.get();
            if (hasChanged.test(result)) {
                claim.noteCommit();
            }
            return result;
        } catch (InterruptedException e) {
            throw interrupted(port);
        } finally {
            claim.release();
        }
    }

    /// Refuses a put on the lease of a lock. An update keeps the lease of its key, so the release
    /// of the lock would delete it.
    void refuseOnALock(long lease) {
        String lock = lease == 0 ? null : overlaps.lockOn(lease);
        if (lock != null) {
            throw new IllegalStateException("the key " + lock
                    + " is a lock, and cannot hold data too; nothing was written. Name the lock otherwise, such as lock/"
                    + lock);
        }
    }

    private static RuntimeException interrupted(StorePort port) {
        Thread.currentThread().interrupt();
        return port.failure(
                StorePort.Reason.INTERRUPTED, "interrupted while waiting; the transaction has written nothing");
    }

    /// Must be called before the calling thread reads or writes the store. If the thread is in the
    /// callback of a call that changes many keys, this commits that call's changes so far (OC12).
    public void beforeUse() {
        SharedCommits commits = shared();
        if (commits != null) {
            Attempt attempt = current();
            if (attempt == null || !attempt.isReading()) {
                commits.beforeUse();
            }
        }
    }

    /// Returns the changes of the calling thread that wait for a commit, if it has such a call.
    @Nullable
    SharedCommits shared() {
        return sharingCalls.get() == 0 ? null : shared.get();
    }

    /// Runs a call whose changes share their commits.
    void sharing(SharedCommits commits, Runnable call) {
        beforeUse();
        SharedCommits outer = shared.get();
        shared.set(commits);
        sharingCalls.incrementAndGet();
        try {
            call.run();
        } finally {
            sharingCalls.decrementAndGet();
            shared.set(outer);
        }
    }

    /// Runs a call that stays outside the transaction of the calling thread, such as the release of
    /// a lease.
    public <T> T outside(Supplier<T> call) {
        beforeUse();
        return changes.apart(() -> apart(call));
    }

    /// Like [#outside], and leaves the changes that wait for a shared commit as they are.
    <T> T apart(Supplier<T> call) {
        Attempt transaction = running.get();
        SharedCommits commits = shared.get();
        running.remove();
        shared.remove();
        try {
            return call.get();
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
    Attempt current() {
        return hasRun ? running.get() : null;
    }

    /// Whether the calling thread is running the function of a transaction.
    public boolean isRunning() {
        return current() != null;
    }

    /// Begins a call that cannot be part of a transaction. It includes [#beforeUse].
    ///
    /// @param call its name in a sentence, such as `an undo`
    /// @throws IllegalStateException if the calling thread is running a transaction (OC4)
    public void refuseInTransaction(String call) {
        if (isRunning()) {
            throw refusal(call);
        }
        beforeUse();
    }

    /// Begins a write that returns a future, and so is part of no transaction and no change.
    public void refuseFuture(String call) {
        changes.refuseInChange(call);
        refuseInTransaction(call);
    }

    static IllegalStateException refusal(String call) {
        return new IllegalStateException(call + " cannot be part of the running transaction, whose function may run"
                + " again and is taken back if it throws: make this call before or after the transaction");
    }

    /// One transaction with all its attempts. Confined to its thread.
    private final class Run<T> {
        private final StorePort port;
        private final Function<Attempt, T> function;
        private final Function<Attempt, Optional<Long>> committing;
        private final long beganNanos = pacing.nanos();
        private final List<Runnable> endActions = new ArrayList<>();

        /// Those of the attempt. It may read values of each until it ends.
        private final List<Backend> backends = new ArrayList<>(1);

        /// Whether the attempt is known to have read a key that has changed since.
        private boolean isOutdated;

        private @Nullable Attempt latest;
        private ClaimQueue.@Nullable Claim claim;

        private long queuedNanos;
        private long attemptBeganNanos;
        private int attempts;
        private int conflicts;

        /// How many commits of the queue the attempt certainly sees.
        private long commitsSeen = Long.MAX_VALUE;

        Run(StorePort port, Function<Attempt, T> function, Function<Attempt, Optional<Long>> committing) {
            this.committing = committing;
            this.port = port;
            this.function = function;
        }

        Transacted<T> untilCommitted() {
            try {
                Optional<Transacted<T>> result = Optional.empty();
                while (result.isEmpty()) {
                    result = attempt();
                }
                return result.get();
            } finally {
                leaveQueue();
                endActions.forEach(Runnable::run);
            }
        }

        /// Runs the function once. Without a result, it returns when it is time for the next run.
        private Optional<Transacted<T>> attempt() {
            attemptBeganNanos = elapsedNanos();
            backends.add(port.backend(0));
            Attempt attempt = new Attempt(backends.getFirst(), this::claimKey, endActions);
            latest = attempt;
            isOutdated = false;
            attempts++;
            attempt.beforeFirstRead(() -> commitsSeen = queue.commits());
            try {
                Optional<Transacted<T>> result = apply(attempt);
                if (result.isPresent()) {
                    if (attempt.writes().isEmpty()) {
                        return result;
                    }
                    checkSize(attempt.reads());
                    for (Write write : attempt.writes().values()) {
                        refuseOnALock(write instanceof Write.Put put ? put.lease() : 0);
                    }
                    if (isOutdatedAfterTurn(attempt.footprint()) || isOutdated) {
                        return Optional.empty();
                    }
                    Optional<Long> revision = committing.apply(attempt);
                    if (revision.isPresent()) {
                        Objects.requireNonNull(claim).noteCommit();
                        attempt.committed();
                        return Optional.of(new Transacted<>(result.get().result(), revision.get()));
                    }
                }
            } finally {
                backends.forEach(Backend::release);
                backends.clear();
            }
            backOff();
            awaitTurn(attempt.footprint());
            return Optional.empty();
        }

        /// Returns what the function returns, or nothing if it has lost its revision.
        private Optional<Transacted<T>> apply(Attempt attempt) {
            running.set(attempt);
            try {
                T value = function.apply(attempt);
                return attempt.isStale() ? Optional.empty() : Optional.of(new Transacted<>(value, 0));
            } catch (Exception e) { // Other languages throw checked ones too.
                if (attempt.isStale()) {
                    return Optional.empty();
                }
                throw e;
            } finally {
                running.remove();
                attempt.end();
            }
        }

        private void checkSize(ReadSet reads) {
            if (reads.isTooLarge()) {
                throw port.failure(
                        StorePort.Reason.TOO_LARGE,
                        "a transaction that writes may read at most " + ReadSet.CHECKS_MAX
                                + " keys and ranges: give its ranges a limit, and do the work in several. A count reads"
                                + " all its keys: keep a counter, or count in View.at(store.revision()), which the"
                                + " commit does not check");
            }
        }

        /// If another thread has written a further key meanwhile, the first attempt moves on to a
        /// later revision. That costs less than to run again. Later ones have their claim already.
        private void claimKey(byte[] key) {
            Attempt attempt = Objects.requireNonNull(latest);
            if (!attempt.hasRead()) {
                if (claim == null) {
                    awaitTurn(Footprint.updating(key));
                }
            } else if (attempts == 1 && !isOutdated && isOutdatedAfterTurn(attempt.footprintWith(key))) {
                commitsSeen = queue.commits();
                backends.add(port.backend(0));
                isOutdated = !attempt.moveTo(backends.getLast(), key);
            }
        }

        /// Waits for the turn, and returns whether another thread has written what is read. Later
        /// attempts have claimed their keys before they read them.
        private boolean isOutdatedAfterTurn(Footprint footprint) {
            return awaitTurn(footprint) || (attempts == 1 && queue.hasWrittenAfter(commitsSeen, footprint));
        }

        /// Returns whether what was read before the wait is likely to have changed.
        private boolean awaitTurn(Footprint footprint) {
            long beforeNanos = pacing.nanos();
            if (claim == null) {
                claim = queue.claim();
            }
            try {
                return claim.awaitTurn(footprint);
            } catch (InterruptedException e) {
                throw interrupted(port);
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
                throw port.failure(
                        StorePort.Reason.CONFLICT,
                        "the transaction is not committed, because what it read kept changing for "
                                + TIMEOUT.toSeconds() + " s (conflicts: " + conflicts
                                + "): read fewer keys, and let no other thread change them for the function");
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
                throw interrupted(port);
            }
        }

        /// The time of the transaction so far, without its waits in the queue.
        private long elapsedNanos() {
            return pacing.nanos() - beganNanos - queuedNanos;
        }
    }
}

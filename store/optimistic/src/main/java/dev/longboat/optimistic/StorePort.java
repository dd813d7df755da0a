package dev.longboat.optimistic;

import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Outcome;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.TypedStore;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// What transactions, maps, locks and queues need of a store. Keys are in the form of
/// [Key#stored()], and the revision 0 stands for the newest. Safe for concurrent use.
public interface StorePort {
    Transactor transactor();

    /// Returns the store, in a view whose reads are linearizable.
    TypedStore store();

    /// Returns a new backend that reads at a revision.
    Backend backend(long revision);

    /// Returns the store's own exception for a call that ends here, and has written nothing.
    default RuntimeException failure(Reason reason, String message) {
        return switch (reason) {
            case CONFLICT -> new InvalidRequestException(InvalidRequestException.Reason.CONFLICT, message);
            case TOO_LARGE ->
                new InvalidRequestException(InvalidRequestException.Reason.TRANSACTION_TOO_LARGE, message);
            case INTERRUPTED -> new CancellationException(message);
            case CLOSED -> new StoreClosedException(message);
        };
    }

    /// Commits the outcome of a function: up to 25,000 conditions on the revisions of keys and
    /// ranges, and puts and deletes of single keys.
    ///
    /// @param isInterruptible whether an interrupt may end the wait, and leave the outcome unknown
    default Commit commit(Transaction transaction, boolean isInterruptible) {
        return store().commit(transaction);
    }

    /// Commits a transaction that only releases locks, as the end of their leases would. An
    /// interrupt may end the wait.
    default Commit release(Transaction transaction) {
        return commit(transaction, true);
    }

    /// Whether a value can still be read just after it has been replaced or deleted. If not, a
    /// write that returns the old value must read that first.
    boolean keepsReplaced();

    /// Whether the calling thread may wait for other threads. If not, the store refuses its calls.
    default boolean mayWait() {
        return true;
    }

    /// Begins the watch of a waiter.
    ///
    /// @param isEndless whether the wait has no end of its own
    default Watch watch(WatchQuery query, boolean isEndless) {
        return store().watch(query);
    }

    /// Grants the lease of a lock or a job, and renews it until it is closed.
    default KeptLease keepLease(Duration ttl) {
        return store().keepLease(ttl);
    }

    /// Whether a call that has changed nothing may succeed if a waiter makes it again.
    default boolean mayRepeat(StoreException failure) {
        return failure.kind() == StoreException.Kind.UNAVAILABLE;
    }

    /// Whether a failure says that the store is away or full, and nothing about the request.
    default boolean isOutage(Throwable failure) {
        return failure instanceof StoreException known
                && (known.kind() == StoreException.Kind.UNAVAILABLE || known.kind() == StoreException.Kind.EXHAUSTED);
    }

    /// Whether a wait without a timeout goes on while the store is away.
    default boolean outwaitsOutages() {
        return false;
    }

    /// Returns the value of a lock or a claim, which is only for people.
    default String holder() {
        return "pid " + ProcessHandle.current().pid();
    }

    /// Why a call ends without a commit.
    enum Reason {
        CONFLICT,
        TOO_LARGE,
        INTERRUPTED,
        CLOSED
    }

    /// What a caller who waits must know of a failure.
    enum FailureKind {
        /// A transaction has given up after its conflicts.
        CONFLICT,
        /// A write may have been applied.
        OUTCOME_UNKNOWN,
        /// Nothing was changed, and an interrupt may be the reason.
        ABORTED,
        /// Nothing was changed, and the store may come back.
        UNAVAILABLE,
        OTHER
    }

    // Ports leave the methods below as they are.

    /// An embedded store that has failed stays so, and can never tell an outcome.
    default FailureKind kindOf(RuntimeException failure) {
        if (!(failure instanceof StoreException known) || failure instanceof StoreFailedException) {
            return failure instanceof CancellationException ? FailureKind.ABORTED : FailureKind.OTHER;
        } else if (known.outcome() != Outcome.NOT_APPLIED) {
            return FailureKind.OUTCOME_UNKNOWN;
        } else if (known.kind() == StoreException.Kind.CONFLICT) {
            return FailureKind.CONFLICT;
        }
        return mayRepeat(known) ? FailureKind.UNAVAILABLE : FailureKind.ABORTED;
    }

    /// Whether a commit has certainly written nothing, and a part of it might be accepted.
    default boolean isRefusal(RuntimeException failure) {
        FailureKind kind = kindOf(failure);
        return kind == FailureKind.ABORTED || kind == FailureKind.CONFLICT;
    }

    /// Reads one value by the store's fastest way; null if the key does not exist.
    default byte @Nullable [] get(byte[] key, long revision) {
        Optional<KeyValue> found = store().get(Key.ofStored(key), View.at(revision));
        return found.isPresent() ? found.get().value().bytes() : null;
    }

    /// Asks something of the lease that a key has at a revision. A put may give the key another
    /// lease meanwhile, so this reads the key again if one has ended.
    default <T> Optional<T> askLease(Key key, long revision, LongFunction<Optional<T>> asking) {
        long ended = 0;
        for (long lease = leaseOf(key, revision); lease != 0 && lease != ended; lease = leaseOf(key, revision)) {
            Optional<T> answer = asking.apply(lease);
            if (answer.isPresent()) {
                return answer;
            }
            ended = lease;
        }
        return Optional.empty();
    }

    private long leaseOf(Key key, long revision) {
        RangeQuery query = RangeQuery.of(KeyRange.only(key)).in(View.at(revision));
        try (RangeCursor found = store().range(query.withoutValues())) {
            return found.hasNext() ? found.next().version().lease() : 0;
        }
    }

    /// Commits writes if the reads still hold, as [ReadSet] describes.
    ///
    /// @param revision that at which the spans were read
    /// @return the new revision, or 0 if the writes changed nothing; empty after a conflict
    default Optional<Long> commit(ReadSet reads, long revision, Collection<Write> writes, boolean isInterruptible) {
        List<Operation> operations = writes.stream().map(Write::operation).toList();
        Transaction transaction = new Transaction(reads.conditions(revision), operations, List.of());
        Commit commit = transactor().changes().commit(transaction, noted -> commit(noted, isInterruptible));
        return commit.succeeded() ? Optional.of(commit.changed() ? commit.revision() : 0) : Optional.empty();
    }

    /// Watches a span until it has changed after a revision. Returns false after the timeout.
    default boolean awaitChange(Span span, long revision, Countdown timeout) throws InterruptedException {
        WatchQuery query =
                WatchQuery.of(span.keys()).from(revision + 1).withoutValues().skippingForgotten();
        try (Watch watch = watch(query, timeout.isEndless())) {
            while (!timeout.isOver()) {
                if (!watch.next(Duration.ofNanos(timeout.leftNanos())).events().isEmpty()) {
                    return true;
                }
            }
            return false;
        } catch (RuntimeException e) {
            if (Thread.interrupted()) {
                throw (InterruptedException) new InterruptedException("interrupted while waiting").initCause(e);
            }
            throw e;
        }
    }

    /// Runs a function in the transaction of the calling thread, or else in a new one.
    default <T> T transact(Function<Attempt, T> function) {
        Attempt current = transactor().current();
        return current == null ? transactor().run(this, true, function).result() : current.nested(function);
    }

    /// Runs a function once on a new backend, outside of any transaction.
    default <T> T at(long revision, Function<Backend, T> function) {
        Backend backend = backend(revision);
        try {
            return function.apply(backend);
        } finally {
            backend.release();
        }
    }
}

package dev.longboat.optimistic;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What maps, locks and queues need of the engine or the client. Keys are in the form that its
/// [Backend] takes, and the revision 0 stands for the newest. Safe for concurrent use.
///
/// @param <P> as in [Backend]
public interface StorePort<P> {
    Transactor<P> transactor();

    /// Returns a new backend whose first attempt reads at a revision.
    Backend<P> backend(long revision);

    /// Returns a new backend that awaits the outcome of a commit in spite of an interrupt.
    Backend<P> uninterruptibleBackend();

    /// Returns the keys that begin with a user's bytes. The first is the key of just these bytes.
    Span prefix(byte[] bytes);

    /// Reads one value by the store's fastest way; null if the key does not exist.
    byte @Nullable [] get(byte[] key, long revision);

    long count(Span span, long revision);

    long revisionAt(Instant time);

    /// Deletes any number of keys, in several revisions.
    void deleteAll(Span span);

    /// Watches a span until it has changed after a revision. Returns false after the timeout.
    boolean awaitChange(Span span, long revision, Countdown timeout) throws InterruptedException;

    /// Grants a lease, and renews it until it is closed.
    RenewedLease keepLease(Duration ttl);

    FailureKind kindOf(RuntimeException failure);

    /// Whether a failure says that the store is away or full, and nothing about the request.
    boolean isOutage(Throwable failure);

    /// Whether a commit has certainly written nothing, and a part of it might be accepted.
    default boolean isRefusal(RuntimeException failure) {
        return kindOf(failure) == FailureKind.ABORTED;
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

    /// A lease that is renewed in the background. Safe for concurrent use.
    interface RenewedLease extends AutoCloseable {
        long id();

        /// Whether it is certainly alive, by this machine's clock.
        boolean isHeld();

        /// Completes with the reason before the store ends the lease.
        CompletableFuture<String> lost();

        /// Whether it is lost because the store has said that it no longer exists.
        boolean hasEnded();

        /// Revokes it, unless it has ended.
        @Override
        void close();
    }

    /// Runs a function in the transaction of the calling thread, or else in a new one.
    default <T> T transact(Function<Attempt<P>, T> function) {
        Attempt<P> current = transactor().current();
        return current == null ? transactor().run(backend(0), function).value() : current.nested(function);
    }

    /// Runs a function once on a new backend, outside of any transaction.
    default <T> T at(long revision, Function<Backend<P>, T> function) {
        Backend<P> backend = backend(revision);
        try {
            return function.apply(backend);
        } finally {
            backend.release();
        }
    }
}

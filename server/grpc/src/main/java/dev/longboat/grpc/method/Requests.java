package dev.longboat.grpc.method;

import dev.longboat.access.GuardedStore;
import dev.longboat.calls.ConnectionBudget;
import java.util.Optional;

/// The requests of a call that have arrived and have not been taken, and what a [DuplexSource]
/// needs to know about their caller. Each arrival is a signal. Safe for concurrent use.
///
/// @param <Q> the request
public interface Requests<Q> {
    /// Returns the oldest request, and leaves it there.
    Optional<Q> peek();

    /// Removes the oldest request, which makes room for another.
    void remove();

    /// Returns how many requests wait.
    int size();

    /// Returns whether the caller has sent its last request, and none waits.
    boolean isExhausted();

    /// Returns the store as the caller may use it now, which may be not at all.
    ///
    /// @throws dev.longboat.access.UnauthenticatedException when the credentials are wrong
    GuardedStore store();

    /// The budget of the caller's connection.
    ConnectionBudget budget();

    /// Has the source asked for messages again. Never blocks.
    void signal();
}

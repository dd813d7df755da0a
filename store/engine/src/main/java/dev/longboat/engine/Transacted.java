package dev.longboat.engine;

/// The outcome of a [TransactionFunction] whose writes are durable. Immutable.
///
/// @param <T> the type of the result
/// @param result what the function has returned
/// @param revision the revision of its changes; 0 if it has changed nothing
public record Transacted<T>(T result, long revision) {}

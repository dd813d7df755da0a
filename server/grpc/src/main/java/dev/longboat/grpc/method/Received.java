package dev.longboat.grpc.method;

import dev.longboat.calls.Failure;

/// The result of reading a message from a caller. A message that cannot be read is a value too, so
/// that its call is answered with a reason (G6). Immutable.
///
/// @param <T> the message
public sealed interface Received<T> {
    /// A message that could be read.
    ///
    /// @param bytes its length on the wire, and what its lists and texts take beyond that
    record Message<T>(T message, int bytes) implements Received<T> {}

    /// A message that cannot be read or is too long.
    record Unreadable<T>(Failure failure) implements Received<T> {}
}

package dev.longboat.grpc.method;

import dev.longboat.calls.Failure;
import dev.longboat.calls.Reply;
import java.util.Optional;

/// Chooses the answer that an API gives instead of an error, for client programs that cannot handle
/// the error. Safe for concurrent use.
@FunctionalInterface
public interface FailureReply {
    /// Reports every failure as an error.
    FailureReply NONE = _ -> Optional.empty();

    /// Returns the answer that is sent with the status OK, or nothing if this failure is to be
    /// reported as an error.
    Optional<Reply> inPlaceOf(Failure failure);
}

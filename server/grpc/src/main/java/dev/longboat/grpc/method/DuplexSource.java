package dev.longboat.grpc.method;

import dev.longboat.calls.Failure;
import java.util.Optional;

/// The messages of a call in which both sides send a stream. It takes the caller's [Requests] while
/// it is asked for messages, so a caller that does not read is not listened to either. Confined to
/// one thread at a time, except [#reasonToEnd()].
public interface DuplexSource extends ReplySource {
    /// Returns why the call must end, if it must. It is called about once a second on a timer's
    /// thread, also while the source waits, and must not block.
    Optional<Failure> reasonToEnd();
}

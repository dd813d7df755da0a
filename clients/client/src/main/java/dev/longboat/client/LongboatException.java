package dev.longboat.client;

import dev.longboat.api.Outcome;
import dev.longboat.api.StoreException;
import java.util.Map;

/// A call failed. The subclass says what the caller can do about it. [#reason] and [#details] come
/// from the server, and are empty if the client itself found the failure. Immutable.
///
/// ```java
/// try {
///     client.put("balance", "70");
/// } catch (LongboatException.OutcomeUnknown e) {
///     // The write may have been applied: read the key before writing again.
/// }
/// ```
public abstract sealed class LongboatException extends StoreException {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final transient Map<String, String> details;

    private LongboatException(Cause cause) {
        super(cause.message(), cause.origin());
        this.reason = cause.reason();
        this.details = Map.copyOf(cause.details());
    }

    /// Returns the server's reason, such as `KEY_TOO_LONG`. It is the name of an `ErrorReason` in
    /// `longboat.proto`, or empty if the server gave none.
    public final String reason() {
        return reason;
    }

    /// Returns the details of the failure by name, such as `bytes_max` for `KEY_TOO_LONG`.
    public final Map<String, String> details() {
        return details;
    }

    @Override
    public final Kind kind() {
        return switch (reason) {
            case "REVISION_TRIMMED", "REVISION_LOST", "VERSION_FORGOTTEN" -> Kind.FORGOTTEN;
            case "STORE_FAILED", "CORRUPTION", "INTERNAL_ERROR", "COMPRESSION_MISSING" -> Kind.FAULT;
            case "UPLOAD_CLOSED" -> Kind.INVALID;
            default ->
                switch (this) {
                    case InvalidRequest unused -> Kind.INVALID;
                    case Unavailable unused -> Kind.UNAVAILABLE;
                    case DeadlineExceeded unused -> Kind.UNAVAILABLE;
                    case OutcomeUnknown unused -> Failures.isCancellation(this) ? Kind.CLOSED : Kind.UNAVAILABLE;
                    case AnswerLost unused -> Kind.FAULT;
                    case ResourceExhausted unused -> Kind.EXHAUSTED;
                    case Conflict unused -> Kind.CONFLICT;
                    case NotPermitted unused -> Kind.NOT_PERMITTED;
                    case ServerFault unused -> Kind.FAULT;
                    case Cancelled unused -> Kind.CLOSED;
                };
        };
    }

    @Override
    public final Outcome outcome() {
        if (this instanceof AnswerLost) {
            return Outcome.APPLIED;
        }
        return this instanceof OutcomeUnknown ? Outcome.UNKNOWN : Outcome.NOT_APPLIED;
    }

    /// Describes a failure before it is decided which subclass tells the caller about it.
    record Cause(String message, String reason, Map<String, String> details, Throwable origin) {}

    /// The request cannot succeed as it is: it breaks a limit, or refers to something that does not
    /// exist. Nothing was changed.
    public static final class InvalidRequest extends LongboatException {
        private static final long serialVersionUID = 1L;

        InvalidRequest(Cause cause) {
            super(cause);
        }
    }

    /// The server could not be reached or cannot serve requests now, or no node of a cluster can.
    /// Nothing was changed.
    public static final class Unavailable extends LongboatException {
        private static final long serialVersionUID = 1L;

        Unavailable(Cause cause) {
            super(cause);
        }
    }

    /// The deadline passed before the call was done. Nothing was changed.
    public static final class DeadlineExceeded extends LongboatException {
        private static final long serialVersionUID = 1L;

        DeadlineExceeded(Cause cause) {
            super(cause);
        }
    }

    /// The write was applied, but the server could not send its result. Do not send it again. Read
    /// the key to see what was written.
    public static final class AnswerLost extends LongboatException {
        private static final long serialVersionUID = 1L;

        AnswerLost(Cause cause) {
            super(cause);
        }
    }

    /// The write was sent, but no answer came. It may have been applied, or may still be applied
    /// later. Read before you write again.
    public static final class OutcomeUnknown extends LongboatException {
        private static final long serialVersionUID = 1L;

        OutcomeUnknown(Cause cause) {
            super(cause);
        }
    }

    /// The server has no room for the request: too many requests are in flight, or the disk is
    /// full. Or the client itself is out of memory. Nothing was changed.
    public static final class ResourceExhausted extends LongboatException {
        private static final long serialVersionUID = 1L;

        ResourceExhausted(Cause cause) {
            super(cause);
        }
    }

    /// The request conflicted with changes of others. Nothing was changed. The caller may look at
    /// the keys again, and then try again.
    public static final class Conflict extends LongboatException {
        private static final long serialVersionUID = 1L;

        Conflict(Cause cause) {
            super(cause);
        }
    }

    /// The caller may not do this, or has not identified itself. Nothing was changed.
    public static final class NotPermitted extends LongboatException {
        private static final long serialVersionUID = 1L;

        NotPermitted(Cause cause) {
            super(cause);
        }
    }

    /// The server failed because of damaged data or a bug, or its answer was not understood. The
    /// latter also happens if the endpoint belongs to another program.
    public static final class ServerFault extends LongboatException {
        private static final long serialVersionUID = 1L;

        ServerFault(Cause cause) {
            super(cause);
        }
    }

    /// The caller gave up: its thread was interrupted, it cancelled the future, or it closed the
    /// client. Nothing was changed.
    public static final class Cancelled extends LongboatException {
        private static final long serialVersionUID = 1L;

        Cancelled(Cause cause) {
            super(cause);
        }
    }
}

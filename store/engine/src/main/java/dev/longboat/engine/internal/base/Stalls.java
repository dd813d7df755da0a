package dev.longboat.engine.internal.base;

import dev.longboat.api.NotLeadingException;

/// The failures of writes at a leader that commits nothing, and keeps the lead. They are final:
/// there is no next leader to wait for. Immutable; holds no state.
///
/// The beginnings of their messages are part of the format between nodes. A node of an earlier
/// release reports both kinds as an unknown outcome.
public final class Stalls {
    private static final String REFUSED = "the cluster takes no writes now: ";
    private static final String UNKNOWN = "the write is not committed yet, and its outcome is unknown: ";

    private Stalls() {}

    /// Returns the failure of a write that is in no entry.
    public static NotLeadingException refusal(String reason) {
        return NotLeadingException.before().withMessage(REFUSED + reason);
    }

    /// Returns the failure of a write whose entry may still be committed.
    public static NotLeadingException unknown(String reason) {
        return NotLeadingException.meanwhile().withMessage(UNKNOWN + reason);
    }

    /// Whether a failure is one of these.
    public static boolean includes(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return failure instanceof NotLeadingException && (message.startsWith(REFUSED) || message.startsWith(UNKNOWN));
    }

    /// Returns the failure that a leader has sent as a mere message.
    public static NotLeadingException decode(String message) {
        if (message.startsWith(REFUSED)) {
            return NotLeadingException.before().withMessage(message);
        }
        NotLeadingException unknown = NotLeadingException.meanwhile();
        return message.startsWith(UNKNOWN) ? unknown.withMessage(message) : unknown;
    }
}

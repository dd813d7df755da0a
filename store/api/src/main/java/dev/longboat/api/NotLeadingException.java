package dev.longboat.api;

/// Thrown when a node of a cluster cannot reach a leader, has lost it during a change, or has one
/// whose changes no majority takes. A store that is opened alone never throws it.
public final class NotLeadingException extends StoreException {
    private static final long serialVersionUID = 1L;

    private final boolean perhapsDone;

    private NotLeadingException(String message, boolean perhapsDone) {
        super(message);
        this.perhapsDone = perhapsDone;
    }

    /// Returns the exception for a request that was not begun.
    public static NotLeadingException before() {
        return new NotLeadingException("no leader can be reached from this node", false);
    }

    /// Returns the exception for a request during which the lead was lost.
    public static NotLeadingException meanwhile() {
        return new NotLeadingException("the leader was lost meanwhile; whether it was done is unknown", true);
    }

    /// Returns an exception with the same outcome and another message.
    public NotLeadingException withMessage(String message) {
        return new NotLeadingException(message, perhapsDone);
    }

    /// Whether the request may have been carried out nevertheless.
    public boolean perhapsDone() {
        return perhapsDone;
    }

    @Override
    public Kind kind() {
        return Kind.UNAVAILABLE;
    }

    @Override
    public Outcome outcome() {
        return perhapsDone ? Outcome.UNKNOWN : Outcome.NOT_APPLIED;
    }
}

package dev.longboat.api;

/// Thrown when an undo or a revert of several revisions has stopped after some of them. What it has
/// written is one change. The same call continues that change, and an undo takes it back.
public final class UnfinishedChangeException extends StoreException {
    private static final long serialVersionUID = 1L;

    private final long change;
    private final long keys;

    public UnfinishedChangeException(long change, long keys, RuntimeException cause) {
        super(
                "stopped after " + keys + " keys, which are change " + change + "; the same request continues that"
                        + " change, and an undo of " + change + " takes it back. The next part has failed: "
                        + cause.getMessage(),
                cause);
        this.change = change;
        this.keys = keys;
    }

    /// The number of what has been written.
    public long change() {
        return change;
    }

    /// How many keys the call is known to have changed.
    public long keys() {
        return keys;
    }

    /// Returns the kind of the failure that has stopped the call.
    @Override
    public Kind kind() {
        return getCause() instanceof StoreException cause ? cause.kind() : Kind.CLOSED;
    }

    /// Returns [Outcome#UNKNOWN], since the call is neither applied nor without effect.
    @Override
    public Outcome outcome() {
        return Outcome.UNKNOWN;
    }
}

package dev.longboat.api;

/// A write or sync failed so that it is unknown what is on the disk. The store has stopped for
/// good, and no later call succeeds. Whether a write that failed with this exception happened is
/// only known when the store has been opened again.
public final class StoreFailedException extends StoreException {
    private static final long serialVersionUID = 1L;

    public StoreFailedException(String message, Throwable cause) {
        super(message, cause);
    }

    @Override
    public Kind kind() {
        return Kind.FAULT;
    }

    @Override
    public Outcome outcome() {
        return Outcome.UNKNOWN;
    }
}

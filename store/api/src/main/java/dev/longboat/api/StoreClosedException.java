package dev.longboat.api;

/// The store, snapshot, cursor or upload was closed before the call. The call did nothing.
public final class StoreClosedException extends StoreException {
    private static final long serialVersionUID = 1L;

    public StoreClosedException(String message) {
        super(message);
    }

    @Override
    public Kind kind() {
        return Kind.CLOSED;
    }
}

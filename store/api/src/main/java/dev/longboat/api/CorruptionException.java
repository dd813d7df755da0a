package dev.longboat.api;

/// Thrown when bytes on disk are damaged. The message says which file and where. The store never
/// answers with wrong bytes or "not found" instead.
public final class CorruptionException extends StoreException {
    private static final long serialVersionUID = 1L;

    public CorruptionException(String message, Throwable cause) {
        super(message, cause);
    }

    @Override
    public Kind kind() {
        return Kind.FAULT;
    }
}

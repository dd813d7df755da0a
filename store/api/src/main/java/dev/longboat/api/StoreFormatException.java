package dev.longboat.api;

/// This build cannot open the directory or a file: it has a newer format, belongs to another store,
/// or is not part of a store. Nothing was changed.
public final class StoreFormatException extends StoreException {
    private static final long serialVersionUID = 1L;

    public StoreFormatException(String message, Throwable cause) {
        super(message, cause);
    }

    @Override
    public Kind kind() {
        return Kind.FAULT;
    }
}

package dev.longboat.api;

/// Thrown when a [ValueCompression] that is needed to open a store or to read a value is missing or
/// does not work. Nothing is damaged and nothing is lost: once the compression is on the class path
/// and works, the call succeeds.
public final class CompressionException extends StoreException {
    private static final long serialVersionUID = 1L;

    public CompressionException(String message) {
        super(message);
    }

    public CompressionException(String message, Throwable cause) {
        super(message, cause);
    }

    @Override
    public Kind kind() {
        return Kind.FAULT;
    }
}

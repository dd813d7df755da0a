package dev.longboat.api;

/// Thrown when a copy of a store cannot be made or cannot be used: for example, because its place
/// is taken, because it would be on another file system, or because it is not a backup. An
/// unfinished copy does not count, and the store itself is unharmed.
public final class BackupException extends StoreException {
    private static final long serialVersionUID = 1L;

    public BackupException(String message) {
        super(message);
    }

    public BackupException(String message, Throwable cause) {
        super(message, cause);
    }

    @Override
    public Kind kind() {
        return Kind.INVALID;
    }
}

package dev.longboat.concurrent;

/// A [FencedLock] is no longer held, so another process may have it. Immutable.
public final class LockLostException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /// @param message names the lock, and says how it was lost
    public LockLostException(String message) {
        super(message);
    }
}

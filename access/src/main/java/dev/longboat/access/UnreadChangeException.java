package dev.longboat.access;

import dev.longboat.api.StoreException;

/// Thrown when a change of users, roles or tokens is committed, but could not be read back. It
/// counts as soon as it has been read, which is tried again and again.
public final class UnreadChangeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final StoreException failure;

    UnreadChangeException(StoreException failure) {
        super(failure.getMessage(), failure);
        this.failure = failure;
    }

    /// Runs a step that is not what the caller has asked for, and so must not be told as done.
    static void asRefusal(Runnable step) {
        try {
            step.run();
        } catch (UnreadChangeException e) {
            throw e.failure;
        }
    }

    /// Why the change could not be read.
    public StoreException failure() {
        return failure;
    }
}

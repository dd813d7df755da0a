package dev.longboat.api;

/// A store has refused a call, or failed to do it. [#kind] and [#outcome] mean the same for every
/// store. The subclasses tell more, and differ between an embedded store and a client.
///
/// ```java
/// try {
///     store.put("balance", "70");
/// } catch (StoreException e) {
///     if (e.outcome() == Outcome.UNKNOWN) {
///         // The write may have been applied: read the key before writing again.
///     }
/// }
/// ```
public abstract class StoreException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// Why a call has failed.
    public enum Kind {
        /// The request breaks a limit, or refers to something that does not exist.
        INVALID,
        /// Others have changed the keys. The caller may look at them again, and try again.
        CONFLICT,
        /// The revision or version is no longer there: it was trimmed, or lost by a restore.
        FORGOTTEN,
        /// The store or its leader cannot be reached now, or has not answered in time.
        UNAVAILABLE,
        /// The store has no room now: on its disk, in its quota or in its memory.
        EXHAUSTED,
        /// The caller may not do this, or has not identified itself.
        NOT_PERMITTED,
        /// The store, or the part of it that was called, is closed, or the caller has given up.
        CLOSED,
        /// The store is damaged or has failed.
        FAULT
    }

    protected StoreException(String message) {
        super(message);
    }

    protected StoreException(String message, Throwable cause) {
        super(message, cause);
    }

    /// Returns why the call has failed.
    public abstract Kind kind();

    /// Returns whether the call took effect although it failed.
    public Outcome outcome() {
        return Outcome.NOT_APPLIED;
    }
}

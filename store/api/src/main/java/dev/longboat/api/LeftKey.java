package dev.longboat.api;

/// A key that an undo or a revert leaves alone. Immutable.
///
/// @param revision that of the later change, if the reason is [Reason#CHANGED]; otherwise 0
/// @param author who has made that change; may be empty
public record LeftKey(Key key, Reason reason, long revision, String author) {
    /// Why a key is left alone.
    public enum Reason {
        /// Somebody has changed it since.
        CHANGED,
        /// Its old version was purged or erased, or is damaged.
        LOST,
        /// It was a lock, a claim or another key of a granted lease, and that lease still runs.
        LEASED,
        /// Its time to live, or its lease, has ended.
        EXPIRED
    }

    /// Creates one that nobody has changed.
    public LeftKey(Key key, Reason reason) {
        this(key, reason, 0, "");
    }

    /// Whether this key refuses an undo that skips no conflicts.
    public boolean isConflict() {
        return reason == Reason.CHANGED || reason == Reason.LOST;
    }

    @Override
    public String toString() {
        return key
                + switch (reason) {
                    case CHANGED ->
                        " was changed" + (author.isEmpty() ? "" : " by " + author) + " at revision " + revision;
                    case LOST -> " has lost its old version";
                    case LEASED -> " belonged to a granted lease";
                    case EXPIRED -> " has expired";
                };
    }
}

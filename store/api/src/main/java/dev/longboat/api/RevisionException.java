package dev.longboat.api;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Thrown when a view asks for a revision that cannot be read, or for a version that has been
/// forgotten.
public final class RevisionException extends StoreException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final long asked;
    private final long limit;
    private final byte @Nullable [] prefix;

    /// Says why the read is refused.
    public enum Reason {
        /// The revision lies in the future. The limit is the newest revision.
        FUTURE,
        /// The revision lies below the horizon of the store, or of a prefix among the keys. The
        /// limit is the oldest readable revision.
        TRIMMED,
        /// The revision lies between that of a backup and the one at which the restored store
        /// continued, which is the limit. It is unknown what the store was then. Readers that still
        /// rely on such a revision must start again.
        LOST,
        /// The store no longer keeps the version that the key had, or may have had, at this
        /// revision. The limit is the revision of the oldest change of the key that is left, or the
        /// version's own revision if the version was removed after it had been found.
        FORGOTTEN,
        /// A time may mean any revision from the one that counts as asked for up to the limit; see
        /// [PointInTime].
        AMBIGUOUS
    }

    /// Creates an exception with the figures that [#asked()] and [#limit()] return.
    public RevisionException(Reason reason, long asked, long limit, String message) {
        this(reason, asked, limit, message, null);
    }

    private RevisionException(Reason reason, long asked, long limit, String message, byte @Nullable [] prefix) {
        super(message);
        this.prefix = prefix;
        this.reason = reason;
        this.asked = asked;
        this.limit = limit;
    }

    /// Returns the exception for a revision that has not been written yet.
    public static RevisionException future(long asked, long newest) {
        return new RevisionException(
                Reason.FUTURE, asked, newest, "revision " + asked + " is in the future, the newest is " + newest);
    }

    /// Returns the exception for a revision below the horizon.
    public static RevisionException trimmed(long asked, long horizon) {
        String message = "revision " + asked + " has been trimmed, the oldest readable is " + horizon;
        return new RevisionException(Reason.TRIMMED, asked, horizon, message);
    }

    /// Returns the exception for a revision below the horizon of a prefix.
    public static RevisionException trimmed(long asked, long horizon, Key prefix) {
        String message = "revision " + asked + " has been trimmed under the prefix " + prefix
                + ", the oldest readable there is " + horizon;
        return new RevisionException(Reason.TRIMMED, asked, horizon, message, prefix.bytes());
    }

    /// Returns the exception for a time at which the store had not reached the horizon. Which
    /// revision it had then is forgotten, so the one just below the horizon counts as asked for.
    public static RevisionException trimmedTime(long horizon) {
        String message = "what the store was at that time has been trimmed, the oldest readable revision is " + horizon;
        return new RevisionException(Reason.TRIMMED, horizon - 1, horizon, message);
    }

    /// Returns the exception for a revision that a restore has made unknown.
    ///
    /// @param resumed the revision at which the restored store went on
    /// @param cause what happened to the store, to follow "it was"
    public static RevisionException lost(long asked, long resumed, String cause) {
        return new RevisionException(
                Reason.LOST, asked, resumed, "what the store was then has been lost: it was " + cause);
    }

    /// Returns the exception for a version that is gone, or may be.
    ///
    /// @param oldest the revision of the oldest change of the key that is left
    public static RevisionException forgotten(Key key, long asked, long oldest) {
        String message =
                "the version that the key " + key + " had then has been forgotten: the oldest change of it that is"
                        + " kept is that of revision " + oldest;
        return new RevisionException(Reason.FORGOTTEN, asked, oldest, message);
    }

    /// Returns the exception for an undo that cannot tell whether it is whole.
    ///
    /// @param oldest the revision of the oldest change of the key that is left
    public static RevisionException untold(Key key, long undone, long oldest) {
        return untold("the key " + key, undone, oldest);
    }

    /// Like [#untold(Key, long, long)], for a caller who may not know the key.
    public static RevisionException untold(long undone, long oldest) {
        return untold("a key", undone, oldest);
    }

    private static RevisionException untold(String key, long undone, long oldest) {
        return new RevisionException(
                Reason.FORGOTTEN,
                undone,
                oldest,
                key + " has changed since revision " + undone + ", and it is forgotten whether that wrote"
                        + " it too; limit the undo to other keys by --prefix, or give --skip-conflicts");
    }

    /// Returns the exception for a watch that cannot report some changes of a key.
    ///
    /// @param oldest the revision of the oldest change of the key that is left
    public static RevisionException unreported(Key key, long next, long oldest) {
        String message =
                "changes of the key " + key + " before revision " + oldest + " have been forgotten, so the watch"
                        + " cannot report all from revision " + next
                        + " on: read the keys again, and watch from there";
        return new RevisionException(Reason.FORGOTTEN, next, oldest, message);
    }

    /// Returns the exception for a version that has been removed since it was found.
    public static RevisionException removed(long revision) {
        String message = "the version of revision " + revision + " has been removed meanwhile";
        return new RevisionException(Reason.FORGOTTEN, revision, revision, message);
    }

    /// Says why the read is refused.
    public Reason reason() {
        return reason;
    }

    /// The prefix whose [RetentionRule] is the cause; empty if there is another cause.
    public Optional<Key> prefix() {
        return Optional.ofNullable(prefix).map(Key::of);
    }

    /// The revision that was asked for.
    public long asked() {
        return asked;
    }

    /// The oldest revision that can be read instead or, for a revision in the future, the newest
    /// one; see [Reason].
    public long limit() {
        return limit;
    }

    @Override
    public Kind kind() {
        return reason == Reason.FUTURE || reason == Reason.AMBIGUOUS ? Kind.INVALID : Kind.FORGOTTEN;
    }
}

package dev.longboat.api;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Thrown when a call can never succeed as it is. Nothing was done.
public final class InvalidRequestException extends StoreException {
    private static final long serialVersionUID = 1L;

    private static final int CONFLICTS_NAMED_MAX = 10;

    private final Reason reason;
    private final transient Optional<Key> key;

    public InvalidRequestException(Reason reason, String message) {
        this(reason, message, Optional.empty());
    }

    /// @param key the key that the refusal is about, if there is one
    public InvalidRequestException(Reason reason, String message, Optional<Key> key) {
        super(message);
        this.reason = reason;
        this.key = key;
    }

    /// Returns the exception for a transaction that changes a key twice.
    public static InvalidRequestException duplicate(Key key) {
        return new InvalidRequestException(
                Reason.KEY_TWICE, "the key " + key + " is changed twice in one transaction", Optional.of(key));
    }

    static InvalidRequestException outOfRange(String message) {
        return new InvalidRequestException(Reason.NUMBER_OUT_OF_RANGE, message);
    }

    /// Returns the exception for a revert whose keys are not as its caller has seen them.
    ///
    /// @param key one that has changed
    /// @param revision the revision of its newest change
    /// @param seen the revision after which no key may have changed
    public static InvalidRequestException changed(Key key, long revision, long seen) {
        return new InvalidRequestException(
                Reason.CONFLICT,
                "the key " + key + " was changed at revision " + revision + ", after revision " + seen
                        + ": nothing was done; look again at what would be done now",
                Optional.of(key));
    }

    /// Returns the refusal of an undo that has conflicts.
    public static InvalidRequestException conflicts(LeftAlone left) {
        List<LeftKey> named = left.named().stream()
                .filter(LeftKey::isConflict)
                .limit(CONFLICTS_NAMED_MAX)
                .toList();
        return new InvalidRequestException(
                Reason.CONFLICT,
                "the undo is refused; undo the later changes first or with it, or leave their keys alone by --skip-conflicts"
                        + " (skip_conflicts in gRPC and JSON, skippingConflicts() in Java). Keys in conflict: "
                        + left.conflicts()
                        + named.stream().map(LeftKey::toString).collect(Collectors.joining("; ", "; ", "")),
                named.stream().map(LeftKey::key).findFirst());
    }

    /// What is wrong with the call.
    public Reason reason() {
        return reason;
    }

    /// The key that a transaction changes twice or cannot add to, or that has changed although it
    /// should not; empty when something else is wrong.
    public Optional<Key> key() {
        return key;
    }

    /// What can be wrong with a call. A server tells its clients the same names.
    public enum Reason {
        /// A key has no bytes.
        KEY_EMPTY,
        /// A key has more than [Key#BYTES_MAX] bytes.
        KEY_TOO_LONG,
        /// A value is too long for an array, and must be read in pieces.
        VALUE_TOO_LARGE,
        /// A transaction changes a key or a lease twice.
        KEY_TWICE,
        /// A key has changed after an undone change or after [Revert#unchangedSince], what a
        /// transaction's function reads keeps changing, or the store cannot do this as it is: it
        /// is a site, or has nodes of an earlier release.
        CONFLICT,
        /// A transaction or a revert looks at too much, or changes too much.
        TRANSACTION_TOO_LARGE,
        /// Transactions are nested deeper than [Transaction#DEPTH_MAX].
        TRANSACTION_TOO_DEEP,
        /// A number is outside its range: a revision, the id of a lease, a limit, how many versions
        /// to keep, the length of a name or a message, or the sum of an increment.
        NUMBER_OUT_OF_RANGE,
        /// There is no lease with this id.
        LEASE_NOT_FOUND,
        /// There already is a lease with this id.
        LEASE_EXISTS,
        /// A time to live is not between 1 ms and [Lease#TTL_MILLIS_MAX].
        TTL_OUT_OF_RANGE,
        /// The bytes of an uploaded value are gone, or were uploaded to another store.
        UPLOAD_CLOSED,
        /// Keys would be changed by an empty prefix or `from`, in place of [KeyRange#all()].
        SELECTOR_MISSING,

        /// The key of an increment has a value that is not a decimal integer of 64 bits.
        VALUE_NOT_NUMBER
    }

    @Override
    public Kind kind() {
        return reason == Reason.CONFLICT ? Kind.CONFLICT : Kind.INVALID;
    }
}

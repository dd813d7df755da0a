package dev.longboat.api;

import dev.longboat.api.internal.LeaseRights;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/// Operations that happen together or not at all. The operations in `then` are done if all
/// conditions hold, and those in `otherwise` if one does not.
///
/// Operations take effect in order, and each one sees the effects of those before it. Each side may
/// change a key at most once. A transaction that changes nothing takes no revision.
///
/// All writers wait while a transaction is evaluated. So it may look at no more than 250,000 rows,
/// and collect or compare no more than 32 MiB of keys and values. Its changes must fit into one
/// entry (`StoreOptions.frameBytesMax`). A transaction that exceeds a limit is refused and changes
/// nothing. To read more keys, use a `Snapshot`; to change more keys, use a [Sweep]. Immutable.
///
/// @param keepsPrevious whether previous values in the results stay readable for as long as the
///     results are reachable. If not, they can be read only until their versions are removed, which
///     this transaction may itself do
/// @param author who commits the transaction; empty when it is not said. Every version that it
///     makes names him. A nested transaction has the author of the outermost one. Half a surrogate
///     pair, which UTF-8 cannot express, becomes a question mark
/// @param leaseRights what it may do to leases. A nested transaction has those of the outermost one
/// @param note why it is committed, and for whom. A nested transaction has none
@SuppressWarnings("exports") // The hidden members name internal types.
public record Transaction(
        List<Condition> conditions,
        List<Operation> then,
        List<Operation> otherwise,
        boolean keepsPrevious,
        String author,
        LeaseRights leaseRights,
        Note note) {
    /// The highest number of levels to which transactions may be nested.
    public static final int DEPTH_MAX = 4;

    /// The longest name of an author, in bytes of UTF-8.
    public static final int AUTHOR_BYTES_MAX = 255;

    public Transaction {
        conditions = List.copyOf(conditions);
        then = List.copyOf(then);
        otherwise = List.copyOf(otherwise);
        // A name that is too long need not be encoded whole: each character takes a byte or more.
        byte[] name = author.substring(0, Math.min(author.length(), AUTHOR_BYTES_MAX + 1))
                .getBytes(StandardCharsets.UTF_8);
        if (name.length > AUTHOR_BYTES_MAX) {
            throw InvalidRequestException.outOfRange(
                    "the name of an author has at most " + AUTHOR_BYTES_MAX + " bytes");
        }
        author = new String(name, StandardCharsets.UTF_8);
    }

    /// Creates a transaction that may do everything to leases.
    public Transaction(
            List<Condition> conditions,
            List<Operation> then,
            List<Operation> otherwise,
            boolean keepsPrevious,
            String author) {
        this(conditions, then, otherwise, keepsPrevious, author, LeaseRights.ALL, Note.NONE);
    }

    /// Creates a transaction that does not keep previous values, and names no author.
    public Transaction(List<Condition> conditions, List<Operation> then, List<Operation> otherwise) {
        this(conditions, then, otherwise, false, "");
    }

    /// Returns this transaction with an author.
    public Transaction by(String name) {
        return new Transaction(conditions, then, otherwise, keepsPrevious, name, leaseRights, note);
    }

    /// Returns this transaction with a note, which the log shows.
    public Transaction noting(Note other) {
        return other.isEmpty() && note.isEmpty()
                ? this
                : new Transaction(conditions, then, otherwise, keepsPrevious, author, leaseRights, other);
    }

    /// Returns this transaction with an author, who may do only certain things to leases.
    ///
    /// @hidden
    public Transaction by(String name, LeaseRights rights) {
        return new Transaction(conditions, then, otherwise, keepsPrevious, name, rights, note);
    }

    /// Returns this transaction with other operations.
    ///
    /// @hidden
    public Transaction doing(List<Operation> wanted, List<Operation> instead) {
        return new Transaction(conditions, wanted, instead, keepsPrevious, author, leaseRights, note);
    }

    /// Returns this transaction for a caller who will read the values that it replaces or removes.
    /// A server sends them only then. In an embedded store, they take space until the results are
    /// garbage. A full store calls the garbage collector to find that out.
    ///
    /// A server takes 128 conditions and operations in such a transaction. Each delete of a range
    /// counts as three, because the client adds two reads of the range to get its pairs.
    public Transaction keepingPrevious() {
        return new Transaction(conditions, then, otherwise, true, author, leaseRights, note);
    }

    /// Returns a transaction of these operations, without conditions.
    public static Transaction of(Operation... operations) {
        return new Transaction(List.of(), List.of(operations), List.of());
    }

    /// Returns a transaction with these conditions that does nothing yet. Add operations by
    /// [#then(Operation...)] and [#otherwise(Operation...)].
    public static Transaction when(Condition... conditions) {
        return new Transaction(List.of(conditions), List.of(), List.of());
    }

    /// Returns this transaction with more operations for the case that all conditions hold.
    public Transaction then(Operation... operations) {
        return doing(appended(then, operations), otherwise);
    }

    /// Is the same as [#then(Operation...)].
    public Transaction andThen(Operation... operations) {
        return then(operations);
    }

    /// Returns this transaction with more operations for the case that a condition does not hold.
    public Transaction otherwise(Operation... operations) {
        return doing(then, appended(otherwise, operations));
    }

    /// Is the same as [#otherwise(Operation...)].
    public Transaction andOtherwise(Operation... operations) {
        return otherwise(operations);
    }

    private static List<Operation> appended(List<Operation> earlier, Operation... more) {
        return earlier.isEmpty()
                ? List.of(more)
                : Stream.concat(earlier.stream(), Stream.of(more)).toList();
    }
}

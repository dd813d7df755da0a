package dev.longboat.api;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The result of one [Operation]. Results have the same order as the operations. Immutable; values
/// may still be on disk. Reading a value whose version has been removed meanwhile fails with a
/// [RevisionException], unless the transaction keeps previous versions.
public sealed interface OperationResult {
    private static List<KeyValue> each(List<KeyValue> found, UnaryOperator<KeyValue> replacement) {
        return found.stream().map(replacement).toList();
    }

    /// Returns this result with each [KeyValue] in it replaced.
    default OperationResult map(UnaryOperator<KeyValue> replacement) {
        return switch (this) {
            case Put put -> new Put(put.written(), put.previous.map(replacement), put.hasPrevious);
            case Delete deleted -> new Delete(deleted.keys, each(deleted.previous, replacement));
            case Removed removed -> new Removed(each(removed.previous(), replacement), removed.keys());
            case Revoke revoked -> new Revoke(each(revoked.previous(), replacement), revoked.ended());
            case Grant granted -> granted;
            case Count count -> count;
            case Increment added -> added;
            case Get read -> new Get(read.found().map(replacement));
            case Range read -> new Range(each(read.pairs(), replacement), read.more());
            case Nested nested ->
                new Nested(
                        nested.succeeded(),
                        nested.results().stream()
                                .map(result -> result.map(replacement))
                                .toList());
        };
    }

    private static IllegalStateException notAskedFor() {
        return new IllegalStateException("previous values are returned only for Transaction.keepingPrevious()");
    }

    /// The result of an [Operation.Put].
    ///
    /// @param written the version that the put made
    /// @param previous the newest version before the put, if the key existed
    /// @param hasPrevious whether `previous` is known; see [Transaction#keepingPrevious]
    record Put(KeyVersion written, Optional<KeyValue> previous, boolean hasPrevious) implements OperationResult {
        public Put(KeyVersion written, Optional<KeyValue> previous) {
            this(written, previous, true);
        }

        /// Creates the result of a put whose caller has not asked for the previous version.
        public Put(KeyVersion written) {
            this(written, Optional.empty(), false);
        }

        /// @throws IllegalStateException unless [#hasPrevious]
        @Override
        public Optional<KeyValue> previous() {
            if (!hasPrevious) {
                throw notAskedFor();
            }
            return previous;
        }
    }

    /// The result of an [Operation.Increment].
    ///
    /// @param written the version that has the sum
    record Increment(KeyVersion written, long sum) implements OperationResult {}

    /// The result of an [Operation.Delete].
    ///
    /// @param keys how many keys were deleted
    /// @param previous their newest versions, in key order; see [Transaction#keepingPrevious]
    record Delete(long keys, List<KeyValue> previous) implements OperationResult {
        public Delete {
            previous = List.copyOf(previous);
        }

        public Delete(List<KeyValue> previous) {
            this(previous.size(), previous);
        }

        /// Creates the result of a delete whose caller has not asked for the previous versions.
        public Delete(long keys) {
            this(keys, List.of());
        }

        /// @throws IllegalStateException if they were not asked for, and are not known
        @Override
        public List<KeyValue> previous() {
            if (previous.size() != keys) {
                throw notAskedFor();
            }
            return previous;
        }
    }

    /// The result of an [Operation.Purge], [Operation.Erase], [Operation.Trim] or
    /// [Operation.TrimBefore].
    ///
    /// @param previous the newest versions, before the operation, of those keys that existed, in
    ///     key order
    /// @param keys how many keys lost versions, among them keys that were deleted before
    record Removed(List<KeyValue> previous, long keys) implements OperationResult {
        /// Nothing was there to be removed.
        public static final Removed NOTHING = new Removed(List.of(), 0);

        public Removed {
            previous = List.copyOf(previous);
        }
    }

    /// The result of an [Operation.Grant].
    record Grant(Lease lease) implements OperationResult {}

    /// The result of an [Operation.Revoke].
    ///
    /// @param previous the newest versions of the deleted keys, in key order
    /// @param ended whether the lease ended; if not, it holds more keys
    record Revoke(List<KeyValue> previous, boolean ended) implements OperationResult {
        public Revoke {
            previous = List.copyOf(previous);
        }
    }

    /// The result of an [Operation.Get].
    ///
    /// @param found the newest version of the key; empty when it does not exist
    record Get(Optional<KeyValue> found) implements OperationResult {}

    /// The result of an [Operation.Range].
    ///
    /// @param pairs the keys with their values, in the order that was asked for
    /// @param more whether the limit cut the answer short; also true if damage follows the limit
    record Range(List<KeyValue> pairs, boolean more) implements OperationResult {
        public Range {
            pairs = List.copyOf(pairs);
        }
    }

    /// The result of an [Operation.Count].
    record Count(long keys) implements OperationResult {}

    /// The result of an [Operation.Nested].
    ///
    /// @param succeeded whether the nested transaction's conditions held
    record Nested(boolean succeeded, List<OperationResult> results) implements OperationResult {
        public Nested {
            results = List.copyOf(results);
        }
    }
}

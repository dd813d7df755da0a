package dev.longboat.api;

/// What to do to every key of a range, however many there are. The keys are dealt with in
/// batches, and each batch is a transaction of its own. So neither memory nor the size of an entry
/// grows with the range. Immutable.
///
/// A sweep as a whole is not atomic. Others may write between its batches, and each key is treated
/// as it is when its batch commits. Use a [Transaction] for what must be one revision.
public sealed interface Sweep {
    /// Deletes the keys that exist. Their history stays.
    record Delete() implements Sweep {}

    /// Removes the keys with all their versions, and those of keys that were deleted before.
    record Purge() implements Sweep {}

    /// Removes all but the newest versions of each key, whether it exists or was deleted.
    ///
    /// @param versions the number of versions that stay, from 1
    record Keep(int versions) implements Sweep {
        public Keep {
            if (versions < 1) {
                throw InvalidRequestException.outOfRange("at least 1 version is kept, not " + versions);
            }
        }
    }

    /// Removes the versions that cannot be seen at `revision` or later; see [Operation.TrimBefore].
    record Before(long revision) implements Sweep {
        public Before {
            if (revision < 1) {
                throw InvalidRequestException.outOfRange("a trim goes up to a revision from 1, not " + revision);
            }
        }
    }

    /// Returns the operation that does the same to these keys in one transaction.
    default Operation on(KeyRange keys) {
        return switch (this) {
            case Delete unused -> new Operation.Delete(keys);
            case Purge unused -> new Operation.Purge(keys);
            case Keep(int versions) -> new Operation.Trim(keys, versions);
            case Before(long revision) -> new Operation.TrimBefore(keys, revision);
        };
    }
}

package dev.longboat.api;

import dev.longboat.api.internal.Update;
import dev.longboat.api.internal.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/// One step of a [Transaction]. Every store takes [Put], [Increment], [Delete], [Get], [Range],
/// [Count] and [Nested]. A server, and a transaction that is part of a running one, refuse the
/// others; use the store's own calls for those, such as `grant` and `sweep`. Immutable.
@SuppressWarnings("exports") // The hidden members name internal types.
public sealed interface Operation {
    /// Returns a put of a key and a value that are given as text and stored in UTF-8.
    static Put put(String key, String value) {
        return new Put(Key.of(key), NewValue.of(Utf8.encode(value)));
    }

    /// Returns a put of a value, whose bytes are read now.
    static Put put(Key key, Value value) {
        return new Put(key, NewValue.of(value.bytes()));
    }

    /// Returns an increment of the counter whose key is given as text and stored in UTF-8.
    static Increment increment(String key, long delta) {
        return new Increment(Key.of(key), delta);
    }

    /// Returns a delete of one key. Its history stays.
    static Delete delete(Key key) {
        return new Delete(KeyRange.only(key));
    }

    /// Returns a delete of one key, which is given as text and stored in UTF-8. Its history stays.
    static Delete delete(String key) {
        return delete(Key.of(key));
    }

    /// Returns a read of the newest version of a key.
    static Get get(Key key) {
        return new Get(key);
    }

    /// Returns a read of the newest version of a key, which is given as text and stored in UTF-8.
    static Get get(String key) {
        return get(Key.of(key));
    }

    /// An operation that brings a value for a key.
    sealed interface Write extends Operation {
        Key key();

        NewValue value();

        /// Returns this operation with another value.
        Write with(NewValue other);
    }

    /// Writes a new version of a key.
    ///
    /// @param lease the lease to which the key is attached from now on; 0 for none or, with a
    ///     time to live, for one whose id the store draws at each commit
    /// @param ttlMillis 0 when this lease exists already. Otherwise the lease is granted together
    ///     with the version, and unlike that of a [Grant] it also ends when its last key leaves it
    record Put(Key key, NewValue value, long lease, long ttlMillis) implements Write {
        public Put {
            Objects.requireNonNull(key, "key");
            Objects.requireNonNull(value, "value");
            if (lease < 0) {
                throw InvalidRequestException.outOfRange("the lease " + lease + " is negative");
            }
            if (ttlMillis != 0) {
                checkTtl(ttlMillis);
            }
        }

        public Put(Key key, NewValue value, long lease) {
            this(key, value, lease, 0);
        }

        public Put(Key key, NewValue value) {
            this(key, value, 0, 0);
        }

        /// Returns this put with a lifetime for the key, such as
        /// `Lifetime.of(Duration.ofMinutes(5))`.
        public Put living(Lifetime lifetime) {
            return new Put(key, value, lifetime.lease(), lifetime.ttlMs());
        }

        @Override
        public Put with(NewValue other) {
            return new Put(key, other, lease, ttlMillis);
        }
    }

    /// Adds to a counter: a whole number as decimal text, which is 0 while its key does not exist.
    /// The sum is stored like any put, and the key keeps its lease. Any other value, or a sum
    /// beyond a `long`, makes the store refuse the transaction. So does a server or a cluster that
    /// is not yet wholly of release 2.0.0.
    record Increment(Key key, long delta) implements Operation {
        /// A longer value is not read, because all writers would wait for that.
        private static final int NUMBER_BYTES_MAX = 1024;

        public Increment {
            Objects.requireNonNull(key, "key");
        }

        /// Returns the sum for the present value of the key.
        ///
        /// @throws InvalidRequestException if there is none
        /// @hidden
        public long addTo(Optional<Value> old) {
            long number = old.isPresent() ? parse(old.get()) : 0;
            try {
                return Math.addExact(number, delta);
            } catch (ArithmeticException e) {
                throw new InvalidRequestException(
                        InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                        "adding " + delta + " to " + key + " overflows 64 bits",
                        Optional.of(key));
            }
        }

        private long parse(Value value) {
            byte[] text = value.size() > NUMBER_BYTES_MAX ? new byte[0] : value.bytes();
            try {
                return Long.parseLong(new String(text, StandardCharsets.UTF_8).strip());
            } catch (NumberFormatException e) { // Its message has the value, which may be a secret.
                throw new InvalidRequestException(
                        InvalidRequestException.Reason.VALUE_NOT_NUMBER,
                        "the value of " + key + " is not a decimal integer of 64 bits",
                        Optional.of(key));
            }
        }
    }

    /// Merges an update of another site. `SiteStore` makes these. The result is a count: 1 if the
    /// update was news, and otherwise 0.
    ///
    /// @param value that of a put; otherwise empty
    /// @param afterOrdinal the transaction is refused unless the key has reached this ordinal
    /// @hidden
    record Merge(Update update, NewValue value, long afterOrdinal) implements Write {
        @Override
        public Key key() {
            return update.key();
        }

        @Override
        public Merge with(NewValue other) {
            return new Merge(update, other, afterOrdinal);
        }
    }

    /// Deletes the keys of a range. Their history stays.
    record Delete(KeyRange keys) implements Operation {
        public Delete {
            keys.requireNamed();
        }
    }

    /// Removes the keys of a range with all their versions, for every read that begins afterwards.
    /// The versions of deleted keys go too. Only the count of puts (the ordinal) and the stamp are
    /// remembered.
    record Purge(KeyRange keys) implements Operation {
        public Purge {
            keys.requireNamed();
        }
    }

    /// Removes one version of a key, the one written at `revision`, for every read that begins
    /// afterwards. The version before it may become the newest again. Changes nothing when there is
    /// no such version.
    record Erase(Key key, long revision) implements Operation {
        public Erase {
            Objects.requireNonNull(key, "key");
        }
    }

    /// Removes all but the newest `keep` versions (at least 1) of each key of a range, whether it
    /// exists or was deleted, for every read that begins afterwards.
    record Trim(KeyRange keys, int keep) implements Operation {
        public Trim {
            keys.requireNamed();
            if (keep < 1) {
                throw InvalidRequestException.outOfRange("at least 1 version is kept, not " + keep);
            }
        }
    }

    /// Removes the versions of each key of a range that cannot be seen at `revision` or later, for
    /// every read that begins afterwards. These are the versions before the key's newest change at
    /// or before `revision`. What was written after `revision` stays.
    ///
    /// @param revision at least 1, and at most the newest revision before the transaction
    record TrimBefore(KeyRange keys, long revision) implements Operation {
        public TrimBefore {
            keys.requireNamed();
            if (revision < 1) {
                throw InvalidRequestException.outOfRange("a trim goes up to a revision from 1, not " + revision);
            }
        }
    }

    /// Grants a lease, which must not exist.
    ///
    /// @param lease the id of the lease, from 1
    /// @param ttlMillis how long the lease lives unless it is renewed, 1 to [Lease#TTL_MILLIS_MAX]
    record Grant(long lease, long ttlMillis) implements Operation {
        public Grant {
            checkLease(lease);
            checkTtl(ttlMillis);
        }
    }

    /// Deletes the keys that a lease holds, in key order, and ends the lease with the last of them.
    /// The lease must exist. The history of the keys stays. If the lease holds more than `keysMax`
    /// keys, or more bytes of keys than an entry takes, it goes on with the rest until another
    /// revocation deletes them.
    ///
    /// @param keysMax the most keys to delete, 1 to [#KEYS_MAX]
    /// @param grantedBy a revision: a lease that was granted after it only has the same id, and
    ///     counts as not found
    record Revoke(long lease, int keysMax, long grantedBy) implements Operation {
        /// The most keys that one revocation deletes.
        public static final int KEYS_MAX = 1024;

        public Revoke {
            checkLease(lease);
            if (keysMax < 1 || keysMax > KEYS_MAX) {
                throw InvalidRequestException.outOfRange("1 to " + KEYS_MAX + " keys end at once, not " + keysMax);
            }
        }

        public Revoke(long lease, int keysMax) {
            this(lease, keysMax, Long.MAX_VALUE);
        }

        public Revoke(long lease) {
            this(lease, KEYS_MAX);
        }
    }

    private static void checkTtl(long ttlMillis) {
        if (ttlMillis < 1 || ttlMillis > Lease.TTL_MILLIS_MAX) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.TTL_OUT_OF_RANGE,
                    "a lease lives 1 to " + Lease.TTL_MILLIS_MAX + " ms, not " + ttlMillis);
        }
    }

    private static void checkLease(long lease) {
        if (lease < 1) {
            throw InvalidRequestException.outOfRange("a lease has an id from 1, not " + lease);
        }
    }

    /// Reads the newest version of a key as the transaction sees it.
    record Get(Key key) implements Operation {
        public Get {
            Objects.requireNonNull(key, "key");
        }
    }

    /// Reads the newest version of the keys of a range as the transaction sees them.
    ///
    /// @param limit the most keys to return, from 1; 0 for no limit
    record Range(KeyRange keys, Order order, int limit) implements Operation {
        public Range {
            Objects.requireNonNull(keys, "keys");
            Objects.requireNonNull(order, "order");
            if (limit < 0) {
                throw InvalidRequestException.outOfRange("a read has a limit from 0, not " + limit);
            }
        }

        /// Reads the keys in ascending order.
        public Range(KeyRange keys, int limit) {
            this(keys, Order.ASCENDING, limit);
        }
    }

    /// Counts the keys of a range as the transaction sees them.
    record Count(KeyRange keys) implements Operation {
        public Count {
            Objects.requireNonNull(keys, "keys");
        }
    }

    /// Runs another transaction as one step of this one. All conditions, also those of nested
    /// transactions, are checked before anything is written.
    record Nested(Transaction transaction) implements Operation {
        public Nested {
            if (!transaction.note().isEmpty()) {
                throw new IllegalArgumentException("a nested transaction has no note: give it to the outermost one");
            }
        }
    }
}

package dev.longboat.optimistic;

import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lifetime;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;

/// What an attempt does to a key when it commits. Immutable.
public sealed interface Write {
    /// Returns the key, in the form of [Key#stored()].
    byte[] key();

    Operation operation();

    /// Stores a value.
    ///
    /// @param lease the lease of the key; 0 for none, or for a new one if there is a time to live
    /// @param ttlMillis the time to live of a new lease; 0 if none is granted
    record Put(byte[] key, byte[] value, long lease, long ttlMillis) implements Write {
        /// Copies the value, because the caller may reuse its array before the commit.
        ///
        /// @throws IllegalArgumentException if the value comes from an upload
        static Put of(Operation.Put put) {
            if (put.value() instanceof NewValue.Bytes(byte[] bytes)) {
                return new Put(put.key().stored(), bytes.clone(), put.lease(), put.ttlMillis());
            }
            throw new IllegalArgumentException(
                    "the value of " + put.key() + " is an upload, which only a commit outside a transaction takes");
        }

        @Override
        public Operation.Put operation() {
            return new Operation.Put(Key.ofStored(key), NewValue.of(value), lease, ttlMillis);
        }

        /// Returns the version that it has before the commit.
        KeyVersion pending() {
            return KeyVersion.pending(Key.ofStored(key), new Lifetime(lease, ttlMillis), value.length);
        }
    }

    /// Deletes the key.
    record Delete(byte[] key) implements Write {
        @Override
        public Operation operation() {
            return Operation.delete(Key.ofStored(key));
        }
    }
}

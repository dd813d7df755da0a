package dev.longboat.optimistic;

/// What an attempt does to a key when it commits. Immutable.
public sealed interface Write {
    byte[] key();

    /// Stores a value.
    ///
    /// @param lease the lease of the key; 0 for none, or for a new one if there is a time to live
    /// @param ttlMillis the time to live of a new lease; 0 if none is granted
    record Put(byte[] key, byte[] value, long lease, long ttlMillis) implements Write {}

    /// Deletes the key.
    record Delete(byte[] key) implements Write {}
}

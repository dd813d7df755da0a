package dev.longboat.rows;

import dev.longboat.api.Key;
import dev.longboat.api.internal.Keyspace;

/// What a transaction does to one key, worked out so far that a node can apply it without looking
/// at anything else (E2). Immutable.
///
/// @param storedKey the key that is changed, see [StoredKeys]; the array must not be written to
/// @param change the change to apply. In a new effect, the value of a put is in memory or has been
///     uploaded
/// @param keysDelta how the number of keys that exist changes: -1, 0 or 1
public record Effect(byte[] storedKey, Change change, int keysDelta) {
    /// Returns an effect on a key. Only the keys of programs are counted.
    public static Effect of(Key key, Change change, int keysDelta) {
        return new Effect(key.stored(), change, key.isIn(Keyspace.DATA) ? keysDelta : 0);
    }
}

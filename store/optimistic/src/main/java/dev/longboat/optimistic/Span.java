package dev.longboat.optimistic;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import java.util.Arrays;
import java.util.NavigableMap;

/// A range of keys in the form of [Key#stored()], in the order of unsigned bytes. Immutable.
///
/// @param from the first key
/// @param to the key before which it ends
public record Span(byte[] from, byte[] to) {
    public static Span of(KeyRange keys) {
        return new Span(keys.storedFrom(), keys.storedTo());
    }

    /// Returns the keys that begin with a user's bytes. The first is the key of just these bytes.
    static Span prefix(byte[] bytes) {
        return new Span(Key.of(bytes).stored(), KeyRange.prefix(bytes).storedTo());
    }

    public KeyRange keys() {
        return KeyRange.ofStored(from, to);
    }

    /// Returns the span of one key.
    public static Span only(byte[] key) {
        return new Span(key, successor(key));
    }

    boolean isEmpty() {
        return !endsAfter(from);
    }

    boolean contains(Span other) {
        return Arrays.compareUnsigned(from, other.from) <= 0 && Arrays.compareUnsigned(other.to, to) <= 0;
    }

    boolean contains(byte[] key) {
        return Arrays.compareUnsigned(from, key) <= 0 && endsAfter(key);
    }

    /// Returns the part from a key on.
    Span startingAt(byte[] key) {
        return Arrays.compareUnsigned(from, key) < 0 ? new Span(key, to) : this;
    }

    /// Returns the part before a key.
    Span endingBefore(byte[] key) {
        return endsAfter(key) ? new Span(from, key) : this;
    }

    private boolean endsAfter(byte[] key) {
        return Arrays.compareUnsigned(key, to) < 0;
    }

    /// Returns the part that a scan has read when it has come to a key.
    Span through(byte[] key, boolean reverse) {
        return reverse ? new Span(key, to) : new Span(from, successor(key));
    }

    /// Returns the part that a scan has left when it has come to a key.
    Span beyond(byte[] key, boolean reverse) {
        return reverse ? new Span(from, key) : new Span(successor(key), to);
    }

    /// Returns a view of the entries in this span, which must not be empty.
    <V> NavigableMap<byte[], V> slice(NavigableMap<byte[], V> all) {
        return all.subMap(from, true, to, false);
    }

    private static byte[] successor(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }
}

package dev.longboat.optimistic;

import java.util.Arrays;
import java.util.NavigableMap;

/// A range of keys, in the order of unsigned bytes. Immutable.
///
/// @param from the first key
/// @param to the key before which it ends; empty if it has no end
public record Span(byte[] from, byte[] to) {
    /// Returns the span of one key.
    public static Span only(byte[] key) {
        return new Span(key, successor(key));
    }

    boolean isEmpty() {
        return !endsAfter(from);
    }

    boolean contains(Span other) {
        return Arrays.compareUnsigned(from, other.from) <= 0
                && (to.length == 0 || (other.to.length != 0 && Arrays.compareUnsigned(other.to, to) <= 0));
    }

    boolean contains(byte[] key) {
        return Arrays.compareUnsigned(from, key) <= 0 && endsAfter(key);
    }

    boolean overlaps(Span other) {
        return endsAfter(other.from) && other.endsAfter(from);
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
        return to.length == 0 || Arrays.compareUnsigned(key, to) < 0;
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
        return to.length == 0 ? all.tailMap(from, true) : all.subMap(from, true, to, false);
    }

    private static byte[] successor(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }
}

package dev.longboat.table;

/// Abbreviates a key to a number, as the abbreviated keys of PostgreSQL's sort do. If the numbers
/// of two keys differ, they are in the unsigned order of the keys. Immutable; holds nothing.
public final class KeyPrefix {
    private KeyPrefix() {}

    /// Returns the first eight bytes of a key, big-endian. A shorter key is filled up with zeros.
    public static long of(byte[] key) {
        return of(key, 0, key.length);
    }

    /// Does the same for a key that is a part of an array. A length below 0 counts as 0.
    public static long of(byte[] bytes, int from, int length) {
        if (length >= Long.BYTES) {
            return Long.reverseBytes(Layouts.longAt(bytes, from));
        }
        long prefix = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            prefix = prefix << Byte.SIZE | (i < length ? bytes[from + i] & 0xff : 0);
        }
        return prefix;
    }
}

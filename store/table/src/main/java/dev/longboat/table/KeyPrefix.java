package dev.longboat.table;

/// Abbreviates a key to a number, as the abbreviated keys of PostgreSQL's sort do. If the numbers
/// of two keys differ, they are in the unsigned order of the keys. Immutable; holds nothing.
public final class KeyPrefix {
    private KeyPrefix() {}

    /// Returns the first eight bytes of a key, big-endian. A shorter key is filled up with zeros.
    public static long of(byte[] key) {
        if (key.length >= Long.BYTES) {
            return Long.reverseBytes(Layouts.longAt(key, 0));
        }
        long prefix = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            prefix = prefix << Byte.SIZE | (i < key.length ? key[i] & 0xff : 0);
        }
        return prefix;
    }
}

package dev.longboat.formats;

import java.util.Arrays;

/// A key and its value, with the line of the file in which they begin. The arrays are shared, and
/// nobody changes them. Immutable.
public final class Pair {
    /// The longest key, which is that of a store.
    public static final int KEY_BYTES_MAX = 65_535;

    /// The longest value, because each is held in memory as a whole.
    public static final int VALUE_BYTES_MAX = 16 << 20;

    /// The most nested names that are joined into a key.
    public static final int DEPTH_MAX = 100;

    private final byte[] key;
    private final byte[] value;
    private final long line;

    /// @param line counts from 1; 0 if the source has no lines
    public Pair(byte[] key, byte[] value, long line) {
        this.key = key;
        this.value = value;
        this.line = line;
    }

    /// Returns a pair whose key is a prefix and a name.
    ///
    /// @throws FormatException if the key is empty, or the key or the value is too long
    public static Pair checked(byte[] prefix, byte[] name, byte[] value, long line) throws FormatException {
        byte[] key = Arrays.copyOf(prefix, prefix.length + name.length);
        System.arraycopy(name, 0, key, prefix.length, name.length);
        if (name.length == 0) {
            throw new FormatException(line, Problem.KEY_EMPTY);
        } else if (key.length > KEY_BYTES_MAX) {
            throw new FormatException(line, Problem.KEY_TOO_LONG, KEY_BYTES_MAX);
        } else if (value.length > VALUE_BYTES_MAX) {
            throw FormatException.valueTooLong(line);
        }
        return new Pair(key, value, line);
    }

    public byte[] key() {
        return key;
    }

    public byte[] value() {
        return value;
    }

    public long line() {
        return line;
    }

    /// Whether a key only marks a folder, as Consul's do: it ends with a slash, and has no value.
    public static boolean isFolderEntry(byte[] key, long valueBytes) {
        return valueBytes == 0 && key.length > 0 && key[key.length - 1] == '/';
    }
}

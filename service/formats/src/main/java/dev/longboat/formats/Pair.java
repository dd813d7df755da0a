package dev.longboat.formats;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/// A key and its value, with the line of the file in which they begin. The arrays are shared, and
/// nobody changes them. Immutable.
///
/// @param line counts from 1; 0 if the source has no lines
public record Pair(byte[] key, byte[] value, long line, long expiresMillis) {
    /// The longest key, which is that of a store.
    public static final int KEY_BYTES_MAX = 65_535;

    /// The longest value, because each is held in memory as a whole.
    public static final int VALUE_BYTES_MAX = 16 << 20;

    /// The most nested names that are joined into a key.
    public static final int DEPTH_MAX = 100;

    /// The longest time to live, which is that of a store.
    private static final long TTL_MILLIS_MAX = 9_000_000_000_000L;

    /// The expiry of a pair that has none.
    public static final long PERMANENT = 0;

    /// The expiry of a pair whose lease has ended, at whatever time.
    public static final long EXPIRED = 1;

    /// The expiry of a pair whose file names a lease, but not when that ends.
    static final long EXPIRY_UNKNOWN = -1;

    /// The field or column of a record's expiry.
    static final String EXPIRES = "expires_ms";

    private static final Pattern EXPIRY = Pattern.compile("[1-9]\\d{0,13}");

    public Pair(byte[] key, byte[] value, long line) {
        this(key, value, line, PERMANENT);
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

    /// Like [#checked], with the value, the line and the expiry of this pair.
    Pair renamed(byte[] prefix, byte[] name) throws FormatException {
        return checked(prefix, name, value, line).until(expiresMillis);
    }

    /// Refuses names that are nested too deep.
    static void requireDepth(List<String> path, long line) throws FormatException {
        if (path.size() > DEPTH_MAX) {
            throw new FormatException(line, Problem.TOO_DEEP, DEPTH_MAX);
        }
    }

    /// Returns this pair with an expiry, in milliseconds since 1970, or [#PERMANENT].
    public Pair until(long millis) {
        return millis == expiresMillis ? this : new Pair(key, value, line, millis);
    }

    /// Returns the time to live of a put that is made now; 0 for none.
    public static long ttlMillis(long expiresMillis, long nowMillis) {
        return expiresMillis == PERMANENT ? 0 : Math.clamp(expiresMillis - nowMillis, 1, TTL_MILLIS_MAX);
    }

    /// Reads the expiry of a record. No text stands for none.
    static long expiry(String text, long line) throws FormatException {
        if (!text.isEmpty() && !EXPIRY.matcher(text).matches()) {
            throw new FormatException(line, Problem.EXPIRY, FormatException.shown(text));
        }
        return text.isEmpty() ? PERMANENT : Long.parseLong(text);
    }

    /// Whether a key only marks a folder, as Consul's do: it ends with a slash, and has no value.
    public static boolean isFolderEntry(byte[] key, long valueBytes) {
        return valueBytes == 0 && key.length > 0 && key[key.length - 1] == '/';
    }
}

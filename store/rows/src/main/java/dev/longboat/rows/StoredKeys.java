package dev.longboat.rows;

import dev.longboat.api.internal.Keyspace;
import java.nio.ByteBuffer;
import java.util.Locale;

/// Tells apart the keys in rows. Each begins with the byte of its keyspace, so a scan of one
/// keyspace never meets keys of another. Immutable; holds no state.
public final class StoredKeys {
    /// The keyspace of the store's own rows.
    public static final byte SYSTEM = 0;

    /// The length of a key that [#own(byte, long)] makes.
    public static final int NUMBERED_BYTES = 2 + Long.BYTES;

    private static final int KEY_BYTES_SHOWN = 40;

    private StoredKeys() {}

    /// Whether this is a row that the store keeps for itself, such as a lease.
    public static boolean isOwn(byte[] stored) {
        return stored[0] == SYSTEM;
    }

    /// Whether this is the key of one of the store's own rows with this kind and length.
    public static boolean isOwn(byte[] stored, byte kind, int length) {
        return stored.length == length && stored[0] == SYSTEM && stored[1] == kind;
    }

    /// Returns the key of one of the store's own rows: its kind, and a big-endian number.
    public static byte[] own(byte kind, long number) {
        return own(kind, number, NUMBERED_BYTES).array();
    }

    /// Begins such a key in a buffer that has room for more.
    public static ByteBuffer own(byte kind, long number, int length) {
        return ByteBuffer.allocate(length).put(SYSTEM).put(kind).putLong(number);
    }

    /// Whether this is the key of a program, and not of what is known about its users.
    public static boolean isData(byte[] stored) {
        return stored[0] == Keyspace.DATA.id();
    }

    /// Formats a stored key for people. The keyspace comes first, unless it is that of programs.
    /// Printable characters stay as they are, and all other bytes become `\xNN`.
    public static String shown(byte[] stored) {
        return shown(stored, KEY_BYTES_SHOWN);
    }

    /// Like [#shown], but a long key is not cut short.
    public static String shownWhole(byte[] stored) {
        return shown(stored, stored.length);
    }

    private static String shown(byte[] stored, int bytesMax) {
        StringBuilder text = new StringBuilder();
        if (stored.length > 0 && !isData(stored)) {
            text.append(stored[0]).append(':');
        }
        text.append('"');
        int end = Math.min(stored.length, 1 + bytesMax);
        for (int i = 1; i < end; i++) {
            int b = stored[i] & 0xff;
            if (b >= 0x20 && b < 0x7f && b != '"' && b != '\\') {
                text.append((char) b);
            } else {
                text.append(String.format(Locale.ROOT, "\\x%02x", b));
            }
        }
        return text.append(end < stored.length ? "...\"" : "\"").toString();
    }
}

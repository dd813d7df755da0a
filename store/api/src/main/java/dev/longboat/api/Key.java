package dev.longboat.api;

import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Utf8;
import dev.longboat.api.internal.ValueContent;
import java.util.Arrays;

/// A key: 1 to 65,535 bytes, ordered as unsigned bytes. Immutable.
@SuppressWarnings("exports") // The hidden members name internal types.
public final class Key implements Comparable<Key> {
    /// The longest key, in bytes.
    public static final int BYTES_MAX = 65_535;

    /// The byte of the keyspace, and behind it the bytes of the key: the form in which a store
    /// holds the key.
    private final byte[] stored;

    /// The hash code, or 0 before it is computed. Threads may race to set it, as in a `String`.
    private int hash;

    private Key(byte[] stored) {
        this.stored = stored;
    }

    /// Returns the key with these bytes, which are copied.
    ///
    /// @throws InvalidRequestException when there are no bytes, or more than [#BYTES_MAX]
    public static Key of(byte[] bytes) {
        return of(Keyspace.DATA, bytes);
    }

    /// Returns the key whose bytes are this text in UTF-8.
    ///
    /// @throws InvalidRequestException when the text is empty, or longer than [#BYTES_MAX] bytes
    /// @throws IllegalArgumentException when the text has half of a surrogate pair
    public static Key of(String text) {
        return of(Keyspace.DATA, text);
    }

    /// Returns the key of a keyspace whose bytes are this text in UTF-8.
    ///
    /// @throws InvalidRequestException as for [#of(String)]
    /// @hidden
    public static Key of(Keyspace space, String text) {
        return of(space, Utf8.encode(text));
    }

    private static Key of(Keyspace space, byte[] bytes) {
        if (bytes.length == 0) {
            throw new InvalidRequestException(InvalidRequestException.Reason.KEY_EMPTY, "the key is empty");
        }
        if (bytes.length > BYTES_MAX) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.KEY_TOO_LONG,
                    "the key has " + bytes.length + " bytes, at most " + BYTES_MAX + " are allowed");
        }
        return new Key(stored(space.id(), bytes));
    }

    /// Returns the key that a store holds in this form. The array is not copied or checked, and
    /// must not be changed any more.
    ///
    /// @hidden
    public static Key ofStored(byte[] stored) {
        return new Key(stored);
    }

    /// Returns the form in which a store holds a key with these bytes.
    static byte[] stored(byte space, byte[] bytes) {
        byte[] stored = new byte[bytes.length + 1];
        stored[0] = space;
        System.arraycopy(bytes, 0, stored, 1, bytes.length);
        return stored;
    }

    /// The form in which a store holds the key: the byte of its keyspace, and behind it the bytes
    /// of the key. This is the key's own array, which must not be changed.
    ///
    /// @hidden
    public byte[] stored() {
        return stored;
    }

    /// Whether the key lies in this keyspace.
    ///
    /// @hidden
    public boolean isIn(Keyspace space) {
        return stored[0] == space.id();
    }

    /// Returns a copy of the key's bytes.
    public byte[] bytes() {
        return Arrays.copyOfRange(stored, 1, stored.length);
    }

    /// The length of the key in bytes.
    public int size() {
        return stored.length - 1;
    }

    /// Whether the bytes are UTF-8.
    public boolean isText() {
        return Utf8.decode(stored, 1).isPresent();
    }

    /// Returns the key as text. [#toString] shows any key.
    ///
    /// @throws IllegalArgumentException when the bytes are not UTF-8
    public String text() {
        return Utf8.decode(stored, 1)
                .orElseThrow(() -> new IllegalArgumentException("the key " + this + " is not UTF-8; use bytes()"));
    }

    /// Whether the key begins with the bytes of another one.
    public boolean startsWith(Key prefix) {
        int length = prefix.stored.length;
        return stored.length >= length && Arrays.equals(stored, 0, length, prefix.stored, 0, length);
    }

    @Override
    public int compareTo(Key other) {
        return Arrays.compareUnsigned(stored, other.stored);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Key that && Arrays.equals(stored, that.stored);
    }

    @Override
    public int hashCode() {
        int known = hash;
        if (known == 0) {
            known = Arrays.hashCode(stored);
            hash = known;
        }
        return known;
    }

    /// Returns the key for people: its text, or else printable ASCII and `\xNN` for other bytes.
    @Override
    public String toString() {
        return Utf8.decode(stored, 1).orElseGet(() -> ValueContent.shown(bytes()));
    }
}

package dev.longboat.client;

import com.google.protobuf.ByteString;

/// Computes the first key of a selection and the end of it. Immutable.
final class KeyBounds {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final Key NONE = Key.of(ByteString.EMPTY);

    private KeyBounds() {}

    /// Returns the first key that may be selected. An empty key stands for the first key of the
    /// store.
    static Key from(KeyRange selector) {
        return switch (selector) {
            case KeyRange.Prefix(Key prefix) -> prefix;
            case KeyRange.Between(Key from, Key unused) -> from;
        };
    }

    /// Returns the first key after the selection. An empty key stands for the end of the store.
    static Key to(KeyRange selector) {
        return switch (selector) {
            case KeyRange.Prefix(Key prefix) -> prefixEnd(prefix);
            case KeyRange.Between(Key unused, Key to) -> to;
        };
    }

    /// Returns the smallest key that is greater than `key`.
    static Key successor(Key key) {
        return Key.of(key.wire().concat(ZERO));
    }

    /// Returns the smallest key that is greater than every key with this prefix: the last byte
    /// below 0xff is increased by one, and the bytes after it are cut off. If all bytes are 0xff
    /// there is no such key, and the result is empty.
    private static Key prefixEnd(Key prefix) {
        byte[] bytes = prefix.bytes();
        for (int i = bytes.length - 1; i >= 0; i--) {
            if (bytes[i] != (byte) 0xff) {
                bytes[i]++;
                return Key.of(ByteString.copyFrom(bytes, 0, i + 1));
            }
        }
        return NONE;
    }
}

package dev.longboat.client;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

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

    /// Whether some key of a selection can have a prefix.
    static boolean touches(KeyRange selector, Key prefix) {
        return isBefore(from(selector), to(selector))
                && isBefore(prefix, to(selector))
                && isBefore(from(selector), prefixEnd(prefix));
    }

    /// Returns the parts of a selection before and after a prefix.
    static List<KeyRange> without(KeyRange selector, Key prefix) {
        if (!touches(selector, prefix)) {
            return List.of(selector);
        }
        List<KeyRange> parts = new ArrayList<>();
        if (from(selector).compareTo(prefix) < 0) {
            parts.add(new KeyRange.Between(from(selector), prefix));
        }
        Key end = prefixEnd(prefix);
        if (end.size() > 0 && isBefore(end, to(selector))) {
            parts.add(new KeyRange.Between(end, to(selector)));
        }
        return parts;
    }

    private static boolean isBefore(Key key, Key end) {
        return end.size() == 0 || key.compareTo(end) < 0;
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

package dev.longboat.calls;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.proto.v1.ErrorReason;
import java.util.List;

/// Translates the keys and ranges of keys that callers send, and keys that they get. Immutable.
public final class Keys {
    private Keys() {}

    /// Returns the key that has these bytes.
    ///
    /// @throws RefusedException when there are no bytes, or more than a key may have
    public static Key of(byte[] bytes) {
        if (bytes.length == 0) {
            throw new RefusedException(ErrorReason.KEY_EMPTY, "the key is empty");
        }
        if (bytes.length > Key.BYTES_MAX) {
            String found = "the key has " + bytes.length + " bytes";
            throw new RefusedException(
                    Failure.tooLong(ErrorReason.KEY_TOO_LONG, found, bytes.length, Key.BYTES_MAX, ""));
        }
        return Key.of(bytes);
    }

    public static Key of(ByteString bytes) {
        return of(bytes.toByteArray());
    }

    public static KeyRange only(ByteString key) {
        return KeyRange.only(of(key));
    }

    /// Returns a key as answers carry it.
    public static ByteString bytes(Key key) {
        return ByteString.copyFrom(key.bytes());
    }

    /// Returns keys as answers carry them.
    public static List<ByteString> bytes(List<Key> keys) {
        return keys.stream().map(Keys::bytes).toList();
    }

    public static KeyRange prefix(ByteString prefix) {
        return KeyRange.prefix(prefix.toByteArray());
    }

    public static KeyRange range(dev.longboat.proto.v1.KeyRange range) {
        byte[] from = range.getFrom().toByteArray();
        return range.getTo().isEmpty()
                ? KeyRange.from(from)
                : KeyRange.between(from, range.getTo().toByteArray());
    }
}

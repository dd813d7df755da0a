package dev.longboat.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyRange;
import dev.longboat.calls.Keys;

/// Translates etcd's way of naming keys, a `key` and a `range_end`. Holds no state.
public final class KeyRanges {
    private KeyRanges() {}

    /// Returns the key alone if there is no end, all keys from it on if the end is one zero byte,
    /// and otherwise the keys from it to just before the end.
    ///
    /// @throws dev.longboat.calls.RefusedException when the key is empty, or alone and too long
    public static KeyRange of(ByteString key, ByteString end) {
        require(key);
        if (end.isEmpty()) {
            return Keys.only(key);
        }
        // No key comes before the zero byte, and rights on all keys begin at no bytes.
        byte[] from = isZeroByte(key) ? new byte[0] : key.toByteArray();
        return (isZeroByte(end) ? KeyRange.from(from) : KeyRange.between(from, end.toByteArray())).confirmed();
    }

    /// Refuses an empty key.
    static void require(ByteString key) {
        EtcdError.KEY_NOT_PROVIDED.throwIf(key.isEmpty());
    }

    private static boolean isZeroByte(ByteString bytes) {
        return bytes.size() == 1 && bytes.byteAt(0) == 0;
    }
}

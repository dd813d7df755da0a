package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import java.util.Arrays;

/// Turns the keys of etcd's messages into those of a store, and back. Immutable; holds nothing.
public final class WireKeys {
    private WireKeys() {}

    /// Returns a key of any length, also one that [Key#of(String)] refuses. The store that is asked
    /// judges it: a server refuses it in its own words, and an etcd may have longer keys.
    public static Key key(ByteString wire) {
        byte[] stored = Arrays.copyOf(KeyRange.all().storedFrom(), wire.size() + 1);
        wire.copyTo(stored, 1);
        return Key.ofStored(stored);
    }

    public static ByteString wire(Key key) {
        return UnsafeByteOperations.unsafeWrap(key.bytes());
    }
}

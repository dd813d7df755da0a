package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;

/// A version of a key in a [CopyStore], with bytes that compare with etcd's. Unlike a [KeyValue],
/// it never reads its value later. Immutable.
///
/// @param value empty if it was not asked for
public record StoredKey(
        ByteString key,
        long revision,
        long createRevision,
        long version,
        long lease,
        long stampMs,
        long valueBytes,
        ByteString value) {
    /// Returns a pair with its value, which is read or fetched now.
    public static StoredKey of(KeyValue pair) {
        return of(pair, true);
    }

    /// Returns a pair, and reads its value only if that is asked for.
    public static StoredKey of(KeyValue pair, boolean withValue) {
        KeyVersion it = pair.version();
        return new StoredKey(
                WireKeys.wire(it.key()),
                it.revision(),
                it.createRevision(),
                it.version(),
                it.lease(),
                it.stampMs(),
                it.valueBytes(),
                withValue ? UnsafeByteOperations.unsafeWrap(pair.value().bytes()) : ByteString.EMPTY);
    }

    /// Returns a pair as it was listed: a value that was left out is not fetched.
    public static StoredKey listed(KeyValue pair) {
        return of(pair, pair.value().isLoaded());
    }

    StoredKey withoutValue() {
        return new StoredKey(key, revision, createRevision, version, lease, stampMs, valueBytes, ByteString.EMPTY);
    }

    /// Returns the value as text. Bytes that are not UTF-8 are replaced.
    public String text() {
        return value.toStringUtf8();
    }
}

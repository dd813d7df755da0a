package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;

/// A version of a key in a [CopyStore]. Immutable.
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
    StoredKey withoutValue() {
        return new StoredKey(key, revision, createRevision, version, lease, stampMs, valueBytes, ByteString.EMPTY);
    }

    String text() {
        return value.toStringUtf8();
    }
}

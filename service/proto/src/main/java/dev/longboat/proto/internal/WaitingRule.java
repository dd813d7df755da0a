package dev.longboat.proto.internal;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// A rule for a prefix that waits for a Compact of etcd. Immutable.
///
/// A list of them travels as, for each: the revision u64, the time in milliseconds u64, the length
/// of the prefix u32, and the prefix. Numbers are big-endian.
///
/// @param compactedRevision that of the last Compact; 0 if there has been none
/// @param until when the rule goes on without one
public record WaitingRule(byte[] prefix, long compactedRevision, Instant until) {
    private static final int HEAD_BYTES = 2 * Long.BYTES + Integer.BYTES;

    public static BytesValue encode(List<WaitingRule> rules) {
        ByteBuffer bytes = ByteBuffer.allocate(
                rules.stream().mapToInt(it -> HEAD_BYTES + it.prefix.length).sum());
        rules.forEach(it -> bytes.putLong(it.compactedRevision)
                .putLong(it.until.toEpochMilli())
                .putInt(it.prefix.length)
                .put(it.prefix));
        return BytesValue.of(ByteString.copyFrom(bytes.array()));
    }

    public static List<WaitingRule> decode(BytesValue message) {
        ByteBuffer bytes = message.getValue().asReadOnlyByteBuffer();
        List<WaitingRule> rules = new ArrayList<>();
        while (bytes.hasRemaining()) {
            long compactedRevision = bytes.getLong();
            Instant until = Instant.ofEpochMilli(bytes.getLong());
            byte[] prefix = ByteString.copyFrom(bytes, bytes.getInt()).toByteArray();
            rules.add(new WaitingRule(prefix, compactedRevision, until));
        }
        return List.copyOf(rules);
    }
}

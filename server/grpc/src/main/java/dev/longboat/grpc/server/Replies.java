package dev.longboat.grpc.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Value;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.Reply;
import dev.longboat.proto.v1.DeleteResponse;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GetResponse;
import dev.longboat.proto.v1.KeyValue;
import dev.longboat.proto.v1.KeyVersion;
import dev.longboat.proto.v1.SetResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Makes the parts that many answers have: versions and pairs. Immutable.
final class Replies {
    private Replies() {}

    static KeyVersion version(dev.longboat.api.KeyVersion version) {
        return KeyVersion.newBuilder()
                .setKey(key(version.key()))
                .setRevision(version.revision())
                .setSubRevision(version.subRevision())
                .setCreateRevision(version.createRevision())
                .setVersion(version.version())
                .setOrdinal(version.ordinal())
                .setStampMs(version.stampMs())
                .setLease(version.lease())
                .setAuthor(version.author())
                .setValueBytes(version.valueBytes())
                .build();
    }

    /// Returns the bytes of a key without copying them.
    private static ByteString key(Key key) {
        return UnsafeByteOperations.unsafeWrap(key.stored(), 1, key.size());
    }

    /// Makes the message of a pair. If its value is not loaded, this waits for the disk.
    ///
    /// @param inlineBytesMax the longest value that the message contains; a longer one is left out
    static Reply pair(dev.longboat.api.KeyValue pair, boolean keysOnly, long inlineBytesMax) {
        boolean omitted = keysOnly || pair.value().size() > inlineBytesMax;
        Reply.Fields head = new Reply.Fields(
                KeyValue.newBuilder().setVersion(version(pair.version())).setValueOmitted(omitted));
        return omitted
                ? Reply.of(head)
                : Reply.of(
                        head,
                        new Reply.Bytes(
                                KeyValue.VALUE_FIELD_NUMBER, pair.value().bytes()));
    }

    /// Makes the answer to a set.
    ///
    /// @param previous the pair that it has replaced, if that is to be told
    static Reply written(OperationResult.Put put, List<Reply> previous) {
        SetResponse.Builder head = SetResponse.newBuilder().setWritten(version(put.written()));
        return with(head, SetResponse.PREVIOUS_FIELD_NUMBER, previous);
    }

    /// Makes the answer to the delete of a key.
    static Reply deleted(boolean existed, Commit commit, List<Reply> previous) {
        DeleteResponse.Builder head = DeleteResponse.newBuilder().setDeleted(existed);
        return with(head.setRevision(commit.storeRevision()), DeleteResponse.PREVIOUS_FIELD_NUMBER, previous);
    }

    /// Returns the longest value that the answer to a get may contain.
    static long inlineBytesMax(GetRequest get) {
        long asked = Numbers.notNegative("inline_bytes_max", get.getInlineBytesMax());
        return get.hasInlineBytesMax() ? Math.min(asked, Limits.INLINE_BYTES_MAX) : Limits.INLINE_BYTES_MAX;
    }

    /// Makes the answer to a get. If the value is not loaded, this waits for the disk.
    static Reply found(
            Optional<dev.longboat.api.KeyValue> found, long revision, boolean keysOnly, long inlineBytesMax) {
        GetResponse.Builder head = GetResponse.newBuilder().setRevision(revision);
        if (found.isEmpty()) {
            return Reply.of(head);
        }
        Value value = found.get().value();
        boolean omitted = keysOnly || value.size() > inlineBytesMax;
        head.setVersion(version(found.get().version())).setValueOmitted(omitted);
        return Reply.of((omitted ? head : head.setValue(bytes(value))).build());
    }

    /// Returns the bytes of a value without copying its pieces into one array.
    private static ByteString bytes(Value value) {
        ByteString all = ByteString.EMPTY;
        for (byte[] piece : value.pieces()) {
            all = all.concat(UnsafeByteOperations.unsafeWrap(piece));
        }
        return all;
    }

    /// Makes a message from these fields and from other messages, which go into the field with this
    /// number.
    static Reply with(MessageLite.Builder fields, int field, List<Reply> messages) {
        List<Reply.Part> parts = new ArrayList<>();
        parts.add(new Reply.Fields(fields));
        messages.forEach(message -> parts.add(new Reply.Nested(field, message)));
        return Reply.of(parts);
    }
}

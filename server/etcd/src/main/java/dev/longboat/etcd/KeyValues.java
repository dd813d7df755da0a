package dev.longboat.etcd;

import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.calls.AnswerSender;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;

/// Translates versions of keys into etcd's `mvccpb.KeyValue`. Neither keys nor values are copied.
/// Holds no state.
public final class KeyValues {
    /// The longest value that is loaded into a message. Other APIs store values that no heap holds.
    static final int LOADED_BYTES_MAX = AnswerSender.COMMON_BYTES_MAX;

    private static final int VALUE_FIELD = dev.longboat.etcdproto.KeyValue.VALUE_FIELD_NUMBER;

    private KeyValues() {}

    /// Whether the value is short enough for [#message(KeyValue)].
    static boolean isLoadable(KeyValue pair) {
        return pair.value().size() <= LOADED_BYTES_MAX;
    }

    /// Returns a version with its value. Blocks if the value is on disk.
    ///
    /// @throws RefusedException when the value is too long
    public static dev.longboat.etcdproto.KeyValue message(KeyValue pair) {
        if (!isLoadable(pair)) {
            throw new RefusedException(AnswerSender.tooLarge(pair.value().size(), LOADED_BYTES_MAX));
        }
        return builder(pair.version())
                .setValue(UnsafeByteOperations.unsafeWrap(pair.value().bytes()))
                .build();
    }

    /// Returns a version without its value.
    public static dev.longboat.etcdproto.KeyValue message(KeyVersion version) {
        return builder(version).build();
    }

    /// Returns what an event says of a key that was deleted at this revision.
    public static dev.longboat.etcdproto.KeyValue deleted(Key key, long revision) {
        return builder(key).setModRevision(revision).build();
    }

    /// Returns a version whose value is read only while the reply is written, on a thread that may
    /// wait for the disk.
    public static Reply readLater(KeyValue pair) {
        return pair.value().size() == 0
                ? Reply.of(message(pair.version()))
                : Reply.of(new Reply.Fields(message(pair.version())), new Reply.Read(VALUE_FIELD, pair.value()));
    }

    private static dev.longboat.etcdproto.KeyValue.Builder builder(KeyVersion version) {
        return builder(version.key())
                .setCreateRevision(version.createRevision())
                .setModRevision(version.revision())
                .setVersion(version.version())
                .setLease(version.lease());
    }

    private static dev.longboat.etcdproto.KeyValue.Builder builder(Key key) {
        return dev.longboat.etcdproto.KeyValue.newBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(key.stored(), 1, key.size()));
    }
}

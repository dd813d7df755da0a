package dev.longboat.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.ReadView;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.WatchRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Converts the caller's types into messages for the server. Keys and values are not copied.
/// Immutable.
final class WireEncoder {
    private static final KeyRange REACHABLE = KeyRange.all();

    private WireEncoder() {}

    static ByteString key(Key key) {
        if (!REACHABLE.contains(key)) {
            throw foreign();
        }
        return UnsafeByteOperations.unsafeWrap(key.stored(), 1, key.size());
    }

    /// Returns no bytes if there is no key.
    static ByteString key(Optional<Key> key) {
        return key.map(WireEncoder::key).orElse(ByteString.EMPTY);
    }

    static List<ByteString> keys(List<Key> keys) {
        return keys.stream().map(WireEncoder::key).toList();
    }

    private static LongboatException foreign() {
        return Failures.invalid(ErrorReason.SELECTOR_MISSING, "a client reaches only the keyspace of programs");
    }

    static ByteString value(Operation.Put put) {
        if (put.value() instanceof NewValue.Bytes(byte[] bytes)) {
            return UnsafeByteOperations.unsafeWrap(bytes);
        }
        throw Failures.invalid(ErrorReason.UPLOAD_CLOSED, "the value was uploaded to another store");
    }

    static SetRequest set(Operation.Put set, boolean keepsPrevious) {
        return SetRequest.newBuilder()
                .setKey(key(set.key()))
                .setValue(value(set))
                .setLease(set.lease())
                .setTtlMs(set.ttlMillis())
                .setReturnPrevious(keepsPrevious)
                .build();
    }

    /// Sets the note of a request, unless it says nothing.
    static void note(Note note, Consumer<dev.longboat.proto.v1.Note> field) {
        if (!note.isEmpty()) {
            field.accept(dev.longboat.proto.v1.Note.newBuilder()
                    .setMessage(note.message())
                    .setOnBehalfOf(note.onBehalfOf())
                    .setOpens(note.change() < 0)
                    .setChange(Math.max(0, note.change()))
                    .build());
        }
    }

    static GetRequest get(Key key, View view, boolean keysOnly) {
        GetRequest.Builder get = GetRequest.newBuilder().setKey(key(key)).setKeysOnly(keysOnly);
        if (!view.isNewest()) {
            get.setView(view(view));
        }
        return get.build();
    }

    static DeleteRequest delete(Key key, boolean keepsPrevious) {
        return DeleteRequest.newBuilder()
                .setKey(key(key))
                .setReturnPrevious(keepsPrevious)
                .build();
    }

    /// Returns the request for a range. It may ask for whole values of any length, because the
    /// stream can split them.
    static RangeRequest range(RangeQuery query) {
        return range(query.selector(), query.view())
                .setLimit(query.limit())
                .setReverse(query.reverse())
                .setKeysOnly(query.keysOnly())
                .setInlineBytesMax(query.valueBytesMax())
                .build();
    }

    static RangeRequest.Builder range(KeyRange keys, View view) {
        RangeRequest.Builder range = RangeRequest.newBuilder();
        select(keys, range::setPrefix, range::setRange);
        return view.isNewest() ? range : range.setView(view(view));
    }

    static WatchRequest watch(WatchQuery query, long progressMs) {
        WatchRequest.Builder wire = WatchRequest.newBuilder()
                .setFromRevision(query.fromRevision())
                .setPrevious(query.previous())
                .setNoPuts(!query.puts())
                .setNoDeletes(!query.deletes())
                .setKeysOnly(query.keysOnly())
                .setSkipForgotten(query.skipsForgotten())
                .setPosition(query.position())
                .setProgressMs(progressMs);
        select(query.keys(), wire::setPrefix, wire::setRange);
        return wire.build();
    }

    static ReadView view(View view) {
        ReadView.Builder wire =
                ReadView.newBuilder().setRevision(view.revision()).setSkipForgotten(view.skipsForgotten());
        return switch (view.bound()) {
            case View.Unbounded unused -> wire.build();
            case View.OrdinalMax(long ordinal) -> wire.setOrdinalMax(ordinal).build();
            case View.StampMax(long stampMs) -> wire.setStampMsMax(stampMs).build();
        };
    }

    /// Sets one of the two selectors of a request: the prefix if the keys are one.
    static void select(KeyRange keys, Consumer<ByteString> prefix, Consumer<dev.longboat.proto.v1.KeyRange> range) {
        if (keys.isPrefix() && REACHABLE.contains(keys)) {
            prefix.accept(UnsafeByteOperations.unsafeWrap(keys.first()));
        } else {
            range.accept(between(keys));
        }
    }

    static dev.longboat.proto.v1.KeyRange between(KeyRange keys) {
        if (!REACHABLE.contains(keys)) {
            throw foreign();
        }
        // On the wire an end without bytes is no end, so such a range without keys gets a fixed
        // form. Others keep their ends, which a refusal may name.
        KeyRange sent =
                keys.isEmpty() && keys.end().filter(end -> end.length > 0).isEmpty() ? RangeCount.NO_KEYS : keys;
        return dev.longboat.proto.v1.KeyRange.newBuilder()
                .setFrom(UnsafeByteOperations.unsafeWrap(sent.first()))
                .setTo(sent.end().map(UnsafeByteOperations::unsafeWrap).orElse(ByteString.EMPTY))
                .build();
    }
}

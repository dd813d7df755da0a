package dev.longboat.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Counts the items in the lists of a request before it is decoded. An item can have two bytes on
/// the wire and is an object on the heap, so the length of a request does not tell how much memory
/// it takes. Safe for concurrent use.
final class ListItems {
    /// The most items that all lists of a request may have together.
    private static final int ITEMS_MAX = 100_000;

    /// The heap that an item takes besides its bytes on the wire.
    private static final int ITEM_BYTES = 128;

    /// Requests up to this length are not looked at, because they have room for few items.
    private static final int SHORT_BYTES = 128;

    /// How deeply messages may be nested. Protobuf has the same limit.
    private static final int DEPTH_MAX = 100;

    private final Message prototype;

    /// Null until the first long request, because loading descriptors would slow down the start.
    private volatile @Nullable Boolean hasLists;

    /// @param prototype any message of the type that the requests have
    ListItems(Message prototype) {
        this.prototype = prototype;
    }

    /// Returns the heap that the items of a request will take, and leaves the stream where it was.
    ///
    /// @param bytes the length of the request
    /// @throws InvalidProtocolBufferException when there are too many, or the request is malformed
    int heapBytes(InputStream request, int bytes) throws IOException {
        if (bytes <= SHORT_BYTES || !hasLists()) {
            return 0;
        }
        request.mark(bytes);
        int items = count(CodedInputStream.newInstance(request, SHORT_BYTES), prototype.getDescriptorForType(), 0);
        request.reset();
        return items * ITEM_BYTES;
    }

    private boolean hasLists() {
        Boolean known = hasLists;
        if (known == null) {
            known = hasLists(prototype.getDescriptorForType(), new HashSet<>());
            hasLists = known;
        }
        return known;
    }

    private static boolean hasLists(Descriptor type, Set<Descriptor> seen) {
        return seen.add(type)
                && type.getFields().stream()
                        .anyMatch(field ->
                                field.isRepeated() || (isMessage(field) && hasLists(field.getMessageType(), seen)));
    }

    private static boolean isMessage(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.MESSAGE;
    }

    private static int count(CodedInputStream in, Descriptor type, int depth) throws IOException {
        if (depth > DEPTH_MAX) {
            throw new InvalidProtocolBufferException("it is nested more than " + DEPTH_MAX + " deep");
        }
        int items = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field != null
                    && isMessage(field)
                    && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int outer = in.pushLimit(in.readRawVarint32());
                items += count(in, field.getMessageType(), depth + 1);
                in.popLimit(outer);
            } else {
                in.skipField(tag);
            }
            items += field != null && field.isRepeated() ? 1 : 0;
            if (items > ITEMS_MAX) {
                throw new InvalidProtocolBufferException("its lists have more than " + ITEMS_MAX + " items");
            }
        }
        return items;
    }
}

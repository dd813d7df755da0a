package dev.longboat.grpc.method;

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

/// Finds out how much more heap a request takes than its length, before it is decoded. An item of a
/// list can have two bytes on the wire, and is an object on the heap. A text takes two bytes for
/// every character as soon as one of them is beyond Latin-1. Safe for concurrent use.
final class DecodedSize {
    /// The most items that all lists of a request may have together.
    private static final int ITEMS_MAX = 100_000;

    /// The heap that an item takes besides its bytes on the wire.
    private static final int ITEM_BYTES = 128;

    /// Requests up to this length are not looked at, because they have room for few items.
    private static final int SHORT_BYTES = 128;

    /// How deeply messages may be nested. Protobuf has the same limit.
    private static final int DEPTH_MAX = 100;

    /// How many bytes of a text are looked at together.
    private static final int TEXT_SLICE_BYTES = 4 << 10;

    /// The lowest byte with which a character beyond Latin-1 begins in UTF-8.
    private static final int WIDE_LEAD_MIN = 0xc4;

    private final Message prototype;

    /// Null until the first long request, because loading descriptors would slow down the start.
    private volatile @Nullable Boolean mayGrow;

    /// @param prototype any message of the type that the requests have
    DecodedSize(Message prototype) {
        this.prototype = prototype;
    }

    /// What has been found in one request so far. Confined to one thread.
    private static final class Found {
        private int items;
        private int textBytes;
    }

    /// Returns the heap that a request will take beyond its length, and leaves the stream where it
    /// was.
    ///
    /// @param bytes the length of the request
    /// @throws InvalidProtocolBufferException when it has too many items, or is malformed
    int extraBytes(InputStream request, int bytes) throws IOException {
        if (bytes <= SHORT_BYTES || !mayGrow()) {
            return 0;
        }
        request.mark(bytes);
        int extraBytes = extraBytes(CodedInputStream.newInstance(request, SHORT_BYTES));
        request.reset();
        return extraBytes;
    }

    /// Like [#extraBytes(InputStream, int)], for a request in an array.
    int extraBytes(byte[] request) throws IOException {
        return request.length <= SHORT_BYTES || !mayGrow() ? 0 : extraBytes(CodedInputStream.newInstance(request));
    }

    private int extraBytes(CodedInputStream request) throws IOException {
        Found found = new Found();
        count(request, prototype.getDescriptorForType(), 0, found);
        return found.items * ITEM_BYTES + found.textBytes;
    }

    private boolean mayGrow() {
        Boolean known = mayGrow;
        if (known == null) {
            known = mayGrow(prototype.getDescriptorForType(), new HashSet<>());
            mayGrow = known;
        }
        return known;
    }

    private static boolean mayGrow(Descriptor type, Set<Descriptor> seen) {
        return seen.add(type) && type.getFields().stream().anyMatch(field -> mayGrow(field, seen));
    }

    private static boolean mayGrow(FieldDescriptor field, Set<Descriptor> seen) {
        return field.isRepeated() || isText(field) || (isMessage(field) && mayGrow(field.getMessageType(), seen));
    }

    private static boolean isMessage(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.MESSAGE;
    }

    private static boolean isText(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.STRING;
    }

    private static void count(CodedInputStream in, Descriptor type, int depth, Found found) throws IOException {
        if (depth > DEPTH_MAX) {
            throw new InvalidProtocolBufferException("it is nested more than " + DEPTH_MAX + " deep");
        }
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field != null
                    && (isMessage(field) || isText(field))
                    && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int outer = in.pushLimit(in.readRawVarint32());
                if (isText(field)) {
                    found.textBytes += extraBytesOfText(in);
                } else {
                    count(in, field.getMessageType(), depth + 1, found);
                }
                in.popLimit(outer);
            } else {
                in.skipField(tag);
            }
            found.items += field != null && field.isRepeated() ? 1 : 0;
            if (found.items > ITEMS_MAX) {
                throw new InvalidProtocolBufferException("its lists have more than " + ITEMS_MAX + " items");
            }
        }
    }

    /// Reads a text up to the limit of the input, and returns at least the heap that it takes
    /// beyond its length. Only the characters of one byte grow.
    private static int extraBytesOfText(CodedInputStream in) throws IOException {
        int growing = 0;
        boolean isWide = false;
        while (in.getBytesUntilLimit() > 0) {
            for (byte next : in.readRawBytes(Math.min(in.getBytesUntilLimit(), TEXT_SLICE_BYTES))) {
                growing += next >= 0 ? 1 : 0;
                isWide |= Byte.toUnsignedInt(next) >= WIDE_LEAD_MIN;
            }
        }
        return isWide ? growing : 0;
    }
}

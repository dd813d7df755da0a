package dev.longboat.grpc.server;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.WireFormat;
import dev.longboat.proto.v1.SetStreamHead;
import dev.longboat.proto.v1.SetStreamRequest;
import dev.longboat.proto.v1.WriteId;
import java.io.IOException;

/// A `SetStreamRequest`, decoded by hand so that a chunk is copied only once. Immutable.
sealed interface UploadPart {
    /// The head, which says what is to be stored.
    record Head(SetStreamHead head) implements UploadPart {}

    /// The next bytes of the value.
    @SuppressWarnings("ArrayRecordComponent") // is never compared
    record Chunk(byte[] bytes) implements UploadPart {}

    /// The id with which the value is committed.
    record Id(WriteId id) implements UploadPart {}

    /// A part that is neither a head nor a chunk.
    record Nothing() implements UploadPart {}

    static UploadPart decode(CodedInputStream in) throws IOException {
        UploadPart part = new Nothing();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == tag(SetStreamRequest.CHUNK_FIELD_NUMBER)) {
                part = new Chunk(in.readByteArray());
            } else if (tag == tag(SetStreamRequest.HEAD_FIELD_NUMBER)) {
                part = new Head(in.readMessage(
                        DiscardUnknownFieldsParser.wrap(SetStreamHead.parser()),
                        ExtensionRegistryLite.getEmptyRegistry()));
            } else if (tag == tag(SetStreamRequest.WRITE_ID_FIELD_NUMBER)) {
                part = new Id(SetCommand.writeId(in));
            } else if (!in.skipField(tag)) {
                break;
            }
        }
        return part;
    }

    private static int tag(int field) {
        return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }
}

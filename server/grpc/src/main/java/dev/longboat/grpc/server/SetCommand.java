package dev.longboat.grpc.server;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import dev.longboat.proto.v1.Note;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.WriteId;
import java.io.IOException;

/// A `SetRequest`, decoded by hand so that its value is copied from the transport directly into the
/// array that the store keeps. Its fields have not been checked yet. Immutable.
@SuppressWarnings("ArrayRecordComponent") // is never compared
record SetCommand(
        byte[] key, byte[] value, long lease, boolean returnPrevious, long ttlMs, WriteId writeId, Note note) {
    private static final byte[] NOTHING = {};
    private static final int KEY = tag(SetRequest.KEY_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    private static final int VALUE = tag(SetRequest.VALUE_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    private static final int LEASE = tag(SetRequest.LEASE_FIELD_NUMBER, WireFormat.WIRETYPE_VARINT);
    private static final int RETURN_PREVIOUS = tag(SetRequest.RETURN_PREVIOUS_FIELD_NUMBER, WireFormat.WIRETYPE_VARINT);

    private static final int TTL_MS = tag(SetRequest.TTL_MS_FIELD_NUMBER, WireFormat.WIRETYPE_VARINT);
    private static final int WRITE_ID = tag(SetRequest.WRITE_ID_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    private static final int NOTE = tag(SetRequest.NOTE_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    private static final Parser<Note> NOTES = DiscardUnknownFieldsParser.wrap(Note.parser());
    private static final Parser<WriteId> WRITE_IDS = DiscardUnknownFieldsParser.wrap(WriteId.parser());

    static SetCommand decode(CodedInputStream in) throws IOException {
        byte[] key = NOTHING;
        byte[] value = NOTHING;
        long lease = 0;
        boolean returnPrevious = false;
        long ttlMs = 0;
        WriteId writeId = WriteId.getDefaultInstance();
        Note note = Note.getDefaultInstance();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == KEY) {
                key = in.readByteArray();
            } else if (tag == VALUE) {
                value = in.readByteArray();
            } else if (tag == LEASE) {
                lease = in.readInt64();
            } else if (tag == RETURN_PREVIOUS) {
                returnPrevious = in.readBool();
            } else if (tag == TTL_MS) {
                ttlMs = in.readInt64();
            } else if (tag == WRITE_ID) {
                writeId = writeId(in);
            } else if (tag == NOTE) {
                note = in.readMessage(NOTES, ExtensionRegistryLite.getEmptyRegistry());
            } else if (!in.skipField(tag)) {
                break;
            }
        }
        return new SetCommand(key, value, lease, returnPrevious, ttlMs, writeId, note);
    }

    static WriteId writeId(CodedInputStream in) throws IOException {
        return in.readMessage(WRITE_IDS, ExtensionRegistryLite.getEmptyRegistry());
    }

    private static int tag(int field, int wireType) {
        return field << 3 | wireType;
    }
}

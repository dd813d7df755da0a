package dev.longboat.kube;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Recognizes the writes that change only a status, which are most of all. Immutable; holds
/// nothing.
final class StatusWrites {
    /// The kinds that are written most. All have their status in the same field.
    private static final Set<String> BUSY =
            Set.of("pods", ObjectKey.NODES, "deployments", "replicasets", "daemonsets", "statefulsets", "jobs");

    private static final int ENVELOPE_OBJECT = 2;
    private static final int OBJECT_METADATA = 1;
    private static final int OBJECT_STATUS = 3;
    private static final int METADATA_MANAGED_FIELDS = 17;

    private StatusWrites() {}

    static boolean isOne(ObjectKey key, byte[] before, byte[] after) {
        if (BUSY.contains(key.folder()) && agreeInPlace(before, after)) {
            return true;
        }
        Optional<Part> old = StoredObject.decode(before).map(StoredObject::essence);
        return old.isPresent() && old.equals(StoredObject.decode(after).map(StoredObject::essence));
    }

    /// Compares protobuf without copying or decoding it.
    private static boolean agreeInPlace(byte[] before, byte[] after) {
        try {
            List<ByteBuffer> fields = withoutStatus(before);
            return !fields.isEmpty() && fields.equals(withoutStatus(after));
        } catch (IOException _) {
            return false;
        }
    }

    private static List<ByteBuffer> withoutStatus(byte[] value) throws IOException {
        List<ByteBuffer> fields = new ArrayList<>();
        CodedInputStream in = CodedInputStream.newInstance(value);
        if (ByteString.copyFrom(in.readRawBytes(KubeObject.PROTOBUF.size())).equals(KubeObject.PROTOBUF)) {
            collect(value, in, Level.ENVELOPE, fields);
        }
        return fields;
    }

    private enum Level {
        ENVELOPE,
        OBJECT,
        METADATA
    }

    private static void collect(byte[] value, CodedInputStream in, Level level, List<ByteBuffer> fields)
            throws IOException {
        while (!in.isAtEnd()) {
            int start = in.getTotalBytesRead();
            int tag = in.readTag();
            int number = WireFormat.getTagFieldNumber(tag);
            if ((level == Level.ENVELOPE && number == ENVELOPE_OBJECT)
                    || (level == Level.OBJECT && number == OBJECT_METADATA)) {
                int outer = in.pushLimit(in.readRawVarint32());
                collect(value, in, level == Level.ENVELOPE ? Level.OBJECT : Level.METADATA, fields);
                in.popLimit(outer);
            } else if (in.skipField(tag)
                    && number != (level == Level.OBJECT ? OBJECT_STATUS : METADATA_MANAGED_FIELDS)) {
                fields.add(ByteBuffer.wrap(value, start, in.getTotalBytesRead() - start));
            }
        }
    }
}

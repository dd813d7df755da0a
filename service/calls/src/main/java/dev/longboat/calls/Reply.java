package dev.longboat.calls;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.WireFormat;
import dev.longboat.api.Value;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;

/// An outgoing protobuf message, made of parts so that the bytes of a value are copied only once,
/// into the transport's buffer.
///
/// A part is the fields of a small generated message, a field of bytes, or a field that holds
/// another reply. Protobuf does not care about the order of fields, so the parts can have any
/// order. Immutable.
public final class Reply {
    /// The size of a buffer for the small fields around a value. Longer byte fields bypass it.
    private static final int BUFFER_BYTES = 512;

    private final List<Part> parts;
    private final int bytes;

    private Reply(List<Part> parts) {
        this.parts = parts;
        int sum = 0;
        for (Part part : parts) {
            sum = Math.addExact(sum, part.bytes());
        }
        this.bytes = sum;
    }

    public static Reply of(Part... parts) {
        return new Reply(List.of(parts));
    }

    public static Reply of(List<Part> parts) {
        return new Reply(List.copyOf(parts));
    }

    public static Reply of(MessageLite message) {
        return new Reply(List.of(new Fields(message)));
    }

    /// A reply that is the message which a builder has now.
    public static Reply of(MessageLite.Builder message) {
        return of(message.build());
    }

    /// The length of the message on the wire.
    public int bytes() {
        return bytes;
    }

    /// The parts, in the order in which they are written.
    public List<Part> parts() {
        return parts;
    }

    /// Whether it can be written without a read of the store.
    public boolean isInMemory() {
        return parts.stream().allMatch(part -> switch (part) {
            case Fields _, Bytes _ -> true;
            case Nested nested -> nested.message().isInMemory();
            case Read _, Generated _ -> false;
        });
    }

    /// Writes the whole message.
    public void writeTo(OutputStream target) throws IOException {
        CodedOutputStream out = CodedOutputStream.newInstance(target, Math.min(BUFFER_BYTES, Math.max(1, bytes)));
        writeTo(out);
        out.flush();
    }

    private void writeTo(CodedOutputStream out) throws IOException {
        for (Part part : parts) {
            part.writeTo(out);
        }
    }

    /// A part of a message.
    public sealed interface Part {
        /// The length of the part on the wire.
        int bytes();

        void writeTo(CodedOutputStream out) throws IOException;
    }

    /// The fields of a generated message.
    public record Fields(MessageLite message) implements Part {
        public Fields(MessageLite.Builder message) {
            this(message.build());
        }

        @Override
        public int bytes() {
            return message.getSerializedSize();
        }

        @Override
        public void writeTo(CodedOutputStream out) throws IOException {
            message.writeTo(out);
        }
    }

    /// A field of bytes, taken from an array that does not change any more.
    @SuppressWarnings("ArrayRecordComponent") // is never compared
    public record Bytes(int field, byte[] array, int offset, int length) implements Part {
        /// Takes the whole array.
        public Bytes(int field, byte[] array) {
            this(field, array, 0, array.length);
        }

        /// Takes what remains of a buffer on the heap.
        public Bytes(int field, ByteBuffer rest) {
            this(field, rest.array(), rest.arrayOffset() + rest.position(), rest.remaining());
        }

        @Override
        public int bytes() {
            return lengthOfDelimited(field, length);
        }

        @Override
        public void writeTo(CodedOutputStream out) throws IOException {
            writeHead(out, field, length);
            out.writeRawBytes(array, offset, length);
        }
    }

    /// A field of bytes that holds a value. The value is read piece by piece while the message is
    /// written, so the reply must be sent from a thread that may wait for the disk.
    public record Read(int field, Value value) implements Part {
        @Override
        public int bytes() {
            return lengthOfDelimited(field, Math.toIntExact(value.size()));
        }

        @Override
        public void writeTo(CodedOutputStream out) throws IOException {
            writeHead(out, field, Math.toIntExact(value.size()));
            for (byte[] piece : value.pieces()) {
                out.writeRawBytes(piece);
            }
        }
    }

    /// Parts that are made one by one while the message is written, because they are too many to
    /// be held. The reply must be sent from a thread that may wait for the disk.
    ///
    /// @param bytes the exact length of all of them
    public record Generated(int bytes, Source source) implements Part {
        /// Makes the parts.
        @FunctionalInterface
        public interface Source {
            void forEach(Sink sink) throws IOException;
        }

        /// Takes the parts, one at a time.
        @FunctionalInterface
        public interface Sink {
            void accept(Part part) throws IOException;
        }

        @Override
        public void writeTo(CodedOutputStream out) throws IOException {
            source.forEach(part -> part.writeTo(out));
        }
    }

    /// A field that holds another message.
    public record Nested(int field, Reply message) implements Part {
        @Override
        public int bytes() {
            return lengthOfDelimited(field, message.bytes());
        }

        @Override
        public void writeTo(CodedOutputStream out) throws IOException {
            writeHead(out, field, message.bytes());
            message.writeTo(out);
        }
    }

    private static int lengthOfDelimited(int field, int length) {
        return Math.addExact(
                CodedOutputStream.computeTagSize(field) + CodedOutputStream.computeUInt32SizeNoTag(length), length);
    }

    private static void writeHead(CodedOutputStream out, int field, int length) throws IOException {
        out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.writeUInt32NoTag(length);
    }
}

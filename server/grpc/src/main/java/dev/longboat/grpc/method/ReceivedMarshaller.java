package dev.longboat.grpc.method;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Empty;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Limits;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/// Reads requests. Long byte fields are copied directly from the transport's buffers into their own
/// arrays. Immutable.
///
/// @param <T> the request
public final class ReceivedMarshaller<T> implements MethodDescriptor.Marshaller<Received<T>> {
    private static final int BUFFER_BYTES_MAX = 8192;

    private final Decoder<T> decoder;
    private final int bytesMax;
    private final DecodedSize size;

    /// @param bytesMax the longest message that is read
    public ReceivedMarshaller(Decoder<T> decoder, int bytesMax) {
        this(decoder, bytesMax, new DecodedSize(Empty.getDefaultInstance()));
    }

    private ReceivedMarshaller(Decoder<T> decoder, int bytesMax, DecodedSize size) {
        this.decoder = decoder;
        this.bytesMax = bytesMax;
        this.size = size;
    }

    /// Returns the marshaller of a request that is no longer than [Limits#REQUEST_BYTES_MAX].
    public static <M extends Message> ReceivedMarshaller<M> received(Parser<M> parser) {
        return new ReceivedMarshaller<>(Decoder.of(parser), Limits.REQUEST_BYTES_MAX);
    }

    /// Returns the marshaller of a request that is no longer than [Limits#INBOUND_BYTES_MAX].
    public static <M extends Message> ReceivedMarshaller<M> inbound(Parser<M> parser) {
        return new ReceivedMarshaller<>(Decoder.of(parser), Limits.INBOUND_BYTES_MAX);
    }

    /// Returns this marshaller for a generated method, which tells what fields its requests have.
    public ReceivedMarshaller<T> of(MethodDescriptor<?, ?> generated) {
        return new ReceivedMarshaller<>(decoder, bytesMax, new DecodedSize(prototype(generated)));
    }

    /// Returns an empty request of a generated method.
    static Message prototype(MethodDescriptor<?, ?> generated) {
        return (Message) Objects.requireNonNull(
                ((MethodDescriptor.PrototypeMarshaller<?>) generated.getRequestMarshaller()).getMessagePrototype());
    }

    /// Reads messages of one type.
    ///
    /// @param <T> the message
    @FunctionalInterface
    public interface Decoder<T> {
        /// Reads one message to the end of the input.
        ///
        /// @throws InvalidProtocolBufferException when the input is not such a message
        T decode(CodedInputStream in) throws IOException;

        /// Returns a decoder of generated messages. It passes over fields that it does not know,
        /// because they can take a hundred times their length of the heap.
        static <M extends Message> Decoder<M> of(Parser<M> parser) {
            Parser<M> discarding = DiscardUnknownFieldsParser.wrap(parser);
            return in -> discarding.parseFrom(in, ExtensionRegistryLite.getEmptyRegistry());
        }

        /// Returns a decoder of the requests of a generated method.
        static <Q> Decoder<Q> of(MethodDescriptor<Q, ?> generated) {
            Class<Q> type =
                    ((MethodDescriptor.PrototypeMarshaller<Q>) generated.getRequestMarshaller()).getMessageClass();
            Decoder<? extends Message> message = of(prototype(generated).getParserForType());
            return in -> type.cast(message.decode(in));
        }
    }

    @Override
    public Received<T> parse(InputStream stream) {
        try {
            if (stream instanceof KnownLength && stream.markSupported()) {
                int bytes = stream.available();
                return bytes > bytesMax ? tooLong(bytes) : decoded(stream, bytes);
            }
            ByteString all = RequestCompression.inflate(stream, bytesMax);
            return all.size() > bytesMax ? tooLong(all.size()) : decoded(all.newInput(), all.size());
        } catch (RefusedException e) {
            return unreadable(e.failure());
        } catch (StatusRuntimeException _) {
            // gRPC stops unpacking a compressed message at the server's own limit.
            return tooLong(bytesMax + 1);
        } catch (IOException e) {
            return unreadable(
                    Failure.of(ErrorReason.MESSAGE_MALFORMED, "the message cannot be read: " + e.getMessage()));
        }
    }

    private Received<T> decoded(InputStream stream, int bytes) throws IOException {
        int extraBytes;
        CodedInputStream in;
        if (bytes <= BUFFER_BYTES_MAX) { // The transport's buffers are then read once.
            byte[] whole = stream.readNBytes(bytes);
            extraBytes = size.extraBytes(whole);
            in = CodedInputStream.newInstance(whole);
        } else {
            extraBytes = size.extraBytes(stream, bytes);
            in = CodedInputStream.newInstance(stream, BUFFER_BYTES_MAX);
        }
        T message = decoder.decode(in);
        in.checkLastTagWas(0);
        return new Received.Message<>(message, bytes + extraBytes);
    }

    private Received<T> tooLong(int bytes) {
        return unreadable(tooLong(bytes, bytesMax));
    }

    static Failure tooLong(long bytes, int bytesMax) {
        String found = "the message has " + bytes + " bytes";
        return Failure.tooLong(ErrorReason.VALUE_TOO_LARGE, found, bytes, bytesMax, "; longer values go by a stream");
    }

    /// The longest message that is read.
    int bytesMax() {
        return bytesMax;
    }

    /// Returns the result for a request that cannot be read, and therefore changed nothing.
    private static <T> Received<T> unreadable(Failure failure) {
        return new Received.Unreadable<>(failure.notApplied());
    }

    @Override
    public InputStream stream(Received<T> request) {
        throw new UnsupportedOperationException("a server does not send requests");
    }
}

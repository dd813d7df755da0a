package dev.longboat.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GetResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;

/// Parses the response of a get so that a long value is copied once. gRPC's own marshaller copies
/// the message into an array, and then the value out of that. Immutable.
final class GetMarshaller implements MethodDescriptor.Marshaller<GetResponse> {
    private static final int LONG_BYTES_MIN = 32 << 10;
    private static final MethodDescriptor<GetRequest, GetResponse> GENERATED = LongboatGrpc.getGetMethod();

    /// Gives the gets of a channel this marshaller. It must run last, because other interceptors
    /// know a get by the generated method. Immutable.
    static final class Interceptor implements ClientInterceptor {
        private final MethodDescriptor<?, ?> get =
                GENERATED.toBuilder().setResponseMarshaller(new GetMarshaller()).build();

        @Override
        @SuppressWarnings("unchecked") // Both methods have the same messages.
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return next.newCall(method.equals(GENERATED) ? (MethodDescriptor<Q, R>) get : method, options);
        }
    }

    @Override
    public GetResponse parse(InputStream stream) {
        try {
            boolean isLong = stream instanceof KnownLength && stream.available() >= LONG_BYTES_MIN;
            return isLong ? parseInPlace(stream) : GENERATED.parseResponse(stream);
        } catch (IOException e) {
            throw Status.INTERNAL
                    .withDescription("the response cannot be read")
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    private static GetResponse parseInPlace(InputStream stream) throws IOException {
        byte[] message = new byte[stream.available()];
        int length = stream.readNBytes(message, 0, message.length);
        CodedInputStream in =
                UnsafeByteOperations.unsafeWrap(message, 0, length).newCodedInput();
        in.enableAliasing(true);
        GetResponse.Builder response = GetResponse.newBuilder().mergeFrom(in);
        in.checkLastTagWas(0);
        if (response.hasVersion()) { // A caller who keeps only the key must not keep the whole array.
            ByteString key = response.getVersion().getKey();
            response.getVersionBuilder().setKey(ByteString.copyFrom(key.asReadOnlyByteBuffer()));
        }
        return response.build();
    }

    @Override
    public InputStream stream(GetResponse response) {
        return GENERATED.streamResponse(response);
    }
}

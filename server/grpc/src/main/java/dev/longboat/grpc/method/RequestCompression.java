package dev.longboat.grpc.method;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.RefusedException;
import io.grpc.Codec;
import io.grpc.Context;
import io.grpc.Decompressor;
import io.grpc.DecompressorRegistry;
import io.grpc.Metadata;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/// The compression of the requests of one call. What a request in gzip inflates to is counted in
/// the budget of its connection as it grows (G3). A call with another encoding is refused as
/// gRPC's `doc/compression.md` asks, which gRPC itself does without naming what is supported.
///
/// A marshaller is not told to which call a message belongs, so this is found in the call's
/// `Context`. Confined to the call's event loop.
final class RequestCompression extends ServerStreamTracer {
    private static final DecompressorRegistry SUPPORTED =
            DecompressorRegistry.emptyInstance().with(new Gzip(), true).with(Codec.Identity.NONE, false);
    private static final Metadata.Key<String> ENCODING =
            Metadata.Key.of("grpc-encoding", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> ACCEPTED =
            Metadata.Key.of("grpc-accept-encoding", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<RequestCompression> OF_CALL = Context.key("dev.longboat.compression");
    private static final ServerStreamTracer UNCOMPRESSED = new ServerStreamTracer() {};

    /// How many bytes are inflated before they are counted.
    private static final int STEP_BYTES = 64 << 10;

    /// How much of the name of an encoding is repeated in a refusal.
    private static final int NAME_CHARS_MAX = 32;

    /// The name of the call's encoding, if the server does not support it.
    private final Optional<String> unsupported;

    private @Nullable ConnectionBudget budget;

    private RequestCompression(Optional<String> unsupported) {
        this.unsupported = unsupported;
    }

    /// Makes a server take requests in gzip, and refuse other encodings.
    static void addTo(ServerBuilder<?> server) {
        server.decompressorRegistry(SUPPORTED);
        server.addStreamTracerFactory(new Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return of(headers);
            }
        });
        server.intercept(new Refusing());
    }

    private static ServerStreamTracer of(Metadata headers) {
        String encoding = headers.get(ENCODING);
        if (encoding == null) {
            return UNCOMPRESSED;
        } else if (SUPPORTED.lookupDecompressor(encoding) != null) {
            return new RequestCompression(Optional.empty());
        }
        headers.discardAll(ENCODING); // gRPC would refuse the call before any interceptor sees it.
        return new RequestCompression(Optional.of(encoding.substring(0, Math.min(encoding.length(), NAME_CHARS_MAX))));
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(OF_CALL, this);
    }

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> started) {
        budget = CallMeter.connectionBudget(started.getAttributes());
    }

    /// Inflates a message of the current call, and stops as soon as it is longer than `bytesMax`.
    /// The bytes are given back at the end, because the handler counts the message from then on.
    ///
    /// @throws RefusedException when the connection may not hold so many bytes now
    static ByteString inflate(InputStream message, int bytesMax) throws IOException {
        Optional<ConnectionBudget> budget = Optional.ofNullable(OF_CALL.get()).map(call -> call.budget);
        List<ByteString> pieces = new ArrayList<>();
        int bytes = 0;
        try {
            byte[] piece;
            do {
                piece = message.readNBytes(Math.min(STEP_BYTES, bytesMax + 1 - bytes));
                if (budget.isPresent() && !budget.get().tryTake(piece.length)) {
                    throw new RefusedException(budget.get().refusal());
                }
                bytes += piece.length;
                pieces.add(UnsafeByteOperations.unsafeWrap(piece));
            } while (piece.length == STEP_BYTES);
            return ByteString.copyFrom(pieces);
        } finally {
            if (budget.isPresent()) {
                budget.get().give(bytes);
            }
        }
    }

    /// Inflates gzip. Unlike gRPC's own, it reads the header only with the rest, so that a wrong
    /// one is answered like any message that cannot be read (G6). Immutable.
    private static final class Gzip implements Decompressor {
        @Override
        public String getMessageEncoding() {
            return "gzip";
        }

        @Override
        public InputStream decompress(InputStream compressed) {
            return new FilterInputStream(compressed) {
                @Override
                public int read() throws IOException {
                    return inflating().read();
                }

                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    return inflating().read(target, offset, length);
                }

                private InputStream inflating() throws IOException {
                    in = in instanceof GZIPInputStream ? in : new GZIPInputStream(in);
                    return in;
                }
            };
        }
    }

    /// Ends the calls whose encoding is not supported. Immutable.
    private static final class Refusing implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            RequestCompression compression = OF_CALL.get();
            if (compression == null || compression.unsupported.isEmpty()) {
                return next.startCall(call, headers);
            }
            Metadata trailers = new Metadata();
            trailers.put(ACCEPTED, "identity,gzip");
            String why = "the encoding " + compression.unsupported.get() + " is not supported; use gzip or identity";
            call.close(Status.UNIMPLEMENTED.withDescription(why), trailers);
            return new ServerCall.Listener<>() {};
        }
    }
}

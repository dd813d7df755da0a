package dev.longboat.calls;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/// The metadata by which a client asks for a *multiplexed* session, and the server grants it. Each
/// request of such a session stands for a unary call. Holds no state.
public final class SessionHeader {
    private static final Metadata.Key<String> KEY =
            Metadata.Key.of("longboat-session", Metadata.ASCII_STRING_MARSHALLER);

    private static final String MULTIPLEXED = "multiplexed";

    private static final Metadata.Key<String> BUNDLES =
            Metadata.Key.of("longboat-bundles", Metadata.ASCII_STRING_MARSHALLER);
    private static final String YES = "yes";

    private SessionHeader() {}

    /// Whether a message of the session may have several requests or answers.
    public static boolean hasBundles(Metadata headers) {
        return isMultiplexed(headers) && YES.equals(headers.get(BUNDLES));
    }

    /// Returns new headers that say "multiplexed, with bundles".
    public static Metadata bundled() {
        Metadata headers = multiplexed();
        headers.put(BUNDLES, YES);
        return headers;
    }

    public static boolean isMultiplexed(Metadata headers) {
        return MULTIPLEXED.equals(headers.get(KEY));
    }

    /// Returns an interceptor behind which no session is multiplexed.
    public static ServerInterceptor ignoring() {
        return new ServerInterceptor() {
            @Override
            public <Q, R> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                headers.discardAll(KEY);
                return next.startCall(call, headers);
            }
        };
    }

    /// Returns new headers that say "multiplexed".
    public static Metadata multiplexed() {
        Metadata headers = new Metadata();
        headers.put(KEY, MULTIPLEXED);
        return headers;
    }
}

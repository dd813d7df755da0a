package dev.longboat.etcd;

import static dev.longboat.grpc.method.Admission.AUTHORIZATION;

import dev.longboat.etcdproto.AuthGrpc;
import dev.longboat.grpc.method.GrpcSetup;
import io.grpc.Metadata;
import io.grpc.ServerCall;

/// What the caller of the etcd API has shown of who they are. Immutable.
enum Credentials {
    NONE(EtcdError.USER_NAME_EMPTY),
    CERTIFICATE(EtcdError.PERMISSION_DENIED),
    TOKEN(EtcdError.INVALID_AUTH_TOKEN),

    /// A wrong password has an error of its own, so this one was not looked at yet.
    PASSWORD(EtcdError.TOO_MANY_REQUESTS);

    private static final Metadata.Key<String> TOKEN_HEADER = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private static final String BEARER = "Bearer ";

    private final EtcdError refusal;

    Credentials(EtcdError refusal) {
        this.refusal = refusal;
    }

    /// Returns what a call shows. Its token, wherever etcd allows it, is put where all our APIs
    /// look for it: into the header `authorization`, after `Bearer`.
    static Credentials normalize(ServerCall<?, ?> call, Metadata headers) {
        String token = headers.get(TOKEN_HEADER);
        String shown = token == null || token.isEmpty() ? headers.get(AUTHORIZATION) : token;
        headers.discardAll(AUTHORIZATION);
        if (shown != null && !shown.isEmpty()) {
            boolean hasScheme = shown.regionMatches(true, 0, BEARER, 0, BEARER.length());
            headers.put(AUTHORIZATION, hasScheme ? shown : BEARER + shown);
        }
        String method = call.getMethodDescriptor().getFullMethodName();
        if (method.equals(AuthGrpc.getAuthenticateMethod().getFullMethodName())) {
            return PASSWORD;
        }
        if (headers.containsKey(AUTHORIZATION)) {
            return TOKEN;
        }
        return call.getAttributes().get(GrpcSetup.CERTIFIED_USER) == null ? NONE : CERTIFICATE;
    }

    /// Returns what a call shows whose headers are normalized, if it shows anything.
    static Credentials ifAny(Metadata headers) {
        return headers.containsKey(AUTHORIZATION) ? TOKEN : CERTIFICATE;
    }

    /// The error for a caller whom these credentials do not let in.
    EtcdError refusal() {
        return refusal;
    }
}

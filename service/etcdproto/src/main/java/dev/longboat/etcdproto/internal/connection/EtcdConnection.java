package dev.longboat.etcdproto.internal.connection;

import dev.longboat.etcdproto.AuthGrpc;
import dev.longboat.etcdproto.AuthenticateRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/// Calls one member of an etcd, and the next when that does not answer. It logs in when etcd asks
/// for that, and again when the token has expired. A request may be sent more than once. Every
/// failure is an [EtcdException]. Safe for concurrent use.
public final class EtcdConnection implements AutoCloseable {
    /// The deadline of a call that gives etcd next to no work, and so shows whether a member hangs.
    public static final Duration PROBE_DEADLINE = Duration.ofSeconds(10);

    private static final Duration DEADLINE = Duration.ofMinutes(1);
    private static final int RETRIES = 2;
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /// Makes a member without a leader refuse calls and end watches, instead of falling silent.
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private final List<String> members;
    private final EtcdDialer dialer;
    private final Optional<AuthenticateRequest> login;
    private final String flag;
    private final String hint;
    private final AtomicInteger failovers = new AtomicInteger();
    private volatile boolean loggedIn;
    private volatile String token = "";

    /// Reads the certificates. Nothing is sent yet.
    ///
    /// @param password that of the URL's user, if it has one
    /// @param tls empty for clear text
    /// @param flag what the names of the options for TLS begin with, such as `--source`
    public EtcdConnection(EtcdUrl url, String password, Optional<EtcdTls.Reader> tls, String flag) throws IOException {
        this(url, password, tls, flag, "");
    }

    /// @param hint ends the message if nothing listens at the address
    public EtcdConnection(EtcdUrl url, String password, Optional<EtcdTls.Reader> tls, String flag, String hint)
            throws IOException {
        this.members = url.members();
        this.dialer = new EtcdDialer(members, tls);
        this.login = url.user()
                .map(user -> AuthenticateRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build());
        this.flag = flag;
        this.hint = hint;
    }

    /// How often a member was given up. A stream from before that may be dead.
    public int failovers() {
        return failovers.get();
    }

    public String address() {
        return String.join(",", members);
    }

    public <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return call(method, request, DEADLINE);
    }

    public <Q, R> R call(MethodDescriptor<Q, R> method, Q request, Duration deadline) {
        for (int attempt = 1; ; attempt++) {
            int turn = failovers.get();
            try {
                if (!loggedIn) {
                    login.ifPresent(this::logIn);
                }
                return ClientCalls.blockingUnaryCall(
                        channel(token), method, CallOptions.DEFAULT.withDeadlineAfter(deadline), request);
            } catch (StatusRuntimeException e) {
                if (!prepareRetry(e.getStatus(), turn) || attempt == members.size() + RETRIES) {
                    throw failure(e.getStatus());
                }
            }
        }
    }

    /// Opens a stream to the member that has answered the last call.
    public <Q, R> BlockingClientCall<Q, R> stream(MethodDescriptor<Q, R> method) {
        return ClientCalls.blockingBidiStreamingCall(channel(token), method, CallOptions.DEFAULT);
    }

    /// Returns false if another attempt would fail in the same way.
    private boolean prepareRetry(Status status, int turn) {
        if (isOutage(status)) {
            if (failovers.compareAndSet(turn, turn + 1)) {
                dialer.redial(turn);
            }
            return !Thread.currentThread().isInterrupted();
        }
        if (status.getCode() == Status.Code.UNAUTHENTICATED
                || says(status, "revision of auth store is old")
                || says(status, "user name is empty")) {
            loggedIn = false;
            return login.isPresent();
        }
        return false;
    }

    /// A member that stops or has no quorum may pass on an error of Go without a code.
    private static boolean isOutage(Status status) {
        return switch (status.getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, INTERNAL -> true;
            case UNKNOWN -> status.getCause() != null || says(status, "context ") || says(status, "stopped");
            default -> says(status, "too many requests") || says(status, "not supported for learner");
        };
    }

    private void logIn(AuthenticateRequest request) {
        try {
            token = ClientCalls.blockingUnaryCall(
                            channel(""),
                            AuthGrpc.getAuthenticateMethod(),
                            CallOptions.DEFAULT.withDeadlineAfter(PROBE_DEADLINE),
                            request)
                    .getToken();
        } catch (StatusRuntimeException e) {
            if (!says(e.getStatus(), "authentication is not enabled")) {
                throw e;
            }
            token = "";
        }
        loggedIn = true;
    }

    private Channel channel(String credentials) {
        Metadata headers = new Metadata();
        headers.put(HAS_LEADER, "true");
        if (!credentials.isEmpty()) {
            headers.put(TOKEN, credentials);
        }
        return ClientInterceptors.intercept(
                dialer.channel(failovers.get()), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static boolean says(Status status, String text) {
        return String.valueOf(status.getDescription()).contains(text);
    }

    private EtcdException failure(Status status) {
        if (says(status, "has been compacted")) {
            return new EtcdException.Compacted(address());
        }
        if (says(status, "user name is empty")) {
            return new EtcdException(
                    EtcdException.Kind.NOT_PERMITTED, Sentence.of("etcd wants a login: etcd://USER@%s", address()));
        }
        if (isOutage(status)) {
            return new EtcdException(
                    EtcdException.Kind.UNAVAILABLE,
                    Sentence.of(
                            "no answer from etcd at %s; check the address, and for TLS %s-ca and %s-cert: %s",
                            address(),
                            flag,
                            flag,
                            said(status) + (status.getCause() instanceof ConnectException ? hint : "")));
        }
        boolean isDenied = status.getCode() == Status.Code.UNAUTHENTICATED
                || status.getCode() == Status.Code.PERMISSION_DENIED
                || says(status, "authentication failed");
        return new EtcdException(
                isDenied ? EtcdException.Kind.NOT_PERMITTED : EtcdException.Kind.REFUSED,
                Sentence.of("etcd at %s refused: %s", address(), said(status)));
    }

    /// Returns the innermost cause, which knows best why a connection has failed.
    public static String said(Status status) {
        String said = status.getDescription() == null ? status.getCode().name() : status.getDescription();
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            said = cause.getMessage() == null ? said : cause.getMessage();
        }
        return said.lines().findFirst().orElse("");
    }

    @Override
    public void close() {
        dialer.close();
    }
}

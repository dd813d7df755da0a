package dev.longboat.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A unary call in a [SharedSession]. If the session does not take it, or has certainly
/// not carried it out, it becomes a gRPC call of its own, which its listener does not notice (K17).
/// Safe for concurrent use by its caller, the session and whoever cancels it.
final class MultiplexedCall<Q, R> extends ClientCall<Q, R> implements Context.CancellationListener {
    private static final Status LATE = Status.DEADLINE_EXCEEDED.withDescription("no answer within the deadline");

    private final SharedSession session;
    private final Channel channel;
    private final MethodDescriptor<Q, R> method;
    private final CallOptions options;
    private final Context context = Context.current();

    /// These are set before the session knows of the call.
    private volatile @Nullable Listener<R> listener;

    private @Nullable Metadata headers;
    private @Nullable Q request;

    /// Whether the call has ended, or has become a call of its own.
    @GuardedBy("this")
    private boolean settled;

    /// Whoever sets this, `id` or `unary` looks at the others afterwards, so no cancellation is
    /// lost.
    private volatile @Nullable Status cancellation;

    private volatile long id;
    private volatile @Nullable ClientCall<Q, R> unary;

    MultiplexedCall(SharedSession session, Channel channel, MethodDescriptor<Q, R> method, CallOptions options) {
        this.session = session;
        this.channel = channel;
        this.method = method;
        this.options = options;
    }

    @Override
    public void start(Listener<R> listener, Metadata headers) {
        this.headers = headers;
        this.listener = listener;
        context.addListener(this, Runnable::run);
        passCancellation();
    }

    /// Does nothing, because the callers of unary methods ask for the response at once.
    @Override
    public void request(int messages) {}

    @Override
    public void sendMessage(Q message) {
        request = message;
    }

    @Override
    public void halfClose() {
        SessionRequest.Builder wrapped = SessionWire.wrap(Objects.requireNonNull(request));
        if (wrapped != null && !isLate()) {
            Deadline deadline = deadline();
            wrapped.setTimeoutMs(deadline == null ? 0 : Math.max(0, deadline.timeRemaining(TimeUnit.MILLISECONDS)) + 1);
            wrapped.setFreshness(
                    Objects.requireNonNullElse(Objects.requireNonNull(headers).get(Bookmark.HEADER), ""));
            id = session.offer(this, wrapped);
        }
        if (id == 0) {
            sendUnary();
        } else {
            passCancellation();
        }
    }

    @Nullable
    Deadline deadline() {
        return options.getDeadline();
    }

    boolean isLate() {
        Deadline deadline = deadline();
        return deadline != null && deadline.isExpired();
    }

    /// Notes that the request may reach the server from now on.
    ///
    /// @return false if it must not be sent any more
    synchronized boolean markSent() {
        if (!settled) {
            trace(true);
        }
        return !settled;
    }

    private void trace(boolean sent) {
        for (ClientStreamTracer.Factory each : options.getStreamTracerFactories()) {
            if (each instanceof SendTracer tracer) {
                tracer.sent(sent);
            }
        }
    }

    /// Returns true to the one thread that may use the listener.
    private boolean settle() {
        synchronized (this) {
            if (settled) {
                return false;
            }
            settled = true;
        }
        context.removeListener(this);
        return true;
    }

    /// Sends the request by a call of its own. It must have had no effect so far.
    void sendUnary() {
        if (!settle()) {
            return;
        }
        trace(false);
        context.run(() -> {
            ClientCall<Q, R> call = channel.newCall(method, options);
            call.start(Objects.requireNonNull(listener), Objects.requireNonNull(headers));
            call.request(2);
            call.sendMessage(Objects.requireNonNull(request));
            call.halfClose();
            unary = call;
        });
        passCancellation();
    }

    void respond(SessionResponse response) {
        @SuppressWarnings("unchecked") // The type of the request decides that of the result.
        R result = (R) SessionWire.unwrap(Objects.requireNonNull(request), response);
        if (result != null) {
            end(result, Status.OK, new Metadata());
        } else if (isLate()) { // The server has noticed it before the alarm.
            expire();
        } else if (response.hasError()) {
            StatusRuntimeException error = StatusProto.toStatusRuntimeException(response.getError());
            fail(error.getStatus(), Objects.requireNonNull(error.getTrailers()));
        } else {
            fail(Status.INTERNAL.withDescription("the server ended the call without an answer"), new Metadata());
        }
    }

    void fail(Status status, Metadata trailers) {
        end(null, status, trailers);
    }

    private void end(@Nullable R result, Status status, Metadata trailers) {
        Listener<R> caller = listener;
        if (caller != null && settle()) {
            context.run(() -> {
                if (result != null) {
                    caller.onMessage(result);
                }
                caller.onClose(status, trailers);
            });
        }
    }

    void expire() {
        giveUp(LATE);
    }

    @Override
    public void cancelled(Context ended) {
        giveUp(Objects.requireNonNull(Contexts.statusFromCancelled(ended)));
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        giveUp(Status.CANCELLED.withDescription(message).withCause(cause));
    }

    private void giveUp(Status why) {
        if (cancellation == null) {
            cancellation = why;
            passCancellation();
        }
    }

    /// Ends the call wherever it is now, if it has been given up. That may be done twice.
    private void passCancellation() {
        Status why = cancellation;
        if (why == null) {
            return;
        }
        ClientCall<Q, R> own = unary;
        if (own == null) {
            session.cancel(id);
            fail(why, new Metadata());
        } else if (why.getCode() == Status.Code.CANCELLED) { // It keeps its deadline by itself.
            own.cancel(why.getDescription(), why.getCause());
        }
    }
}

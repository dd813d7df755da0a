package dev.longboat.web;

import dev.longboat.calls.SessionHeader;
import dev.longboat.disk.Clock;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Measures how long each call of the APIs takes: from its head to its status, or until its caller
/// gives up, so that calls that took too long count too. A session is one call, so its time is its
/// whole life. Until somebody wants to know the times, calls pass it untouched. Safe for concurrent
/// use.
public final class CallTimer implements ServerInterceptor {
    private final Clock clock;
    private volatile @Nullable Times times;

    public CallTimer(Clock clock) {
        this.clock = clock;
    }

    /// Is told the time of each call. Safe for concurrent use.
    interface Times {
        void took(String method, Status.Code status, long nanos);
    }

    /// Measures the calls that begin from now on.
    void measure(Times told) {
        times = told;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Times told = times;
        if (told == null || isMultiplexedSession(call, headers)) {
            return next.startCall(call, headers);
        }
        TimedCall<Q, A> timed = new TimedCall<>(call, told);
        return new SimpleForwardingServerCallListener<>(next.startCall(timed, headers)) {
            @Override
            public void onCancel() {
                timed.end(Status.Code.CANCELLED);
                super.onCancel();
            }
        };
    }

    /// Such a session reports the time of each request instead of its own.
    private static boolean isMultiplexedSession(ServerCall<?, ?> call, Metadata headers) {
        return call.getMethodDescriptor().getFullMethodName().equals("longboat.v1.Longboat/Session")
                && SessionHeader.isMultiplexed(headers);
    }

    /// A call that is measured once: when it gets its status, or when its caller gives up. Safe for
    /// concurrent use.
    private final class TimedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final Times told;
        private final long begun = clock.monotonicNanos();
        private final AtomicBoolean ended = new AtomicBoolean();

        TimedCall(ServerCall<Q, A> call, Times told) {
            super(call);
            this.told = told;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            end(status.getCode());
            super.close(status, trailers);
        }

        void end(Status.Code code) {
            if (ended.compareAndSet(false, true)) {
                told.took(getMethodDescriptor().getFullMethodName(), code, clock.monotonicNanos() - begun);
            }
        }
    }
}

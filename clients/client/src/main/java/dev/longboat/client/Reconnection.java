package dev.longboat.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Lets a call make a new connection, and wait for it, if the last attempt has failed (K19). gRPC
/// would fail every call with the error of that attempt until another one has succeeded. Each such
/// attempt resets gRPC's backoff, so there is at most one in an interval. That is shorter than the
/// retries of a call together, so one of them meets a new attempt. Safe for concurrent use.
final class Reconnection implements ClientInterceptor {
    private static final long INTERVAL_MS_MAX = 100;

    private final Supplier<ManagedChannel> channel;
    private final long intervalMs;
    private final AtomicReference<Deadline> due = new AtomicReference<>(Deadline.after(0, TimeUnit.MILLISECONDS));

    /// @param channel returns the channel that has this interceptor
    Reconnection(Supplier<ManagedChannel> channel, RetryPolicy retry) {
        this.channel = channel;
        this.intervalMs = Math.min(INTERVAL_MS_MAX, retry.delayMs(2, 0));
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        Deadline earliest = due.get();
        if (channel.get().getState(false) == ConnectivityState.TRANSIENT_FAILURE
                && earliest.isExpired()
                && due.compareAndSet(earliest, Deadline.after(intervalMs, TimeUnit.MILLISECONDS))) {
            channel.get().enterIdle();
        }
        return next.newCall(method, options);
    }
}

package dev.longboat.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.util.function.Supplier;

/// Lets a call make a new connection, and wait for it, if the last attempt has failed (K19). gRPC
/// would fail every call with the error of that attempt until another one has succeeded. Safe for
/// concurrent use.
///
/// @param channel returns the channel that has this interceptor
record Reconnection(Supplier<ManagedChannel> channel) implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        if (channel.get().getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.get().enterIdle();
        }
        return next.newCall(method, options);
    }
}

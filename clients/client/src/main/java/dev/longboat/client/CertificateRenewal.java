package dev.longboat.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/// Leaves a connection that has outlived its certificate. If the server refuses a call as
/// unauthenticated and the files have a renewed certificate, the channel connects again, and the
/// call fails as one that may be repeated. Safe for concurrent use.
///
/// @param reconnect makes later calls take a new connection, and lets running ones finish
record CertificateRenewal(ReloadingSslContext tls, Runnable reconnect) implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        String used = tls.shownCertificate();
        // The status of a session says nothing about its writes (K1).
        boolean isSession = method.getType() == MethodDescriptor.MethodType.BIDI_STREAMING;
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(closing(listener, used, isSession), headers);
            }
        };
    }

    private <R> ClientCall.Listener<R> closing(ClientCall.Listener<R> listener, String used, boolean isSession) {
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onClose(Status status, Metadata trailers) {
                if (status.getCode() == Status.Code.UNAUTHENTICATED && replace(used) && !isSession) {
                    var repeatable = Failures.asUnavailable(status, trailers);
                    super.onClose(repeatable.getStatus(), repeatable.getTrailers());
                } else {
                    super.onClose(status, trailers);
                }
            }
        };
    }

    /// Returns whether later calls have another certificate than this one.
    private boolean replace(String refused) {
        String next = tls.nextCertificate();
        if (!next.equals(tls.shownCertificate())) {
            reconnect.run();
        }
        return !next.equals(refused);
    }
}

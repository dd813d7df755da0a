package dev.longboat.etcd;

import dev.longboat.calls.Failure;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.function.BiConsumer;

/// Stands between etcd's clients and the handlers that all our APIs share: whichever of them ends a
/// call with a failure, the client gets etcd's error for it. Immutable.
///
/// @param failures is told the method and the failure
record EtcdCalls(BiConsumer<String, Failure> failures) implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Credentials credentials = Credentials.normalize(call, headers);
        boolean requiresLeader = LeaderPresence.isRequired(headers);
        ServerCall<Q, R> translating = new SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                if (status.isOk()) {
                    super.close(status, trailers);
                    return;
                }
                // Our details stay behind, because Go's client would prefer the status in them.
                super.close(Failure.sent(status, trailers).map(this::translated).orElse(status), new Metadata());
            }

            private Status translated(Failure failure) {
                failures.accept(getMethodDescriptor().getFullMethodName(), failure);
                if (failure.reason() == ErrorReason.UNAUTHENTICATED) {
                    return credentials.refusal().status();
                }
                boolean isStream = !getMethodDescriptor().getType().serverSendsOneMessage();
                return isStream ? EtcdFailures.ofStream(failure, requiresLeader) : EtcdFailures.of(failure);
            }
        };
        return next.startCall(translating, headers);
    }
}

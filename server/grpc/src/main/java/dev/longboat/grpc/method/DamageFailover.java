package dev.longboat.grpc.method;

import dev.longboat.calls.DamagedReads;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Membership;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.util.Objects;

/// Ends the calls of a cluster's node with the status that [DamagedReads] chooses. Immutable.
public record DamageFailover(Membership membership) implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return next.startCall(
                new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        end(call, status, trailers);
                    }
                },
                headers);
    }

    /// Clients reject details whose code is not that of the status.
    private void end(ServerCall<?, ?> call, Status status, Metadata trailers) {
        Status told = DamagedReads.status(membership, status);
        // Nothing must invite the caller to repeat a write that is done.
        if (told.getCode() == status.getCode()
                || Failure.sent(status, trailers).filter(Failure::isApplied).isPresent()) {
            call.close(status, trailers);
            return;
        }
        com.google.rpc.Status details = StatusProto.fromStatusAndTrailers(status, trailers);
        com.google.rpc.Status changed =
                details.toBuilder().setCode(told.getCode().value()).build();
        call.close(
                told,
                Objects.requireNonNull(StatusProto.toStatusException(changed).getTrailers()));
    }
}

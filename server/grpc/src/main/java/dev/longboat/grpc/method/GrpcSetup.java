package dev.longboat.grpc.method;

import dev.longboat.access.CertifiedUser;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.StreamControl;
import io.grpc.Attributes;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.function.Function;

/// What our services need from the gRPC server that runs them. Immutable; holds no state.
public final class GrpcSetup {
    /// The user that the certificate of a client names, in the attributes of its connection. The
    /// program that assembles the server sets it when it has verified one.
    public static final Attributes.Key<CertifiedUser> CERTIFIED_USER =
            Attributes.Key.create("dev.longboat.certified-user");

    private GrpcSetup() {}

    /// Prepares a gRPC server for our services: every connection gets its share of the budget.
    ///
    /// @param streams finds what controls the streams of a connection, by its attributes
    /// @param <S> the kind of server
    public static <S extends ServerBuilder<?>> S prepare(
            CallResources resources, S server, Function<Attributes, StreamControl> streams) {
        CallMeter.meter(server, resources.budget(), streams);
        RequestCompression.addTo(server);
        return server;
    }

    /// Has a call counted and watched that reaches our services without a gRPC server. It must have
    /// the attributes of [CallMeter#connected]. To be called on the connection's event loop,
    /// immediately before the handler starts the call.
    ///
    /// @return what must run there when the call has ended
    public static Runnable begin(ServerCall<?, ?> call) {
        CallMeter meter = new CallMeter();
        meter.begin(call.getAttributes());
        return () -> meter.streamClosed(Status.OK);
    }
}

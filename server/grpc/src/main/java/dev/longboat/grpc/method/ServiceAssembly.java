package dev.longboat.grpc.method;

import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.ReceivedMarshaller.Decoder;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Builds a service from generated descriptors and our own marshallers. The service has the name,
/// methods and schema of the .proto file, and reflection shows them. Confined to one thread.
public final class ServiceAssembly {
    private final ServiceDescriptor.Builder descriptor;
    private final int requestBytesMax;
    private final List<Consumer<ServerServiceDefinition.Builder>> methods = new ArrayList<>();

    /// Begins a service whose requests are no longer than [Limits#REQUEST_BYTES_MAX].
    public ServiceAssembly(ServiceDescriptor generated) {
        this(generated, Limits.REQUEST_BYTES_MAX);
    }

    /// Begins a service that has no methods yet.
    public ServiceAssembly(ServiceDescriptor generated, int requestBytesMax) {
        this.requestBytesMax = requestBytesMax;
        Object schema = generated.getSchemaDescriptor();
        this.descriptor = ServiceDescriptor.newBuilder(generated.getName()).setSchemaDescriptor(schema);
    }

    /// Adds a method whose requests are its generated messages.
    public <Q> ServiceAssembly method(MethodDescriptor<Q, ?> generated, ServerCallHandler<Received<Q>, Reply> handler) {
        return method(generated, new ReceivedMarshaller<>(Decoder.of(generated), requestBytesMax), handler);
    }

    /// Adds a method whose requests have a marshaller of their own.
    public <Q> ServiceAssembly method(
            MethodDescriptor<?, ?> generated,
            ReceivedMarshaller<Q> requests,
            ServerCallHandler<Received<Q>, Reply> handler) {
        MethodDescriptor<Received<Q>, Reply> method = generated.toBuilder(
                        requests.of(generated), ReplyMarshaller.INSTANCE)
                .setType(registeredType(generated))
                .build();
        descriptor.addMethod(method);
        methods.add(service -> service.addMethod(method, handler));
        return this;
    }

    /// Returns the type of a method as gRPC is told it: every caller may send a stream. Otherwise
    /// gRPC 1.85 and later keep a request until its caller half-closes, where no budget counts it.
    /// The handlers refuse a second request themselves.
    static MethodType registeredType(MethodDescriptor<?, ?> generated) {
        return generated.getType().serverSendsOneMessage() ? MethodType.CLIENT_STREAMING : MethodType.BIDI_STREAMING;
    }

    public ServerServiceDefinition build() {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(method -> method.accept(service));
        return service.build();
    }
}

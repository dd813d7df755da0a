package dev.longboat.etcd;

import dev.longboat.access.Rights;
import dev.longboat.calls.CallResources;
import dev.longboat.etcd.metrics.EtcdMetrics;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import io.grpc.ServiceDescriptor;

/// What every service of the etcd API is made from. Safe for concurrent use.
public record EtcdContext(CallResources resources, EtcdOptions options, Headers headers, EtcdMetrics metrics) {
    /// Begins a service, which refuses the requests that are too long.
    ServiceAssembly service(ServiceDescriptor generated) {
        return new ServiceAssembly(generated, options.requestBytesMax());
    }

    /// Throws if the server is stopping, to end a call that would not end by itself.
    void requireRunning() {
        EtcdError.STOPPED.throwIf(resources.draining().begun());
    }

    /// Returns a method with one request and one response.
    public <Q> UnaryMethod<Q> unary(UnaryMethod.Handler<Q> handler) {
        return new UnaryMethod<>(resources, handler);
    }

    /// Like [#unary], for a write whose handler gets a [WritingResponder].
    <Q> UnaryMethod<Q> write(UnaryMethod.Handler<Q> handler) {
        return this.<Q>unary((request, responder) -> {
                    RaisedAlarms.check(resources.access().alarms(), request);
                    handler.handle(
                            request,
                            responder.store().principal().rights() == Rights.ALL
                                    ? responder
                                    : new WritingResponder(responder));
                })
                .waitingForMemory();
    }
}
